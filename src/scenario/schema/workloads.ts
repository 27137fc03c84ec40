/** The schema of the instance groups of a Kubernetes cluster, which are its workloads. */

import type { Platform } from "../../catalog/platforms/platform.ts";
import { assumed, type DefaultTree, mergeDefaults, sourced } from "../../catalog/sourced-default.ts";
import { SOFTWARE_KINDS } from "../../catalog/stateful-software.ts";
import { isMap } from "../paths.ts";
import { type ConfigNode, InvalidValueError } from "./config-node.ts";
import { diskBytesOf, diskSetting } from "./disks.ts";
import { failureModesTypeFor } from "./failures.ts";
import { INSTANCE_PRIORITIES, type InstanceGroupSpec } from "./instances.ts";
import { map, mapOfNamedEntries } from "./maps.ts";
import { instanceLocationsType } from "./places.ts";
import { podCountOrPercentType } from "./pod-amounts.ts";
import { byteSizeType, durationOrNever } from "./quantities.ts";
import { type NameAtPath, nameAtPathListType, nameAtPathType } from "./reference.ts";
import { storageTypeFor } from "./storage.ts";
import { durationDistribution } from "./time.ts";
import {
  count,
  either,
  flag,
  list,
  number,
  optional,
  required,
  type SchemaType,
  type SchemaValueOf,
  setting,
  text,
  word,
} from "./type.ts";

const API = "Kubernetes API reference";
/**
 * The difference in numeric pod priority between consecutive words of `INSTANCE_PRIORITIES`, such as `medium`
 * and `high`.
 */
const PRIORITY_STEP = 1000;

const cores = number(0.001, 100_000);

/** The type of a CPU request: a number of cores, or millicores as Kubernetes writes them. */
const cpuRequest: SchemaType<number> = {
  words: "a number of cores, or millicores such as 500m",
  schema: { anyOf: [cores.schema, { type: "string", pattern: "^\\d+m$" }] },
  read: (node) => {
    const millicores = /^(\d+)m$/.exec(String(node.value))?.[1];
    return cores.read(millicores === undefined ? node : node.withValue(Number(millicores) / 1000));
  },
};

const priorityWord = word(...INSTANCE_PRIORITIES);

const priority: SchemaType<number> = either(
  count(-2_147_483_648, 2_147_483_647),
  {
    ...priorityWord,
    read: (node) =>
      PRIORITY_STEP *
      (INSTANCE_PRIORITIES.indexOf("medium") - INSTANCE_PRIORITIES.indexOf(priorityWord.read(node))),
  },
  (written) => typeof written === "number",
);

const toleration = either(count(0, 2_147_483_647), durationOrNever, (written) => typeof written === "number");

const RULE_KEYS = {
  over: required(nameAtPathType, "topology key: `host`, `hypervisor`, a node label or a kind of domain"),
  among: optional(nameAtPathListType, "workloads or tags whose pods count; by default the workload itself"),
  perRevision: optional(
    flag,
    "counts only pods of the same revision, as matchLabelKeys with pod-template-hash does",
  ),
};
const ruleMap = map(RULE_KEYS);
const OWN_PODS = { among: undefined, perRevision: undefined };

/** The keys that anti-affinity and topology spread have in common. */
export type PodRuleSpec = SchemaValueOf<typeof ruleMap>;

/** An anti-affinity rule: its topology key and, optionally, which pods the rule counts. */
type AntiAffinitySpec = NameAtPath & Partial<PodRuleSpec>;

const antiAffinity: SchemaType<AntiAffinitySpec> = either(
  nameAtPathType,
  {
    ...ruleMap,
    read: (node): AntiAffinitySpec => {
      const rule = ruleMap.read(node);
      return { ...rule.over, ...rule };
    },
  },
  (written) => !isMap(written),
);

const startNeed = either(
  nameAtPathType,
  map({ newPods: required(nameAtPathListType, "services or domains that only a pod's first start needs") }),
  (written) => !isMap(written),
);

const spreadMap = map({
  ...RULE_KEYS,
  minDomains: optional(
    count(),
    "number of domains below which a strict spread allows only `skew` pods in each",
  ),
  skew: setting(count(), "maxSkew", sourced(1, "the smallest skew that Kubernetes allows")),
  strict: setting(
    flag,
    "whether the constraint is DoNotSchedule rather than ScheduleAnyway",
    sourced(false, "a preference"),
  ),
  nodeTaintsPolicy: setting(
    word("Ignore", "Honor"),
    "whether failed and cordoned nodes count as a domain (`Ignore`) or not (`Honor`)",
    sourced("Ignore", API),
  ),
  tainted: optional(
    nameAtPathListType,
    "nodes that `in` omits only because of a taint, and that therefore count as domains",
  ),
});

