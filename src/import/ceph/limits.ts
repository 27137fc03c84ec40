/** Tells `whatif` how many of Ceph's machines may be down before it stops. */
import type { HostLossLimit } from "../../analysis/whatif/site.ts";
import { majoritySize } from "../../model/structure/terms.ts";
import { sumBy } from "../../statistics/sum.ts";
import { formatCountWithNoun } from "../../text/format/format.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import type { CephDaemons } from "../applications.ts";
import { type CephLayout, type ImportNote, type Machine, maxOf } from "../inventory.ts";
import { describeNoteObjects, noteProblemAndRemedy } from "../notes/wording.ts";
import { inUnitsOf, toleranceOf, weakestOf } from "./pools.ts";

const NAMES_MAX = 3;

type HostLookup<Host> = (names: readonly string[]) => Host[];

/** Returns the limits on lost hosts beyond which a pool certainly stops, and may stop. */
export function osdHostLossLimits<Host>(
  { pools, disputed }: CephLayout,
  osdHosts: readonly CephDaemons[],
  hostsNamed: HostLookup<Host>,
): Record<"stops" | "mayStop", HostLossLimit<Host>> {
  const byHost = pools.map((pool) => inUnitsOf(pool, pool.perHost));
  const need = maxOf(byHost, (pool) => pool.need);
  const tolerance = toleranceOf(weakestOf(byHost));
  const namesWhere = (applies: (host: CephDaemons) => boolean): string[] =>
    osdHosts.filter(applies).map(({ name }) => name);
  const [working, whole] = [namesWhere(({ up }) => up > 0), namesWhere(({ up, count }) => up === count)];
  const impaired = namesWhere(({ up, count }) => up < count);
  const certain = working.filter((name) => !disputed.includes(name));
  const already =
    impaired.length > 0 ? ` (OSDs are already down on ${formatAbridgedNameList(impaired, NAMES_MAX)})` : "";
  const stops: HostLossLimit<Host> = {
    check: "data-copies",
    hosts: hostsNamed(certain),
    spare: certain.length - need,
    outcome: "interrupted",
    subject: "Ceph",
    messageSuffix: `stops its I/O, because ${need === 1 ? "no host keeps" : `fewer than ${need} hosts keep`} working OSDs${already}`,
  };
  // Losing more hosts than the pools tolerate makes the verdict unknown rather than unsafe, because only the
  // placement groups show whether those hosts hold the same data.
  const reason = pools.some(({ isAssumed }) => !isAssumed)
    ? `one of its pools ${tolerance === 0 ? "may not survive the loss of any host" : `is certain to survive only the loss of ${formatCountWithNoun(tolerance, "host")}`}${already}`
    : `OSDs of several hosts are down${already}, and the exports do not give its pools`;
  const mayStop: HostLossLimit<Host> = {
    check: "data-copies",
    hosts: hostsNamed(impaired.length > tolerance ? working : whole),
    spare: tolerance - impaired.length,
    outcome: "unknown",
    subject: "Ceph",
    messageSuffix: `may stop its I/O, because ${reason}`,
  };
  return { stops, mayStop };
}

/**
 * Returns the limit that holds if the OSD hosts that match no machine are among the other `machines`, under
 * other names.
 */
export function unlistedOsdHostLimits<Host>(
  layout: CephLayout,
  machines: readonly string[],
  hostsNamed: HostLookup<Host>,
): HostLossLimit<Host>[] {
  const { osdHosts = [], unlistedOsdHosts: doubt } = layout;
  if (!doubt || machines.every((machine) => osdHosts.some(({ name }) => name === machine))) return [];
  const { stops, mayStop } = osdHostLossLimits(layout, osdHosts, hostsNamed);
  const spare = Math.min(stops.spare, mayStop.spare);
  return [
    {
      ...mayStop,
      hosts: hostsNamed(machines),
      spare,
      messageSuffix: `may stop its I/O. ${reasonOf([doubt])}`,
    },
  ];
}

/** The indexes of the machines of a site. A function returns none for a machine of another kind. */
export interface MachineIndexes {
  readonly hostsOf: (machine: Machine) => readonly number[];
  readonly vmsOf: (machine: Machine) => readonly number[];
  /** The hosts of the cluster. */
  readonly all: readonly number[];
}

/**
 * Returns a limit for each quorum, which lists a machine once for each of its working monitors. A monitor
 * that matches no machine may be lost with any host, and so gets a second limit.
 */
export function monitorLossLimits(
  { quorums }: CephLayout,
  { hostsOf, vmsOf, all }: MachineIndexes,
): HostLossLimit[] {
  return quorums.flatMap((monitors): HostLossLimit[] => {
    const working = monitors.flatMap(({ machine: { match }, up }) =>
      match ? new Array<Machine>(up).fill(match) : [],
    );
    const lost: HostLossLimit = {
      check: "data-copies",
      hosts: working.flatMap(hostsOf),
      vms: working.flatMap(vmsOf),
      spare: sumBy(monitors, ({ up }) => up) - majoritySize(sumBy(monitors, ({ count }) => count)),
      outcome: "interrupted",
      subject: "The quorum of Ceph's monitors",
      messageSuffix: "is lost",
    };
    const unlocated = monitors.filter(({ machine, up }) => machine.doubt && up > 0);
    if (unlocated.length === 0) return [lost];
    const spare = lost.spare - sumBy(unlocated, ({ up }) => up);
    const messageSuffix = `may be lost. ${reasonOf(unlocated.flatMap(({ machine }) => machine.doubt ?? []))}`;
    return [
      lost,
      { ...lost, ...(spare < 0 ? { hosts: all, spare: 0 } : { spare }), outcome: "unknown", messageSuffix },
    ];
  });
}

/**
 * Returns the limits of a Ceph cluster whose OSDs are known, but not its monitors. Three are the fewest, and
 * they can also run on the `others`, which have no OSDs.
 */
export function unlocatedMonitorLimits<Host>(
  { osdHosts, quorums }: CephLayout,
  hostsNamed: HostLookup<Host>,
  others: readonly Host[] = [],
): HostLossLimit<Host>[] {
  if (osdHosts === undefined || quorums.length > 0) return [];
  const limit = {
    check: "ceph-monitors",
    hosts: hostsNamed(osdHosts.map(({ name }) => name)),
    spare: 1,
    outcome: "unknown",
    subject: "The quorum of Ceph's monitors",
    messageSuffix: 'may be lost, because two hosts can hold most of them. Add the output of "ceph mon dump"',
  } as const;
  const hosts = [...new Set([...limit.hosts, ...others])];
  return hosts.length === limit.hosts.length ? [limit] : [limit, { ...limit, hosts, step: "failure" }];
}

/** Returns the reason and the remedy of similar doubts, without the final period. */
function reasonOf(doubts: readonly ImportNote[]): string {
  return noteProblemAndRemedy(doubts[0], describeNoteObjects(doubts, false)).slice(0, -1);
}
