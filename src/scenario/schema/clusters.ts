/** The schema of clusters: the platform, its hosts and instances, and the platform features in use. */

import {
  ALL_PLATFORMS,
  MACHINE_PLATFORMS,
  type Platform,
  type RecoveryOrRebalancingMethods,
} from "../../catalog/platforms/index.ts";
import { kubernetes } from "../../catalog/platforms/kubernetes.ts";
import { type DefaultTree, sourced } from "../../catalog/sourced-default.ts";
import { mostSimilarName, spellingSuggestionText } from "../../text/nearest.ts";
import { asMap, isMap, mapValues } from "../paths.ts";
import { choiceTypeFor, platformType, rebalancingTypeFor } from "./choices.ts";
import { type ClusterPolicies, clusterPolicies } from "./cluster-policies.ts";
import { type ConfigNode, InvalidValueError } from "./config-node.ts";
import { cpuDemandType } from "./demand.ts";
import { hostGroupType } from "./hosts.ts";
import { EVICTION_MODES, instanceGroupTypeFor, placementRuleType, sharesType } from "./instances.ts";
import { map, mapOfNamedEntries, withCountShorthand } from "./maps.ts";
import { type Money, moneyTypeFor } from "./money.ts";
import { activeMemoryType, DEFAULT_ACTIVE_MEMORY, overloadThresholdsType } from "./overload.ts";
import { manualGuestResetType } from "./people.ts";
import { byteSizeType, resourceReservation } from "./quantities.ts";
import { nameAtPathType as domainName, type NameAtPath, nameAtPathListType } from "./reference.ts";
import { clusterPoliciesType } from "./stated-policies.ts";
import { storageTypeFor } from "./storage.ts";
import { durationDistribution } from "./time.ts";
import {
  count,
  describeValue,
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
  value,
  word,
} from "./type.ts";
import { workloadType } from "./workloads.ts";

const PLATFORM_NAMES = ALL_PLATFORMS.map(({ name }) => name);

/** The schema type of an overcommit ratio: a number of at least 1, or `unlimited`. */
const factor = value(
  "a ratio such as 1.5, or unlimited",
  { anyOf: [{ type: "number", minimum: 1 }, { const: "unlimited" }] },
  (written) => {
    if (written === "unlimited") return Number.POSITIVE_INFINITY;
    if (typeof written === "number" && written >= 1) return written;
    throw new InvalidValueError(
      `${describeValue(written)} is not a valid ratio; use a number of at least 1, or unlimited`,
    );
  },
);

const pool = map({
  shares: setting(
    sharesType,
    "shares per vCPU, which also weight memory: `low` (500), `normal` (1000), `high` (2000), or a number",
    sourced("normal", "all pools have equal shares"),
  ),
  reserved: optional(resourceReservation, "CPU and memory reservation shared by the pool's instances"),
});

/**
 * The schema type of a cluster's `spare` key. `1` reserves capacity for one host failure across all hosts,
 * and `{dedicated: 1}` keeps one host empty.
 */
const spare = either(
  count(0),
  map({
    dedicated: optional(
      either(count(), nameAtPathListType, (written) => typeof written === "number"),
      "dedicated failover hosts, which stay empty, or their number",
    ),
    slots: optional(
      count(),
      "host failures to tolerate under the slot policy, in which the largest reservation sets the slot size",
    ),
  }),
  (written) => !isMap(written),
);

const stoppedVm = map({ cpu: optional(number(0), "vCPUs"), memory: optional(byteSizeType, "memory") });

const COMMON_DEFAULTS: DefaultTree = {
  eviction: sourced("migrate", "instances are live-migrated before host maintenance where possible"),
  overcommit: {
    cpu: sourced("unlimited", "only reservations limit placement"),
    memory: sourced("unlimited", "only reservations limit placement"),
  },
  activeMemory: DEFAULT_ACTIVE_MEMORY,
  overload: {},
  evc: sourced(false, "each host exposes its native CPU generation"),
  spare: sourced(0, "no failover capacity is reserved"),
  proactive: sourced("none", "failure warnings trigger no action"),
};

