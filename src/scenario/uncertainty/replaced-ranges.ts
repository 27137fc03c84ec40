/** Lets an uncertain rate multiplier, such as `{unknown: 0.5x..2x}`, replace the range of a built-in rate. */
import { parseKeyPath } from "../paths.ts";
import type { ExplainedValue } from "../schema/config-node.ts";
import { isFailureRateKey } from "../schema/rate-multiplier.ts";
import type { UncertainRangeAtPath } from "./ranges.ts";

/**
 * Removes the plausible range from each built-in rate in `values` if one of the scenario's uncertain
 * parameters (`ranges`) scales that rate. The confidence intervals already cover the uncertainty of such a
 * rate.
 */
export function withoutDoubleCountedRanges(
  values: readonly ExplainedValue[],
  ranges: readonly UncertainRangeAtPath[],
): readonly ExplainedValue[] {
  const scaled = ranges.map(({ path }) => (path.at(-1) === "from" ? path.slice(0, -1) : path).map(String));
  if (scaled.length === 0) return values;
  return values.map((value) => {
    const { range, ...withoutRange } = value;
    if (range === undefined) return value;
    const keys = parseKeyPath(value.path);
    const isScaled =
      isFailureRateKey(keys[keys.length - 1]) &&
      scaled.some((path) => path.every((key, i) => key === keys[i]));
    return isScaled ? withoutRange : value;
  });
}
