/** The answer of a backtest: whether the log speaks against the model, figure by figure, and what would fit. */
import {
  type Backtest,
  EXPECTED,
  FALSE_ALARMS,
  type TestedFigure,
  type TestedSubject,
} from "../../backtest/backtest.ts";
import { durationText, LIFETIME_MAX } from "../../fit/fragment.ts";
import { formatCount, formatDuration, formatExactPercent } from "../../format/format.ts";
import { formatMoment } from "../../format/moment.ts";
import { fromTo, PLAIN, rough, roughChance, TIME } from "../../format/rough.ts";
import type { Measure } from "../../logs/figures.ts";
import { quoted } from "../../logs/problems.ts";
import { type Brief, type Cell, paragraphOf, type Sentence, tableOf } from "./brief.ts";

/** How many rows of figures, and alarms in words, are told. */
export const ONE_SCREEN = { rows: 11, alarms: 2 };
const ALARM_LINES = 3;

export function backtestTitle(name: string, file: string, { period }: Backtest): string {
  const [from, until] = [period.from, period.until].map((time) => formatMoment(time).slice(0, 10));
  return `${name} against ${file}, ${from} to ${until}`;
}

export function backtestBrief(backtest: Backtest, most = ONE_SCREEN): Brief {
  // A second alarm in words takes the place of some rows.
  const isCrowded = backtest.subjects.flatMap(alarmOf).length > 1;
  const shown = subjectsToTell(backtest, most.rows - (isCrowded ? ALARM_LINES : 0));
  const rows = shown.flatMap((subject) => subject.figures.map((figure) => ({ subject, figure })));
  const others = backtest.subjects.length - shown.length;
  return [
    ...paragraphOf([verdict(backtest), ...shown.flatMap(alarmOf).slice(0, most.alarms)]),
    ...tableOf("What the model expects, and what the log has", rows, [
      [
        "",
        ({ subject, figure }) =>
          figure.measure === "count" ? title(subject) : `\u00a0\u00a0${WORDS[figure.measure].row}`,
      ],
      [`expected (${formatExactPercent(EXPECTED)})`, ({ figure }) => expectedText(figure)],
      ["had", ({ figure }) => valueText(figure, figure.had)],
      ["as far off", ({ figure }) => chanceCell(figure)],
      ["would fit", ({ figure }) => factorText(figure)],
    ]),
    ...paragraphOf([
      ...backtest.notes.map((text): Sentence => ({ text, tone: "warn" })),
      ...(others > 0 ? [{ text: `Not shown: ${others} more; --full has all.` }] : []),
      { text: howText(backtest) },
    ]),
  ];
}

/** Hosts and services before the rest; where not all have room, those with the worst alarms first. */
function subjectsToTell({ subjects }: Backtest, rows: number): TestedSubject[] {
  const urgency = ({ figures }: TestedSubject) =>
    Math.min(...figures.map(({ isAlarm, chanceOfAny }) => (isAlarm ? chanceOfAny : 1)));
  const told = new Set<TestedSubject>();
  let room = rows;
  for (const subject of subjects.toSorted((a, b) => urgency(a) - urgency(b))) {
    if (subject.figures.length > room) continue;
    told.add(subject);
    room -= subject.figures.length;
  }
  return subjects.filter((subject) => told.has(subject));
}

function verdict({ isAlarm, chance }: Backtest): Sentence {
  const share = `${roughChance(chance)} of its own histories are as far off.`;
  return isAlarm
    ? { text: `The model does not explain this log: ${share}`, tone: "bad" }
    : { text: `Nothing here speaks against the model: ${share}` };
}

/** What a row is called, and what too little and too much of it are. */
const WORDS: Readonly<Record<Measure, { row: string; less: string; more: string }>> = {
  count: { row: "", less: "fewer", more: "more" },
  median: { row: "median duration", less: "shorter", more: "longer" },
  total: { row: "down in all", less: "less", more: "more" },
  together: { row: "several together", less: "rarer", more: "more often" },
  most: { row: "most down at once", less: "fewer", more: "more" },
};

