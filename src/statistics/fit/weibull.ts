import { logGamma } from "../numerics/special-functions.ts";
import type { DistributionFamily, LogScaleParameters } from "./family.ts";
import { type LocationScale, maximizeLocationScale, type StandardDistribution } from "./location-scale.ts";

/**
 * The standard smallest extreme value (Gumbel) distribution: the distribution of log(T) for an exponential
 * lifetime T with mean 1.
 */
const smallestExtremeValue: StandardDistribution = {
  densitySlopes: (z) => {
    const hazard = Math.exp(z);
    return [z - hazard, 1 - hazard, -hazard];
  },
  survivalSlopes: (z) => {
    const hazard = Math.exp(z);
    return [-hazard, -hazard, -hazard];
  },
};

/**
 * The Weibull distribution, P(T > t) = exp(-(t / scale)^shape). It is fitted through log(T) = log(scale) + Z
 * / shape, where Z has the standard smallest extreme value distribution.
 */
export const weibull: DistributionFamily = {
  name: "weibull",
  parameters: 2,
  logDensity: (logTimes, { spread, location }) => {
    const shape = Math.exp(spread);
    return logTimes.map((time) => {
      const z = (time - location) * shape;
      return spread - time + z - Math.exp(z);
    });
  },
  maximize: (data, start) => {
    const found = maximizeLocationScale(smallestExtremeValue, data, start && ofPoint(start));
    return found && { spread: -found.logScale, location: found.location };
  },
  logSurvival: (logTimes, { spread, location }) => {
    const shape = Math.exp(spread);
    return logTimes.map((time) => -Math.exp((time - location) * shape));
  },
  logTimeScale: ({ spread }) => Math.exp(-spread),
  logMean: ({ spread, location }) => location + logGamma(1 + Math.exp(-spread)),
};

function ofPoint({ spread, location }: LogScaleParameters): LocationScale {
  return { location, logScale: -spread };
}
