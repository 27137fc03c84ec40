/**
 * Renders the playground's footer: the clock and playback controls, a close-up of the current incident, and
 * an overview of the whole timeline.
 */

import { computed } from "@preact/signals";
import { useMemo } from "preact/hooks";
import {
  DRAIN_CAUSE,
  downtimeByServiceText,
  incidentHeading,
} from "../../../report/narrative/incident-narrative.ts";
import { IncidentChart, timeScaleOf } from "../../../report/timeline/close-up.tsx";
import { TimelineOverview, type TimelineOverviewRow } from "../../../report/timeline/overview.tsx";
import { SLOWDOWN_LEAD_SECONDS } from "../../../report/timeline/time-scale.ts";
import { formatSimTimeToTenthSecond } from "../../../text/format/day-time.ts";
import { formatCountWithNoun, formatExpectedCount } from "../../../text/format/format.ts";
import { jumpToOutage } from "../keys.ts";
import { clock, session } from "../state/session.ts";
import { comparisonLabelOf } from "./choosers.tsx";

const SPEEDS = [0.5, 1, 3, 10, 30];

const now = computed(() => formatSimTimeToTenthSecond(clock.time.value));
const pace = computed(() => {
  if (clock.isWaiting.value || session.isBusy.value) return "simulating …";
  if (clock.pausedFor.value !== "") return `paused, because ${clock.pausedFor.value} went down`;
  return clock.rate.value > 0
    ? `(${formatExpectedCount(Number(clock.rate.value.toPrecision(2)))}× real time)`
    : "";
});

/** The close-up ends with the recovery, unless playback has gone beyond it. */
const chartEnd = computed(() => {
  const settled = Math.max(...clock.segments.value.map((segment) => segment?.settled ?? 0));
  return clock.time.value > settled + 2 * SLOWDOWN_LEAD_SECONDS ? Infinity : settled;
});

export function PlaybackFooter() {
  const isPlaying = clock.isPlaying.value;
  return (
    <footer>
      <div class="controls">
        <p class="clock" role="timer">
          {now}
        </p>
        <p class="buttons">
          <Control
            label="Previous outage"
            icon="M2 3h2v10H2zM14 3v10L5 8z"
            onPress={() => jumpToOutage(-1)}
          />
          <Control
            label="Previous event"
            icon="M10 3l1.4 1.4L7.8 8l3.6 3.6L10 13 5 8z"
            onPress={() => clock.step(-1)}
          />
          <Control
            label={isPlaying ? "Pause" : "Play"}
            icon={isPlaying ? "M3 2h4v12H3zM9 2h4v12H9z" : "M4 2l10 6-10 6z"}
            onPress={() => clock.toggle()}
          />
          <Control
            label="Next event"
            icon="M6 3L4.6 4.4 8.2 8l-3.6 3.6L6 13l5-5z"
            onPress={() => clock.step(1)}
          />
          <Control label="Next outage" icon="M12 3h2v10h-2zM2 3v10l9-5z" onPress={() => jumpToOutage(1)} />
        </p>
        <p class="pace">
          <select
            aria-label="Playback speed"
            title="Playback speed"
            value={clock.speed.value}
            onChange={({ currentTarget }) => {
              clock.speed.value = Number(currentTarget.value);
            }}
          >
            {SPEEDS.map((speed) => (
              <option key={speed} value={speed}>
                {speed}×
              </option>
            ))}
          </select>{" "}
          <span class="quiet">{pace}</span>
        </p>
      </div>
      <IncidentCloseUp />
      <FullTimeline />
    </footer>
  );
}

function Control({
  label,
  icon,
  onPress,
}: {
  readonly label: string;
  readonly icon: string;
  readonly onPress: () => void;
}) {
  return (
    <button type="button" aria-label={label} title={label} onClick={onPress}>
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <path d={icon} />
      </svg>
    </button>
  );
}

function IncidentCloseUp() {
  const sites = session.sites.value;
  const segments = clock.segments.value;
  const end = chartEnd.value;
  // Memoize the view, because newly recorded events rarely belong to the incident on display.
  return useMemo(() => {
    const courses = segments.flatMap((segment, i) =>
      segment === undefined
        ? []
        : {
            ...segment,
            events: segment.events.filter(({ time }) => time <= end),
            outages: segment.outages.filter(({ from }) => from <= end),
            name: sites.length > 1 ? comparisonLabelOf(sites[i]) : undefined,
          },
    );
    if (courses.length === 0)
      return <p class="at-hand quiet">No failure yet. Playback slows down when one occurs.</p>;
    const timeScale = timeScaleOf(courses);
    return (
      <div class="at-hand strip">
        <IncidentChart
          scale={timeScale}
          tracks={courses}
          lanes={courses.length > 1 ? { outages: 2, faults: 0 } : { outages: 3, faults: 1 }}
        />
        <Playhead
          label={`Position in the current incident (${incidentHeading(courses[0])})`}
          shareOf={(time) => timeScale.positionOf(time) / timeScale.length}
          go={(share) => clock.scrub(timeScale.timeAt(share * timeScale.length))}
        />
      </div>
    );
  }, [segments[0], segments[1], end, String(segments.map((segment) => segment?.events.length))]);
}

function FullTimeline() {
  const sites = session.sites.value;
  const [horizon, until] = [clock.horizon.value, clock.until.value];
  const narratives = sites.map(({ recorded }) => recorded.value.narrative);
  const { segments } = narratives[0];
  const drains = segments.filter(({ cause }) => cause === DRAIN_CAUSE).length;
  const rows: TimelineOverviewRow[] = [
    ...sites.map((site, i) => ({
      name: `outages on ${comparisonLabelOf(site)}`,
      kind: "down" as const,
      spans: narratives[i].outages,
    })),
    { name: "failures", kind: "failed", spans: segments.map(({ start }) => ({ from: start, to: start })) },
  ];
  const downtimes = sites.map(
    (site, i) =>
      `${sites.length > 1 ? `${comparisonLabelOf(site)}: ` : ""}${downtimeByServiceText(narratives[i].outages, until)}`,
  );
  return (
    <div class="whole">
      <p title={downtimes.join("\n")}>
        <b>{until < horizon ? "Simulated so far:" : "Full timeline:"}</b>{" "}
        {formatCountWithNoun(segments.length - drains, "failure")}
        {drains > 0 && ` and ${formatCountWithNoun(drains, "drain")}`}; {downtimes.join("; ")}
      </p>
      <div class="strip">
        <TimelineOverview rows={rows} horizon={horizon} until={until} />
        <Playhead
          label="Position in the full timeline"
          shareOf={(time) => time / horizon}
          go={(share) => clock.seek(share * horizon)}
        />
      </div>
    </div>
  );
}

interface PlayheadProps {
  readonly label: string;
  /** Converts a time in seconds to a fraction of the strip's width. */
  readonly shareOf: (time: number) => number;
  /** Moves playback to a position on the timeline, from 0 (left edge) to 1 (right edge). */
  readonly go: (share: number) => void;
}

/** Renders the slider over a timeline strip that shows the playback position and lets the user move it. */
function Playhead({ label, shareOf, go }: PlayheadProps) {
  return (
    <input
      type="range"
      min={0}
      max={1}
      step={0.001}
      aria-label={label}
      aria-valuetext={now.value}
      value={shareOf(clock.time.value).toFixed(3)}
      onInput={({ currentTarget }) => go(currentTarget.valueAsNumber)}
    />
  );
}
