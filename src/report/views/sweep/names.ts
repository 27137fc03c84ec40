/** Short names for the parameters and designs of a sweep. */

import { namesOfParameters } from "../../../analysis/sweep/names.ts";
import { describeDesignSubset } from "../../../analysis/sweep/scope.ts";
import { formatCount } from "../../../text/format/format.ts";
import { formatAbridgedNameList } from "../../../text/format/name-list.ts";
import type { DesignResult, SweepReportData } from "../../read/sweep.ts";

export function parameterNames({
  run,
}: {
  readonly run: { readonly parameters: Parameters<typeof namesOfParameters>[0] };
}): string[] {
  return namesOfParameters(run.parameters);
}

/**
 * Returns a phrase that identifies the designs in `some` by their parameter values, such as "with
 * platform=openstack".
 */
export function designsByParameterPhrase(data: SweepReportData, some: readonly DesignResult[]): string {
  return describeDesignSubset(parameterNames(data), data.designs, some).text;
}

/** The maximum number of design numbers, or ranges of them, that a sentence lists. */
const NUMBERS_MAX = 8;

/**
 * Names several designs by their parameter values if those values identify exactly these designs, and
 * otherwise by their numbers.
 */
export function designListText(data: SweepReportData, some: readonly DesignResult[]): string {
  const { text, isExact } = describeDesignSubset(parameterNames(data), data.designs, some);
  if (isExact) return `the ${formatCount(some.length)} designs ${text}`;
  const numbers = some.map(({ number }) => String(number));
  return `designs ${formatAbridgedNameList(numbers, NUMBERS_MAX, " and ")}`;
}

/** Returns a design's number with its values, such as `3 (hosts.count=8, failure.mttr=5h)`. */
export function designName(
  data: SweepReportData,
  { number, values }: Pick<DesignResult, "number" | "values">,
): string {
  const set = parameterNames(data).flatMap((name, i) =>
    values[i] === undefined ? [] : `${name}=${values[i]}`,
  );
  return `${number} (${set.join(", ") || "baseline"})`;
}
