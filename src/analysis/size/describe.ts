/** Converts a design and its evaluation to plain data, and to the rows of sizes.arrow. */

import { overallVerdict } from "../../metrics/definitions/service/thresholds.ts";
import type { CellValue } from "../../storage/write-rows.ts";
import type { SIZED_DESIGNS_TABLE } from "../../tables/schemas/sizes.ts";
import type { DesignEvaluation } from "../designs/design-evaluation.ts";
import {
  isRobustlyBetter,
  largestCausesOfSloOverruns,
  largestDowntimeCauses,
  type StoredEstimate,
  summedDowntimeEstimate,
} from "../designs/figures.ts";
import { isOverErrorBudget, sloStatusesOf, worstSloVerdict } from "../designs/slo-status.ts";
import { weightedServicesOfSampledVms } from "./average-vm.ts";
import { comparedDowntime, negligibleChangeOf, subtractEstimates } from "./differences.ts";
import { describeHardware, type HardwareDescriptionContext } from "./hardware.ts";
import { type PlatformEvaluatorOptions, serviceIndexesIn } from "./measurement.ts";
import type { DesignWithLimitingChecks } from "./minimum.ts";
import { isSignificantDowntimeChange, limitingChecksText, type SizedDesign, type Sizing } from "./sizing.ts";

export interface DesignDescriptionContext extends PlatformEvaluatorOptions, HardwareDescriptionContext {
  readonly today: DesignEvaluation;
  /**
   * The evaluations of the designs that were described before this one, by platform. Each new design is
   * ranked against them.
   */
  readonly earlier: ReadonlyMap<string, DesignEvaluation>;
}

export function describeSizedDesign(
  platform: string,
  found: DesignWithLimitingChecks,
  evaluation: DesignEvaluation,
  basis: DesignDescriptionContext,
): SizedDesign {
  const { confidence, today } = basis;
  const services = serviceIndexesIn(evaluation, basis.services).sort(
    (a, b) => evaluation.downtimeOf(b) - evaluation.downtimeOf(a),
  );
  const sloStatuses = sloStatusesOf(evaluation, confidence);
  const [downtime, now] = [evaluation, today].map(
    (each) =>
      summedDowntimeEstimate(
        each,
        { services: serviceIndexesIn(each, basis.services) },
        confidence,
      ) as StoredEstimate,
  );
  const guessed = evaluation.guessedDowntime({ services, weights: services.map(() => 1) });
  const hopeful = sloStatuses.map(({ verdict, guess }) => ({ verdict: guess ? ("met" as const) : verdict }));
  const hasAverage = [evaluation, today].every(
    ({ model }) => weightedServicesOfSampledVms(model).services.length > 0,
  );
  return {
    platform,
    ...describeHardware(found, basis),
    average_vm: hasAverage
      ? comparedDowntime(
          [evaluation, today],
          confidence,
          ({ model }, cluster) => weightedServicesOfSampledVms(model, cluster),
          today.model.clusters.map(({ name }) => name),
        )
      : null,
    services: basis.services.map((name) => ({
      name,
      ...comparedDowntime([evaluation, today], confidence, (each) => ({
        services: serviceIndexesIn(each, [name]),
        weights: [1],
      })),
    })),
    downtime_s_per_year: downtime,
    change_s_per_year: evaluation === today ? null : subtractEstimates(downtime, now),
    negligible_s_per_year: negligibleChangeOf(evaluation, services),
    ...(guessed && { guessed: { ...guessed, verdict: overallVerdict(hopeful) } }),
    verdict: sloStatuses.length === 0 ? null : worstSloVerdict(sloStatuses),
    ...(sloStatuses.some(({ verdict, isInDoubt }) => isInDoubt && verdict !== "undecided") && {
      verdict_reversible: true as const,
    }),
    order: orderOf(evaluation, downtime, basis),
    dominant: sloStatuses.some(isOverErrorBudget)
      ? largestCausesOfSloOverruns(evaluation, confidence)
      : largestDowntimeCauses(evaluation, services.slice(0, 1)),
    replications: evaluation.replications,
  };
}

/**
 * Lists the designs in `earlier` whose downtime differs significantly from this design's. Each entry says
 * whether the ranking holds over the plausible range of the assumed inputs.
 */
function orderOf(
  evaluation: DesignEvaluation,
  downtime: StoredEstimate,
  { earlier, services, confidence }: DesignDescriptionContext,
): SizedDesign["order"] {
  return [...earlier].flatMap(([than, other]) => {
    const change = subtractEstimates(
      downtime,
      summedDowntimeEstimate(other, { services: serviceIndexesIn(other, services) }, confidence)!,
    );
    const negligible = negligibleChangeOf(evaluation, serviceIndexesIn(evaluation, services));
    if (!isSignificantDowntimeChange({ change_s_per_year: change, negligible_s_per_year: negligible }))
      return [];
    const [better, worse] = (change.estimate < 0 ? [evaluation, other] : [other, evaluation]).map((each) =>
      each.accumulator.responseOf(serviceIndexesIn(each, services)),
    );
    const holds = isRobustlyBetter(better, worse, confidence);
    return holds === undefined ? [] : { than, holds };
  });
}

export function sizesTableRows({
  today,
  designs,
}: Pick<Sizing, "today" | "designs">): Record<
  (typeof SIZED_DESIGNS_TABLE)["columns"][number]["name"],
  CellValue
>[] {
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
