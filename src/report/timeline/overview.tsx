/** Draws a whole timeline on a linear time axis, showing when services were down and failures occurred. */
import { DAY } from "../../text/units.ts";
import type { DownSpan } from "../narrative/incident-narrative.ts";

export interface TimelineOverviewRow {
  readonly name: string;
  readonly kind: "down" | "failed";
  readonly spans: readonly Pick<DownSpan, "from" | "to">[];
}

/**
 * The number of horizontal steps into which the chart is divided. Every outage or fault is drawn at least
 * three steps wide.
 */
const STEPS = 1000;

/**
 * Draws outages and faults on a time axis from 0 to `horizon`. The rows end at `until`, the time simulated so
 * far. Both times are in seconds.
 */
export function TimelineOverview({
  rows,
  horizon,
  until,
}: {
  readonly rows: readonly TimelineOverviewRow[];
  readonly horizon: number;
  readonly until: number;
}) {
  const at = (time: number) => Math.round((STEPS * Math.min(time, until)) / horizon);
  const marks = ({ spans }: TimelineOverviewRow) =>
    new Set(
      spans.map(({ from, to }) => `M${Math.min(at(from), STEPS - 3)} 1h${Math.max(3, at(to) - at(from))}`),
    );
  return (
    <div class="overview">
      {rows.map((row) => (
        <div key={row.name} class="row" title={row.name}>
          <span>{row.name}</span>
          <svg viewBox={`0 0 ${STEPS} 2`} preserveAspectRatio="none" aria-hidden="true">
            <path class="known" d={`M0 1H${at(until)}`} />
            <path class={row.kind} d={[...marks(row)].join("")} />
          </svg>
        </div>
      ))}
      <div class="axis">
        {ticksOf(horizon).map(({ time, label }) => (
          <span key={time} style={`left:${((100 * time) / horizon).toFixed(2)}%`}>
            {label}
          </span>
        ))}
      </div>
    </div>
  );
}

/** Returns at most eight ticks at round numbers of days, or of hours if the horizon is short. */
function ticksOf(horizon: number): { time: number; label: string }[] {
  const [unit, name] = horizon < 4 * DAY ? [3600, "hour"] : [DAY, "day"];
  const least = Math.max(1, horizon / unit / 8);
  const decade = 10 ** Math.floor(Math.log10(least));
  const step = decade * ([1, 2, 5].find((factor) => factor * decade >= least) ?? 10);
  return Array.from({ length: Math.ceil((0.92 * horizon) / unit / step) }, (_, i) => ({
    time: i * step * unit,
    label: `${name} ${i * step}`,
  }));
}
