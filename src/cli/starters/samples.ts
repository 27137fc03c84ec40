/**
 * The files that `quorate init --sample` copies, keyed by the command or page that uses them. Paths are
 * relative to examples/.
 */
export const SAMPLE_INPUT_FILES = {
  import: [
    "importing/rvtools.xlsx",
    "importing/rvtools-later.xlsx",
    "importing/nodes.json",
    "importing/places.csv",
  ],
  fit: ["synthetic-outages.csv", "fit/disks.csv"],
  backtest: ["backtest/site.yaml", "backtest/tickets.csv"],
  convert: ["convert/old.yaml"],
  tutorial: [
    ...["Cluster", "Datastore", "Host", "Info"].map((sheet) => `kubernetes/RVTools_tabv${sheet}.csv`),
    ...["nodes.json", "places.csv", "workloads.yaml"].map((file) => `kubernetes/${file}`),
  ],
} as const;

export type SampleInputName = keyof typeof SAMPLE_INPUT_FILES;
