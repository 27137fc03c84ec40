/**
 * Fits the site factors (multipliers on failure rates and repair times) to an outage log. It then simulates
 * the fitted scenario, and corrects the factors if the simulation disagrees with the fit.
 */
import type { SiteFactors } from "../../model/uncertainty/site-factors.ts";
import { log } from "../../statistics/numerics/elementary.ts";
import { scalingCorrectionFrom } from "./correction.ts";
import type { OutageLogEvidence } from "./expectation.ts";
import type { ScalableOutage } from "./outage-sample.ts";
import type { PlainMonteCarloRun, PlainMonteCarloRunner } from "./plain-runs.ts";
import { type FactorRange, factorQuantile, posteriorSiteFactorRanges } from "./posterior.ts";

/**
 * The largest site factor (multiplier on failure rates or repair times) that is accepted. If an outage log
 * needs a larger factor, its outages have causes that the scenario lacks.
 */
export const SITE_FACTOR_MAX = 100;

const CORRECTIONS_MAX = 2;

/**
 * Corrected site factors are simulated again only if a bound of a factor's range [lower, upper] moves enough:
 * |log(new bound / old bound)| > max(least, share * log(upper / lower))
 */
const SHIFT = { least: 0.05, share: 0.1 };

/**
 * Fits the site factors (multipliers on failure rates and repair times) to `evidence`. Returns the run that
 * simulated the final factors, and how many times the fit was corrected. Returns undefined if a factor would
 * exceed `SITE_FACTOR_MAX`.
 */
export async function fitSiteFactors(
  runs: PlainMonteCarloRunner,
  services: readonly number[],
  incidents: readonly ScalableOutage[],
  evidence: OutageLogEvidence,
): Promise<{ readonly run: PlainMonteCarloRun; readonly corrections: number } | undefined> {
  let ranges = posteriorSiteFactorRanges(incidents, evidence);
  for (let corrections = 0; [...ranges.rates, ...ranges.times].every(Number.isFinite); corrections++) {
    // A factor above `SITE_FACTOR_MAX` is capped and simulated before it can be rejected. The factor was
    // estimated by scaling the sampled outages, which overestimates it if components wear out.
    const run = await runs.run({ rates: writable(ranges.rates), times: writable(ranges.times) });
    const correction =
      corrections < CORRECTIONS_MAX && scalingCorrectionFrom(run, services, incidents, evidence);
    const next = correction ? posteriorSiteFactorRanges(incidents, evidence, correction) : ranges;
    if (!hasMoved(ranges, next))
      return Math.max(excessOf(ranges.rates), excessOf(ranges.times)) > 1 ? undefined : { run, corrections };
    ranges = next;
  }
  return undefined;
}

function excessOf(range: FactorRange): number {
  return Math.max(1, factorQuantile(range, 0.5) / SITE_FACTOR_MAX);
}

/**
 * Scales `range` down so that its median is at most `SITE_FACTOR_MAX`, and rounds its bounds to the four
 * significant digits that are written to the scenario.
 */
function writable(range: FactorRange): FactorRange {
  const [lower, upper] = range.map((bound) => Number((bound / excessOf(range)).toPrecision(4)));
  return [lower, upper];
}

function hasMoved(from: SiteFactors<FactorRange>, to: SiteFactors<FactorRange>): boolean {
  return (["rates", "times"] as const).some((key) => {
    const limit = Math.max(SHIFT.least, SHIFT.share * log(to[key][1] / to[key][0]));
    return from[key].some((bound, i) => Math.abs(log(bound / to[key][i])) > limit);
  });
}