const keysOn = (platform: Platform) => ({
  platform: required(
    platformType(platform),
    "platform that supplies the policies and defaults, with optional settings",
  ),
  per: optional(domainName, "creates one copy of the cluster in each location: pair-1, pair-2, ..."),
  management: optional(
    text,
    "management plane: the service required for restarts, migration and maintenance; `none` means always available",
  ),
  hosts: required(
    mapOfNamedEntries(withCountShorthand(hostGroupType(platform.hosts)), "host groups", "{esx: 8}"),
    "host groups",
  ),
  instances: optional(
    mapOfNamedEntries(
      withCountShorthand(instanceGroupTypeFor(platform)),
      "instance groups",
      "{worker: {count: 8, cpu: 8, memory: 32GB}}",
    ),
    "instance groups: VMs, or pods in a nested cluster",
  ),
  hostsIn: optional(
    nameAtPathListType,
    "domains over which the hosts of all groups without their own location are spread together",
  ),
  rules: optional(
    mapOfNamedEntries(placementRuleType, "rules", "{dns: {instances: [dns-a, dns-b], apart: host}}"),
    "placement rules that span instance groups, or cover single instances",
  ),
  spare: setting(
    spare,
    "HA admission control (N+1): host failures to reserve capacity for; also `spare: {dedicated: 1}` or `spare: {slots: 1}`",
  ),
  overcommit: setting(
    map({
      cpu: setting(factor, "vCPUs per core"),
      memory: setting(factor, "ratio of instance memory to host memory"),
      used: optional(
        number(0.01),
        "ratio of `usedMemory` to host memory beyond which a drain does not fill a host: `used: 1`; such a drain moves the VMs with the fewest targets first; restarts ignore it",
      ),
    }),
    "maximum overcommit ratios: `overcommit: {cpu: 4, memory: 1}`",
  ),
  recovery: setting(
    choiceTypeFor(platform.recovery),
    "HA policy that restarts instances after a host failure",
  ),
  rebalancing: setting(
    rebalancingTypeFor(platform),
    "automatic load balancing, such as DRS; `native` selects the platform's own",
  ),
  storage: setting(
    storageTypeFor(platform.storage),
    "an array's name; `mirrored` arrays; a distributed datastore; `shared` (never fails); `local` (ties instances to their host); or `empty` (ephemeral)",
  ),
  diskTimeout: optional(
    durationDistribution,
    "storage stall after which a guest needs a reset; a distribution, such as `diskTimeout: {60%: 1m..1h, rest: never}`, is drawn for each guest and stall",
  ),
  reset: optional(
    manualGuestResetType,
    "time for one responder to reset or start a batch of guests: `reset: 2m` or `reset: {takes: 2m, atOnce: 1}`",
  ),
  eviction: setting(
    word(...EVICTION_MODES),
    "eviction strategy when a host is drained: `migrate`, `migrate-if-possible` or `restart`",
  ),
  migration: optional(word("none"), "`none` disables live migration"),
  networkGap: optional(
    durationDistribution,
    "time that an instance is unreachable after a live migration; by default the platform's",
  ),
  demand: setting(cpuDemandType, "CPU utilization of instances, from night to day: `demand: 20%..40%`"),
  activeMemory: setting(
    activeMemoryType,
    "share of its memory that an instance keeps using: `activeMemory: 75%`",
  ),
  overload: setting(
    overloadThresholdsType,
    "when a lack of CPU or memory harms an instance: `overload: {degraded: 5%, down: 60%}`; `none` ignores it",
  ),
  pools: optional(mapOfNamedEntries(pool), "resource pools, each with `shares` and `reserved`"),
  stopped: optional(
    mapOfNamedEntries(list(stoppedVm), "hosts"),
    "powered-off VMs that keep their claims on a host, as in OpenStack: `stopped: {esx-01: {cpu: 4, memory: 16GiB}}`, or a list for each host",
  ),
  evc: setting(flag, "Enhanced vMotion Compatibility (EVC): all hosts expose the oldest CPU generation"),
  proactive: setting(
    word("none", "quarantine", "mixed", "maintenance"),
    "proactive HA after a failure `warning`: `quarantine`, `maintenance`, or `mixed` (maintenance only if severe)",
  ),
  policies: optional(
    clusterPoliciesType,
    "engine parameters, which override the platform and its options: `policies: {recovery: {deadAfter: 45s}}`",
  ),
  unmodeled: optional(
    list(text),
    "known causes of downtime that the scenario leaves out; the SLOs of the services that depend on the cluster stay undecided",
  ),
  cost: optional(costs, "cluster cost, in total or by item: `cost: {licenses: 180 kUSD/y}`"),
});

const clusterOn = (platform: Platform) => map(keysOn(platform));

