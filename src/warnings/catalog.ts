/**
 * The wording of every warning. A check returns a `Finding` (a code, parts and figures), and `toWarning` adds
 * the message. The table in docs/reference/warnings.md is generated from this file.
 */
import { formatCount, formatDuration, formatWholePercent } from "../text/format/format.ts";
import { nameList } from "../text/format/name-list.ts";
import type { Warning } from "./warning.ts";

type Parts = readonly string[];

interface Entry {
  /** The meaning of the code, for the manual. */
  readonly description: string;
  /** The type of `figures` defines what the check must supply. */
  readonly message: (parts: Parts, figures: never) => string;
}

type Entries = Readonly<Record<string, Entry>>;

const INTERRUPTION = {
  interrupted: {
    description: "The run was stopped early.",
    message: (_, { finished, asked }: { finished: number; asked: number }) =>
      finished === 0
        ? "The run was interrupted before any replication finished."
        : `The run was interrupted after ${formatCount(finished)} of ${replications(asked)}.`,
  },
} satisfies Entries;

const SCENARIO = {
  "control-plane-hosts": {
    description: "The control plane reserves hosts by default.",
    message: (hosts, { platform }: { platform: string }) =>
      `The ${platform} control plane reserves ${names(hosts)} by default, so your instances use the other hosts. ` +
      "To choose its hosts, add a host group named controllers.",
  },
  "unplaced-instances": {
    description: "Some instances fit on no host.",
    message: ([group], { unplaced, instances }: { unplaced: number; instances: number }) =>
      `No host has capacity for ${unplaced} of ${instances} instances of ${group}, even before any failure. ` +
      "They stay down until capacity is free.",
  },
  "memory-overcommitted": {
    description: "Instances request more memory than exists.",
    message: ([cluster], { requested_bytes, capacity_bytes, overcommit }: Memory & { overcommit?: number }) =>
      `The instances of ${cluster} request ${(requested_bytes / capacity_bytes).toPrecision(2)} times the ` +
      "memory of their hosts, and all are started." +
      (overcommit === undefined ? "" : ` If that is intended, write overcommit: {memory: ${overcommit}}.`),
  },
  "no-failover-memory": {
    description: "One failure leaves too little memory.",
    message: ([cluster, lost], { requested_bytes, capacity_bytes }: Memory) =>
      `The instances of ${cluster} request ${gigabytes(requested_bytes)} of memory, ` +
      `but only ${gigabytes(capacity_bytes)} remain without ${lost}.`,
  },
  "no-failover-domain": {
    description: "Anti-affinity leaves no failure domain for a restart.",
    message: ([group], { instances }: { instances: number }) =>
      `Anti-affinity puts the ${instances} instances of ${group} in all ${instances} eligible failure ` +
      "domains, so an instance cannot restart when its domain fails. Add a failure domain, or use " +
      "spread, which is a soft rule.",
  },
  "self-hosted-management": {
    description: "The management plane runs on the cluster that it manages.",
    message: ([service, instance]) =>
      `${service} runs on the cluster that it manages. While it is down, ${instance} is not restarted until ` +
      "a responder intervenes.",
  },
  "spare-without-reservations": {
    description: "Admission control has no reservations to protect.",
    message: ([cluster], { requested_bytes, capacity_bytes }: Memory) =>
      `Admission control protects only reserved resources, and no instance of ${cluster} reserves any.` +
      (requested_bytes > capacity_bytes
        ? ""
        : " To reserve all their memory, write overcommit: {memory: 1}."),
  },
  "repair-exceeds-lifetime": {
    description: "Mean repair time exceeds mean lifetime.",
    message: ([part], { lifetime_s, repair_s }: { failure: string; lifetime_s: number; repair_s: number }) =>
      `On average, ${part} fails after ${formatDuration(lifetime_s)} and takes ${formatDuration(repair_s)} ` +
      "to repair, so it is under repair most of the time. Check the units.",
  },
  "no-services": {
    description: "The scenario defines no service.",
    message: () =>
      "The scenario defines no service, so the results do not cover your workload. " +
      "For example, write services: {shop: {needs: 80% of worker}}.",
  },
  "no-failure-domains": {
    description: "The scenario has no failure domains.",
    message: () =>
      "The scenario has no failure domains, so hosts never lose power, network or storage together and the " +
      "results are too optimistic. For example, write domains: {rack: 2} and add in: rack to the hosts.",
  },
  "two-member-quorum": {
    description: "A quorum tolerates no failure.",
    message: ([service, ...members], { quorum }: { quorum: string }) =>
      `The quorum of ${service} has two members, so losing either causes an outage. To add a witness, ` +
      `write ${service}: {quorum: {${quorum}: [${members.join(", ")}, small-site]}}. ` +
      `If either member can serve alone, replace the quorum with needs: 1 of ${members.join(" + ")}.`,
  },
  "unused-domain": {
    description: "Nothing depends on a domain.",
    message: ([domain]) => `Nothing is in ${domain} or depends on it, so it does not affect the results.`,
  },
  "trigger-ends-first": {
    description: "A trigger recovers before its delayed failure.",
    message: ([trigger]) =>
      `${trigger} recovers before the delay in "after" has passed, which cancels the failures that it ` +
      `triggers. Set a longer repair time for ${trigger}, or shorten the delay.`,
  },
  "wear-beyond-horizon": {
    description: "Wear-out comes after the horizon.",
    message: ([part], _: { failure: string; lifetime_s: number; horizon_s: number }) =>
      `${part} starts new in every replication and rarely wears out within the horizon. ` +
      "To model mixed ages, set a longer horizon and a warmUp.",
  },
  "maintenance-resets-wear": {
    description: "Maintenance resets the age of hosts.",
    message: ([hosts, change], _: { failure: string; lifetime_s: number; interval_s: number }) =>
      `The change ${change} resets the age of ${hosts} each time it runs. ` +
      "For hardware wear, write renewed: repair; for software aging, write renewed: restart.",
  },
  "test-beyond-horizon": {
    description: "The proof-test interval exceeds the horizon.",
    message: ([part], _: { failure: string; interval_s: number; horizon_s: number }) =>
      `Each replication ends before the first test of ${part}, so hidden faults are underestimated. ` +
      "Set a horizon at least as long as the test interval.",
  },
  "ignored-dependency": {
    description: "A service ignores a domain's dependencies.",
    message: ([service, domain]) =>
      `${service} counts ${domain} as available even when the dependencies of ${domain} are down. ` +
      `To include them, make ${service} depend on a host in ${domain}.`,
  },
  "restart-without-drain": {
    description: "A change restarts nodes without draining.",
    message: ([change, cluster]) =>
      `The change ${change} restarts the nodes of ${cluster} without draining them. ` +
      `To drain them first, write to: ${cluster}.`,
  },
  "unpaired-dependency": {
    description: "Two groups of equal size are not paired one to one.",
    message: ([group, ...others], { members, needed }: { members: number; needed: "all" | "any" }) => {
      const settings = others.map((other) => `${other}: {per: ${group}}`).join(", ");
      const relation = needed === "all" ? "depends on all" : "can use any of the";
      return `Each ${group} ${relation} ${members} members of ${names(others)}. If each has its own, write ${settings}.`;
    },
  },
  "all-members-required": {
    description: "`needs` without a count means all.",
    message: ([service], { members, needs }: { members: number; needs: string }) =>
      `${service} requires all ${members} members of ${needs}, so it is down whenever one of them is. ` +
      `If fewer are enough, write ${members < 5 ? members - 1 : "80%"} of ${needs}; otherwise write all of ${needs}.`,
  },
  "members-counted-together": {
    description: "`needs` counts members, not groups.",
    message: ([service, ...groups], { members, needed }: { members: number; needed: number }) => {
      const services = groups.map((group) => `${group.replace("/", "-")}-works: {needs: 80% of ${group}}`);
      return (
        `${service} requires any ${needed} of the ${members} members of ${names(groups)}, in whichever group. ` +
        `To count whole groups, make each a service: ${services.join(", ")}.` +
        (needed === 1 ? ` Otherwise write any of ${groups.join(" + ")}.` : "")
      );
    },
  },
  "replicas-not-stretched": {
    description: "Storage replicas can share a site.",
    message: ([datastore], { domain_kind }: { domain_kind: string }) =>
      `The replicas of ${datastore} are on different hosts, but they can all be in one ${domain_kind}. ` +
      `For a stretched cluster, write apart: ${domain_kind}.`,
  },
  "log-with-random-failures": {
    description: "Logged outages add to random failures.",
    message: () =>
      "The logged outages occur in addition to random failures. To simulate them alone, write only: script.",
  },
  note: {
    description: "A log or 0.1.0 setting needs attention.",
    message: textAsGiven,
  },
} satisfies Entries;

