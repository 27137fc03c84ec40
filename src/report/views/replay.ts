/** The output of `quorate replay`: a table of outages, then the timeline of each selected incident. */

import { type IncidentExplanation, incidentExplainer } from "../../analysis/replay/explanations.ts";
import {
  type IncidentEvents,
  REPLAY_EVENTS_MAX,
  type ReplaySelection,
} from "../../analysis/replay/selection.ts";
import type { Model } from "../../model/model.ts";
import { FAILED_EVACUATION_REASONS } from "../../runner/replay/failed-evacuations.ts";
import type { ReplayedIncident, ReplayedOutage, ReplayOverview } from "../../runner/replay/replay.ts";
import { causeDisplayName } from "../../text/format/cause-name.ts";
import { formatSimTimeToMinute, formatSimTimeToTenthSecond } from "../../text/format/day-time.ts";
import { formatCount, formatCountWithNoun, formatDuration } from "../../text/format/format.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { formatPeriodLength } from "../../text/format/span.ts";
import { YEAR } from "../../text/units.ts";
import { wrapText } from "../../text/wrap.ts";
import {
  type Blocks,
  type Cell,
  type Document,
  numericColumn,
  quietLine,
  table,
  text,
  warningToneLine,
  withNoBreakSpaces,
} from "../document/document.ts";
import { renderBlocksForTerminal, renderTerminal } from "../document/terminal.ts";
import { type EventLine, linePerEvent, mergedEventLines } from "../narrative/event-text.ts";
import { explanationLines } from "../narrative/explanation-text.ts";
import type { TerminalAppearance } from "../terminal/standard.ts";

/**
 * `ROWS_MAX` limits the rows in the table of outages. `NAMES_MAX` limits the names in a line of an incident's
 * summary.
 */
const ROWS_MAX = 20;
const NAMES_MAX = 4;

/** An incident's start time is printed if its first displayed event is more than this many seconds later. */
const LATE_EVENT = 3600;

const GAP = "  ";

/** The warning and notes that are printed with a replay. */
export interface ReplayRemarks {
  /** A warning to print below the title. */
  readonly warning?: string;
  /** Notes to print at the end of the output. */
  readonly notes: readonly string[];
}

/**
 * Renders a replay for the terminal: the table of outages, each incident's summary and timeline, and the
 * closing notes.
 */
export function replayText(
  model: Model,
  selection: ReplaySelection,
  remarks: ReplayRemarks,
  style: TerminalAppearance,
): string {
  const { warning, notes } = remarks;
  const head = [
    text(quietLine(replicationLine(model, selection))),
    warning !== undefined && text(warningToneLine(warning)),
    outageTable(selection),
    text(emptyResult(model, selection)),
  ];
  const explain = incidentExplainer(model, selection);
  const timelines = selection.byIncident.map(({ incident, events }) => {
    const start = incident?.start ?? events[0].time;
    const lines = (selection.query.all ? linePerEvent : mergedEventLines)(events, start);
    const summary = incidentSummary(model, incident, lines[0]?.time ?? Infinity, selection, explain);
    return renderTerminal(summary, style) + eventLines(lines, start, style);
  });
  return [
    renderTerminal({ title: model.title, blocks: head }, style),
    ...timelines,
    renderBlocksForTerminal(text(...[...omissions(selection), ...notes].map(quietLine)), style),
  ]
    .filter((part) => part !== "")
    .join("\n");
}

function replicationLine({ horizon }: Model, { samplePath, overview }: ReplaySelection): string {
  const { seed, replication, branch } = samplePath;
  if (branch !== undefined) {
    const [from, to] = [branch.branchPoints[0].time, branch.end].map(formatSimTimeToMinute);
    return `Replication ${replication}, branch ${branch.number} (seed ${seed}): ${from} to ${to}.`;
  }
  const length = horizon < YEAR ? formatDuration(horizon) : formatPeriodLength(horizon);
  const counts = `${formatCountWithNoun(overview.events, "event")} and ${formatCountWithNoun(overview.incidents.filter(({ start }) => start >= 0).length, "incident")}`;
  return `Replication ${replication} (seed ${seed}): ${counts} in ${length}.`;
}

function outageTable({ outages, overview }: ReplaySelection): Blocks {
  const rows = groupByKey(outages, ({ incident }) => incident).map(([number, caused]) => ({
    incident: number === undefined ? undefined : overview.incidents[number],
    caused,
  }));
  return [
    table(
      `${formatCountWithNoun(outages.length, "outage")} caused by ${formatCountWithNoun(rows.length, "incident")}`,
      rows.slice(0, ROWS_MAX),
      [
        ["incident", ({ incident }) => (incident === undefined ? "none" : `#${incident.incident}`)],
        ["start", ({ caused }) => formatSimTimeToMinute(caused[0].start)],
        ["root cause", ({ incident }) => incident && rootCause(incident)],
        [
          numericColumn("outages"),
          ({ caused }) => outages.length > rows.length && formatCount(caused.length),
        ],
        ["longest outage", ({ caused }) => outageCell(longestOf(caused))],
      ],
      { hasTitle: true },
    ),
    rows.length > ROWS_MAX &&
      text(
        quietLine(
          `The table omits ${formatCountWithNoun(rows.length - ROWS_MAX, "later incident")}; --json lists all.`,
        ),
      ),
  ];
}

