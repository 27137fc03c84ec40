/**
 * Renders the event log of one simulation: the current state, the events of the current incident, and earlier
 * incidents. It also warns if losing some component would cause worse service outages now than at time 0.
 */

import { useComputed, useSignal } from "@preact/signals";
import { useEffect, useMemo, useRef } from "preact/hooks";
import { withNoBreakSpaces } from "../../../report/document/document.ts";
import { type EventLine, mergedEventLines } from "../../../report/narrative/event-text.ts";
import {
  DRAIN_CAUSE,
  downtimeByServiceText,
  type IncidentSegment,
  incidentHeading,
} from "../../../report/narrative/incident-narrative.ts";
import { repairLines, statusLines } from "../../../report/narrative/status.ts";
import { countWithKeyAtMost } from "../../../report/timeline/time-scale.ts";
import { blastRadiusSentences, worsenedBlastRadii } from "../../../report/topology/blast-radius.ts";
import { formatSimTimeToMinute, formatSimTimeToTenthSecond } from "../../../text/format/day-time.ts";
import { formatCountWithNoun, formatDuration } from "../../../text/format/format.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { KEYBOARD_HELP } from "../keys.ts";
import { hasEdits } from "../state/choices.ts";
import { clock, session } from "../state/session.ts";
import type { DisplayedSimulation } from "../state/site.ts";
import { comparisonLabelOf } from "./choosers.tsx";
import { InjectedFaults } from "./injected-faults.tsx";

const EARLIER_MAX = 10;
const LINES_MAX = 80;
const WORSE_MAX = 2;
const OUTCOME_SERVICES_MAX = 10;
/** A longer list of moves begins folded. */
const OPEN_MOVES_MAX = 6;

interface SiteProps {
  readonly site: DisplayedSimulation;
}

export function EventLog({ site }: SiteProps) {
  const choices = session.choices.value;
  const { opening, history } = choices;
  const index = session.sites.value.indexOf(site);
  const segment = clock.segments.value[index];
  const isAsRun = index === 0 && history === opening.history && !hasEdits(choices);
  return (
    <section class="account" aria-label={`Event log of ${comparisonLabelOf(site)}`}>
      <div class="lead">
        <NextFailureButton site={site} />
        <BlastRadiusWarning site={site} />
      </div>
      <div class="state-and-faults" tabIndex={0}>
        <InjectedFaults site={site} />
        <CurrentState site={site} />
        {isAsRun && opening.why !== undefined && <p class="quiet">{opening.why}</p>}
      </div>
      <div class="log" tabIndex={0}>
        {segment !== undefined && <IncidentLog key={segment} segment={segment} site={site} />}
        <EarlierIncidents site={site} current={segment} />
        <p class="quiet keys">{KEYBOARD_HELP}</p>
      </div>
    </section>
  );
}

function CurrentState({ site }: SiteProps) {
  const { plan } = site;
  const { narrative } = site.recorded.value;
  const time = narrative.events[site.eventCount.value - 1]?.time ?? -1;
  const repairs = useMemo(
    () =>
      repairLines(
        plan,
        narrative.faults.filter(({ from, to }) => from <= time && time < to),
      ),
    [narrative, time],
  );
  const problems = [...repairs, ...statusLines(plan, site.moment.value)];
  return (
    <div class="now">
      <h2>Current state</h2>
      <ul>
        {problems.length === 0 && (
          <li>
            All components are up. To inject a failure, select a component in the topology, such as a rack or
            a host.
          </li>
        )}
        {problems.map(({ what, who }) => (
          <li key={what + who}>
            <span class="quiet">{what}:</span> {who}
          </li>
        ))}
      </ul>
    </div>
  );
}

function BlastRadiusWarning({ site }: SiteProps) {
  const sentences = blastRadiusSentences(
    site.plan,
    worsenedBlastRadii(site.initialBlastRadii.value, site.blastRadii.value),
  );
  if (sentences.length === 0) return null;
  return (
    <details class="worse">
      <summary>The blast radius has grown since the start.</summary>
      {sentences.slice(0, WORSE_MAX).map(({ text }) => `${withNoBreakSpaces(text)} `)}
      {sentences.length > WORSE_MAX && "The letters in the topology show the rest."}
    </details>
  );
}

/**
 * Returns the timeline segments (incidents) of one simulation, and how many have begun by the playback time.
 */
function useSegments({ recorded }: DisplayedSimulation): [readonly IncidentSegment[], number] {
  const begun = useComputed(() =>
    countWithKeyAtMost(recorded.value.narrative.segments, clock.time.value, ({ start }) => start),
  );
  return [recorded.value.narrative.segments, begun.value];
}

