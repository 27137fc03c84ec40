/**
 * The schema of instance groups, each a named set of identical instances with their size and placement rules.
 */

import type { Platform, RecoveryOrRebalancingMethods } from "../../catalog/platforms/platform.ts";
import { assumed, type DefaultTree, mergeDefaults, sourced } from "../../catalog/sourced-default.ts";
import { isMap } from "../paths.ts";
import { choiceTypeFor } from "./choices.ts";
import { InvalidValueError } from "./config-node.ts";
import { groupDemandType } from "./demand.ts";
import { diskBytesOf, diskSetting, type WithDiskBytes } from "./disks.ts";
import { failureModesTypeFor } from "./failures.ts";
import { map } from "./maps.ts";
import { activeMemoryType } from "./overload.ts";
import { instanceLocationsType } from "./places.ts";
import { preferencesType } from "./preferences.ts";
import { bandwidth, byteSizeType, percentage, quantity, resourceReservation } from "./quantities.ts";
import { nameAtPathListType } from "./reference.ts";
import { storageTypeFor } from "./storage.ts";
import { durationDistribution } from "./time.ts";
import {
  count,
  either,
  flag,
  number,
  optional,
  required,
  type SchemaType,
  type SchemaValueOf,
  setting,
  text,
  value,
  word,
} from "./type.ts";

export const INSTANCE_PRIORITIES = ["highest", "high", "medium", "low", "lowest"] as const;

/** The type of `shares`: a level, or the number of CPU shares per vCPU. */
export const sharesType: SchemaType<"low" | "normal" | "high" | number> = either(
  word("low", "normal", "high"),
  count(),
  (written) => typeof written === "string",
);

const place: SchemaType<string> = value(
  "a failure domain: host, rack, room",
  { type: "string", examples: ["host", "rack", "room"] },
  (written) => {
    if (typeof written === "string") return written;
    throw new InvalidValueError(
      "expected one failure domain; use `apart: host` for required anti-affinity and `spread: room` for preferred anti-affinity",
    );
  },
);

const spread = either(
  {
    ...text,
    read: (node) => ({
      over: text.read(node),
      skew: undefined,
      strict: undefined,
      pinned: undefined,
      excludesSelf: undefined,
      nodeTaintsPolicy: undefined,
    }),
  },
  map({
    over: required(text, "failure domain to spread across: `host`, `rack`, `room`, ..."),
    skew: optional(
      count(),
      "maximum difference in instance count between domains (maxSkew); by default each instance gets a separate domain, or the skew is 1 if there are too few",
    ),
    strict: optional(flag, "makes the spread a hard constraint"),
    pinned: optional(
      flag,
      "keeps each instance in its first domain, as an availability zone or node selector does",
    ),
    excludesSelf: optional(
      flag,
      "on KubeVirt, the rule's selector excludes the VM's own pod, so a migration keeps the spread",
    ),
    nodeTaintsPolicy: optional(
      word("Ignore", "Honor"),
      "on KubeVirt, `Honor` keeps the spread in a drain, but not in rebalancing",
    ),
  }),
  (written) => !isMap(written),
);

/** The values of the scenario key `eviction`, which can be set on a cluster or on an instance group. */
export const EVICTION_MODES = ["migrate", "migrate-if-possible", "restart"] as const;

const isShare = (written: unknown): boolean => isMap(written) || String(written).includes("%");
const shareOrSize = either(percentage, byteSizeType, isShare);

/**
 * The schema type of a working set, which is written as a size or as a percentage of the instance's memory.
 * The parsed value is in bytes, or is a fraction if `isShare` is true.
 */
const workingSet: SchemaType<{ readonly isShare: boolean; readonly value: number }> = {
  ...shareOrSize,
  read: (node) => ({ isShare: isShare(node.value), value: shareOrSize.read(node) }),
};

