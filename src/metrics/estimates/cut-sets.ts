/** The smallest sets of failures seen to take a service down, as rows of cut_sets.arrow. */
import type { RowOf } from "../../tables/table.ts";
import type { CUT_SETS } from "../../tables/tables.ts";
import type { Failure } from "../accumulators/cut-sets.ts";
import type { ExperimentRecord } from "../accumulators/record.ts";

export type CutSet = RowOf<typeof CUT_SETS>;

/** Between the failures of a set, and between their causes. */
const AND = " + ";

/** Most downtime first. */
export function cutSetsFor(service: number, record: ExperimentRecord): CutSet[] {
  const { name: variant, services, causes, parts } = record.model;
  const { down } = record.importance.services[service];
  const causeOf = ({ cause }: Failure) => causes[cause] ?? "unknown";
  return record.cutSets[service].minimal().map(({ failures, outages, downtime }, i) => ({
    variant,
    service: services[service].name,
    rank: i + 1,
    size: failures.length,
    failures: failures
      .map((failure) => `${causeOf(failure)} of ${parts[failure.part] ?? "unknown"}`)
      .join(AND),
    kinds: failures.map(causeOf).sort().join(AND),
    outages,
    downtime_s: downtime,
    downtime_share: downtime / down,
  }));
}

/** "host crash", "2 x host crash + rack power": the causes of a set, each once. */
export function countedKinds({ kinds }: CutSet): string {
  const counts = new Map<string, number>();
  for (const kind of kinds.split(AND)) counts.set(kind, (counts.get(kind) ?? 0) + 1);
  return [...counts].map(([kind, count]) => (count === 1 ? kind : `${count} x ${kind}`)).join(AND);
}
