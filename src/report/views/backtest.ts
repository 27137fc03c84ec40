/** The output of `quorate backtest`: the verdict, observed and predicted statistics, and advice. */
import {
  BACKTEST_FALSE_ALARM_RATE,
  type BacktestResult,
  EXPECTED_RANGE_COVERAGE,
  type TestedStatistic,
  type TestedSubject,
} from "../../analysis/backtest/backtest.ts";
import { PLAUSIBLE_LIFETIME_MAX, scenarioDurationText } from "../../analysis/fit/fragment.ts";
import { quoteForTerminal } from "../../scenario/logs/problems.ts";
import type { BacktestStatistic } from "../../scenario/logs/statistics.ts";
import { UNCERTAIN_RANGE_COVERAGE } from "../../scenario/uncertainty/range.ts";
import { causeDisplayName } from "../../text/format/cause-name.ts";
import { formatCount, formatDuration, formatExactPercent } from "../../text/format/format.ts";
import { formatUtcTime } from "../../text/format/moment.ts";
import { formatPValue } from "../../text/format/p-value.ts";
import {
  DURATION_UNIT_SCALE,
  formatBoundsRange,
  formatRoughChance,
  formatRoughValue,
  UNITLESS_SCALE,
} from "../../text/format/rough.ts";
import {
  type Cell,
  type Document,
  groupedTable,
  numericColumn,
  type TextLine,
  text,
  warningToneLine,
} from "../document/document.ts";

/**
 * The number of table rows (`rows`) and of warnings that the log contradicts the model (`alarms`) that fit on
 * one screen.
 */
const ONE_SCREEN = { rows: 11, alarms: 2 };
const ALARM_LINES = 3;

const LABELS: Readonly<Record<BacktestStatistic, string>> = {
  count: "count",
  median: "median duration",
  total: "total downtime",
  together: "correlated failures",
  most: "most down at once",
};

export function backtestView(
  scenario: string,
  log: string,
  backtest: BacktestResult,
  isFull = false,
): Document {
  const { period, subjects, notes, histories, shortest, withPlanned } = backtest;
  const [from, until] = [period.from, period.until].map((time) => formatUtcTime(time).slice(0, 10));
  const limit = isFull ? { rows: Infinity, alarms: Infinity } : ONE_SCREEN;
  const isCrowded = subjects.flatMap(alarmOf).length > 1;
  const shown = mostUrgent(subjects, limit.rows - (isCrowded ? ALARM_LINES : 0));
  const hidden = subjects.length - shown.length;
  const excluded = `outages under ${formatDuration(shortest)}${withPlanned ? "; includes" : " and"} planned maintenance`;
  return {
    title: `Backtest of ${scenario} against ${log}, ${from} to ${until}`,
    blocks: [
      text(verdict(backtest), ...shown.flatMap(alarmOf).slice(0, limit.alarms)),
      groupedTable(
        "Predicted and observed statistics",
        shown.map((subject) => ({ title: titleOf(subject), rows: subject.figures })),
        [
          ["statistic", ({ measure }) => LABELS[measure]],
          [numericColumn(`${formatExactPercent(EXPECTED_RANGE_COVERAGE)} prediction interval`), predicted],
          [numericColumn("observed"), observed],
          [numericColumn("p-value"), pValueCell],
          [
            numericColumn(`correction factor (${formatExactPercent(UNCERTAIN_RANGE_COVERAGE)}\u00a0CI)`),
            correction,
          ],
        ],
      ),
      text(
        ...notes.map(warningToneLine),
        hidden > 0 && `${hidden} more ${hidden === 1 ? "group is" : "groups are"} not shown (use --full).`,
        `${formatCount(histories)} replications. Excludes ${excluded}.`,
        `A correct model raises an alarm (!) for at most ${formatExactPercent(BACKTEST_FALSE_ALARM_RATE)} of logs.`,
      ),
    ],
  };
}

/**
 * Selects the `subjects` that most contradict the model, as many as fit in `rows` table rows. Returns them in
 * input order.
 */
function mostUrgent(subjects: readonly TestedSubject[], rows: number): TestedSubject[] {
  const smallestP = ({ figures }: TestedSubject): number =>
    Math.min(...figures.map(({ isAlarm, chanceOfAny }) => (isAlarm ? chanceOfAny : 1)));
  const selected = new Set<TestedSubject>();
  let rowsLeft = rows;
  for (const subject of subjects.toSorted((a, b) => smallestP(a) - smallestP(b))) {
    if (subject.figures.length > rowsLeft) continue;
    selected.add(subject);
    rowsLeft -= subject.figures.length;
  }
  return subjects.filter((subject) => selected.has(subject));
}

