/** Builds the rows of differences.arrow and observations.arrow of a sweep. */

import type { RowOf } from "../../../tables/table.ts";
import type { OBSERVATIONS_TABLE } from "../../../tables/tables.ts";
import type { DesignSample } from "../../study/differences/design-samples.ts";
import { differenceOfDesigns } from "../../study/differences/design-samples.ts";
import type { Difference } from "../../study/differences/difference.ts";
import { differenceRows, withoutUnseen } from "../../study/differences/rows.ts";
import { designVariantName } from "../parameters/names.ts";
import type { SimulatedDesign } from "../simulation/design-accumulator.ts";

/** Compares each design with the first that has the same service and metric. */
export function sweepDifferences(designs: readonly SimulatedDesign[], confidence: number): Difference[] {
  return differenceRows(storedSamplesOf(designs), {
    against: "first",
    differenceOf: (earlier, later, comparisons) =>
      differenceOfDesigns(earlier, later, confidence, comparisons),
  });
}

export function* observationRows(
  designs: readonly SimulatedDesign[],
): Generator<RowOf<typeof OBSERVATIONS_TABLE>> {
  for (const { variant, quantity, values, fixed = 0 } of storedSamplesOf(designs)) {
    const { service, metric, over } = quantity;
    for (const [replication, rate] of values.entries())
      yield { variant, service, metric, replication, value: fixed + rate * over };
  }
}

/** Returns the samples of all designs, without the side effects that no design has. */
function storedSamplesOf(designs: readonly SimulatedDesign[]): DesignSample[] {
  return [
    ...designs.flatMap((design) => samplesOf(design, design.samples)),
    ...withoutUnseen(designs.flatMap((design) => samplesOf(design, design.sideEffects))),
  ];
}

function samplesOf(design: SimulatedDesign, samples: readonly DesignSample[] = []): DesignSample[] {
  return samples.map((sample) => ({ ...sample, variant: designVariantName(design) }));
}
