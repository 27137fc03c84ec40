/**
 * The files that `quorate init --sample` copies, keyed by the command that reads them. Paths are relative to
 * examples/.
 */
export const SAMPLES = {
  import: [
    "importing/rvtools.xlsx",
    "importing/rvtools-later.xlsx",
    "importing/nodes.json",
    "importing/places.csv",
  ],
  fit: ["synthetic-outages.csv", "fit/disks.csv"],
  backtest: ["backtest/site.yaml", "backtest/tickets.csv"],
  convert: ["convert/old.yaml"],
} as const;

export type Sample = keyof typeof SAMPLES;
