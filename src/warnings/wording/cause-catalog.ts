/**
 * Defines the wording of the warnings about causes that strongly affect a run's downtime, such as rebalancing
 * or a manual recovery that the simulation assumes.
 */
import { formatDuration, formatWholePercent } from "../../text/format/format.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { formatRoughValue, PERCENT_SCALE } from "../../text/format/rough.ts";

const NAMES_MAX = 3;

export interface AssumedRecoveryFigures {
  readonly kind: "restore" | "restart";
  /** The quorum that responders restore, or the cluster in which they restart instances. */
  readonly subject: string;
  readonly wait_min_s?: number;
  readonly wait_max_s?: number;
  /** The setting that turns the recovery off. */
  readonly setting: string;
  /** A service that is within its error budget, but could exceed it without the recovery. */
  readonly verdict_of?: string;
}

export interface AssumedPauseFigures {
  /** The smallest share among the services. */
  readonly share: number;
  readonly datastore: string;
  readonly mean_s: number;
  readonly setting: string;
  readonly layout: "striped" | "volumes";
  /** On a large Ceph cluster, so many lost hosts stop every volume, although they share only `data_share`. */
  readonly stop_hosts?: number;
  readonly data_share?: number;
  /** The largest share of a service's downtime that such stops cause. */
  readonly stop_share?: number;
}

/** Pauses and stops are named if they cause at least this share of a downtime. */
const NAMED_SHARE_MIN = 0.05;

function assumedPauseText(services: readonly string[], figures: AssumedPauseFigures): string {
  const { datastore, layout, setting, share, stop_hosts, data_share = 1, stop_share = 0 } = figures;
  const downtime = `of the downtime of ${formatAbridgedNameList(services, NAMES_MAX, " and ")}`;
  const pause =
    `The assumed pause of ${datastore}, about ${formatDuration(figures.mean_s)}, causes ${services.length > 1 ? "at least " : ""}` +
    `${formatWholePercent(share)} ${downtime}. Measure it, and set \`${setting}\`.`;
  if (layout !== "striped") return pause;
  if (stop_share < NAMED_SHARE_MIN) return `${pause} Each lost host pauses every volume.`;
  const stop =
    `Up to ${formatWholePercent(stop_share)} ${downtime} comes from stopping every volume of unknown size while ${stop_hosts} hosts are lost. ` +
    `They share only ${formatRoughValue(data_share, PERCENT_SCALE)} of the data, so state each "disk".`;
  return share < NAMED_SHARE_MIN ? stop : `${pause} ${stop}`;
}

const VIOLATIONS = {
  shared: "share a domain against their rule",
  uneven: "are unevenly spread against their rule",
  away: "run outside their preferred hosts",
};

const PREFERENCE_REMEDY =
  "This includes outages of those hosts. Otherwise check that they have room, that no other rule forbids them, and that a rebalancer moves VMs back.";

/** What returns a VM to its preferred hosts, for each platform on which anything does. */
const WAYS_HOME: Readonly<Record<string, string>> = {
  vsphere: ", which needs `rebalancing: drs`",
  proxmox: "",
  ...Object.fromEntries(
    ["kubevirt", "harvester", "kubermatic"].map((name) => [
      name,
      ", which needs `rebalancing: {descheduler: {nodeAffinity: true}}`",
    ]),
  ),
};

const PINNING =
  "`spread.pinned` prevents this, but each member then waits out any outage of its domain, which can raise the downtime.";

/** A remedy for each cause that began a violation. `hasSpare` is true if every domain has a second host. */
const VIOLATION_REMEDIES = {
  rebalancing: () => "Turn rebalancing off.",
  "manual balancing": () => "Operators move them off overloaded hosts, so add hosts or lower the load.",
  maintenance: (hasSpare: boolean) => (hasSpare ? "Keep a spare host in each domain." : ""),
  restarts: () => "",
  "initial placement": () => "Check their `in`, and the free capacity of each domain.",
};

