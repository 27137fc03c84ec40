/** Formats the change in a metric between a design and the baseline. */
import type { Difference } from "../../../analysis/study/differences/difference.ts";
import type { Estimate } from "../../../text/format/format.ts";
import { formatRoughChance, formatRoughInterval, type UnitScale } from "../../../text/format/rough.ts";
import type { Cell } from "../../document/document.ts";

/** The wording of each verdict on a difference between designs, in all output formats. */
export const DIFFERENCE_VERDICT_WORDING = {
  better: { estimate: "better", interval: "", tone: "good" },
  worse: { estimate: "worse", interval: "", tone: "bad" },
  undecided: { estimate: "no significant difference", interval: "", tone: undefined },
  negligible: { estimate: "negligible difference", interval: "", tone: undefined },
  alike: { estimate: "identical", interval: "", tone: undefined },
} as const satisfies Record<Difference["verdict"], Cell>;

/** Finds the difference between design `name` and the baseline among `pairs` of one service and metric. */
export function differenceFromBaseline(pairs: readonly Difference[], name: string): Difference | undefined {
  return pairs.find(({ variant, than }) => variant === name && than === pairs[0].than);
}

/** Applies a monotonic function to an estimate and its bounds. */
export function mapEstimate({ estimate, lower, upper }: Estimate, map: (value: number) => number): Estimate {
  return {
    estimate: map(estimate),
    lower: Math.min(map(lower), map(upper)),
    upper: Math.max(map(lower), map(upper)),
  };
}

/**
 * Formats how much design `name` differs from the baseline in the metric of `pairs`, such as downtime.
 * `factor` rescales the difference, for example from per year to per simulated period.
 */
export function baselineDifferenceCell(
  pairs: readonly Difference[],
  name: string,
  scale: UnitScale,
  factor = 1,
): Cell | undefined {
  if (pairs[0]?.than === name) return { estimate: "baseline", interval: "", tone: "quiet" };
  const change = differenceFromBaseline(pairs, name);
  if (change === undefined) return undefined;
  const verdict = DIFFERENCE_VERDICT_WORDING[change.verdict];
  if (change.verdict === "alike") return verdict;
  return {
    ...verdict,
    ...formatRoughInterval(
      mapEstimate(change, (value) => value * factor),
      scale,
      "+",
    ),
  };
}

/**
 * Formats the share of parameter samples in which design `name` beats the baseline. Returns undefined if no
 * parameter samples were drawn.
 */
export function chanceOfBeatingBaselineText(pairs: readonly Difference[], name: string): string | undefined {
  const change = differenceFromBaseline(pairs, name);
  if (change === undefined || change.verdict === "alike" || Number.isNaN(change.chance_better))
    return undefined;
  return wholePercentChanceText(change.chance_better);
}

/** Formats a probability in whole percent. It is estimated from too few samples to justify decimals. */
export function wholePercentChanceText(chance: number): string {
  return chance < 0.01 ? "< 1 %" : formatRoughChance(Math.round(100 * chance) / 100);
}
