import { studentQuantile } from "../distributions.ts";
import { checkConfidence, type Interval } from "../interval.ts";
import { overallMean, type ReplicationGroupMeans } from "./noisy-output.ts";

/**
 * Returns the change in an output between two designs, with a paired t interval over the means of
 * groups of replications (common random numbers). Each group is weighted by its number of replications in
 * `counts`, and there must be at least two groups.
 */
export function pairedOutputChangeInterval(
  from: ReplicationGroupMeans,
  to: ReplicationGroupMeans,
  counts: Float64Array,
  confidence: number,
): Interval {
  checkConfidence(confidence);
  const groups = counts.length;
  if (groups < 2) throw new RangeError("a paired difference needs two groups of replications at least");
  const differences = to.map((value, group) => value - from[group]);
  const estimate = overallMean(differences, counts);
  let squares = 0;
  let total = 0;
  for (const [group, count] of counts.entries()) {
    const deviation = differences[group] - estimate;
    squares += count * deviation * deviation;
    total += count;
  }
  const margin =
    studentQuantile((1 + confidence) / 2, groups - 1) * Math.sqrt(squares / (groups - 1) / total);
  return {
    estimate,
    lower: estimate - margin,
    upper: estimate + margin,
    confidence,
    observations: total,
    method: "paired differences of batch means, Student t",
  };
}