function NextFailureButton({ site }: SiteProps) {
  const [segments, begun] = useSegments(site);
  const next = segments[begun];
  if (next === undefined) return null;
  return (
    <button type="button" class="main" onClick={() => clock.watch(next.start)}>
      Play the next {next.cause === DRAIN_CAUSE ? "drain" : "failure"}
    </button>
  );
}

function IncidentLog({ site, segment }: SiteProps & { readonly segment: IncidentSegment }) {
  const { start, events } = segment;
  const showsAll = useSignal(false);
  const count = useComputed(() =>
    countWithKeyAtMost(events, Math.min(clock.time.value, site.recorded.value.until), ({ time }) => time),
  ).value;
  const lines = useMemo(() => mergedEventLines(events.slice(0, count), start), [count]);
  const shown = showsAll.value ? lines : lines.slice(-LINES_MAX);
  const isSettled = useComputed(
    () => Math.min(clock.time.value, site.recorded.value.until) >= segment.settled,
  ).value;
  const latest = Math.max(events[count - 1]?.time ?? -Infinity, segment.settled);
  const outages = segment.outages.filter(({ from }) => from <= latest);
  const degradations = segment.degradations.filter(({ from }) => from <= latest);
  const isOver = isSettled && outages.every(({ to }) => to <= latest);
  const article = useRef<HTMLElement>(null);
  // Keep the newest line visible. Avoid scrollIntoView, which would scroll the diagram off a phone's screen.
  useEffect(() => {
    const [content, panel] = [article.current!, article.current!.parentElement!];
    const observer = new ResizeObserver(() => {
      if (!showsAll.peek() || clock.isPlaying.peek())
        panel.scrollTo({ top: content.offsetHeight - panel.clientHeight });
    });
    for (const element of [content, panel]) observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return (
    <article ref={article}>
      <h2>{incidentHeading(segment)}</h2>
      <p class="quiet">
        {count === 0 && "Starts at "}
        {formatSimTimeToTenthSecond(start)}
      </p>
      {shown.length < lines.length && (
        <button
          type="button"
          class="link"
          onClick={() => {
            showsAll.value = true;
          }}
        >
          Show {formatCountWithNoun(lines.length - shown.length, "earlier line")}
        </button>
      )}
      <ol class="lines">
        {groupByKey(shown, ({ time }) => formatDuration(Math.round(10 * (time - start)) / 10)).map(
          ([offset, simultaneous]) => (
            <li key={offset}>
              <span class="quiet">+{offset}</span>
              <div>
                {simultaneous.map((line) => (
                  <Line key={line.text} line={line} />
                ))}
              </div>
            </li>
          ),
        )}
      </ol>
      {isOver && (
        <p class={outages.length + degradations.length > 0 ? "outcome bad" : "outcome good"}>
          {downtimeByServiceText(outages, Infinity, OUTCOME_SERVICES_MAX)}
          {degradations.length > 0 &&
            `; ${downtimeByServiceText(degradations, latest, OUTCOME_SERVICES_MAX, "degraded")}`}
        </p>
      )}
    </article>
  );
}

function Line({ line: { text, tone, moves } }: { readonly line: EventLine }) {
  if (moves === undefined) return <p class={tone}>{withNoBreakSpaces(text)}</p>;
  return (
    <details class="moves" open={moves.length <= OPEN_MOVES_MAX}>
      <summary class={tone}>{withNoBreakSpaces(text)}</summary>
      <ul>
        {moves.map((move, i) => (
          <li key={i}>{withNoBreakSpaces(move)}</li>
        ))}
      </ul>
    </details>
  );
}

function EarlierIncidents({ site, current }: SiteProps & { readonly current: IncidentSegment | undefined }) {
  const [segments, begun] = useSegments(site);
  const earlier = segments
    .slice(Math.max(0, begun - EARLIER_MAX), begun)
    .filter((other) => other !== current)
    .reverse();
  if (earlier.length === 0) return null;
  return (
    <>
      <h2>Other recent incidents</h2>
      <ol class="lines">
        {earlier.map((segment) => (
          <li key={segment}>
            <button type="button" class="link" onClick={() => clock.watch(segment.start)}>
              {formatSimTimeToMinute(segment.start)}
            </button>
            <div>
              <p>{incidentHeading(segment)}</p>
              <p class={segment.outages.length > 0 ? "bad" : "quiet"}>
                {downtimeByServiceText(segment.outages, site.recorded.value.until)}
              </p>
            </div>
          </li>
        ))}
      </ol>
    </>
  );
}
