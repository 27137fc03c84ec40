/** Says which parameters of a sweep mattered, with the downtime at their values, and which did not. */
import type { Estimate } from "../../../text/format/estimate.ts";
import { formatWholePercent } from "../../../text/format/format.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { joined } from "../../../text/format/joined.ts";
import type { DesignResult, SweepReportData } from "../../read/sweep.ts";
import { briefYearlyDowntime } from "../floor.ts";
import { decidingServiceIndex, needsDigitsBelowDowntimeFloor } from "./answer.ts";
import { parameterNames } from "./names.ts";
import { mostInfluentialParameterSentence, rankSweepParameters } from "./sensitivity.ts";

/**
 * A parameter counts as minor if it explains less than this share of the variance, including all its
 * interactions.
 */
const MINOR_SHARE = 0.05;
/**
 * If a parameter has at most this many values, the sentence about it gives the downtime for each value.
 * Otherwise, the sentence gives only the best and the worst.
 */
const VALUES_MAX = 4;

/** The main effect of the parameter with the index `parameter`. */
interface MainEffect extends Estimate {
  readonly parameter: number;
}

/**
 * Returns the opening sentences of a sweep's conclusion, which say which parameters mattered. Returns none
 * for a sweep with a selection, which has its own opening.
 */
export function parameterFindingSentences(data: SweepReportData): string[] {
  const { run, designs } = data;
  if (run.selection !== undefined || designs.length === 0) return [];
  const service = decidingServiceIndex(data);
  const ranking = rankSweepParameters(data, run.services[service]);
  if (ranking !== undefined && ranking.measure !== "main_effect")
    return [mostInfluentialParameterSentence(ranking)];
  const [first, ...others] = mainEffectsOf(data, service);
  const range = `${run.services[service]} is down for ${downtimeRangeText(data, service)} a year`;
  if (first === undefined) return [`${range}.`];
  const isAllTied = run.ties?.[service].designs.length === designs.length;
  if (isAllTied || !Number.isFinite(first.upper)) return [`No parameter makes a clear difference: ${range}.`];
  const downtimes = downtimesAtValues(data, service, first.parameter);
  if (run.parameters.filter((_, i) => varies(data, i)).length === 1) return [`${downtimes}.`];
  const name = parameterNames(data)[first.parameter];
  const isClose = others.length > 0 && others[0].upper >= first.lower;
  const claim = others.length > 0 && !isClose ? `${name} matters most, with` : `${name} explains`;
  return [
    `${claim} ${shareText(first)} of the variance: on average, ${downtimes}.`,
    ...otherEffects(data, service, others),
  ];
}

/** Returns the index of the parameter with the largest main effect, or undefined if there are none. */
export function mostInfluentialParameterIndex(data: SweepReportData, service: number): number | undefined {
  return mainEffectsOf(data, service)[0]?.parameter;
}

function mainEffectsOf(data: SweepReportData, service: number): MainEffect[] {
  const ranking = rankSweepParameters(data, data.run.services[service]);
  if (ranking?.measure !== "main_effect") return [];
  const names = data.run.parameters.map(({ name }) => name);
  return ranking.effects
    .map((effect) => ({ ...effect, parameter: names.indexOf(effect.parameter) }))
    .filter(({ parameter }) => varies(data, parameter));
}

/**
 * Returns whether `parameter` takes more than one value across the designs. A sweep cannot show whether a
 * parameter with a single value matters.
 */
function varies({ designs }: SweepReportData, parameter: number): boolean {
  return designs.some(({ values }) => values[parameter] !== designs[0].values[parameter]);
}

function downtimesAtValues(data: SweepReportData, service: number, parameter: number): string {
  const means = groupByKey(data.designs, ({ values }) => values[parameter]).map(([value, designs]) => ({
    value,
    mean: meanDowntime(designs, service),
  }));
  const sorted = means.toSorted((a, b) => a.mean.estimate - b.mean.estimate);
  const shown = means.length <= VALUES_MAX ? means : [sorted[0], sorted[sorted.length - 1]];
  const name = parameterNames(data)[parameter];
  const items = shown.map(({ value = "unchanged", mean }, i) => {
    const time = timeText(data, service, mean);
    return i === 0 ? `${time} a year with ${name}=${value}` : `${time} with ${value}`;
  });
  return `${data.run.services[service]} is down for ${shown === means ? "" : "between "}${joined(items)}`;
}