const settingsOn = (platform: Platform) =>
  map({
    count: setting(
      count(),
      "number of identical instances, named worker-1, worker-2, ...",
      sourced(1, "a single instance"),
    ),
    cpu: setting(number(0.001, 100_000), "vCPUs per instance"),
    memory: setting(byteSizeType, "memory per instance"),
    reserved: optional(resourceReservation, "CPU and memory reservation per instance"),
    in: optional(
      instanceLocationsType,
      "VM-host affinity: the permitted hosts or domains; with counts, the initial placement: `in: {esx-01: 2, esx-02: 1}`",
    ),
    prefer: optional(
      preferencesType,
      "soft VM-host affinity: the hosts or domains to use where possible: `prefer: rack-1`; with counts, for the instances in order: `prefer: {rack-1: 2, rack-2: 1}` or `prefer: [{count: 2, in: [esx-01, esx-02]}, esx-03]`",
    ),
    apart: optional(place, "required anti-affinity: at most one instance per `host`, `rack`, `room`, ..."),
    together: optional(
      text,
      "VM-VM affinity: all instances with the same label run on one host: `together: erp`",
    ),
    spread: optional(
      spread,
      "preferred anti-affinity (topology spread): `spread: rack`, or `spread: {over: rack, skew: 1, strict: true}`",
    ),
    per: optional(
      text,
      "creates `count` instances for each service of this name; other services need the copies together",
    ),
    priority: setting(
      word(...INSTANCE_PRIORITIES),
      "restart priority, from `highest` to `lowest`; on KubeVirt, a VM without room preempts lower ones",
      sourced("medium", "all instances have the same priority"),
    ),
    preemptionPolicy: optional(
      word("PreemptLowerPriority", "Never"),
      "on KubeVirt, a VM with `preemptionPolicy: Never` waits for room, whatever its priority",
    ),
    start: setting(durationDistribution, "startup time from power-on until ready"),
    failures: setting(failureModesTypeFor("instance"), "failure modes of the guest OS or application"),
    disk: diskSetting(ASSUMED_DISK_BYTES, "the system disk of a Kubernetes node"),
    dirtyRate: setting(
      bandwidth,
      "rate at which the guest writes to distinct pages during live migration",
      sourced("50MB/s", "a light write load"),
    ),
    workingSet: setting(
      workingSet,
      "memory that the guest keeps rewriting, as a share or a size: `workingSet: 8GiB`",
      assumed("20%", "no published figure was found for typical guests"),
    ),
    usedMemory: setting(
      quantity("percentage", { isPositive: true, most: 1 }),
      "share of its memory that the guest has touched, including caches; live migration sends only this",
      assumed(
        "100%",
        "guests fill their memory with caches; QEMU skips untouched pages, and vMotion is assumed to",
      ),
    ),
    storage: optional(
      storageTypeFor(platform.storage),
      "overrides the cluster's `storage`, but `shared` means the cluster's array if it has one",
    ),
    recovery: optional(
      choiceTypeFor(manualChoices(platform)),
      "excludes the group from platform HA: `none` waits for the host, `people` restarts manually",
    ),
    runStrategy: optional(
      word("Always", "RerunOnFailure", "Manual", "Once"),
      "KubeVirt's run strategy: with `runStrategy: RerunOnFailure`, responders must start a VM that a drain has shut down; with `Manual` or `Once`, after a failure too",
    ),
    diskTimeout: optional(durationDistribution, "overrides the cluster's `diskTimeout`"),
    eviction: optional(word(...EVICTION_MODES), "overrides the cluster's `eviction`"),
    migration: optional(word("none"), "`none` disables live migration"),
    demand: optional(
      groupDemandType,
      "overrides the cluster's `demand`, or parts of it: `demand: {mean: 30%, daily: 40%, peak: 14h, noise: 65%, correlation: 57%}`; `demand: {factor: 2}` doubles the mean",
    ),
    activeMemory: optional(activeMemoryType, "overrides the cluster's `activeMemory`"),
    pool: optional(text, "resource pool"),
    shares: optional(sharesType, "overrides the `shares` of the pool: `shares: high`"),
    pinned: setting(
      flag,
      "CPU pinning: dedicated cores in one NUMA node",
      sourced(false, "vCPUs share cores"),
    ),
    hugePages: setting(
      flag,
      "backs memory with huge pages from one NUMA node",
      sourced(false, "memory uses regular pages"),
    ),
    generation: setting(
      count(1, 1000),
      "minimum CPU generation of the host",
      sourced(1, "runs on any CPU generation"),
    ),
  });

const ruleKeys = map({
  instances: required(
    nameAtPathListType,
    "instance groups or single instances that the rule covers together",
  ),
  apart: optional(place, "required anti-affinity, as for a group"),
  spread: optional(spread, "preferred anti-affinity, as for a group"),
  in: optional(nameAtPathListType, "the permitted hosts or domains"),
  prefer: optional(preferencesType, "soft VM-host affinity, as for a group"),
});

/** The type of one entry of a cluster's `rules`. */
export const placementRuleType: typeof ruleKeys = {
  ...ruleKeys,
  read: (node) => {
    const rule = ruleKeys.read(node);
    if (node.hasNoErrors && (rule.apart ?? rule.spread ?? rule.in ?? rule.prefer) === undefined)
      node.report('one of "apart", "spread", "in", "prefer" is required, such as apart: host');
    return rule;
  },
};

export type InstanceGroupSpec = WithDiskBytes<SchemaValueOf<ReturnType<typeof settingsOn>>>;

/**
 * Returns the recovery options that an instance group can select: `none` and `people` (manual recovery). The
 * other options are high-availability products. Those fence a whole host, which affects every group on it, so
 * only the cluster can select one.
 */
function manualChoices({
  recovery: { none, people },
  manualGroupRecovery = people,
}: Platform): RecoveryOrRebalancingMethods {
  return { none, ...(people && { people: manualGroupRecovery }) };
}

/** The assumed size, in bytes, of a volume whose size is not given. */
export const ASSUMED_DISK_BYTES = 100e9;

/** Returns the schema type of an instance group on `platform`, with that platform's defaults. */
export function instanceGroupTypeFor(platform: Platform): SchemaType<InstanceGroupSpec> {
  const settings = settingsOn(platform);
  return {
    ...settings,
    read: (node) => {
      const defaults = mergeDefaults(platform.instances, (node.defaults as DefaultTree) ?? {});
      const spec = settings.read(node.withDefaults(defaults, "platform default"));
      return { ...spec, ...diskBytesOf(spec.disk, ASSUMED_DISK_BYTES) };
    },
  };
}
