/** Words the warning that a change cannot keep its interval. */
import { formatDuration, formatWholePercent } from "../../text/format/format.ts";

/** What keeps a rollout from ever draining a host of a cluster. */
export interface RolloutObstacle {
  readonly cluster: string;
  readonly obstacle: "admission" | "storage" | "rule";
  /** The group of VMs that a rule holds on their hosts. */
  readonly instances?: string;
}

const OBSTACLES: Readonly<
  Record<RolloutObstacle["obstacle"], (cluster: string, instances?: string) => string>
> = {
  admission: (cluster) =>
    `the admission control of ${cluster} lets no host be drained. Add a host, or set spare: 0 on ${cluster}`,
  storage: (cluster) =>
    `the storage of ${cluster} cannot spare a host. Give it more copies, or more hosts to hold them`,
  rule: (cluster, instances) =>
    `the hard rules of ${instances} allow no other host of ${cluster} during a drain. Add a host or domain, make the rule soft, or set blocked: power-off on the change`,
};

/** Either arithmetic gives `shortest_s`, or a run has measured the other optional figures. */
export type UnkeptIntervalFigures = Partial<RolloutObstacle> & {
  readonly interval_s: number;
  readonly shortest_s?: number;
  /** Absent if nothing was updated. */
  readonly achieved_s?: number;
  readonly skipped_share?: number;
};

const SPEED_UP = "Widen its hours, update more at once, or lengthen its interval.";

export function unkeptIntervalText(change: string, figures: UnkeptIntervalFigures): string {
  const { interval_s, shortest_s, achieved_s, skipped_share = 0, cluster, obstacle } = figures;
  const due = `The change ${change} is due every ${formatDuration(interval_s)}`;
  const pace = "The results are those of that slower pace.";
  if (shortest_s !== undefined)
    return `${due}, but a rollout takes at least ${formatDuration(shortest_s)}. ${pace} ${SPEED_UP}`;
  if (cluster !== undefined && obstacle !== undefined)
    return `${due}, but it can never update all its hosts, so the results lack some of its harm: ${OBSTACLES[obstacle](cluster, figures.instances)}.`;
  if (achieved_s === undefined)
    return `${due}, but it updates nothing${cluster === undefined ? "" : ` in ${cluster}`}, so the results lack its harm. See quorate replay for the reasons.`;
  const byDelay = (achieved_s * (1 - skipped_share)) / interval_s;
  const remedy =
    byDelay * (1 - skipped_share) > 1
      ? SPEED_UP
      : `It skips ${formatWholePercent(skipped_share)} of them; see quorate replay for the reasons.`;
  return `${due}, but it updates its targets only every ${formatDuration(achieved_s)}. ${pace} ${remedy}`;
}
