/** Says which parameter of a sweep matters most, and how far the downtime ranges. */

import type { Estimate } from "../../../text/format/estimate.ts";
import { formatDuration } from "../../../text/format/format.ts";
import type { SweepReportData } from "../../read/sweep.ts";
import { briefYearlyDowntime } from "../floor.ts";
import { isDrill } from "../period.ts";
import { decidingServiceIndex, needsDigitsBelowDowntimeFloor } from "./ranking.ts";
import { leadingSubjectOf, mostInfluentialParameterSentence, rankSweepParameters } from "./sensitivity.ts";

/** Returns the opening of a sweep whose method measures sensitivity, and nothing for other sweeps. */
export function parameterFindingSentences(data: SweepReportData): string[] {
  const ranking = rankSweepParameters(data, leadingSubjectOf(data, decidingServiceIndex(data)));
  return ranking === undefined || ranking.measure === "main_effect"
    ? []
    : [mostInfluentialParameterSentence(ranking)];
}

/** Returns the index of the parameter with the largest main effect, or undefined if there are none. */
export function mostInfluentialParameterIndex(data: SweepReportData, service: number): number | undefined {
  const ranking = rankSweepParameters(data, data.run.services[service]);
  if (ranking?.measure !== "main_effect") return undefined;
  return ranking.effects
    .map(({ parameter }) => data.run.parameters.findIndex(({ name }) => name === parameter))
    .find((i) => data.designs.some(({ values }) => values[i] !== data.designs[0].values[i]));
}

/** Returns the lowest and the highest downtime of some services, as in "< 1 s to 7.6 min". */
export function downtimeRangeText(data: SweepReportData, ...group: readonly number[]): string {
  // Sort a design without an outage by its upper bound, because that is the value printed for it. This bound
  // can exceed the estimates of other designs.
  const shown = ({ estimate, upper }: Estimate): number =>
    estimate > 0 || !Number.isFinite(upper) ? estimate : upper;
  const sorted = data.designs
    .flatMap(({ services }) => group.map((service) => services[service].downtime))
    .sort((a, b) => shown(a) - shown(b));
  const ends = [sorted[0], sorted[sorted.length - 1]].map((downtime) => timeText(data, group[0], downtime));
  return [...new Set(ends)].join(" to ");
}

/**
 * Formats a downtime for a sentence. If no outage was observed, it gives the upper bound instead of the
 * estimate.
 */
function timeText(data: SweepReportData, service: number, downtime: Estimate): string {
  if (isDrill(data)) return downtime.estimate === 0 ? "0 s" : formatDuration(downtime.estimate);
  const keeps = needsDigitsBelowDowntimeFloor(data, data.designs[0].services[service]);
  if (downtime.estimate > 0 || !Number.isFinite(downtime.upper))
    return briefYearlyDowntime(downtime, keeps).estimate;
  const { upper } = downtime;
  const bound = briefYearlyDowntime({ estimate: upper, lower: upper, upper }, keeps);
  return bound.exact === undefined ? `< ${bound.estimate}` : bound.estimate;
}