function verdict({ isAlarm, chance }: BacktestResult): TextLine {
  const p = `(overall p-value ${formatPValue(chance)})`;
  return isAlarm
    ? { text: `The log is inconsistent with the model ${p}.`, tone: "bad" }
    : { text: `The log does not differ significantly from the model ${p}.` };
}

function titleOf({ name, kind }: TestedSubject): string {
  return kind === "service" ? `${name} outages` : `${kind === "host" ? name.slice(0, -1) : name} failures`;
}

/**
 * Describes the first statistic of `subject` that contradicts the model. Any others are omitted, because they
 * are usually consequences of the first.
 */
function alarmOf(subject: TestedSubject): TextLine[] {
  const statistic = subject.figures.find(({ isAlarm }) => isAlarm);
  if (statistic === undefined) return [];
  const isHigh = statistic.had > (statistic.expected.lower + statistic.expected.upper) / 2;
  const finding = `observed ${observed(statistic)}, ${isHigh ? "above" : "below"} the predicted ${predicted(statistic)}.`;
  const sentences =
    statistic.measure === "count"
      ? `${titleOf(subject)}: ${finding}${mainCause(subject, isHigh)} ${mtbfAdvice(subject)}`
      : `${titleOf(subject)}, ${LABELS[statistic.measure]}: ${finding}`;
  const ongoing =
    subject.ongoingSince !== undefined && isHigh && isDuration(statistic)
      ? ` The outage of ${formatUtcTime(subject.ongoingSince)} has no end; if that is an oversight, add --missing-end unknown.`
      : "";
  return [{ text: sentences + ongoing, tone: "bad" }];
}

/**
 * Names the top failure cause. It comes from the outage log if `isHigh` is set (more failures than
 * predicted), and otherwise from the model.
 */
function mainCause({ began: { inLog, inModel } }: TestedSubject, isHigh: boolean): string {
  if (isHigh)
    return inLog.length === 0
      ? ""
      : ` Top cause in the log: ${quoteForTerminal(inLog[0].cause)} (${inLog[0].count}).`;
  const total = inModel.reduce((sum, { count }) => sum + count, 0);
  return total === 0
    ? ""
    : ` Top cause in the model: ${causeDisplayName(inModel[0].cause)} (${formatRoughChance(inModel[0].count / total)}).`;
}

/** Suggests an `mtbf` value. No-break spaces keep the YAML on one line, so that it can be copied. */
function mtbfAdvice(subject: TestedSubject): string {
  const range = mtbfRangeYaml(subject);
  const value = range && `mtbf: ${range}`.replaceAll(" ", "\u00a0");
  return `The log suggests ${value ?? `an MTBF above ${scenarioDurationText(subject.mtbf.lower, 2)}`} for all causes combined.`;
}

/**
 * Formats the MTBF range estimated from the outage log in scenario syntax, as `{unknown: lower..upper}`.
 * Returns undefined if the log gives no plausible bounds.
 */
export function mtbfRangeYaml({ mtbf: { lower, upper } }: TestedSubject): string | undefined {
  if (!(lower > 0 && upper <= PLAUSIBLE_LIFETIME_MAX)) return undefined;
  return `{unknown: ${scenarioDurationText(lower, 3)}..${scenarioDurationText(upper, 3)}}`;
}

function isDuration({ measure }: TestedStatistic): boolean {
  return measure === "median" || measure === "total";
}

function observed(statistic: TestedStatistic): string {
  return isDuration(statistic)
    ? formatRoughValue(statistic.had, DURATION_UNIT_SCALE)
    : formatCount(statistic.had);
}

function predicted(statistic: TestedStatistic): string {
  const { lower, upper, mean } = statistic.expected;
  if (Number.isNaN(mean)) return "-";
  if (isDuration(statistic)) return formatBoundsRange({ lower, upper, estimate: mean }, DURATION_UNIT_SCALE);
  return lower === upper ? formatCount(lower) : `${formatCount(lower)} to ${formatCount(upper)}`;
}

function pValueCell({ chance, isAlarm, expected }: TestedStatistic): Cell {
  const estimate = Number.isNaN(expected.mean) ? "-" : formatPValue(chance);
  if (isAlarm) return { estimate: `${estimate} !`, interval: "", tone: "bad" };
  return { estimate, interval: "", tone: chance < 1 - EXPECTED_RANGE_COVERAGE ? "warn" : undefined };
}

/**
 * Formats the range of multipliers that would make the model's rates or durations match the outage log:
 * `0.7x..1.6x`.
 */
function correction({ factor }: TestedStatistic): string | undefined {
  return (
    factor &&
    `${formatRoughValue(factor.lower, UNITLESS_SCALE)}x..${formatRoughValue(factor.upper, UNITLESS_SCALE)}x`
  );
}