const STATISTICS = {
  "precision-not-reached": {
    description: "`--precision` needs more replications than allowed.",
    message: ([service], { precision, reached, maximum }: Precision) =>
      `${service}: The requested precision of ${plusMinus(precision)} needs more than the maximum of ` +
      `${replications(maximum)}.${reached === undefined ? "" : ` The run reached ${plusMinus(reached)}.`}`,
  },
  "no-outages": {
    description: "Only bounds can be estimated.",
    message: (services, figures: Sample) =>
      `${subject(services, figures)}: No outage occurred in ${replications(figures.replications)}, ` +
      "so only bounds can be estimated.",
  },
  "few-outages": {
    description: "Fewer than ten replications had outages.",
    message: (services, figures: Sample & { with_outages?: number }) =>
      `${subject(services, figures)}: Fewer than ten replications had an outage` +
      `${outOf(figures.with_outages, figures)}, so the estimates are unreliable. Run more replications.`,
  },
  "long-outages-dominate": {
    description: "A few replications hold half the downtime.",
    message: (services, figures: Sample & { with_half_of_downtime?: number }) =>
      `${subject(services, figures)}: A few long outages dominate the estimate. Half of the downtime comes ` +
      `from a few replications${outOf(figures.with_half_of_downtime, figures)}. Run more replications.`,
  },
  "forced-failures-dominate": {
    description: "A few forced failures dominate the estimate.",
    message: (services, figures: Sample & { largest_share?: number; effective_sample_size?: number }) => {
      const { largest_share: share, effective_sample_size: size } = figures;
      const evidence =
        share === undefined || size === undefined
          ? ""
          : ` (the largest is ${formatWholePercent(share)} of the downtime; effective sample size ${size.toFixed(0)})`;
      return `${subject(services, figures)}: A few forced failures dominate the estimate${evidence}. Run more replications.`;
    },
  },
} satisfies Entries;