function outageCell({ service, duration, censored }: ReplayedOutage): Cell {
  return { estimate: `${censored ? "> " : ""}${formatDuration(duration)}`, interval: service, tone: "bad" };
}

/** Explains why no outages or events are shown. Returns undefined if there is nothing to explain. */
function emptyResult(
  model: Model,
  { query, outages, overview, byIncident }: ReplaySelection,
): string | undefined {
  const { incident, part, all, from, to } = query;
  const isAboutOutages =
    incident === undefined && part === undefined && (!all || query.service !== undefined);
  if (!isAboutOutages || outages.length > 0) {
    if (byIncident.length > 0) return undefined;
    return part === undefined ? "No events match the filters." : `No matching events involve ${part}.`;
  }
  const service = query.service ?? (model.services.length === 1 ? model.services[0].name : undefined);
  const finding = service === undefined ? "No service had an outage" : `${service} had no outage`;
  if (from !== undefined || to !== undefined) {
    const [start, end] = [from ?? 0, to ?? model.horizon].map(formatSimTimeToTenthSecond);
    return `${finding} between ${start} and ${end}. Use --all to show every event in that period.`;
  }
  const worst = `--worst ${service ?? model.services[0]?.name ?? "SERVICE"}`;
  const alternative = overview.outages.length > 0 ? "" : ", or --all to show every event";
  return `${finding} in this replication. Use ${worst} to find the replication with the most downtime${alternative}.`;
}

function omissions({ omittedIncidents, omittedDelays, cutAt }: ReplaySelection): string[] {
  return [
    omittedIncidents > 0 &&
      `Only the incidents with the longest outages are shown in detail. Use --incident NUMBER, --service NAME or --all to see the other ${formatCount(omittedIncidents)}.`,
    omittedDelays > 0 &&
      `Use --all to see ${formatCount(omittedDelays)} more of the blocked drains and paused rollouts.`,
    cutAt !== undefined &&
      `The output is limited to ${formatCount(REPLAY_EVENTS_MAX)} events and stops at ${formatSimTimeToTenthSecond(cutAt)}. Select a period with --from and --to, or write every event with --arrow FILE.`,
  ].filter((note) => note !== false);
}

/** Summarizes an incident above its timeline. `firstEvent` is the first listed event's time, in seconds. */
function incidentSummary(
  model: Model,
  incident: IncidentEvents["incident"],
  firstEvent: number,
  { overview, samplePath, byIncident }: ReplaySelection,
  explain: (incident: number) => IncidentExplanation,
): Document {
  if (incident === undefined) return { title: "Events outside any incident", blocks: [] };
  const outages = overview.outages.filter((outage) => outage.incident === incident.incident);
  const impact = impactOf(incident, outages);
  const chain = outages.length === 0 ? [] : longestOf(outages).way;
  const recovery =
    incident.recovery === undefined
      ? `not recovered by the end of the ${samplePath.branch === undefined ? "replication" : "branch"}`
      : formatDuration(incident.recovery);
  const { contributing, concurrent } = relatedIncidents(incident, outages, overview);
  const details = {
    Start: firstEvent > incident.start + LATE_EVENT ? formatSimTimeToTenthSecond(incident.start) : "",
    "Warm-up": incident.start < 0 ? "The incident began before day 0, but its outages count from then." : "",
    Impact: impact,
    "Time to full recovery": impact && recovery,
    "Causal chain": chain.length > 2 ? chain.join(" › ") : "",
    "Last to recover": outages.length === 0 ? "" : lastToRecover(model, longestOf(outages), byIncident),
    "Left to responders": failedEvacuations(byIncident.find((each) => each.incident === incident)),
    "Contributing incidents": incidentList(contributing),
    "Other incidents in progress": incidentList(concurrent),
  };
  return {
    title: `Incident #${incident.incident}, ${rootCause(incident)}`,
    blocks: text(
      ...Object.entries(details).map(([name, value]) => value !== "" && quietLine(`${name}: ${value}`)),
      ...explanationLines(explain(incident.incident), overview.incidents).map(quietLine),
    ),
  };
}

/**
 * Names the instance whose recovery ended the outage. Returns an empty string if the causal chain already
 * names it, or if no single instance recovered at that moment.
 */
function lastToRecover(
  { instances }: Model,
  { start, duration, way }: ReplayedOutage,
  incidents: readonly IncidentEvents[],
): string {
  const returned = incidents
    .flatMap(({ events }) => events)
    .filter(
      ({ event, time }) =>
        (event === "instance running" || event === "instance available") &&
        Math.abs(time - start - duration) < 1e-6,
    );
  if (returned.length !== 1 || way.includes(returned[0].part)) return "";
  const [{ part }] = returned;
  const real = instances.find(({ name }) => name === part)?.realName;
  return `${part}${real === undefined ? "" : ` (${real})`}, which ended the outage`;
}