const spread = either(
  {
    ...nameAtPathType,
    read: (node): SchemaValueOf<typeof spreadMap> => ({ ...DEFAULT_SPREAD, over: nameAtPathType.read(node) }),
  },
  spreadMap,
  (written) => !isMap(written),
);

const DEFAULT_SPREAD = {
  ...OWN_PODS,
  minDomains: undefined,
  skew: 1,
  strict: false,
  nodeTaintsPolicy: "Ignore",
  tainted: undefined,
} as const;

const budgetMap = map({
  minAvailable: optional(podCountOrPercentType, "ready pods that an eviction must leave"),
  maxUnavailable: optional(podCountOrPercentType, "replicas that may be unavailable after an eviction"),
  among: optional(nameAtPathListType, "workloads or tags that share the budget with this workload"),
  unhealthyPodEvictionPolicy: setting(
    word("IfHealthyBudget", "AlwaysAllow"),
    "when an unready pod may be evicted",
    sourced("IfHealthyBudget", API),
  ),
});

const budget: typeof budgetMap = {
  ...budgetMap,
  read: (node) => {
    const values = budgetMap.read(node);
    if (node.hasNoErrors && (values.minAvailable === undefined) === (values.maxUnavailable === undefined))
      throw new InvalidValueError('a budget takes exactly one of "minAvailable" and "maxUnavailable"');
    return values;
  },
};

const ASSUMED_VOLUME_BYTES = 10e9;

const settingsOn = ({ storage }: Platform) =>
  map({
    kind: setting(
      word("Deployment", "StatefulSet", "DaemonSet"),
      "`Deployment`, `StatefulSet`, or `DaemonSet`, which has one pod on each node that `in` permits",
      sourced("Deployment", "stateless pods"),
    ),
    count: setting(count(), "number of replicas, named web-1, web-2, ...", sourced(1, API)),
    cpu: setting(cpuRequest, "CPU request per pod"),
    memory: setting(byteSizeType, "memory request per pod"),
    resources: optional(
      mapOfNamedEntries(number(0, 1e18), "resources"),
      "counted resources that each pod requests: `resources: {gpu: 1}`",
    ),
    in: optional(
      instanceLocationsType,
      "node affinity: the permitted nodes or domains; with counts, the initial placement: `in: {node-01: 2}`",
    ),
    apart: optional(
      list(antiAffinity),
      "required pod anti-affinity by topology key: `host`, `hypervisor`, a node label or a kind of domain",
    ),
    near: optional(list(antiAffinity), "required pod affinity: `near: {over: host, among: cache}`"),
    preferApart: optional(list(antiAffinity), "preferred pod anti-affinity by topology key"),
    spread: optional(
      list(spread),
      "topology spread constraints: `spread: zone`, or `spread: {over: zone, skew: 1, strict: true, nodeTaintsPolicy: Honor}`",
    ),
    tags: optional(list(text), "names for the pods of several workloads together, as a label selects them"),
    needsToStart: optional(
      list(startNeed),
      "services, domains or DaemonSets that pods need to start, but not to keep running",
    ),
    needsToAttach: optional(
      nameAtPathListType,
      "services or domains without which a `ReadWriteOnce` volume cannot move, or `none`; by default the management plane beneath the nodes: `needsToAttach: hypervisor-api`",
    ),
    needs: optional(
      nameAtPathListType,
      "DaemonSets whose pod on the same node a pod needs in order to serve: `needs: node-local-dns`",
    ),
    per: optional(text, "creates `count` replicas for each service of this name"),
    priority: setting(
      priority,
      "value of the PriorityClass, or a word from `highest` (2000) to `lowest` (-2000)",
      sourced(0, API),
    ),
    preemptionPolicy: setting(
      word("PreemptLowerPriority", "Never"),
      "whether a pending pod evicts pods of lower priority",
      sourced("PreemptLowerPriority", API),
    ),
    direct: optional(
      flag,
      "whether pods work without a Service, and so also on a NotReady node: `direct: true`",
    ),
    tolerationSeconds: setting(
      toleration,
      "time for which a pod stays on an unreachable node, or `never` to leave it there",
      sourced(300, "admission plugin DefaultTolerationSeconds"),
    ),
    start: setting(durationDistribution, "time from the creation of the containers until the pod is ready"),
    stop: setting(
      durationDistribution,
      "time that a pod takes to terminate",
      assumed("2s", "the process exits on SIGTERM"),
    ),
    failures: setting(
      failureModesTypeFor("instance"),
      "failure modes of each replica, such as a container crash",
    ),
    storage: optional(
      storageTypeFor(storage),
      "gives each replica a volume; overrides the cluster's `storage`, but `shared` means the cluster's array if it has one",
    ),
    disk: diskSetting(ASSUMED_VOLUME_BYTES, "a small persistent volume"),
    accessMode: setting(
      word("ReadWriteOnce", "ReadWriteMany"),
      "`ReadWriteOnce` volumes must be detached from one node before another can attach them",
      assumed("ReadWriteOnce", "block volumes are the most common"),
    ),
    shareManager: optional(
      nameAtPathType,
      "node on which Longhorn's share manager of a `ReadWriteMany` volume starts; by default a random one",
    ),
    zonal: setting(
      flag,
      "ties each replica to the zone in which its volume was created",
      assumed(false, "all nodes can attach the volume"),
    ),
    disruptionBudget: optional(budget, "PodDisruptionBudget: `disruptionBudget: {minAvailable: 2}`"),
    podManagementPolicy: optional(
      word("OrderedReady", "Parallel"),
      "whether a StatefulSet waits for earlier replicas before it creates a pod; by default `OrderedReady`",
    ),
    strategy: optional(
      word("RollingUpdate", "Recreate"),
      "update strategy of a Deployment; by default `RollingUpdate`",
    ),
    maxSurge: optional(
      podCountOrPercentType,
      "extra pods in a Deployment's rolling update; by default 25%, rounded up",
    ),
    maxUnavailable: optional(
      podCountOrPercentType,
      "unavailable replicas in a Deployment's rolling update; by default 25%, rounded down",
    ),
    runs: optional(
      word(...SOFTWARE_KINDS),
      "the kind of software, which an import records for advice: `runs: store`",
    ),
    replicable: optional(
      flag,
      "whether advice may run another copy of the pods, whatever the other keys suggest: `replicable: false`",
    ),
  });