/** The first `points` parts are the single points of failure, and the rest are quorums or services. */
const SINGLE_POINTS = {
  "single-point-of-failure": {
    description: "One host or domain takes down a redundant group.",
    message: (parts, figures: Loss & { points: number; needed: number; relation: "holds" | "supports" }) => {
      const { points, needed, relation, lost, members, member_kind } = figures;
      const affected = parts.slice(points);
      const loss = lossText(affected, figures);
      const [pronoun, object] = points === 1 ? ["it", "it"] : ["each", "each of them"];
      const reason = relation === "holds" ? `${pronoun} holds ${loss}` : `${loss} depend on ${object}`;
      // The size of a majority is obvious, and so is the effect of losing every member.
      const isObvious = member_kind === "quorum member" || lost === members;
      return `${singlePoints(parts.slice(0, points))}: ${reason}${isObvious ? "" : `, and ${needed} must be up`}.`;
    },
  },
  "single-storage-array": {
    description: "Redundant instances share one array.",
    message: (parts, { points, place }: { points: number; place?: string }) =>
      `${singlePoints(parts.slice(0, points))} for the disks of ${names(parts.slice(points))}.` +
      (place === undefined ? "" : ` So is ${place}, which holds ${points === 1 ? "it" : "them"}.`),
  },
} satisfies Entries;

const DEFAULTS = {
  "depends-on-default": {
    description: "The top root cause has a default rate.",
    message: (_, { cause, rate }: { cause: string; rate: string }) =>
      `The result depends on a default: ${cause} ${rate}. See quorate explain.`,
  },
} satisfies Entries;

const SWEEP = {
  "sweep-interrupted": {
    description: "The sweep was stopped early.",
    message: (
      _,
      { designs, complete, partial = 0 }: { designs: number; complete?: number; partial?: number },
    ) =>
      complete === undefined
        ? "The sweep was interrupted before the selection was decided."
        : `The sweep was interrupted with ${formatCount(complete)} of ${formatCount(designs)} designs ` +
          `complete and ${formatCount(partial)} partly simulated.`,
  },
  "sweep-fixes-uncertain-parameters": {
    description: "Parameter uncertainty is excluded.",
    message: (_, _figures: { parameters: number }) =>
      "A sweep fixes uncertain parameters at their median, so the CIs cover sampling error only. " +
      "To include parameter uncertainty, use quorate run or quorate compare.",
  },
  "sweep-ignores-yearly-slos": {
    description: "SLOs with `years` are ignored.",
    message: (services) =>
      `A sweep ignores SLOs that set "years", as specified for ${names(services)}. ` +
      "To evaluate them, use quorate run or quorate compare.",
  },
  "sweep-without-sensitivity": {
    description: "Too few replications for sensitivity analysis.",
    message: (_, { minimum }: { replications: number; minimum: number }) =>
      `Sensitivity analysis requires at least ${replications(minimum)} per design. Increase --replications.`,
  },
} satisfies Entries;

