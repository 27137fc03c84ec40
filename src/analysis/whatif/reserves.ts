/**
 * Checks that a question does not exceed a `HostLossLimit`, which limits how many hosts of a set may be out
 * of service. An example of such a set is the hosts that hold the replicas of one volume.
 */
import { createFinding, type WhatIfFinding } from "./answer.ts";
import type { HostLossLimit, LiveSite, SiteGap } from "./site.ts";

/** The hosts that a question takes out of service. */
export interface OutOfServiceHosts {
  readonly drained: ReadonlySet<number>;
  readonly failed: ReadonlySet<number>;
  /** The VMs that have stopped, if only for a while. */
  readonly vms?: ReadonlySet<number>;
}

function isExceeded(
  site: LiveSite,
  { hosts, vms = [], spare, step }: HostLossLimit,
  lost: OutOfServiceHosts,
): boolean {
  const [drained, failed] = [lost.drained, lost.failed].map((set) => hosts.filter((host) => set.has(host)));
  const taken = new Set(step === "drain" ? drained : [...drained, ...failed]);
  const stopped = vms.filter((vm) => lost.vms?.has(vm)).length;
  if (taken.size + stopped === 0 || (step === "failure" && failed.length === 0)) return false;
  return stopped + hosts.filter((host) => taken.has(host) || site.hosts[host].broken).length > spare;
}

/**
 * Returns a `blocked` finding for each `HostLossLimit` that would be exceeded by draining `host` in addition
 * to the `earlier` hosts.
 */
export function drainBlockersFromHostLossLimits(
  site: LiveSite,
  host: number,
  earlier: ReadonlySet<number>,
): WhatIfFinding[] {
  const lost = { drained: new Set([...earlier, host]), failed: new Set<number>() };
  return site.reserves
    .filter((reserve) => reserve.outcome === "blocked" && reserve.hosts.includes(host))
    .filter((reserve) => isExceeded(site, reserve, lost))
    .map(({ subject, messageSuffix, check }) => createFinding("blocked", subject, messageSuffix, [check]));
}

/** Returns the VMs and pods whose volumes have no replica left without the `lost` hosts. */
export function usersOfLostVolumes(site: LiveSite, lost: OutOfServiceHosts): number[] {
  const limits = site.reserves.filter((reserve) => reserve.users && isExceeded(site, reserve, lost));
  return [...new Set(limits.flatMap(({ users = [] }) => users))];
}

/**
 * Returns an outage finding or a gap for each set of hosts that has more members out of service than it
 * tolerates. Call it after all drains, reboots and failures of a question.
 */
export function findExceededHostLossLimits(
  site: LiveSite,
  lost: OutOfServiceHosts,
): { findings: WhatIfFinding[]; gaps: SiteGap[] } {
  const exceeded = site.reserves.filter((reserve) => isExceeded(site, reserve, lost));
  const having = (outcome: HostLossLimit["outcome"]): HostLossLimit[] =>
    exceeded.filter((reserve) => reserve.outcome === outcome);
  const stopped = new Set(having("interrupted").map(({ subject }) => subject));
  return {
    findings: having("interrupted").map(({ subject, messageSuffix, check }) => ({
      ...createFinding("interrupted", subject, messageSuffix, [check]),
      down_s: null,
    })),
    gaps: having("unknown")
      .filter(({ subject }) => !stopped.has(subject))
      .map(({ subject, messageSuffix, check, hosts, step }) => ({
        text: `${subject} ${messageSuffix}.`,
        check,
        hosts,
        mayBlock: step === "drain",
      })),
  };
}
