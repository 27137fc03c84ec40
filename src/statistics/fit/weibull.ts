import { logGamma } from "../numerics/special-functions.ts";
import type { Family, Point } from "./family.ts";
import {
  type LocationScale,
  locationScaleLikelihood,
  maximizeLocationScale,
  type StandardDistribution,
} from "./location-scale.ts";

/**
 * The smallest extreme value (Gumbel) distribution, which is that of the logarithm of an exponential lifetime
 * with mean 1.
 */
const smallestExtremeValue: StandardDistribution = {
  logDensity: (z) => z - Math.exp(z),
  logSurvival: (z) => -Math.exp(z),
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
export const weibull: Family = {
  name: "weibull",
  parameters: 2,
  logLikelihood: (data, point) => locationScaleLikelihood(smallestExtremeValue, data, ofPoint(point)),
  maximize: (data, start) => {
    const found = maximizeLocationScale(smallestExtremeValue, data, start && ofPoint(start));
    return found && { spread: -found.logScale, location: found.location };
  },
  logSurvival: (logTimes, { spread, location }) => {
    const shape = Math.exp(spread);
    return logTimes.map((time) => -Math.exp((time - location) * shape));
  },
  logMean: ({ spread, location }) => location + logGamma(1 + Math.exp(-spread)),
};

function ofPoint({ spread, location }: Point): LocationScale {
  return { location, logScale: -spread };
}
