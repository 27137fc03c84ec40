/** The chart of a sweep's designs, grouped by the parameter that matters most. */

import { costsDiffer } from "../../../analysis/study/decision/design.ts";
import { ANNUAL_DOWNTIME_FLOOR } from "../../../statistics/nines.ts";
import type { Estimate } from "../../../text/format/estimate.ts";
import { formatCount } from "../../../text/format/format.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { joined } from "../../../text/format/joined.ts";
import {
  DURATION_UNIT_SCALE,
  formatRoughValue,
  joinEstimateAndInterval,
} from "../../../text/format/rough.ts";
import { drawIntervalChart, type IntervalRow } from "../../charts/index.ts";
import { type Figure, figure } from "../../document/document.ts";
import type { DesignResult, DesignServiceResult, SweepReportData } from "../../read/sweep.ts";
import { perPeriod } from "../period.ts";
import { withConfidenceLevel } from "../services.ts";
import { CHART_TONE_BY_VERDICT } from "../verdict.ts";
import type { SweepAnswer } from "./answer.ts";
import {
  commonAvailabilityTarget,
  costCell,
  designSelectionStatusCell,
  designSloVerdictCell,
  designTable,
  downtimeCell,
  errorBudgetText,
} from "./designs.ts";
import { mostInfluentialParameterIndex } from "./finding.ts";
import { designLabel, parameterNames } from "./names.ts";
import {
  conditionIndexes,
  decidingServiceIndex,
  needsDigitsBelowDowntimeFloor,
  rankOf,
  sortedDesigns,
} from "./ranking.ts";

const ROWS_MAX = 40;

/** The axis is logarithmic if the downtimes differ by more than this factor. */
const LINEAR_RATIO_MAX = 30;

/**
 * The error budget is left off the axis if it exceeds the largest upper confidence bound of the downtimes by
 * more than this factor. Each type of axis has its own factor.
 */
const BUDGET_RATIO_MAX = { linear: 2, logarithmic: 30 };

/** The share of the floor down to which a lower bound is drawn. */
const OPEN_END_SHARE = 0.5;

/** A heading with the designs below it, and the parameter whose value they share, if there is one. */
interface ChartGroup {
  readonly title: string;
  readonly designs: readonly DesignResult[];
  readonly parameter?: number;
}

/**
 * Charts a service's downtime in each design. If there are more than `ROWS_MAX` designs, it shows those that
 * rank closest to the chosen design.
 */
export function sweepDowntimeFigure(data: SweepReportData, answer: SweepAnswer, service: number): Figure {
  const isByCost = answer.goal === "cheapest" && answer.design !== undefined && costsDiffer(data.designs);
  const sorted = sortedDesigns(data.designs, isByCost ? "cost" : service);
  const centered = (answer.design === undefined ? 0 : sorted.indexOf(answer.design)) - ROWS_MAX / 2;
  const first = Math.max(0, Math.min(centered, sorted.length - ROWS_MAX));
  const shown = sorted.slice(first, first + ROWS_MAX);
  const order = `${isByCost ? "cheapest" : "lowest"} first`;
  const range = `ranks ${first + 1} to ${first + shown.length} of ${formatCount(sorted.length)}`;
  const title = `${withConfidenceLevel(`Downtime of ${data.run.services[service]} ${perPeriod(data)}`, data.run)} by design, ${order}${shown.length < sorted.length ? `: ${range}` : ""}`;
  const groups = groupsOf(data, shown, service);
  return figure(
    title,
    () => drawDesigns(data, groups, answer, service, title),
    designTable(
      data,
      groups.flatMap(({ designs }) => designs),
      service,
    ),
  );
}

function groupsOf(data: SweepReportData, shown: readonly DesignResult[], service: number): ChartGroup[] {
  const names = parameterNames(data);
  const parameter = conditionIndexes(data).at(0) ?? mostInfluentialParameterIndex(data, service);
  const groups = parameter === undefined ? [] : groupByKey(shown, ({ values }) => values[parameter]);
  if (parameter === undefined || 2 * groups.length > shown.length)
    return [{ title: `Values of ${joined(names)}`, designs: shown }];
  return groups.map(([value, designs]) => ({ title: `${names[parameter]}=${value}`, designs, parameter }));
}