/** Says why the platform has given up on the instances of an incident, if it has. */
function failedEvacuations({ events = [] }: Partial<IncidentEvents> = {}): string {
  const failures = events.filter(({ event }) => event in FAILED_EVACUATION_REASONS);
  return [...new Set(failures.map(({ event }) => FAILED_EVACUATION_REASONS[event]))].join("; ");
}

/** Lists what an incident took down, such as `1 host, 4 instances, api (down for 8 min)`, if anything. */
function impactOf(
  { hostsLost, instancesLost }: ReplayedIncident,
  outages: readonly ReplayedOutage[],
): string {
  const unlessZero = (count: number, noun: string): string[] =>
    count === 0 ? [] : [formatCountWithNoun(count, noun)];
  const downtimes = groupByKey(outages, ({ service }) => service)
    .map(([service, group]) => ({
      service,
      downtime: group.reduce((sum, { duration }) => sum + duration, 0),
    }))
    .sort((a, b) => b.downtime - a.downtime);
  const named = downtimes.slice(0, NAMES_MAX);
  return [
    ...unlessZero(hostsLost, "host"),
    ...unlessZero(instancesLost, "instance"),
    ...named.map(({ service, downtime }) => `${service} (down for ${formatDuration(downtime)})`),
    ...unlessZero(downtimes.length - named.length, "more service"),
  ].join(", ");
}

/** Returns the other incidents that contributed to `outages`, and those that only overlapped with them. */
function relatedIncidents(
  incident: ReplayedIncident,
  outages: readonly ReplayedOutage[],
  { incidents }: ReplayOverview,
): Record<"contributing" | "concurrent", ReplayedIncident[]> {
  const numbers = new Set(outages.flatMap(({ contributing }) => contributing));
  const overlaps = ({ start: from, recovery = Infinity }: ReplayedIncident): boolean =>
    recovery > 0 && outages.some(({ start, duration }) => from < start + duration && from + recovery > start);
  return {
    contributing: [...numbers].map((number) => incidents[number]),
    concurrent: incidents.filter(
      (other) => other !== incident && !numbers.has(other.incident) && overlaps(other),
    ),
  };
}

function incidentList(incidents: readonly ReplayedIncident[]): string {
  const names = incidents
    .slice(0, NAMES_MAX)
    .map((incident) => `#${incident.incident} ${rootCause(incident)}`);
  const more = incidents.length - names.length;
  return `${names.join(", ")}${more > 0 ? ` and ${more} more` : ""}`;
}

/**
 * Formats events with their time and offset from `start`. Both are left blank if the previous event has the
 * same time.
 */
function eventLines(
  lines: readonly EventLine[],
  start: number,
  { colors, width }: TerminalAppearance,
): string {
  const painters = { bad: colors.red, warning: colors.yellow, good: colors.green, plain: String };
  const times = lines.map(({ time }, i) =>
    time === lines[i - 1]?.time ? "" : formatSimTimeToTenthSecond(time),
  );
  const offsets = lines.map(({ time }, i) =>
    times[i] === "" || time === start ? "" : `${time > start ? "+" : ""}${formatDuration(time - start)}`,
  );
  const [timeWidth, offsetWidth] = [times, offsets].map((texts) =>
    texts.reduce((most, { length }) => Math.max(most, length), 0),
  );
  const printed = lines.flatMap((line, i) => {
    const inset = times[i] === "" ? GAP : "";
    const head = [times[i].padStart(timeWidth), offsets[i].padStart(offsetWidth), inset].join(GAP);
    const hanging = " ".repeat(head.length) + GAP;
    // The spaces in a duration such as "8 min 14 s" become no-break spaces, so that it stays on one line.
    const sentence = withNoBreakSpaces(line.text).replaceAll(/(?<=\d\u00a0(?:d|h|min)) (?=\d)/g, "\u00a0");
    return wrapText(sentence, Math.max(20, width - hanging.length)).map(
      (part, row) => `${row === 0 ? colors.dim(head) : hanging}${painters[line.tone](part)}\n`,
    );
  });
  return printed.join("").replaceAll("\u00a0", " ");
}

/**
 * Names an incident as `component: cause`, such as `prod/host-15: host crash`. If the two names are the same,
 * it gives only one.
 */
function rootCause({ part, cause }: ReplayedIncident): string {
  return part === cause
    ? part
    : causeDisplayName(cause).startsWith(`${part}:`)
      ? causeDisplayName(cause)
      : `${part}: ${causeDisplayName(cause)}`;
}

function longestOf(outages: readonly ReplayedOutage[]): ReplayedOutage {
  return outages.reduce((a, b) => (b.duration > a.duration ? b : a));
}
