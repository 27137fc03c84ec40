/** Explains why an SLO got its verdict. Every output format takes its explanation from here. */

import type { Interval } from "../../statistics/interval.ts";
import { hasQualifier } from "../../statistics/qualifiers.ts";
import { formatCount } from "../../text/format/format.ts";
import { isWidenedForUnsampledHarm } from "../definitions/service/account-margins.ts";
import { REPLICATIONS_TO_DECIDE_MIN } from "../definitions/service/objective.ts";
import { isFromUnforcedYears } from "../definitions/service/pooling.ts";
import type { SloWithVerdict } from "../definitions/service/thresholds.ts";
import type { ServiceEstimates } from "./result.ts";

/**
 * A safety factor on the estimated number of replications needed to confirm an SLO. It allows for rounding,
 * and for the confidence bound tightening more slowly in the first replications.
 */
const BOUND_MARGIN = 1.15;

export interface VerdictReason {
  /**
   * A short form of the reason for an SLO verdict, for a table cell. Empty unless the verdict is undecided.
   */
  readonly label: string;
  /** The reason as a clause that completes a sentence such as "The SLO is undecided because ...". */
  readonly clause: string;
}

export function verdictReason(service: ServiceEstimates, threshold: SloWithVerdict): VerdictReason {
  const { verdict, reached, measure, budget } = threshold;
  const interval = "confidence interval";
  const [good, bad] = measure === "degraded" ? ["at or below", "above"] : ["at or above", "below"];
  if (verdict === "met" && threshold.recovery?.isScripted && reached?.estimate === 1)
    return { label: "", clause: "no replication of the script breaches it" };
  if (verdict === "met") return { label: "", clause: `the whole ${interval} is ${good} the target` };
  if (verdict === "missed") return { label: "", clause: `the whole ${interval} is ${bad} the target` };
  if (threshold.hasUnmodeledCauses)
    return { label: "unmodeled causes", clause: "the scenario leaves out causes of its downtime" };
  const { observations } = reached ?? service.metrics.availability;
  if (observations < REPLICATIONS_TO_DECIDE_MIN) {
    const clause = `the simulation has too few replications (${observations}); use --replications ${REPLICATIONS_TO_DECIDE_MIN} or more`;
    return { label: undecidedVerdictLabel(observations), clause };
  }
  if (reached === undefined)
    return { label: "too little data", clause: "the run has too little data on single years or windows" };
  if (
    threshold.recovery !== undefined &&
    hasQualifier(reached, "rule of three") &&
    !isWidenedForUnsampledHarm(reached)
  ) {
    const needed = (BOUND_MARGIN * observations * Math.log(reached.lower)) / Math.log(1 - threshold.limit);
    const seen = reached.estimate === 1 ? "no breach was seen, but" : "few breaches were seen, and";
    const clause = `${seen} ${formatCount(observations)} replications cannot confirm the target; ${adviceFor(needed)}`;
    return { label: "too few replications", clause };
  }
  if (hasQualifier(reached, "later years")) {
    const clause = `the ${interval} allows for more downtime in later years; a longer warmUp may decide it`;
    return { label: "not yet settled", clause };
  }
  if (isWidenedForUnsampledHarm(reached)) {
    const clause = `the ${interval} allows for the harm of a rare failure that the run may have missed`;
    return { label: "too few replications", clause };
  }
  if (isParameterUncertaintyDominant(service)) {
    const clause = `the ${interval} includes the target, mostly owing to parameter uncertainty`;
    return { label: "uncertain parameters", clause };
  }
  if (isFromUnforcedYears(reached)) {
    const clause = `only unforced years can decide it, and their ${interval} includes the target; --method plain simulates more of them`;
    return { label: "too few replications", clause };
  }
  const isLongRun = measure === "downtime" && (budget === undefined || budget.setsObjective);
  const needed = isLongRun ? service.metrics.replications_to_decide?.estimate : neededForBound(threshold);
  const clause = `the ${interval} includes the target; ${adviceFor(needed)}`;
  return { label: undecidedVerdictLabel(observations), clause };
}

function adviceFor(needed: number | undefined): string {
  return needed !== undefined && Number.isFinite(needed)
    ? `about ${formatCount(Number(needed.toPrecision(2)))} replications should decide it`
    : "more replications may decide it";
}

/**
 * Returns the number of replications needed for a verdict on an SLO. It applies only if all replications so
 * far gave the same value and that value meets the SLO. The distance from that value to its confidence bound
 * is then inversely proportional to the number of replications. Returns undefined in other cases.
 */
function neededForBound({ reached, limit }: SloWithVerdict): number | undefined {
  if (reached === undefined || !(reached.estimate === 1 || hasQualifier(reached, "unvarying")))
    return undefined;
  const slack = limit - (1 - reached.estimate);
  const needed = (BOUND_MARGIN * reached.observations * (reached.estimate - reached.lower)) / slack;
  return slack > 0 ? needed : undefined;
}

/**
 * Returns a short label that says why the verdict on an SLO is undecided, based only on the number of
 * replications.
 */
export function undecidedVerdictLabel(replications: number): string {
  return replications < REPLICATIONS_TO_DECIDE_MIN ? "too few replications" : "CI includes the SLO";
}

/**
 * The threshold for deciding that uncertain parameters matter to a service's downtime. They matter if
 * including them makes the confidence interval more than this many times as wide. A smaller ratio can arise
 * by chance.
 */
const WIDTH_RATIO_BY_CHANCE = 4;

/**
 * Returns whether the uncertain parameters make the confidence interval of a service's downtime much wider
 * than sampling error alone would.
 */
export function isParameterUncertaintyDominant({ metrics, each }: ServiceEstimates): boolean {
  return (
    isWiderThanByChance(metrics.downtime_per_year, metrics.downtime_per_year_luck) &&
    each.doubt_share.length > 0
  );
}

/** Returns whether the interval `all` clearly exceeds the one for its `sampling` error alone. */
export function isWiderThanByChance(all: Interval, sampling: Interval | undefined): boolean {
  return (
    sampling !== undefined &&
    all.upper - all.lower > WIDTH_RATIO_BY_CHANCE * (sampling.upper - sampling.lower)
  );
}
