/** The output of `quorate contingency`: a summary, then the minimal cut sets of each service. */

import type { ContingencyOutcome } from "../../analysis/contingency/contingency.ts";
import type { FailureSetPattern } from "../../analysis/contingency/groups.ts";
import type { FailureSetImpact } from "../../analysis/contingency/notable-sets.ts";
import type { ServiceContingencies } from "../../analysis/contingency/record.ts";
import type { ContingencyCandidate, ContingencyCandidateKind } from "../../model/injection/contingency.ts";
import { sumBy } from "../../statistics/sum.ts";
import { DISASTER_RECOVERIES_TABLE } from "../../tables/schemas/recoveries.ts";
import { CONTINGENCIES_TABLE } from "../../tables/tables.ts";
import {
  formatCount,
  formatCountWithNoun,
  formatDuration,
  formatExactPercent,
  formatProgressTime,
  formatWholePercent,
} from "../../text/format/format.ts";
import { joined } from "../../text/format/joined.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import {
  type Blocks,
  type Cell,
  type Document,
  groupedTable,
  numericColumn,
  quietLine,
  section,
  type Tone,
  table,
  text,
  warningToneLine,
} from "../document/document.ts";
import { assumedComponentLines, caveatLines } from "./caveats.ts";
import { importGapsLine } from "./import-gaps.ts";
import { disasterRecoverySection } from "./recoveries.ts";

/** The row limit for each service and kind of outage. The Arrow file lists every cut set. */
const ROWS_MAX = 12;
/** The limit on names, or ranges of names, in a list of interchangeable components. */
const NAMES_MAX = 4;

const NOUNS: Readonly<Record<ContingencyCandidateKind, string>> = {
  hosts: "host",
  domains: "failure domain",
  instances: "instance",
};

const SIZES = ["alone (N-1)", "in pairs (N-2)", "in sets of three (N-3)"];

type CutSetGroup = FailureSetPattern<FailureSetImpact>;

export function contingencyView(
  outcome: ContingencyOutcome,
  folder: string,
  hasUncertainParameters: boolean,
): Document {
  const { scenario, services, degradations, recoveries, interrupted, finished, asked, timing } = outcome;
  const caveats = scenario.caveats?.();
  const shown = withoutLikeServices(outcome);
  const cutSets = shown.services.flatMap(
    (service, i) => cutSetSection(service, shown.degradations[i], outcome) ?? [],
  );
  const blocks = [
    recoveries && disasterRecoverySection(recoveries, outcome),
    text(
      quietLine(setupOf(outcome)),
      ...caveatLines(caveats),
      ...assumedComponentLines(caveats),
      importGapsLine(scenario.gaps?.()),
      interrupted &&
        warningToneLine(
          `The analysis was interrupted after ${formatCount(finished)} of ${formatCountWithNoun(asked, "set")}, so the results are incomplete.`,
        ),
      ...services.map(
        ({ service, needsNoFailure }) =>
          needsNoFailure &&
          warningToneLine(
            `${service} is not analyzed, because it goes down without any failure. Use quorate replay to see why.`,
          ),
      ),
      ...degradations.map(
        ({ service, needsNoFailure }) =>
          needsNoFailure && warningToneLine(`${service} is degraded even without a failure.`),
      ),
      hasUncertainParameters &&
        warningToneLine(
          "Uncertain parameters are fixed at their medians here. The run and compare commands sample them.",
        ),
    ),
    summaryTable(shown),
    cutSets,
    text(
      cutSets.length > 0 &&
        quietLine(
          "A minimal cut set is a smallest set of components whose failure causes the outage. An N-1 set with a sustained outage is a single point of failure.",
        ),
      quietLine(sampleNote(outcome)),
      failedStartNote(outcome),
      quietLine(
        `Simulated ${formatCountWithNoun(finished, "set")} in ${formatProgressTime(timing.wall)} on ${formatCountWithNoun(timing.workers, "thread")}.`,
      ),
      quietLine(`All sets that cause an outage: ${folder}/${CONTINGENCIES_TABLE.file}`),
      recoveries && quietLine(`Disaster-recovery table: ${folder}/${DISASTER_RECOVERIES_TABLE.file}`),
    ),
  ];
  return { title: scenario.title, blocks };
}

type ServiceOutcomes = Pick<ContingencyOutcome, "services" | "degradations">;

/**
 * Shows one member for many members of a set that have the same number of minimal cut sets of each size with
 * a sustained outage. It is the one with the most outages.
 */