/** Fixed values for the cluster keys that apply only to VMs, which a Kubernetes cluster cannot set. */
const WITHOUT_VMS = {
  spare: 0,
  overcommit: { cpu: 1, memory: 1, used: undefined },
  eviction: "restart",
  demand: { mean: 0, daily: 0, peak: 0, noise: 0, correlation: 0 },
  activeMemory: 1,
  overload: "none",
  evc: false,
  stopped: undefined,
  proactive: "none",
  diskTimeout: undefined,
  reset: undefined,
  migration: undefined,
  networkGap: undefined,
  pools: undefined,
  unmodeled: undefined,
  hostsIn: undefined,
  rules: undefined,
  policies: undefined,
} as const;

function kubernetesCluster(): ReturnType<typeof clusterOn> {
  const { platform, per, management, recovery, rebalancing, storage, cost } = keysOn(kubernetes);
  const type = map({
    platform,
    per,
    management: {
      ...management,
      meaning: "the service that stands for the Kubernetes API; by default it never fails",
    },
    hosts: required(
      mapOfNamedEntries(
        withCountShorthand(hostGroupType(kubernetes.hosts, true)),
        "host groups",
        "{node: 8}",
      ),
      "node groups",
    ),
    instances: optional(
      mapOfNamedEntries(
        withCountShorthand(workloadType(kubernetes)),
        "workloads",
        "{web: {count: 3, cpu: 500m, memory: 1GiB}}",
      ),
      "workloads: Deployments and StatefulSets",
    ),
    zone: optional(
      domainName,
      "node label or kind of domain that Kubernetes knows as the zone; by default `zone`",
    ),
    recovery: { ...recovery, meaning: "what acts on a lost node, besides the controllers of Kubernetes" },
    rebalancing,
    storage: {
      ...storage,
      meaning: "storage of the workloads that set none; by default they have no volume",
    },
    cost,
  });
  return { ...type, read: (node) => ({ ...WITHOUT_VMS, ...type.read(node) }) };
}

const costs: SchemaType<Readonly<Record<string, Money>> | Money> = either(
  moneyTypeFor(),
  mapOfNamedEntries(moneyTypeFor()),
  (written) => !isMap(written),
);

const types = new Map<Platform, ReturnType<typeof clusterOn>>();

/**
 * Returns the schema type of a cluster on `platform`, building it on first use. All platforms but Kubernetes
 * have the same keys, but they accept different values.
 */
export function clusterSchemaTypeFor(platform: Platform): ReturnType<typeof clusterOn> {
  const type = types.get(platform) ?? (platform === kubernetes ? kubernetesCluster() : clusterOn(platform));
  types.set(platform, type);
  return type;
}

export interface ClusterSpec extends Omit<SchemaValueOf<ReturnType<typeof clusterOn>>, "policies"> {
  /** The catalog entry of the cluster's platform. */
  readonly on: Platform;
  readonly policies: ClusterPolicies;
  /** True if `policies` states the time that operators take to restart an instance. */
  readonly isOperatorTimeStated: boolean;
  /** The topology key of the zones of a Kubernetes cluster, if the scenario names one. */
  readonly zone?: NameAtPath;
  /** True if the cluster uses its platform's default management plane. */
  readonly isSelfManaged: boolean;
}

export const clusterType: SchemaType<ClusterSpec> = {
  words: "a cluster: {platform: vsphere, hosts: {esx: {count: 8}}, ...}",
  schema: {},
  get settings() {
    return clusterSchemaTypeFor(MACHINE_PLATFORMS[0]).settings;
  },
  read: (node) => {
    if (!isMap(node.written))
      throw new InvalidValueError(`${describeValue(node.written)} is not ${clusterType.words}`);
    const { count, ...single } = node.written;
    if (count !== undefined) {
      node.report(COUNTED_CLUSTER_MESSAGE, ["count"], true);
      return clusterType.read(node.withValue(single));
    }
    const on = node.at("platform").read<Platform | undefined>({ read: platformIn });
    if (on === undefined) {
      // Errors in the other keys are still reported, unless they may come from guessing the platform.
      const { recovery, rebalancing, storage, ...others } = single;
      const name = isMap(single.platform) ? Object.keys(single.platform)[0] : single.platform;
      const guesses = [mostSimilarName(String(name), PLATFORM_NAMES) ?? [], PLATFORM_NAMES].flat();
      const platform =
        guesses.find((guess) => node.accepts(clusterType, { ...others, platform: guess })) ?? guesses[0];
      return clusterType.read(node.withValue({ ...others, platform }));
    }
    const defaults = {
      ...(on !== kubernetes && COMMON_DEFAULTS),
      ...defaultChoices(on),
      ...on.cluster,
      ...(node.defaults as DefaultTree | undefined),
    };
    const keys = clusterSchemaTypeFor(on).read(node.withDefaults(defaults, "platform default"));
    const { policies, isOperatorTimeStated } = node.hasNoErrors
      ? clusterPolicies(node, on, keys)
      : { policies: {} as ClusterPolicies, isOperatorTimeStated: false };
    const isSelfManaged =
      single.management === undefined ||
      (Object.hasOwn(defaults, "management") && asMap(single.hosts).controllers !== "none");
    return { ...keys, hosts: withClusterLocation(keys), on, isSelfManaged, policies, isOperatorTimeStated };
  },
};

