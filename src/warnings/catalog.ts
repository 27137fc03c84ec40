/**
 * Defines the wording of every warning. A check returns a `WarningFinding` (a code, the affected components
 * and the values for the message), and `formatWarningMessage` formats it. The table in
 * docs/reference/warnings.md is generated from this file.
 */

import { isCapacityShortage, type PlacementRefusal } from "../model/placement-refusals.ts";
import {
  formatCount,
  formatCountWithNoun,
  formatDuration,
  formatWholePercent,
} from "../text/format/format.ts";
import { formatAbridgedNameList } from "../text/format/name-list.ts";
import { placementRefusalPhrase } from "../text/format/refusal.ts";
import { type SuspectSettingEffect, suspectSettingEffectText } from "./setting-effects.ts";
import type { PlacementRuleAdvice } from "./single-points/rule-advice.ts";
import { DOWNTIME_CAUSE_WARNINGS } from "./wording/cause-catalog.ts";
import { CAVEAT_WARNINGS } from "./wording/caveat-catalog.ts";
import { INEFFECTIVE_FAULT_WARNINGS } from "./wording/effect-catalog.ts";
import { IMPORT_WARNINGS } from "./wording/import-catalog.ts";
import { NOTE_TOPICS } from "./wording/note-catalog.ts";
import { CAPACITY_WARNINGS } from "./wording/overload-catalog.ts";
import { type AffectedPlacementShare, placementShareText } from "./wording/placement-share.ts";
import {
  noFailoverNodeText,
  POD_SINGLE_POINT_WARNINGS,
  POD_WARNINGS,
  pendingPodsText,
} from "./wording/pod-catalog.ts";
import { PRECISION_WARNINGS } from "./wording/precision-catalog.ts";
import { SITE_WARNINGS, STORAGE_SINGLE_POINT_WARNINGS } from "./wording/site-catalog.ts";
import { STUDY_WARNINGS, SWEEP_WARNINGS } from "./wording/study-catalog.ts";
import { TRANSLATION_WARNINGS } from "./wording/translation-catalog.ts";
import { type UnkeptIntervalFigures, unkeptIntervalText } from "./wording/unkept-interval.ts";

type WarningParts = readonly string[];

interface WarningDefinition {
  /** The meaning of the warning code, as the reference manual states it. */
  readonly description: string;
  /**
   * Formats the warning's message from the names concerned (`parts`) and the values to quote (`figures`).
   * Each warning declares its own type for `figures`, which the code that raises it must supply.
   */
  readonly message: (parts: WarningParts, figures: never) => string;
}

type WarningDefinitions = Readonly<Record<string, WarningDefinition>>;

const INTERRUPTION = {
  interrupted: {
    description: "The run was stopped early.",
    message: (_, { finished, asked }: { finished: number; asked: number }) =>
      finished === 0
        ? "The run was interrupted before any replication finished."
        : `The run was interrupted after ${formatCount(finished)} of ${replications(asked)}.`,
  },
} satisfies WarningDefinitions;

