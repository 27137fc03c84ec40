/** The worst history: when services were down in it, what had failed, and what happened in its longest outage. */

import type { VNode } from "preact";
import { renderToString } from "preact-render-to-string";
import type { ReplayedOutage } from "../../experiment/replay/replay.ts";
import { watchedService } from "../../experiment/replay/worst-history.ts";
import type { WorstTimeline } from "../../experiment/replay/worst-timeline.ts";
import { formatDayMinute } from "../../format/day-time.ts";
import { formatCount, formatDuration } from "../../format/format.ts";
import { grouped } from "../../format/grouped.ts";
import { formatSpan } from "../../format/span.ts";
import { engineNotice } from "../../results/provenance.ts";
import { type Span, Story } from "../account/story.ts";
import { howSeldom } from "../how-seldom.ts";
import type { RunPage, StoryLine } from "../read/run-data.ts";
import { CloseUp, filmOf } from "../time/close-up.tsx";
import { Overview } from "../time/overview.tsx";
import { type Content, drawn, type Html, html } from "./html.ts";
import { folded, note, type Place, paragraph, type Row, section, subheading, table } from "./pieces.ts";

/** Outages in the list, the longest ones. */
const OUTAGES_MAX = 40;
/** Lines of the story. */
const LINES_MAX = 60;

const TITLE = "The worst history";
const NOT_REPRODUCED =
  "This run did not store its worst timeline, and the installed engine does not reproduce it, because a different engine version made the run. Its outages and their causes are in outages.arrow and chains.arrow.";
const SIMULATED_AGAIN =
  "This run did not store its worst timeline. A different engine version simulated it again; it has the stored outage, but other events may differ.";

export function historySection(run: RunPage, place: Place): Html | undefined {
  const { history, isHistoryStored, story, result } = run;
  if (watchedService(result) === undefined) return undefined;
  if (history === undefined) return section(place, "history", TITLE, paragraph(NOT_REPRODUCED));
  const { longest, apart } = history;
  return section(
    place,
    "history",
    TITLE,
    paragraph(
      `${whyThis(history, result.run.horizon_s - result.run.warm_up_s)} It is not what is to be expected, but what can happen.`,
    ),
    !isHistoryStored && engineNotice(result.run) !== undefined && note(SIMULATED_AGAIN),
    apart === undefined && wholeHistory(history),
    subheading(
      place,
      `${apart === undefined ? "Its longest outage" : "The outage"}: ${formatDuration(longest.duration)} from ${formatDayMinute(longest.start)} on`,
    ),
    closeUp(history),
    storyTable(story, longest),
    outageTable(history),
  );
}

function whyThis(
  { service, replication, seed, branch, of, downtime, apart, longest }: WorstTimeline,
  observed: number,
): string {
  if (apart === undefined) {
    return `Of ${formatCount(of)} simulated histories ${service} was down longest in number ${replication} of seed ${seed}: ${formatDuration(downtime)} in ${formatSpan(observed)}.`;
  }
  const where = branch === undefined ? "" : `branch ${branch} of `;
  return `${howSeldom(service, longest.duration, apart)} It is in ${where}replication ${replication} of seed ${seed}.`;
}

/** Most services, and failed parts, with a lane of their own. */
const LANES = { outages: 8, faults: 6 };

function spanOf({ service, start, duration }: ReplayedOutage): Span {
  return { part: service, cause: "", from: start, to: start + duration };
}

function wholeHistory({ outages, service, end }: WorstTimeline): Html {
  const rows = grouped(outages, (outage) => outage.service)
    .sort(([a], [b]) => Number(b === service) - Number(a === service))
    .slice(0, LANES.outages)
    .map(([name, own]) => ({ name, kind: "down" as const, spans: own.map(spanOf) }));
  return figure(
    "The whole history: when services were down",
    <Overview rows={rows} horizon={end} until={end} />,
  );
}

function closeUp({ events, outages: all, longest }: WorstTimeline): Content {
  const { from, to } = spanOf(longest);
  const outages = all.map(spanOf).filter((span) => span.from <= to && span.to >= from);
  const courses = [{ events, outages, faults: new Story(events).faults }];
  return [
    figure("Around the outage", <CloseUp film={filmOf(courses)} courses={courses} lanes={LANES} />),
    note(
      "Time is stretched where much happens. The area behind the bars is the number of instances out of service.",
    ),
  ];
}

/** The tables below say the same in numbers. */
function figure(title: string, drawing: VNode): Html {
  return html`<figure><figcaption>${title}</figcaption>${drawn(renderToString(drawing))}</figure>`;
}

function storyTable(story: readonly StoryLine[], { start }: ReplayedOutage): Content {
  if (story.length === 0) return undefined;
  const shown = story.slice(0, LINES_MAX);
  const left = story.length - shown.length;
  const instants = grouped(shown, ({ time }) => time);
  return [
    table(
      "What happened, moment by moment",
      [{ title: "when" }, { title: "from the outage on", isNumber: true }, { title: "what" }],
      instants.map(([time, lines]) => [
        formatDayMinute(time),
        offset(time - start),
        lines.map(({ text, tone }) => html`<div class="${tone}">${text}</div>`),
      ]),
      { isTitled: true, isStacked: true },
    ),
    left > 0 && note(`${formatCount(left)} more lines are left out; quorate replay tells all of them.`),
  ];
}

function offset(seconds: number): string {
  return seconds < 0 ? `−${formatDuration(-seconds)}` : `+${formatDuration(seconds)}`;
}

function outageTable({ outages, outageCount, incidents }: WorstTimeline): Html {
  const byNumber = new Map(incidents.map((incident) => [incident.incident, incident]));
  const longest = outages.toSorted((a, b) => b.duration - a.duration).slice(0, OUTAGES_MAX);
  const rows = longest
    .toSorted((a, b) => a.start - b.start)
    .map((outage): Row => {
      const incident = outage.incident === undefined ? undefined : byNumber.get(outage.incident);
      const others = outage.contributing.flatMap((number) => byNumber.get(number)?.part ?? []);
      return [
        outage.service,
        formatDayMinute(outage.start),
        `${outage.censored ? "> " : ""}${formatDuration(outage.duration)}`,
        incident === undefined ? "none known" : incident.cause,
        [outage.way.join(" › "), others.length > 0 ? `; with ${others.join(", ")}` : ""],
      ];
    });
  const count =
    outageCount > rows.length
      ? `The ${rows.length} longest of its ${formatCount(outageCount)}`
      : `All ${rows.length}`;
  return folded(
    `${count} outages`,
    table(
      "Outages of the worst history",
      [
        { title: "service" },
        { title: "from" },
        { title: "for", isNumber: true },
        { title: "root cause" },
        { title: "the way to it" },
      ],
      rows,
    ),
  );
}
