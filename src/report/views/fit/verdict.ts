/** States the conclusion of a distribution fit, for the terminal and for JSON. */
import {
  FIT_SIGNIFICANCE,
  type FitAnalysis,
  MIN_FAILURES_TO_COMPARE_FITS,
  type TestedFit,
} from "../../../analysis/fit/analysis.ts";
import { formatCountWithNoun, formatDuration, formatExactPercent } from "../../../text/format/format.ts";
import { formatPValue } from "../../../text/format/p-value.ts";

export function fitVerdictText(analysis: FitAnalysis): string {
  const { verdict, observed, meanBound } = analysis;
  const [singular, plural] = observed.words.ended;
  const count = formatCountWithNoun(observed.ended.length, singular, plural);
  switch (verdict.kind) {
    case "nothing-ended":
      return meanBound === undefined
        ? `No ${plural} were observed and the observation time is 0, so nothing can be estimated.`
        : `No ${plural} were observed. If the hazard rate is constant, the mean is above ${formatDuration(meanBound.lower)} (one-sided ${formatExactPercent(meanBound.confidence)} confidence bound).`;
    case "all-equal":
      return `Every observed duration is ${formatDuration(verdict.value)} and no censored time is longer, so the data show a fixed time rather than a distribution.`;
    case "too-few": {
      const isRejected = verdict.take.goodness.p <= FIT_SIGNIFICANCE;
      const caveat = isRejected
        ? ` However, it fails the goodness-of-fit test (${pText(verdict.take)}).`
        : "";
      return `Comparing distributions requires at least ${MIN_FAILURES_TO_COMPARE_FITS} ${plural}, but the data have ${count}. The exponential distribution is recommended because it needs only a mean; check its confidence interval.${caveat}`;
    }
    case "beyond":
      return `The ${distributionNameOf(verdict.best)} distribution fits best, but its mean depends on times far longer than any observed. The exponential distribution is recommended instead, because it reproduces the observed rate of ${plural}.`;
    case "none-fits": {
      const points = (100 * verdict.take.goodness.distance).toPrecision(2);
      return `No distribution fits well. The ${distributionNameOf(verdict.take)} distribution has the lowest AIC but fails the goodness-of-fit test (${pText(verdict.take)}). Its survival curve is within ${points} percentage points of the observed curve, which may still be close enough. A poor fit often indicates a mixture of causes: fit each cause separately, or use an empirical distribution in the scenario.`;
    }
    case "fits":
      return recommendation(analysis, verdict.take, verdict.others);
  }
}

function recommendation(
  { fits: [best], observed }: FitAnalysis,
  chosen: TestedFit,
  close: readonly TestedFit[],
): string {
  const choice =
    chosen === best
      ? `The ${distributionNameOf(chosen)} distribution fits best: it has the lowest AIC and passes the goodness-of-fit test (${pText(chosen)}).`
      : `The ${distributionNameOf(chosen)} distribution is recommended because it passes the goodness-of-fit test (${pText(chosen)}). The ${distributionNameOf(best)} distribution has the lowest AIC but fails the test (${pText(best)}).`;
  const ties =
    close.length === 0
      ? ""
      : ` The data can hardly distinguish the ${distributionNameOf(chosen)} from the ${close.map(distributionNameOf).join(" or ")} distribution.`;
  return `${choice}${ties}${observed.key === "lifetime" ? hazardText(chosen) : ""}`;
}

/**
 * Returns a sentence on how the fitted hazard rate changes with age. A lognormal fit gets none, because its
 * hazard rate is not monotonic.
 */
function hazardText({ family, spread }: TestedFit): string {
  if (spread === undefined) return " The hazard rate does not change with age.";
  if (family.name === "lognormal") return "";
  if (spread.upper < 1) return " The shape is below 1, so the hazard rate decreases with age.";
  if (spread.lower > 1) return " The shape is above 1, so the hazard rate increases with age.";
  return " The confidence interval of the shape includes 1, so the hazard rate may be constant.";
}

/**
 * Formats a fit's p-value. The smallest value that the bootstrap can produce is shown as a bound, such as `≤
 * 0.001`.
 */
export function fitPValueText({ goodness: { p, simulations } }: TestedFit): string {
  if (Number.isNaN(p)) return "unavailable";
  return `${p <= 1.0001 / (simulations + 1) ? "≤ " : ""}${formatPValue(p)}`;
}

function pText(fit: TestedFit): string {
  return `p-value ${fitPValueText(fit)}`;
}

export function distributionNameOf({ family: { name } }: TestedFit): string {
  return name === "weibull" ? "Weibull" : name;
}
