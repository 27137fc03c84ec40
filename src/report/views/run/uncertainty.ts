/**
 * How much each uncertain parameter adds to the uncertainty of a run's downtime, and which to measure first.
 */

import type { Result, ServiceResult, TotalResult } from "../../../metrics/estimates/result.ts";
import {
  isParameterUncertaintyDominant,
  isWiderThanByChance,
} from "../../../metrics/estimates/verdict-reason.ts";
import type { ExplainedValue } from "../../../scenario/index.ts";
import { formatWholePercent } from "../../../text/format/format.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { joinEstimateAndInterval } from "../../../text/format/rough.ts";
import {
  type Blocks,
  groupedTable,
  numericColumn,
  type Section,
  section,
  type TextLine,
} from "../../document/document.ts";
import { hasExplicitPrecision, hasSloBelowDowntimeFloor, yearlyDowntimeCell } from "../floor.ts";
import { intervalUncertaintyKindsNote, servicesInDisplayOrder, withConfidenceLevel } from "../services.ts";
import { assumedValueText } from "./assumed-value-text.ts";
import { shortParameterName } from "./parameter-name.ts";
import { plausibleRangeLine, plausibleRangeSection } from "./plausible-range.ts";
import { leadingTotalOf, totalText } from "./totals.ts";

/**
 * Returns lines that name the uncertain parameters and assumed values on which the results depend, and advise
 * which to measure first.
 */
export function measurementAdviceLines(
  result: Result,
  services: readonly ServiceResult[],
  isFull: boolean,
): (TextLine | string | undefined)[] {
  return [...uncertainParameterLines(result, services), plausibleRangeLine(result, isFull)];
}

/**
 * Says what the confidence intervals cover. Returns undefined if no parameter is uncertain and
 * `plausibleRangeLine` already says that the intervals omit the uncertainty of assumed values.
 */
export function intervalCoverageNote(
  result: Result,
  services: readonly ServiceResult[],
): TextLine | undefined {
  const isRepeated = result.run.unknowns === undefined && plausibleRangeLine(result) !== undefined;
  return isRepeated ? undefined : intervalUncertaintyKindsNote([result], services);
}

/** Advises measuring each uncertain parameter that is the main source of a service's uncertainty. */
export function uncertainParameterLines(result: Result, services: readonly ServiceResult[]): string[] {
  const { run, sets } = result;
  const total = leadingTotalOf(result);
  const members = sets.find(({ name }) => name === total?.name)?.services ?? [];
  const ofTotal = total && isDoubtOfTotalDominant(total) ? total.each.total_doubt_share[0].of : undefined;
  const byParameter = groupByKey(
    services.filter(
      (service) =>
        !members.includes(service) && isParameterUncertaintyDominant(service) && hasLeadingParameter(service),
    ),
    ({ each }) => each.doubt_share[0].of,
  ).filter(([path]) => path !== ofTotal);
  const adviceOn = (path: string, outcome: string): string =>
    `Measuring ${assumedValueText(path)} would narrow the CI most. If that parameter is ${run.unknowns?.find(({ name }) => name === path)?.middle}, ${outcome} per year.`;
  const lines = byParameter.map(([path, [{ name, each, thresholds }]]) => {
    const keepsDigits = hasExplicitPrecision(run) || hasSloBelowDowntimeFloor({ thresholds });
    const downtime = joinEstimateAndInterval(
      yearlyDowntimeCell(each.downtime_per_year_given[0].value, keepsDigits),
    );
    return adviceOn(path, `${name} has ${downtime} of downtime`);
  });
  if (total === undefined || ofTotal === undefined) return lines;
  const given = totalText(result, total, total.each.total_downtime_per_year_given[0].value);
  return [adviceOn(ofTotal, `the total of ${total.name} is ${given}`), ...lines];
}

function isDoubtOfTotalDominant({ metrics, each }: TotalResult): boolean {
  const { total_downtime_per_year: all, total_downtime_per_year_luck: sampling } = metrics;
  return isWiderThanByChance(all, sampling) && each.total_doubt_share[0]?.value.estimate > 0;
}

function hasLeadingParameter({ each }: ServiceResult): boolean {
  return each.doubt_share[0].value.estimate > 0;
}

/** Builds the sections on uncertain parameters and on assumed values. `values` are the inputs of the run. */
export function uncertaintySection(
  result: Result,
  most: number,
  prefix = "",
  values?: readonly ExplainedValue[],
): Blocks {
  return [parameterSection(result, most, prefix), plausibleRangeSection(result, most, prefix, values)];
}

function parameterSection(result: Result, most: number, prefix: string): Section | undefined {
  const groups = servicesInDisplayOrder(result, most).map(({ name, each, thresholds }) => ({
    title: name,
    rows: each.downtime_per_year_given.map((conditional, i) => ({
      ...conditional,
      thresholds,
      share: each.doubt_share[i].value.estimate,
    })),
  }));
  return section(
    { id: `${prefix}uncertainty`, title: "Parameter uncertainty", fold: "screen" },
    groupedTable("Contribution of each uncertain parameter", groups, [
      ["parameter", ({ of }) => shortParameterName(of)],
      [
        numericColumn("share of the variance"),
        ({ share }) =>
          Number.isNaN(share)
            ? "within noise"
            : { estimate: formatWholePercent(share), interval: "", bar: share },
      ],
      [
        numericColumn(withConfidenceLevel("downtime per year if it is at its median", result.run)),
        (row) => yearlyDowntimeCell(row.value, hasSloBelowDowntimeFloor(row)),
      ],
    ]),
  );
}