const SCENARIO = {
  ...TRANSLATION_WARNINGS,
  "mistyped-variant-path": {
    description: "A path in a variant adds or removes something that seems to be misspelled.",
    message: (_, figures: SuspectSettingEffect) => `This path ${suspectSettingEffectText(figures)}`,
  },
  "mistyped-override": {
    description: "A path in `--set` or `with` adds or removes something that seems to be misspelled.",
    message: (_, figures: SuspectSettingEffect & { path: string }) =>
      `The override ${figures.path} ${suspectSettingEffectText(figures)}`,
  },
  "control-plane-hosts": {
    description: "The control plane reserves hosts by default.",
    message: (hosts, { platform }: { platform: string }) =>
      `The ${platform} control plane reserves ${names(hosts)} by default, so your instances use the other hosts. ` +
      "To choose its hosts, add a host group named controllers.",
  },
  "unplaced-instances": {
    description: "Some instances fit on no host.",
    message: (
      groups,
      figures: { unplaced: number; instances: number; refusal?: PlacementRefusal } & PodMarker &
        Partial<AffectedPlacementShare>,
    ) => {
      const { unplaced, instances, placements, member_kind, refusal } = figures;
      const share = inPlacements(figures);
      if (member_kind === "pod")
        return pendingPodsText(
          groups,
          `${placements === undefined ? "" : "Up to "}${unplaced}`,
          instances,
          share,
        );
      const count = `${placements === undefined ? "" : "up to "}${unplaced} of ${instances}`;
      const subject = `${count} instances of ${groups[0]}${share}, even before any failure`;
      if (refusal === undefined || isCapacityShortage(refusal))
        return `No host has capacity for ${subject}. They stay down until capacity is free.`;
      return `No host can take ${subject}. They stay down, because hosts ${placementRefusalPhrase(refusal, true)}.`;
    },
  },
  "memory-overcommitted": {
    description: "Instances request more memory than exists.",
    message: (
      [cluster],
      { requested_bytes, capacity_bytes, overcommit }: MemoryFigures & { overcommit?: number },
    ) =>
      `The instances of ${cluster} request ${(requested_bytes / capacity_bytes).toPrecision(2)} times the ` +
      "memory of their hosts. The simulation starts all of them anyway." +
      (overcommit === undefined
        ? ""
        : ` If that is intended, write overcommit: {memory: ${overcommit}}. That limit also applies to restarts, which can raise the downtime.`),
  },
  "no-failover-memory": {
    description: "One failure leaves too little memory.",
    message: (
      [cluster, lost],
      { requested_bytes, capacity_bytes, ...share }: MemoryFigures & Partial<AffectedPlacementShare>,
    ) =>
      `The instances of ${cluster} request ${gigabytes(requested_bytes)} of memory, ` +
      (share.placements === undefined
        ? `but only ${gigabytes(capacity_bytes)} remain without ${lost}.`
        : `but one failure, such as that of ${lost}, leaves too little${inPlacements(share)}.`),
  },
  ...CAPACITY_WARNINGS,
  "no-failover-domain": {
    description: "Anti-affinity leaves no failure domain for a restart.",
    message: (groups, { instances, member_kind }: { instances: number } & PodMarker) =>
      member_kind === "pod"
        ? noFailoverNodeText(groups)
        : `Anti-affinity puts the ${instances} instances of ${groups[0]} in all ${instances} eligible failure ` +
          "domains, so an instance cannot restart when its domain fails. Add a failure domain, or use " +
          "spread, which is a soft rule.",
  },
  "apart-without-rule": {
    description:
      "Redundant VMs start on different named hosts, but no rule keeps them apart. A drill gets no warning.",
    message: (services) =>
      `The redundant VMs of ${names(services)} start on different hosts, but only a rule would keep them ` +
      "apart. Real VMs move far more often than simulated ones, so the results can be too optimistic. " +
      "Create an anti-affinity rule, and import again or write apart: host.",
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
  "unused-domain": {
    description: "Nothing depends on a domain.",
    message: ([domain]) => `Nothing is in ${domain} or depends on it, so it does not affect the results.`,
  },
  "wear-beyond-horizon": {
    description: "Wear-out comes after the horizon.",
    message: ([part], _: { failure: string; lifetime_s: number; horizon_s: number }) =>
      `${part} starts new in every replication and rarely wears out within the horizon. ` +
      "To model mixed ages, remove initialState.",
  },
  "test-beyond-horizon": {
    description: "The proof-test interval exceeds the horizon.",
    message: ([part], _: { failure: string; interval_s: number; horizon_s: number }) =>
      `Each replication is shorter than the test interval of ${part}, so hidden faults are underestimated. ` +
      "Remove initialState and warmUp, or set a horizon at least as long as the test interval.",
  },
  "restart-without-drain": {
    description: "A change restarts nodes without draining.",
    message: ([change, cluster]) =>
      `The change ${change} restarts the nodes of ${cluster} without draining them. ` +
      `To drain them first, write to: ${cluster}.`,
  },
  "replicas-not-stretched": {
    description: "Storage replicas can share a site.",
    message: ([datastore], { domain_kind }: { domain_kind: string }) =>
      `The replicas of ${datastore} are on different hosts, but they can all be in one ${domain_kind}. ` +
      `For a stretched cluster, write apart: ${domain_kind}.`,
  },
  ...CAVEAT_WARNINGS,
  ...INEFFECTIVE_FAULT_WARNINGS,
  ...SITE_WARNINGS,
  ...POD_WARNINGS,
  note: {
    description:
      "A setting has a consequence that is easy to miss, or a log or 0.1.0 setting needs attention.",
    message: verbatim,
  },
} satisfies WarningDefinitions;

const STATISTICS = {
  ...PRECISION_WARNINGS,
  "no-outages": {
    description: "Only bounds can be estimated.",
    message: (services, figures: SampleFigures) =>
      `${subject(services, figures)}: No outage occurred in ${replications(figures.replications)}, ` +
      "so only bounds can be estimated.",
  },
  "few-outages": {
    description: "Fewer than ten replications had outages.",
    message: (services, figures: SampleFigures & { with_outages?: number }) =>
      `${subject(services, figures)}: Fewer than ten replications had an outage` +
      `${outOf(figures.with_outages, figures)}, so the estimates are unreliable. Run more replications.`,
  },
  "long-outages-dominate": {
    description: "A few replications hold half the downtime.",
    message: (services, figures: SampleFigures & { with_half_of_downtime?: number }) =>
      `${subject(services, figures)}: A few long outages dominate the estimate. Half of the downtime comes ` +
      `from a few replications${outOf(figures.with_half_of_downtime, figures)}. Run more replications.`,
  },
  "forced-failures-dominate": {
    description: "A few forced failures dominate the estimate.",
    message: (
      services,
      figures: SampleFigures & { largest_share?: number; effective_sample_size?: number },
    ) => {
      const { largest_share: share, effective_sample_size: size } = figures;
      const evidence =
        share === undefined || size === undefined
          ? ""
          : ` (the largest is ${formatWholePercent(share)} of the downtime; effective sample size ${size.toFixed(0)})`;
      return `${subject(services, figures)}: A few of the failures that importance sampling forced dominate the estimate${evidence}. Run more replications.`;
    },
  },
} satisfies WarningDefinitions;

/**
 * The warnings about single points of failure. A message function receives the names to mention in `parts`,
 * and other details in `figures`. For example, if losing rack-1 takes down etcd, `parts` is ["rack-1",
 * "etcd"]. `figures.points` says how many of the leading names are single points of failure, here 1.
 */
const SINGLE_POINTS = {
  "single-point-of-failure": {
    description: "One host or domain takes down a redundant group.",
    message: (parts, figures: SinglePointFigures & { extent?: "all" }) => {
      if (figures.placements !== undefined) return possibleLossText(parts, figures);
      if (figures.extent)
        return `${singlePoints(parts.slice(0, 1))}: it holds all of ${names(parts.slice(1))}.`;
      const { points, relation, bound } = figures;
      const loss = `${bound === undefined ? "" : "at least "}${redundancyLossText(parts.slice(points), figures)}`;
      const [pronoun, object] = points === 1 ? ["it", "it"] : ["each", "each of them"];
      const reason = relation === "holds" ? `${pronoun} holds ${loss}` : `${loss} depend on ${object}`;
      return `${singlePoints(parts.slice(0, points))}: ${reason}${figures.nodes === undefined ? "" : " on different nodes"}${ending(figures)}`;
    },
  },
  ...POD_SINGLE_POINT_WARNINGS,
  "single-storage-array": {
    description: "Redundant instances share one array.",
    message: (
      parts,
      figures:
        | { points: number; place?: string; probability?: number; assumed_setting?: string }
        | SinglePointFigures,
    ) => {
      if ("lost" in figures) return possibleLossText(parts, figures);
      const { points, place } = figures;
      return (
        `${singlePoints(parts.slice(0, points))} for the disks of ${names(parts.slice(points))}.` +
        (place === undefined ? "" : ` So is ${place}, which holds ${points === 1 ? "it" : "them"}.`) +
        assumptionText("The array is", figures.assumed_setting)
      );
    },
  },
  ...STORAGE_SINGLE_POINT_WARNINGS,
} satisfies WarningDefinitions;

const MAINTENANCE = {
  "drains-blocked": {
    description: "Drains of hosts are blocked or abandoned.",
    message: (_, figures: { blocked_share: number; abandoned_share: number; blocked_s: number }) =>
      `Host drains are blocked in ${formatWholePercent(figures.blocked_share)} of cases, for ${formatDuration(figures.blocked_s)} on average. ` +
      (figures.abandoned_share > 0
        ? `Of these, ${formatWholePercent(figures.abandoned_share)} are abandoned without maintenance. `
        : "") +
      "See quorate replay for the reasons.",
  },
  "rollouts-wait": {
    description: "A change cannot keep its interval, or rollouts wait for 5 % of the time or more.",
    message: ([change], figures: { waiting_s: number; horizon_s: number } | UnkeptIntervalFigures) =>
      "interval_s" in figures
        ? unkeptIntervalText(change, figures)
        : `Rollouts are held up for ${formatDuration(figures.waiting_s)} out of ${formatDuration(figures.horizon_s)} on average, so maintenance ` +
          "is late or left out. See quorate replay for the reasons.",
  },
} satisfies WarningDefinitions;

const DEFAULTS = {
  "depends-on-default": {
    description: "A built-in failure rate accounts for much of a service's downtime.",
    message: (_, { cause, rate }: { cause: string; rate: string }) =>
      `The result depends on a default: ${cause} ${rate}. See quorate explain.`,
  },
} satisfies WarningDefinitions;

const STORED = {
  "stored-text": {
    description: "An earlier release stored this warning as text only.",
    message: verbatim,
  },
} satisfies WarningDefinitions;

/** The warning definitions grouped by kind, in the order in which a run lists its warnings. */
export const WARNING_CATALOG = {
  interruption: INTERRUPTION,
  scenario: SCENARIO,
  statistics: STATISTICS,
  "single point of failure": SINGLE_POINTS,
  maintenance: MAINTENANCE,
  "root cause": DOWNTIME_CAUSE_WARNINGS,
  default: DEFAULTS,
  import: IMPORT_WARNINGS,
  study: STUDY_WARNINGS,
  sweep: SWEEP_WARNINGS,
  stored: STORED,
};

const CODES = {
  ...INTERRUPTION,
  ...SCENARIO,
  ...STATISTICS,
  ...SINGLE_POINTS,
  ...MAINTENANCE,
  ...DOWNTIME_CAUSE_WARNINGS,
  ...DEFAULTS,
  ...IMPORT_WARNINGS,
  ...STUDY_WARNINGS,
  ...SWEEP_WARNINGS,
  ...STORED,
};

const ENTRIES = { ...CODES, ...NOTE_TOPICS };

export type WarningCode = keyof typeof CODES;
/** What a check can find: a warning, or a note with a topic. */
export type FindingCode = keyof typeof ENTRIES;
export type WarningCategory = keyof typeof WARNING_CATALOG;

type FiguresOf<Code extends FindingCode> =
  Parameters<(typeof ENTRIES)[Code]["message"]> extends [WarningParts, infer Figures]
    ? { readonly figures: Figures }
    : { readonly figures?: undefined };

/** The result of a check: a warning code, with the component names and the values that its message uses. */
export type WarningFinding<Code extends FindingCode = FindingCode> = {
  [Each in Code]: { readonly code: Each; readonly parts: WarningParts } & FiguresOf<Each>;
}[Code];

/** Returns the text of a warning, built from its code and the names and numbers that it reports. */
export function formatWarningMessage({ code, parts, figures }: WarningFinding): string {
  const { message }: WarningDefinition = ENTRIES[code];
  return message(parts, figures as never);
}

/** The number of members of a redundant group that one failure takes down, and the size of that group. */
export interface RedundancyLoss {
  readonly lost: number;
  readonly members: number;
  /**
   * The noun for one element of the redundant group: `quorum member`, `monitor`, or the kind of component
   * that a service needs, such as `instance`.
   */
  readonly member_kind: string;
  /** The workloads to which the members belong, if they are pods. */
  readonly workload?: string;
}

/** Returns a phrase such as `2 of 3 quorum members of etcd`. */
export function redundancyLossText(
  affected: WarningParts,
  { lost, members, member_kind, workload }: RedundancyLoss,
): string {
  const isNamed = workload === undefined || (affected.length === 1 && affected[0] === workload);
  return `${lost} of ${members} ${isNamed ? "" : `${workload} `}${member_kind}s of ${names(affected)}`;
}

/**
 * The details of a single point of failure. `placements` and `domain_kind` are set only if the placement of
 * instances matters: either the single point of failure exists in only some placements, or it is a different
 * host or domain in different placements.
 */
interface SinglePointFigures
  extends RedundancyLoss,
    Partial<AffectedPlacementShare>,
    Partial<PlacementRuleAdvice> {
  readonly points: number;
  readonly needed: number;
  readonly relation: "holds" | "supports";
  /** Set if `lost` is a lower bound, because the number depends on the placement. */
  readonly bound?: "lower";
  readonly domain_kind?: string;
  /**
   * Set if the members are pods that are sufficiently spread over nodes, but those nodes are VMs that share a
   * single point of failure.
   */
  readonly nodes?: "different";
  /** The key that would describe the members, if they are assumed. */
  readonly assumed_setting?: string;
}

/** Marks a warning about pods, which is worded in the terms of Kubernetes. */
interface PodMarker {
  readonly member_kind?: "pod";
}

function despiteNodes({ nodes }: SinglePointFigures): string {
  return nodes === undefined ? "" : " despite being on different nodes";
}

function possibleLossText(parts: WarningParts, figures: SinglePointFigures): string {
  const { points, relation, domain_kind } = figures;
  const verb = relation === "holds" ? "share" : "depend on";
  const loss = redundancyLossText(parts.slice(points), figures);
  return `At least ${loss} ${verb} one ${domain_kind}${inPlacements(figures)}${despiteNodes(figures)}${ending(figures)}`;
}

/**
 * Returns the end of a warning about a single point of failure: the number of members that must be up, and
 * any advice. The number is omitted if all members are lost, or if the group is a quorum, which always needs
 * a majority.
 */
function ending(figures: SinglePointFigures): string {
  const { member_kind, lost, members, needed, advice, assumed_setting } = figures;
  const isObvious = ["quorum member", "monitor"].includes(member_kind) || lost === members;
  return `${isObvious ? "" : `, and ${needed} must be up`}.${advice === undefined ? "" : ` ${advice}`}${assumptionText("The monitors are", assumed_setting)}`;
}

function assumptionText(subject: string, setting: string | undefined): string {
  return setting === undefined ? "" : ` ${subject} assumed; set \`${setting}\`.`;
}

function inPlacements({ probability = 1, placements }: Partial<AffectedPlacementShare>): string {
  return placements === undefined ? "" : ` in ${placementShareText({ probability, placements })}`;
}

interface MemoryFigures {
  readonly requested_bytes: number;
  readonly capacity_bytes: number;
}

/**
 * The sample size behind a statistical warning. A set of identical services shares one warning, which gives
 * the set's name (`set`) and its number of services (`set_size`).
 */
interface SampleFigures {
  readonly replications: number;
  readonly set?: string;
  readonly set_size?: number;
}

const NAMES_MAX = 3;

function names(parts: WarningParts): string {
  return formatAbridgedNameList(parts, NAMES_MAX, " and ");
}

function singlePoints(points: WarningParts): string {
  return `${names(points)} ${points.length === 1 ? "is a single point" : "are single points"} of failure`;
}

/** Returns the name of the service or set of services with which a statistical warning's message begins. */
function subject(services: WarningParts, { set, set_size }: SampleFigures): string {
  return set === undefined ? names(services) : `${set} (${services.length} of ${set_size} services)`;
}

function outOf(count: number | undefined, sample: SampleFigures): string {
  return count === undefined ? "" : ` (${count} of ${formatCount(sample.replications)})`;
}

function replications(count: number): string {
  return formatCountWithNoun(count, "replication");
}

function gigabytes(bytes: number): string {
  return `${Number((bytes / 1e9).toPrecision(4))} GB`;
}

function verbatim(_: WarningParts, { text }: { text: string }): string {
  return text;
}