function otherEffects(data: SweepReportData, service: number, effects: readonly MainEffect[]): string[] {
  const names = parameterNames(data);
  const isMinor = ({ parameter }: MainEffect): boolean => totalShare(data, service, parameter) < MINOR_SHARE;
  const sentence = (some: readonly MainEffect[], one: string, several: string): string[] => {
    const list = joined(some.map((effect) => `${names[effect.parameter]} (${shareText(effect)})`));
    return some.length === 0 ? [] : [`${list} ${some.length === 1 ? one : several}.`];
  };
  const major = effects.filter((effect) => !isMinor(effect));
  const isAlone = ({ estimate }: MainEffect): boolean => estimate >= MINOR_SHARE;
  return [
    ...sentence(major.filter(isAlone), "also matters", "also matter"),
    ...sentence(
      major.filter((effect) => !isAlone(effect)),
      "matters only in combination",
      "matter only in combination",
    ),
    ...sentence(effects.filter(isMinor), "matters little", "matter little"),
  ];
}

/**
 * Returns the total effect of `parameter` in a grid, including its interactions. This is the share of the
 * downtime's variance that remains when all other parameters are held fixed.
 */
function totalShare({ designs }: SweepReportData, service: number, parameter: number): number {
  const squares = (some: readonly DesignResult[]): number => {
    const mean = meanDowntime(some, service).estimate;
    return some.reduce((sum, { services }) => sum + (services[service].downtime.estimate - mean) ** 2, 0);
  };
  const alike = groupByKey(designs, ({ values }) => JSON.stringify(values.toSpliced(parameter, 1)));
  return alike.reduce((sum, [, some]) => sum + squares(some), 0) / squares(designs);
}

/**
 * Returns a service's mean downtime over `designs`. The bounds are averaged too, but they are not a
 * confidence interval and only determine how many digits are printed.
 */
function meanDowntime(designs: readonly DesignResult[], service: number): Estimate {
  const mean = (field: keyof Estimate): number =>
    designs.reduce((sum, { services }) => sum + services[service].downtime[field], 0) / designs.length;
  return { estimate: mean("estimate"), lower: mean("lower"), upper: mean("upper") };
}

/** Returns the lowest and the highest downtime of a service, as in "< 1 s to 7.6 min". */
export function downtimeRangeText(data: SweepReportData, service: number): string {
  // Sort a design without an outage by its upper bound, because that is the value printed for it. This bound
  // can exceed the estimates of other designs.
  const shown = ({ estimate, upper }: Estimate): number =>
    estimate > 0 || !Number.isFinite(upper) ? estimate : upper;
  const sorted = data.designs
    .map(({ services }) => services[service].downtime)
    .sort((a, b) => shown(a) - shown(b));
  const ends = [sorted[0], sorted[sorted.length - 1]].map((downtime) => timeText(data, service, downtime));
  return [...new Set(ends)].join(" to ");
}

/**
 * Formats a downtime for a sentence. If no outage was observed, it gives the upper bound instead of the
 * estimate.
 */
function timeText(data: SweepReportData, service: number, downtime: Estimate): string {
  const keeps = needsDigitsBelowDowntimeFloor(data, data.designs[0].services[service]);
  if (downtime.estimate > 0 || !Number.isFinite(downtime.upper))
    return briefYearlyDowntime(downtime, keeps).estimate;
  const { upper } = downtime;
  const bound = briefYearlyDowntime({ estimate: upper, lower: upper, upper }, keeps);
  return bound.exact === undefined ? `< ${bound.estimate}` : bound.estimate;
}

function shareText({ estimate }: Estimate): string {
  return estimate >= 0.005 ? formatWholePercent(Math.min(1, estimate)) : "< 1 %";
}
