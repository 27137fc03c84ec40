/** Merges the minor root causes into one row. */
import type { MetricFamilyValue } from "../../../metrics/definitions/metric.ts";

/** A root cause is minor if its share of the total over all causes is below this value. */
export const MINOR_CAUSE_SHARE_MAX = 0.01;

/** Replaces two or more minor causes by their sum. The summed bounds give a conservative interval. */
export function withMinorCausesMerged(causes: readonly MetricFamilyValue[]): readonly MetricFamilyValue[] {
  const total = (rows: readonly MetricFamilyValue[], key: "estimate" | "lower" | "upper"): number =>
    rows.reduce((sum, { value }) => sum + value[key], 0);
  const limit = MINOR_CAUSE_SHARE_MAX * total(causes, "estimate");
  const minor = causes.filter(({ value }) => value.estimate < limit);
  if (minor.length < 2) return causes;
  const value = {
    ...minor[0].value,
    estimate: total(minor, "estimate"),
    lower: total(minor, "lower"),
    upper: total(minor, "upper"),
  };
  return [
    ...causes.filter((cause) => !minor.includes(cause)),
    { of: `${minor.length} others, each below 1 %`, value },
  ];
}
