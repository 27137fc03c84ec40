import type { DistributionFamily } from "./family.ts";
import { totalObservedLifetime } from "./lifetimes.ts";

/**
 * The exponential distribution, P(T > t) = exp(-t / mean). The maximum likelihood estimate of the mean is the
 * total observed time divided by the number of failures.
 */
export const exponential: DistributionFamily = {
  name: "exponential",
  parameters: 1,
  logDensity: (logTimes, { location }) => logTimes.map((time) => -location - Math.exp(time - location)),
  maximize: (data) => ({ spread: 0, location: Math.log(totalObservedLifetime(data) / data.ended.length) }),
  logSurvival: (logTimes, { location }) => logTimes.map((time) => -Math.exp(time - location)),
  logTimeScale: () => 1,
  logMean: ({ location }) => location,
};
