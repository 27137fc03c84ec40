/** Converts the observed minimal cut sets of a service into rows of cut_sets.arrow. */
import type { RowOf } from "../../tables/table.ts";
import type { CUT_SETS_TABLE } from "../../tables/tables.ts";
import type { CutSetFailure } from "../accumulators/cut-sets.ts";
import type { RunAccumulator } from "../accumulators/run-accumulator.ts";

export type CutSet = RowOf<typeof CUT_SETS_TABLE>;

/** The separator between the failures of a cut set, and between their causes. */
const AND = " + ";

/** Returns the observed minimal cut sets of a service, sorted by downtime, highest first. */
export function cutSetsFor(service: number, accumulator: RunAccumulator): CutSet[] {
  const { name: variant, services, causes, parts } = accumulator.model;
  const { down } = accumulator.importance.services[service];
  const causeOf = ({ cause }: CutSetFailure) => causes[cause] ?? "unknown";
  return accumulator.cutSets[service].minimal().map(({ failures, outages, downtime }, i) => ({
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
