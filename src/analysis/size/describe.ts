/** Converts a design and its evaluation to plain data, and to the rows of sizes.arrow. */

import { DOWNTIME_FLOOR } from "../../statistics/nines.ts";
import type { CellValue } from "../../storage/write-rows.ts";
import type { SIZES } from "../../tables/schemas/sizes.ts";
import type { Evaluation } from "../designs/evaluation.ts";
import {
  dominantCauses,
  downtimeOf,
  isAlwaysBetter,
  largestCauses,
  type StoredAmount,
} from "../designs/figures.ts";
import { isOverBudget, sloStatusesOf, worstVerdict } from "../designs/slo-status.ts";
import { averageVmIn } from "./average-vm.ts";
import { comparedDowntime, differenceOf } from "./differences.ts";
import { describeHardware, type HardwareBasis } from "./hardware.ts";
import { type MeasurementOptions, servicesIn } from "./measurement.ts";
import type { LimitedDesign } from "./minimum.ts";
import { limitingChecksText, type SizedDesign, type Sizing } from "./sizing.ts";

export interface DescriptionBasis extends MeasurementOptions, HardwareBasis {
  readonly today: Evaluation;
  /**
   * The evaluations of the designs that were described before this one, by platform. Each new design is
   * ranked against them.
   */
  readonly earlier: ReadonlyMap<string, Evaluation>;
}

export function describeSized(
  platform: string,
  found: LimitedDesign,
  evaluation: Evaluation,
  basis: DescriptionBasis,
): SizedDesign {
  const { confidence, today } = basis;
  const services = servicesIn(evaluation, basis.services).sort(
    (a, b) => evaluation.downtimeOf(b) - evaluation.downtimeOf(a),
  );
  const sloStatuses = sloStatusesOf(evaluation, confidence);
  const [downtime, now] = [evaluation, today].map(
    (each) => downtimeOf(each, { services: servicesIn(each, basis.services) }, confidence) as StoredAmount,
  );
  const hasAverage = [evaluation, today].every(({ model }) => averageVmIn(model).services.length > 0);
  return {
    platform,
    ...describeHardware(found, basis),
    average_vm: hasAverage
      ? comparedDowntime(
          [evaluation, today],
          confidence,
          ({ model }, cluster) => averageVmIn(model, cluster),
          today.model.clusters.map(({ name }) => name),
        )
      : null,
    services: basis.services.map((name) => ({
      name,
      ...comparedDowntime([evaluation, today], confidence, (each) => ({
        services: servicesIn(each, [name]),
        weights: [1],
      })),
    })),
    downtime_s_per_year: downtime,
    change_s_per_year: evaluation === today ? null : differenceOf(downtime, now),
    verdict: sloStatuses.length === 0 ? null : worstVerdict(sloStatuses),
    ...(sloStatuses.some(({ verdict, isInDoubt }) => isInDoubt && verdict !== "undecided") && {
      verdict_reversible: true as const,
    }),
    order: orderOf(evaluation, downtime, basis),
    dominant: sloStatuses.some(isOverBudget)
      ? dominantCauses(evaluation, confidence)
      : largestCauses(evaluation, services.slice(0, 1)),
    replications: evaluation.replications,
  };
}

/**
 * Lists the designs in `earlier` whose downtime differs significantly from this design's. Each entry says
 * whether the ranking holds over the plausible range of the assumed inputs.
 */
function orderOf(
  evaluation: Evaluation,
  downtime: StoredAmount,
  { earlier, services, confidence }: DescriptionBasis,
): SizedDesign["order"] {
  return [...earlier].flatMap(([than, other]) => {
    const { estimate, lower, upper } = differenceOf(
      downtime,
      downtimeOf(other, { services: servicesIn(other, services) }, confidence)!,
    );
    if (!(Number(lower) > 0 || Number(upper) < 0) || Math.abs(estimate) < DOWNTIME_FLOOR) return [];
    const [better, worse] = (estimate < 0 ? [evaluation, other] : [other, evaluation]).map((each) =>
      each.accumulator.responseOf(servicesIn(each, services)),
    );
    const holds = isAlwaysBetter(better, worse, confidence);
    return holds === undefined ? [] : { than, holds };
  });
}

export function sizeRows({
  today,
  designs,
}: Pick<Sizing, "today" | "designs">): Record<(typeof SIZES)["columns"][number]["name"], CellValue>[] {
  return [today ?? [], designs].flat().map((design) => {
    const {
      platform,
      hosts,
      controllers,
      verdict,
      replications,
      downtime_s_per_year: downtime,
      change_s_per_year: change,
    } = design;
    return {
      platform,
      hosts,
      controllers,
      limited_by: limitingChecksText(design) || null,
      downtime_s_per_year: downtime.estimate,
      downtime_lower: downtime.lower,
      downtime_upper: downtime.upper,
      change_s_per_year: change?.estimate ?? null,
      change_lower: change?.lower ?? null,
      change_upper: change?.upper ?? null,
      verdict,
      cost_per_year: design.cost_per_year?.total ?? null,
      replications,
    };
  });
}
