/** Defines the wording of the warnings that a result may not describe the long run. See catalog.ts. */
import { formatDuration } from "../../text/format/format.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { YEAR } from "../../text/units.ts";

type Names = readonly string[];

export const START_WARNINGS = {
  "first-year": {
    description: "The replications begin new and healthy, with `initialState: new`.",
    message: () =>
      "These results describe the first year of a new, healthy site. Remove initialState to estimate the long run.",
  },
  "no-long-run": {
    description:
      "Failures that are never repaired, an `afr` by age or hosts that join later have no long run.",
    message: (names: Names) =>
      `The results for ${formatAbridgedNameList(names, 3, " and ")} are those of the first year, because ` +
      "unrepaired failures, rates by age and growth have no long run. Set a longer horizon to include later years.",
  },
  "untypical-rollouts": {
    description: "`first` makes the number of rollouts differ from that of the long run by over a fifth.",
    message: ([change, dated]: Names, figures: { rollouts: number; long_run: number }) =>
      `A replication has ${Number(figures.rollouts.toPrecision(3))} rollouts of ${change}, but the long run has ` +
      `${Number(figures.long_run.toPrecision(3))} in that time. ` +
      `Remove "first" from ${dated ?? change}, unless the date matters.`,
  },
  "assumed-time-of-day": {
    description: "A change without `hours` can harm a service whose SLO has `hours`.",
    message: ([change, ...services]: Names) =>
      `The time of day of ${change} is assumed, and the SLO of ${formatAbridgedNameList(services, 3, " and ")} ` +
      'counts only some hours. State the "hours" in which the change runs.',
  },
  "short-warm-up": {
    description: "A repair, a delay or a test interval outlasts the longest default warm-up.",
    message: ([name]: Names, { needed_s, warm_up_s }: { needed_s: number; warm_up_s: number }) => {
      const years = Math.ceil(needed_s / YEAR);
      return (
        `The harm of ${name} can outlast the default warm-up of ${formatDuration(warm_up_s)}, so the ` +
        `estimates may be too low. Write warmUp: ${years}y and horizon: ${2 * years}y.`
      );
    },
  },
};