/** Returns the host groups, with the cluster's `hostsIn` or `per` on those that have no location. */
function withClusterLocation({
  hosts,
  hostsIn,
  per,
}: Pick<ClusterSpec, "hosts" | "hostsIn" | "per">): ClusterSpec["hosts"] {
  if (hosts === undefined || (hostsIn ?? per) === undefined) return hosts;
  return mapValues(hosts, (group) => {
    const distributed = hostsIn ?? (per && group?.instances === undefined ? [per] : undefined);
    return group && distributed ? { ...group, in: group.in ?? { distributed } } : group;
  });
}

const COUNTED_CLUSTER_MESSAGE =
  'clusters have no "count"; declare locations, as in domains: {site: 3}, and write per: site';

/**
 * Returns the default `recovery` and `rebalancing` of a platform, which are the first choices that it lists.
 */
function defaultChoices({ recovery, rebalancing }: Platform): DefaultTree {
  const first = (choices: RecoveryOrRebalancingMethods) =>
    sourced(Object.keys(choices)[0], "the platform's default behavior");
  return { recovery: first(recovery), rebalancing: first(rebalancing) };
}

/**
 * Returns the platform that a node of the scenario file names. Throws an InvalidValueError with suggestions
 * if the name is missing or unknown.
 */
function platformIn({ written }: ConfigNode): Platform {
  const platformName = isMap(written) ? Object.keys(written)[0] : written;
  const platform = ALL_PLATFORMS.find(({ name }) => name === platformName);
  if (platform !== undefined) return platform;
  if (platformName === undefined)
    throw new InvalidValueError(`"platform" is missing; use one of ${PLATFORM_NAMES.join(", ")}`);
  throw new InvalidValueError(
    `there is no platform ${describeValue(platformName)}; ${spellingSuggestionText(String(platformName), PLATFORM_NAMES)}`,
  );
}

/**
 * Returns the JSON Schema of a cluster for editors: the common keys, plus a conditional schema with the
 * values that each platform accepts.
 */
export function clusterJsonSchema(): SchemaType<ClusterSpec>["schema"] {
  const platformKeys = ["platform", "recovery", "rebalancing", "storage"];
  const keysIn = (platform: Platform) =>
    clusterSchemaTypeFor(platform).schema.properties as Record<string, object>;
  const properties = {
    ...keysIn(MACHINE_PLATFORMS[0]),
    ...Object.fromEntries(platformKeys.map((key) => [key, {}])),
  };
  const { required: _, ...schema } = clusterSchemaTypeFor(MACHINE_PLATFORMS[0]).schema;
  const { required: __, ...ofKubernetes } = clusterSchemaTypeFor(kubernetes).schema;
  const runsOn = ({ name }: Platform): object => ({
    properties: { platform: { anyOf: [{ const: name }, { type: "object", required: [name] }] } },
    required: ["platform"],
  });
  const ofMachines = {
    ...schema,
    properties: { ...properties, platform: { anyOf: [{ enum: PLATFORM_NAMES }, { type: "object" }] } },
    allOf: MACHINE_PLATFORMS.map((platform) => ({
      if: runsOn(platform),
      // biome-ignore lint/suspicious/noThenProperty: "then" is a JSON Schema keyword.
      then: { properties: Object.fromEntries(platformKeys.map((key) => [key, keysIn(platform)[key]])) },
    })),
  };
  // biome-ignore lint/suspicious/noThenProperty: "then" is a JSON Schema keyword.
  return { type: "object", if: runsOn(kubernetes), then: ofKubernetes, else: ofMachines };
}