function title({ name, kind }: TestedSubject): string {
  return kind === "service" ? `${name} outages` : `${kind === "host" ? name.slice(0, -1) : name} failures`;
}

/** The first of a subject's alarms: others mostly follow from it. */
function alarmOf(subject: TestedSubject): Sentence[] {
  const figure = subject.figures.find(({ isAlarm }) => isAlarm);
  if (figure === undefined) return [];
  const { measure, had } = figure;
  const what = measure === "count" ? title(subject) : `${title(subject)}, ${WORDS[measure].row}`;
  const text = `${what}: expected ${expectedText(figure)}, had ${valueText(figure, had)}: ${direction(figure)} than the model explains`;
  return [
    {
      text: measure === "count" ? `${text}${beganText(subject, figure)}. ${mtbfText(subject)}` : `${text}.`,
      tone: "bad",
    },
  ];
}

/** Of too many what most of them began with; of too few what the model has most of. */
function beganText({ began: { inLog, inModel } }: TestedSubject, figure: TestedFigure): string {
  if (isHigh(figure))
    return inLog.length === 0 ? "" : `; ${inLog[0].count} began with ${quoted(inLog[0].cause)}`;
  const all = inModel.reduce((sum, { count }) => sum + count, 0);
  return all === 0
    ? ""
    : `; ${roughChance(inModel[0].count / all)} of its own begin with ${inModel[0].cause}`;
}

function mtbfText(subject: TestedSubject): string {
  const range = mtbfRange(subject);
  const value =
    range === undefined ? `an mtbf above ${durationText(subject.mtbf.lower, 2)}` : `mtbf: ${range}`;
  return `Of all causes together, ${value} would fit.`;
}

/** As a scenario writes it; undefined where the log gives no upper end that anybody could see. */
export function mtbfRange({ mtbf: { lower, upper } }: TestedSubject): string | undefined {
  if (!(lower > 0 && upper <= LIFETIME_MAX)) return undefined;
  return `{unknown: ${durationText(lower, 3)}..${durationText(upper, 3)}}`;
}

function isHigh({ had, expected }: TestedFigure): boolean {
  return had > (expected.lower + expected.upper) / 2;
}

function direction(figure: TestedFigure): string {
  return WORDS[figure.measure][isHigh(figure) ? "more" : "less"];
}

function isTime({ measure }: TestedFigure): boolean {
  return measure === "median" || measure === "total";
}

function valueText(figure: TestedFigure, value: number): string {
  return isTime(figure) ? rough(value, TIME) : formatCount(value);
}

function expectedText(figure: TestedFigure): string {
  const { lower, upper, mean } = figure.expected;
  if (Number.isNaN(mean)) return "-";
  if (isTime(figure)) return fromTo({ lower, upper, estimate: mean }, TIME);
  return lower === upper ? formatCount(lower) : `${formatCount(lower)} to ${formatCount(upper)}`;
}

function chanceCell(figure: TestedFigure): Cell {
  const { chance, isAlarm, expected } = figure;
  const estimate = Number.isNaN(expected.mean) ? "-" : roughChance(chance);
  if (isAlarm) return { estimate: `${estimate} !`, interval: "", tone: "bad" };
  return { estimate, interval: "", ...(chance < 1 - EXPECTED && { tone: "warn" }) };
}

/** `0.7x..1.6x`, as a scenario writes so many times the usual rates. */
function factorText({ factor }: TestedFigure): string | undefined {
  return factor && `${rough(factor.lower, PLAIN)}x..${rough(factor.upper, PLAIN)}x`;
}

function howText({ histories, shortest, withPlanned }: Backtest): string {
  const counted = `outages from ${formatDuration(shortest)} on, ${withPlanned ? "with" : "without"} planned work`;
  return `${formatCount(histories)} histories; ${counted}. A model that is right gets an alarm (!) for at most ${formatExactPercent(FALSE_ALARMS)} of all logs.`;
}