function withoutLikeServices({ sets: names, services, degradations }: ContingencyOutcome): ServiceOutcomes {
  const shapeOf = (i: number): string =>
    JSON.stringify([
      names[i] ?? i,
      services[i].needsNoFailure,
      services[i].losing.flatMap(({ sets }) => sets.map(({ parts }) => parts.length)),
    ]);
  const outagesOf = (i: number): number =>
    sumBy(services[i].counts, ({ lost, interrupted }) => lost + interrupted);
  const shown = [...Map.groupBy(services.keys(), shapeOf).values()]
    .flatMap((like) => {
      if (like.length <= NAMES_MAX) return like.map((index) => ({ index, suffix: "" }));
      const index = like.reduce((worst, i) => (outagesOf(i) > outagesOf(worst) ? i : worst));
      return { index, suffix: ` (worst of ${like.length})` };
    })
    .sort((a, b) => a.index - b.index);
  return {
    services: shown.map(({ index, suffix }) => ({
      ...services[index],
      service: services[index].service + suffix,
    })),
    degradations: shown.map(({ index }) => degradations[index]),
  };
}

function setupOf({ kinds, candidates, size, at, apart, duration }: ContingencyOutcome): string {
  const components = kinds.map((kind) =>
    formatCountWithNoun(candidates.filter((candidate) => candidate.kind === kind).length, NOUNS[kind]),
  );
  const sequence = apart > 0 ? `, follow each other ${formatDuration(apart)} apart in every order,` : "";
  return [
    `Tested failures of ${joined(components)}, ${joined(SIZES.slice(0, size))}.`,
    `The failures start ${formatDuration(at)} into the simulation${sequence} and last ${formatDuration(duration)}.`,
    "Nothing else fails.",
  ].join(" ");
}

function sampleNote({ placements, seed }: ContingencyOutcome): string {
  const samples = joined(placements.map((count, i) => `${formatCount(count)} for N-${i + 1}`));
  return `Each trial draws a placement and the recovery times. Trials per set: ${samples} (seed ${seed}). "trials" is the share in which one set has that outcome. Times are medians.`;
}

function failedStartNote({ failedStarts: { restart, coldStart } }: ContingencyOutcome): string | false {
  const percent = (chance: number): string => formatExactPercent(Number(chance.toPrecision(2)));
  const chances = [
    ...(restart > 0 ? [`up to ${percent(restart)} for a restarted instance`] : []),
    ...(coldStart > 0 ? [`up to ${percent(coldStart)} after a loss of power or storage`] : []),
  ];
  return (
    chances.length > 0 &&
    `The times leave out failed starts, which need a repair. Their chance is ${chances.join(", and ")}.`
  );
}

/**
 * The thresholds for showing the longest downtime beside the typical one. It is shown only if:
 * longest > max(factor * typical, typical + seconds)
 */
const MUCH_LONGER = { factor: 2, seconds: 10 };

function longestText({ sets }: CutSetGroup): string | false {
  const { seconds, typical } = sets.reduce((a, b) => (b.seconds > a.seconds ? b : a));
  return (
    seconds > Math.max(MUCH_LONGER.factor * typical, typical + MUCH_LONGER.seconds) && formatDuration(seconds)
  );
}

/**
 * Formats the share of trials in which a cut set has the outcome, averaged over the cut
 * sets in the group.
 */
function probabilityText({ sets }: CutSetGroup): string {
  return shareText(sumBy(sets, ({ probability }) => probability) / sets.length);
}

function shareText(share: number): string {
  if (share === 1) return "all";
  return share < 0.01 ? "< 1 %" : formatWholePercent(Math.min(share, 0.99));
}

/** Returns the share of trials in which the sets of a sustained outage cause a temporary one instead. */
function recoveringText({ sets }: CutSetGroup): string | false {
  const share = sumBy(sets, ({ temporary }) => temporary?.probability) / sets.length;
  return share > 0 && `${shareText(share)} temporary`;
}