/** A member that is pinned to a domain of one host blocks its drain, so that gets no such remedy. */
function violationRemedyOf({ cause, kind, platform = "", domain_hosts = 2 }: BrokenRuleFigures): string {
  if (kind === "away") return ` ${PREFERENCE_REMEDY}`;
  const hasSpare = domain_hosts > 1;
  const canGoHome = (cause === "maintenance" || cause === "restarts") && Object.hasOwn(WAYS_HOME, platform);
  const sentences = [
    VIOLATION_REMEDIES[cause](hasSpare),
    canGoHome && `Replace that rule with a domain for each in \`prefer\`${WAYS_HOME[platform]}.`,
    hasSpare && cause !== "initial placement" && PINNING,
  ];
  return sentences.flatMap((sentence) => (sentence ? ` ${sentence}` : [])).join("");
}

/** What began a violation of a placement rule. */
export type ViolationCause = keyof typeof VIOLATION_REMEDIES;

export interface BrokenRuleFigures {
  /** The largest share of the time for which the rule of one of the groups is violated. */
  readonly share: number;
  readonly cause: ViolationCause;
  readonly kind: keyof typeof VIOLATIONS;
  readonly platform?: string;
  /** The hosts in the smallest of the rule's domains. */
  readonly domain_hosts?: number;
}

export interface AssumedComponentFigures {
  readonly kind: "array" | "link" | "monitors" | "lock";
  /** The name of the component, or of the monitors' datastore. */
  readonly component: string;
  readonly place?: string;
  readonly setting: string;
}

function assumedComponentText({ kind, component, place }: AssumedComponentFigures): string {
  if (kind === "monitors") return `the assumed monitors of ${component}`;
  return place === undefined ? component : `${component}, in ${place},`;
}

export const DOWNTIME_CAUSE_WARNINGS = {
  "broken-rule": {
    description:
      "A preference, or a placement rule of a redundant service, is violated for at least 2 % of the time.",
    message: (groups: readonly string[], figures: BrokenRuleFigures): string =>
      `Members of ${formatAbridgedNameList(groups, NAMES_MAX, " and ")} ${VIOLATIONS[figures.kind]} ` +
      `for ${groups.length > 1 ? "up to" : "about"} ${formatWholePercent(figures.share)} of the time, ` +
      `mainly because of ${figures.cause}.${violationRemedyOf(figures)}`,
  },
  "rebalancer-downtime": {
    description: "A rebalancer causes most of a service's downtime.",
    message: (services: readonly string[], { share, cluster }: { share: number; cluster?: string }): string =>
      `Rebalancing causes ${services.length > 1 ? "at least " : ""}${formatWholePercent(share)} of the downtime of ${formatAbridgedNameList(services, NAMES_MAX, " and ")}. ` +
      (cluster === undefined
        ? "Compare a less aggressive setting, or `rebalancing: none`."
        : `In ${cluster}, it restarts the instances that it evicts; \`eviction: migrate\` migrates them live.`),
  },
  "assumed-component": {
    description:
      "Failures that stop an assumed array, link, lock store or quorum of monitors cause over a tenth of a service's downtime.",
    message: (services: readonly string[], figures: AssumedComponentFigures & { share: number }): string =>
      `Failures that stop ${assumedComponentText(figures)} cause ${services.length > 1 ? "at least " : ""}` +
      `${formatWholePercent(figures.share)} of the downtime of ${formatAbridgedNameList(services, NAMES_MAX, " and ")}. ` +
      `Set \`${figures.setting}\` to what you have.`,
  },
  "assumed-pause": {
    description:
      "The default I/O pause of a datastore, with the stops of a large Ceph cluster, causes over a third of a service's downtime.",
    message: assumedPauseText,
  },
  "assumed-recovery": {
    description: "A recovery by responders that the scenario does not ask for shortens a service's downtime.",
    message: (services: readonly string[], figures: AssumedRecoveryFigures): string =>
      `The downtime of ${formatAbridgedNameList(services, NAMES_MAX, " and ")} assumes that responders ${recoveryText(figures)}. ` +
      (figures.verdict_of === undefined ? "" : `Without that, ${figures.verdict_of} could miss its SLO. `) +
      `\`${figures.setting}\` turns this off.`,
  },
};

function recoveryText({ kind, subject, wait_min_s = 0, wait_max_s = 0 }: AssumedRecoveryFigures): string {
  if (kind === "restart") return `restart the instances of a failed host in ${subject}`;
  return `restore ${subject} after waiting ${formatDuration(wait_min_s)} to ${formatDuration(wait_max_s)}`;
}
