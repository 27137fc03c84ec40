import { normalCdf } from "../distributions.ts";
import type { DistributionFamily, LogScaleParameters } from "./family.ts";
import { type LocationScale, maximizeLocationScale, type StandardDistribution } from "./location-scale.ts";

const HALF_LOG_TWO_PI = 0.9189385332046727;

/**
 * For z at or above this value, the normal survival function uses its asymptotic series. The direct
 * computation is close to underflow there, and the series is accurate to 1e-10.
 */
const FAR_TAIL = 25;

const normal: StandardDistribution = {
  densitySlopes: (z) => [-0.5 * z * z - HALF_LOG_TWO_PI, -z, -1],
  survivalSlopes: (z) => {
    const log = logNormalSurvival(z);
    const hazard = Math.exp(-0.5 * z * z - HALF_LOG_TWO_PI - log);
    return [log, -hazard, -hazard * (hazard - z)];
  },
};

/**
 * The lognormal distribution, in which log T is normal with mean log(median) and standard deviation sigma.
 */
export const lognormal: DistributionFamily = {
  name: "lognormal",
  parameters: 2,
  logDensity: (logTimes, { spread, location }) => {
    const perSigma = Math.exp(-spread);
    return logTimes.map((time) => {
      const z = (time - location) * perSigma;
      return -0.5 * z * z - HALF_LOG_TWO_PI - spread - time;
    });
  },
  maximize: (data, start) => {
    const found = maximizeLocationScale(normal, data, start && ofPoint(start));
    return found && { spread: found.logScale, location: found.location };
  },
  logSurvival: (logTimes, { spread, location }) => {
    const perSigma = Math.exp(-spread);
    return logTimes.map((time) => logNormalSurvival((time - location) * perSigma));
  },
  logTimeScale: ({ spread }) => Math.exp(spread),
  logMean: ({ spread, location }) => location + Math.exp(2 * spread) / 2,
};

function ofPoint({ spread, location }: LogScaleParameters): LocationScale {
  return { location, logScale: spread };
}

/**
 * Returns log P(Z > z) for a standard normal Z. The far tail uses series 26.2.12 of Abramowitz and Stegun.
 */
function logNormalSurvival(z: number): number {
  if (z < FAR_TAIL) return Math.log(normalCdf(-z));
  const s = 1 / (z * z);
  return -0.5 * z * z - HALF_LOG_TWO_PI - Math.log(z) + Math.log1p(-s * (1 - s * (3 - 15 * s)));
}
