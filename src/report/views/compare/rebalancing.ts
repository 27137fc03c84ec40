/** What rebalancing gains and costs in each design, and which setting is recommended. */

import type { RebalancingRecommendation } from "../../../analysis/compare/choice.ts";
import { ALL_SERVICES } from "../../../analysis/study/differences/difference.ts";
import type { Result } from "../../../metrics/estimates/result.ts";
import type { Estimate } from "../../../text/format/format.ts";
import { joined } from "../../../text/format/joined.ts";
import {
  DURATION_UNIT_SCALE,
  formatRoughInterval,
  joinEstimateAndInterval,
  PERCENT_SCALE,
  UNITLESS_SCALE,
  type UnitScale,
} from "../../../text/format/rough.ts";
import { type Blocks, type Cell, numericColumn, table, text } from "../../document/document.ts";
import { inPeriod, periodOf, perPeriod } from "../period.ts";
import { withConfidenceLevel } from "../services.ts";
import { servicesDegradedLonger } from "./degraded.ts";
import { type ComparedRuns, differencesInMetric } from "./design-pairs.ts";

/** Shows each design's CPU contention next to its migrations, if the designs differ in rebalancing. */
export function rebalancingBlocks(compared: ComparedRuns): Blocks {
  const { runs, differences } = compared;
  if (differencesInMetric(differences, ALL_SERVICES, "migrations_per_year").length === 0) return undefined;
  const period = ` ${perPeriod(runs[0])}`;
  const hasStun = runs.some(({ platform }) => platform.stun_per_year !== undefined);
  // Results of releases before 0.10.0 have only the stun time.
  const hasGaps = runs.some(({ platform }) => platform.migration_interruption_per_year !== undefined);
  const interruption = hasGaps ? "migration_interruption_per_year" : "stun_per_year";
  const total = (rate: Estimate | undefined, result: Result, scale: UnitScale): Cell | undefined =>
    amountCell(rate && inPeriod(result, rate), scale);
  return [
    table("Contention and migrations in each design", runs, [
      ["design", ({ run }) => run.scenario.name],
      [
        numericColumn(withConfidenceLevel("unmet CPU demand", runs[0].run)),
        ({ platform }) => amountCell(platform.unmet_cpu_share, PERCENT_SCALE),
      ],
      [
        numericColumn(`live migrations${period}`),
        (result) => total(result.platform.migrations_per_year, result, UNITLESS_SCALE),
      ],
      [
        numericColumn(`evictions${period}`),
        (result) =>
          hasEvictions(runs) && total(result.platform.rebalancing_evictions_per_year, result, UNITLESS_SCALE),
      ],
      [
        numericColumn(`${hasGaps ? "guest interruption" : "stun time"}${period}`),
        (result) =>
          total(result.platform[interruption], result, DURATION_UNIT_SCALE)?.estimate ??
          (hasStun && "none seen"),
      ],
    ]),
    text(
      ...(compared.recommendation?.rebalancing ?? []).map((advice) =>
        rebalancingRecommendationText(advice, compared),
      ),
    ),
  ];
}

function instanceMovesPerYear({ platform }: Result): number {
  return (
    (platform.migrations_per_year?.estimate ?? 0) + (platform.rebalancing_evictions_per_year?.estimate ?? 0)
  );
}

function hasEvictions(runs: readonly Result[]): boolean {
  return runs.some(({ platform }) => Number(platform.rebalancing_evictions_per_year?.estimate) > 0);
}

function amountCell(amount: Estimate | undefined, scale: UnitScale): Cell | undefined {
  return (
    amount &&
    (amount.estimate === 0 ? { estimate: "none seen", interval: "" } : formatRoughInterval(amount, scale))
  );
}

/**
 * Returns text that states the recommended rebalancing setting, and why each other setting is not
 * recommended.
 */
export function rebalancingRecommendationText(
  advice: RebalancingRecommendation,
  { runs, differences }: ComparedRuns,
): string {
  const { variant, among, adequate, worse } = advice;
  const inadequate = among.filter((name) => !adequate.includes(name));
  const scope = among.length === runs.length ? "" : ` among ${joined(among)}`;
  const migrations = (name: string): number =>
    instanceMovesPerYear(runs.find(({ run }) => run.scenario.name === name)!);
  const moves = hasEvictions(runs) ? "migrations and evictions" : "migrations";
  const doubtful = inadequate.filter(
    (name) => !worse.includes(name) && migrations(name) <= migrations(variant),
  );
  const costlier = among.filter((name) => ![variant, ...worse, ...doubtful].includes(name));
  const hasCheaper = inadequate.some((name) => migrations(name) < migrations(variant));
  const more = costlier.some((name) => migrations(name) > migrations(variant));
  const period = periodOf(runs[0]);
  const [most] = among
    .flatMap((other) =>
      servicesDegradedLonger(differences, variant, other, period).map((found) => ({ ...found, other })),
    )
    .filter(({ excess }) => excess.lower > 0)
    .sort((a, b) => b.excess.estimate - a.excess.estimate);
  return [
    `Recommended rebalancing${scope}: ${variant}.`,
    worse.length > 0 && `The workload fares worse with ${joined(worse)}.`,
    doubtful.length > 0 &&
      `The sample does not decide whether the workload fares as well with ${joined(doubtful, "or")}.`,
    costlier.length > 0 &&
      `${more ? `The additional ${moves} of` : "Choosing"} ${joined(costlier, more ? "and" : "or")} ${more ? "show" : "shows"} no material gain.`,
    most !== undefined &&
      `Service ${most.service} is degraded ${joinEstimateAndInterval(formatRoughInterval(most.excess, DURATION_UNIT_SCALE))} longer ${perPeriod(runs[0])} than in ${most.other}.`,
    !advice.is_settled &&
      `More replications may ${hasCheaper ? `show that fewer ${moves} suffice` : "change this recommendation"}.`,
  ]
    .filter(Boolean)
    .join(" ");
}