function drawDesigns(
  data: SweepReportData,
  groups: readonly ChartGroup[],
  answer: SweepAnswer,
  service: number,
  title: string,
): string | undefined {
  const designs = groups.flatMap((group) => group.designs);
  const results = designs.map(({ services }) => services[service]);
  const floor = results.some((result) => needsDigitsBelowDowntimeFloor(data, result))
    ? 0
    : ANNUAL_DOWNTIME_FLOOR;
  const { isLog, reach } = chooseDowntimeAxis(
    results.map(({ downtime }) => downtime),
    floor,
  );
  const rows = groups.flatMap((group) =>
    group.designs.map((design): IntervalRow => {
      const { target, downtime, period } = design.services[service];
      const budget = target === undefined ? Infinity : (1 - target) * period;
      return {
        ...(isLog ? aboveFloor(downtime, floor) : downtime),
        ...rowText(data, group, design, answer, service),
        reference: budget <= reach ? budget : undefined,
      };
    }),
  );
  const slo = commonAvailabilityTarget(designs, service);
  const reference = slo === undefined ? "error budget" : errorBudgetText(data, slo);
  const isBudgetOff = results.some(
    ({ target }, i) => target !== undefined && rows[i].reference === undefined,
  );
  return drawIntervalChart({
    id: `downtime-${service}`,
    title,
    description: designs
      .map(({ number }, i) => `Design ${number}: ${joinEstimateAndInterval(downtimeCell(data, results[i]))}.`)
      .join(" "),
    rows,
    scale: isLog ? "downtime" : "duration",
    axis: `downtime ${perPeriod(data)}${isLog ? " (log scale)" : ""}${isBudgetOff ? `; ${reference} is off the axis` : ""}`,
    reference,
  });
}

/**
 * Chooses a linear or logarithmic axis for `downtimes`. In the result, `reach` is the largest error budget
 * that can be drawn without compressing the downtimes too much.
 */
export function chooseDowntimeAxis(
  downtimes: readonly Estimate[],
  floor: number,
): { isLog: boolean; reach: number } {
  const estimates = downtimes.map(({ estimate }) => Math.max(floor, estimate)).filter((value) => value > 0);
  const isLog = Math.max(...estimates) > LINEAR_RATIO_MAX * Math.min(...estimates);
  const ends = downtimes.map(({ estimate, upper }) => (Number.isFinite(upper) ? upper : estimate));
  return { isLog, reach: BUDGET_RATIO_MAX[isLog ? "logarithmic" : "linear"] * Math.max(...ends) };
}

/**
 * Clamps a downtime for a logarithmic axis, which starts at `floor`. A smaller downtime is drawn at the
 * floor. An interval has an open lower end only if it reaches far below the floor.
 */
function aboveFloor({ estimate, lower, upper }: Estimate, floor: number): Estimate {
  return {
    estimate: estimate === 0 ? 0 : Math.max(floor, estimate),
    lower: estimate < floor || lower < OPEN_END_SHARE * floor ? 0 : lower,
    upper: Math.max(floor, upper),
  };
}

function rowText(
  data: SweepReportData,
  { title, parameter }: ChartGroup,
  design: DesignResult,
  answer: SweepAnswer,
  service: number,
): Pick<IntervalRow, "group" | "label" | "value" | "detail" | "verdict"> {
  const result = design.services[service];
  const status = designSelectionStatusCell(data, design) ?? designSloVerdictCell(data, design, result);
  const rank = data.run.selection && design === answer.design ? "best" : rankOf(data, design);
  // A rank by total cost says nothing about downtime.
  const isMarked =
    service === decidingServiceIndex(data) && data.run.recommendation?.criterion !== "total_cost";
  const details = [
    costsDiffer(data.designs) && costCell(data, design),
    typeof status === "object" ? status.estimate : status,
    data.run.selection === undefined && result.qualifier,
    isMarked && rank,
  ];
  return {
    group: title,
    label: designLabel(data, design, parameter),
    value: chartedValueOf(data, result),
    detail: details.filter(Boolean).join(", ") || undefined,
    verdict: result.verdict && CHART_TONE_BY_VERDICT[result.verdict],
  };
}

/** Gives all rows the same digits, so that their values read in the order of the rows. */
function chartedValueOf(data: SweepReportData, result: DesignServiceResult): string {
  const { estimate, exact } = downtimeCell(data, result);
  const seconds = result.downtime.estimate;
  return exact !== undefined || seconds === 0 ? estimate : formatRoughValue(seconds, DURATION_UNIT_SCALE);
}