const STORED = {
  "stored-text": {
    description: "An earlier release stored this warning as text only.",
    message: textAsGiven,
  },
} satisfies Entries;

/** The entries by kind, in the order in which a run lists its warnings. */
export const CATALOG = {
  interruption: INTERRUPTION,
  scenario: SCENARIO,
  statistics: STATISTICS,
  "single point of failure": SINGLE_POINTS,
  default: DEFAULTS,
  sweep: SWEEP,
  stored: STORED,
};

const ENTRIES = {
  ...INTERRUPTION,
  ...SCENARIO,
  ...STATISTICS,
  ...SINGLE_POINTS,
  ...DEFAULTS,
  ...SWEEP,
  ...STORED,
};

export type WarningCode = keyof typeof ENTRIES;
export type WarningKind = keyof typeof CATALOG;

type FiguresOf<Code extends WarningCode> =
  Parameters<(typeof ENTRIES)[Code]["message"]> extends [Parts, infer Figures]
    ? { readonly figures: Figures }
    : { readonly figures?: undefined };

/** What a check found: a code, with the parts and figures that its message uses. */
export type Finding<Code extends WarningCode = WarningCode> = {
  [Each in Code]: { readonly code: Each; readonly parts: Parts } & FiguresOf<Each>;
}[Code];

/** Adds the message to a finding. */
export function toWarning({ code, parts, figures }: Finding): Warning {
  const { message }: Entry = ENTRIES[code];
  // JSON has no infinite numbers, and run.json must read back as it was written.
  const stored = Object.entries(figures ?? {}).flatMap(([key, value]) =>
    value === undefined ? [] : [[key, Number.isFinite(value) ? value : String(value)]],
  );
  return { code, parts, figures: Object.fromEntries(stored), message: message(parts, figures as never) };
}

/** Returns undefined for a code that a later release stored. */
export function kindOf({ code }: Warning): WarningKind | undefined {
  return (Object.keys(CATALOG) as WarningKind[]).find((kind) => Object.hasOwn(CATALOG[kind], code));
}

/** Marks a warning that applies to a variant but not to the baseline. */
export function inVariant(warning: Warning, variant: string): Warning {
  const figures = { ...warning.figures, variant };
  return { ...warning, figures, message: `In the variant ${variant}: ${warning.message}` };
}

/** How many members of a redundant group one failure takes down. */
export interface Loss {
  readonly lost: number;
  readonly members: number;
  /** `quorum member`, or the kind of part that a service needs, such as `instance`. */
  readonly member_kind: string;
}

/** Returns a phrase such as `2 of 3 quorum members of etcd`. */
export function lossText(affected: Parts, { lost, members, member_kind }: Loss): string {
  return `${lost} of ${members} ${member_kind}s of ${names(affected)}`;
}

interface Memory {
  readonly requested_bytes: number;
  readonly capacity_bytes: number;
}

/** Precisions are relative half-widths of the confidence interval. `reached` is absent without downtime. */
interface Precision {
  readonly precision: number;
  readonly reached?: number;
  readonly maximum: number;
}

/** Identical services share one warning, which has the name and size of their set and no figures of each. */
interface Sample {
  readonly replications: number;
  readonly set?: string;
  readonly set_size?: number;
}

const NAMES_MAX = 3;

function names(parts: Parts): string {
  const list = nameList(parts, NAMES_MAX);
  return list.includes(" and ") ? list : list.replace(/, (?=[^,]*$)/, " and ");
}

function singlePoints(points: Parts): string {
  return `${names(points)} ${points.length === 1 ? "is a single point" : "are single points"} of failure`;
}

/** A statistical warning starts with its service, as in earlier releases, because scripts select by that. */
function subject(services: Parts, { set, set_size }: Sample): string {
  return set === undefined ? services[0] : `${set} (${services.length} of ${set_size} services)`;
}

function outOf(count: number | undefined, sample: Sample): string {
  return count === undefined ? "" : ` (${count} of ${formatCount(sample.replications)})`;
}

function replications(count: number): string {
  return `${formatCount(count)} replication${count === 1 ? "" : "s"}`;
}

function plusMinus(precision: number): string {
  return `±${Number((100 * precision).toPrecision(2))} %`;
}

function gigabytes(bytes: number): string {
  return `${Number((bytes / 1e9).toPrecision(4))} GB`;
}

function textAsGiven(_: Parts, { text }: { text: string }): string {
  return text;
}