/** The keys of a workload, as the scenario gives them. */
export type WorkloadSpec = SchemaValueOf<ReturnType<typeof settingsOn>>;

/** An instance group of any cluster. In a Kubernetes cluster, it also holds the keys of its workload. */
export type AnyInstanceGroupSpec = InstanceGroupSpec & { readonly workload?: WorkloadSpec };

/** Reports the keys that do not apply to the kind or strategy of a workload. */
function checkKeys(node: ConfigNode, spec: WorkloadSpec): void {
  const refuse = (keys: readonly (keyof WorkloadSpec)[], only: string): void => {
    for (const key of keys)
      if (spec[key] !== undefined) node.report(`"${key}" applies only to ${only}; remove it`, [key], true);
  };
  if (spec.kind === "DaemonSet") {
    const written = (
      ["count", "per", "apart", "near", "spread", "zonal", "tolerationSeconds"] as const
    ).filter((key) => node.at(key).written !== undefined);
    refuse(written, "a Deployment or a StatefulSet");
  }
  if (spec.kind !== "Deployment") refuse(["strategy", "maxSurge", "maxUnavailable"], "a Deployment");
  if (spec.kind !== "StatefulSet") refuse(["podManagementPolicy"], "a StatefulSet");
  if (spec.kind === "Deployment" && spec.strategy === "Recreate")
    refuse(["maxSurge", "maxUnavailable"], "a rolling update");
  for (const [mode, { atStart }] of Object.entries(spec.failures))
    if (atStart !== undefined)
      node.report("a pod cannot get stuck while starting; remove it", ["failures", mode], true);
}

/**
 * Returns the schema type of a Kubernetes workload. A workload is parsed into an instance group in which the
 * VM-only settings have no effect.
 */
export function workloadType(platform: Platform): SchemaType<AnyInstanceGroupSpec> {
  const settings = settingsOn(platform);
  return {
    ...settings,
    read: (node) => {
      const defaults = mergeDefaults(platform.instances, (node.defaults as DefaultTree) ?? {});
      const workload = settings.read(node.withDefaults(defaults, "platform default"));
      if (node.hasNoErrors) checkKeys(node, workload);
      const { count, cpu, memory, per, start, failures, storage, disk } = workload;
      return {
        ...{ count, cpu, memory, in: workload.in, per, start, failures, storage, workload },
        ...diskBytesOf(disk, ASSUMED_VOLUME_BYTES),
        ...{ reserved: undefined, apart: undefined, spread: undefined, recovery: undefined, pool: undefined },
        runStrategy: undefined,
        shares: undefined,
        preemptionPolicy: undefined,
        together: undefined,
        prefer: undefined,
        ...{ diskTimeout: undefined, eviction: undefined, demand: undefined, activeMemory: undefined },
        ...{ migration: "none", workingSet: { isShare: true, value: 0 }, usedMemory: 1 },
        ...{ priority: "medium", dirtyRate: 0, pinned: false, hugePages: false, generation: 1 },
      };
    },
  };
}