function summaryTable({ services, degradations }: ServiceOutcomes): Blocks {
  const rows = services.flatMap(({ service, needsNoFailure, counts }, i) =>
    needsNoFailure
      ? []
      : counts.map((count, size) => ({
          service,
          ...count,
          degraded: degradations[i].counts[size].interrupted,
        })),
  );
  const isAnyDegraded = rows.some(({ degraded }) => degraded > 0);
  const count = (sets: number, tone: Tone): Cell | string =>
    sets === 0 ? "0" : { estimate: formatCount(sets), interval: "", tone };
  const span = "sets by worst outcome";
  return table("Outcomes by service", rows, [
    ["service", ({ service }) => service],
    ["contingency", ({ size }) => `N-${size}`],
    [numericColumn("sets tested"), ({ sets }) => formatCount(sets)],
    [numericColumn("sustained outage", span), ({ lost }) => count(lost, "bad")],
    [numericColumn("temporary outage", span), ({ interrupted }) => count(interrupted, "warn")],
    [
      numericColumn("no outage", span),
      ({ sets, lost, interrupted }) => formatCount(sets - lost - interrupted),
    ],
    [numericColumn("sets that degrade it"), ({ degraded }) => isAnyDegraded && count(degraded, "warn")],
  ]);
}

function cutSetSection(
  { service, losing, interrupting, worsening }: ServiceContingencies,
  { interrupting: degrading }: ServiceContingencies,
  { candidates, duration }: ContingencyOutcome,
): Blocks {
  const rowsOf = (groups: readonly CutSetGroup[]): { name: string; group?: CutSetGroup }[] => {
    const omitted = sumBy(groups.slice(ROWS_MAX), ({ sets }) => sets.length);
    const rows = groups.slice(0, ROWS_MAX).map((group) => ({ name: cutSetText(group, candidates), group }));
    return omitted === 0 ? rows : [...rows, { name: `and ${formatCountWithNoun(omitted, "more set")}` }];
  };
  return section(
    { title: service },
    groupedTable(
      `Minimal cut sets of ${service}`,
      [
        { title: `Sustained outage: still down after ${formatDuration(duration)}`, rows: rowsOf(losing) },
        {
          title: "Sustained outage: likelier than with fewer failures",
          rows: rowsOf(worsening.filter(({ sets }) => sets[0].isLost)),
        },
        { title: "Temporary outage: recovers without repair", rows: rowsOf(interrupting) },
        {
          title: "Temporary outage: longer or likelier than with fewer failures",
          rows: rowsOf(worsening.filter(({ sets }) => !sets[0].isLost)),
        },
      ],
      [
        ["minimal cut set", ({ name }) => name],
        ["contingency", ({ group }) => group && `N-${group.sets[0].parts.length}`],
        [numericColumn("trials"), ({ group }) => group && probabilityText(group)],
        [
          "recovery time",
          ({ group }) => group && (group.sets[0].isLost ? recoveringText(group) : typicalDowntimeText(group)),
        ],
        ["longest", ({ group }) => group && !group.sets[0].isLost && longestText(group)],
      ],
    ),
    table(`Minimal sets that degrade ${service}`, rowsOf(degrading), [
      ["degraded by", ({ name }) => name],
      ["contingency", ({ group }) => group && `N-${group.sets[0].parts.length}`],
      [numericColumn("trials"), ({ group }) => group && probabilityText(group)],
      ["degraded time", ({ group }) => group && typicalDowntimeText(group)],
    ]),
  );
}

/** Describes a group of cut sets, such as `array and any 2 of 3 hosts (prod/host-01 to host-03)`. */
export function cutSetText({ picks }: CutSetGroup, candidates: readonly ContingencyCandidate[]): string {
  const namesOf = (parts: readonly number[]): string[] => parts.map((part) => candidates[part].name);
  const required = picks.filter(({ need, of }) => need === of.length).flatMap(({ of }) => namesOf(of));
  const interchangeable = picks
    .filter(({ need, of }) => need < of.length)
    .map(({ need, of }) => {
      const { kind } = candidates[of[0]];
      const noun = of.every((part) => candidates[part].kind === kind) ? kind : "components";
      return `any ${need} of ${formatCount(of.length)} ${noun} (${formatAbridgedNameList(namesOf(of), NAMES_MAX)})`;
    });
  return [...required, ...interchangeable].join(" and ");
}

/**
 * Formats the range of typical downtimes that a group of cut sets causes: `1 min 30 s` or `1 min to 2 min`.
 */
export function typicalDowntimeText({ sets }: CutSetGroup): string {
  const shortest = formatDuration(sets.reduce((least, { typical }) => Math.min(least, typical), Infinity));
  const longest = formatDuration(sets.reduce((most, { typical }) => Math.max(most, typical), 0));
  return shortest === longest ? shortest : `${shortest} to ${longest}`;
}
