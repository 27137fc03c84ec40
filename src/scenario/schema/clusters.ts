/** Clusters: a platform, its hosts and what runs on them, and what is chosen of what the platform offers. */
import { type Facts, fact } from "../../catalog/fact.ts";
import { type Choices, PLATFORM_NAMES, PLATFORMS, type Platform } from "../../catalog/platforms/index.ts";
import { suggestion } from "../../text/nearest.ts";
import { isMap, type RawMap } from "../paths.ts";
import { choiceOf, platformType, storageOn } from "./choices.ts";
import { type ClusterPolicies, clusterPolicies } from "./cluster-policies.ts";
import { type Given, Wrong } from "./given.ts";
import { hostsOn } from "./hosts.ts";
import { demand, EVICTIONS, instancesOn } from "./instances.ts";
import { type Money, money } from "./money.ts";
import { capacity, durationOrNever } from "./quantities.ts";
import {
  count,
  counted,
  either,
  flag,
  flowText,
  map,
  named,
  optional,
  required,
  setting,
  shown,
  type Type,
  text,
  type ValueOf,
  value,
  word,
} from "./type.ts";

/** A factor, or no limit. */
const factor = value(
  "a ratio such as 1.5, or unlimited",
  { anyOf: [{ type: "number", minimum: 1 }, { const: "unlimited" }] },
  (written) => {
    if (written === "unlimited") return Number.POSITIVE_INFINITY;
    if (typeof written === "number" && written >= 1) return written;
    throw new Wrong(`${shown(written)} is not a valid ratio; use a number of at least 1, or unlimited`);
  },
);

const pool = map({
  shares: setting(
    either(word("low", "normal", "high"), count(), (written) => typeof written === "string"),
    "CPU shares per vCPU: `low` (500), `normal` (1000), `high` (2000), or a number",
    fact("normal", "all pools have equal shares"),
  ),
  reserved: optional(capacity, "CPU and memory reservation shared by the pool's instances"),
});

/** `1`: room for one lost host is kept free on all; `{dedicated: 1}`: one stands empty. */
const spare = either(
  count(0),
  map({
    dedicated: optional(count(), "number of dedicated failover hosts, which stay empty"),
    slots: optional(
      count(),
      "host failures to tolerate under the slot policy, in which the largest reservation sets the slot size",
    ),
  }),
  (written) => !isMap(written),
);

const GENERAL: Facts = {
  eviction: fact("migrate", "instances are live-migrated before host maintenance where possible"),
  overcommit: {
    cpu: fact("unlimited", "only reservations limit placement"),
    memory: fact("unlimited", "only reservations limit placement"),
  },
  evc: fact(false, "each host exposes its native CPU generation"),
  spare: fact(0, "no failover capacity is reserved"),
  proactive: fact("none", "failure warnings trigger no action"),
};

const clusterOn = (platform: Platform) =>
  map({
    platform: required(
      platformType(platform),
      "platform that supplies the policies and defaults, with optional settings",
    ),
    management: optional(
      text,
      "management plane: the service required for restarts, migration and maintenance; `none` means always available",
    ),
    hosts: required(
      named(counted(hostsOn(platform.hosts)), "a map of host groups by name, such as {esx: 8}"),
      "host groups",
    ),
    instances: optional(
      named(
        counted(instancesOn(platform)),
        "a map of instance groups by name, such as {worker: {count: 8, cpu: 8, memory: 32GB}}",
      ),
      "instance groups: VMs, or pods in a nested cluster",
    ),
    spare: setting(
      spare,
      "HA admission control (N+1): host failures to reserve capacity for; also `spare: {dedicated: 1}` or `spare: {slots: 1}`",
    ),
    overcommit: setting(
      map({
        cpu: setting(factor, "vCPUs per core"),
        memory: setting(factor, "ratio of instance memory to host memory"),
      }),
      "maximum overcommit ratios: `overcommit: {cpu: 4, memory: 1}`",
    ),
    recovery: setting(choiceOf(platform.recovery), "HA policy that restarts instances after a host failure"),
    rebalancing: setting(choiceOf(platform.rebalancing), "automatic load balancing, such as DRS"),
    storage: setting(
      storageOn(platform.storage),
      "an array's name; a distributed datastore; `shared` (never fails); `local` (ties instances to their host); or `empty` (ephemeral)",
    ),
    diskTimeout: optional(
      durationOrNever,
      "guest I/O (SCSI) timeout; after a longer storage stall, guests need a reset",
    ),
    eviction: setting(
      word(...EVICTIONS),
      "eviction strategy when a host is drained: `migrate`, `migrate-if-possible` or `restart`",
    ),
    migration: optional(word("none"), "`none` disables live migration"),
    demand: setting(demand, "CPU utilization of instances, from night to day: `demand: 20%..40%`"),
    pools: optional(named(pool), "resource pools, each with `shares` and `reserved`"),
    evc: setting(flag, "Enhanced vMotion Compatibility (EVC): all hosts expose the oldest CPU generation"),
    proactive: setting(
      word("none", "quarantine", "mixed", "maintenance"),
      "proactive HA after a failure `warning`: `quarantine`, `maintenance`, or `mixed` (maintenance only if severe)",
    ),
    cost: optional(costs, "cluster cost, in total or by item: `cost: {licenses: 180 kUSD/y}`"),
  });

const costs: Type<Readonly<Record<string, Money>> | Money> = either(
  money(),
  named(money()),
  (written) => !isMap(written),
);

const types = new Map<Platform, ReturnType<typeof clusterOn>>();

/** Made when the first cluster needs it. Keys are the same on all platforms; what can be chosen differs. */
function typeOn(platform: Platform): ReturnType<typeof clusterOn> {
  const type = types.get(platform) ?? clusterOn(platform);
  types.set(platform, type);
  return type;
}

export interface Cluster extends ValueOf<ReturnType<typeof clusterOn>> {
  readonly on: Platform;
  readonly policies: ClusterPolicies;
  /** It has the default management, which the platform brings. */
  readonly isSelfManaged: boolean;
}

export const cluster: Type<Cluster> = {
  words: "a cluster: {platform: vsphere, hosts: {esx: {count: 8}}, ...}",
  schema: {},
  get settings() {
    return typeOn(PLATFORMS[0]).settings;
  },
  read: (given) => {
    if (!isMap(given.written)) throw new Wrong(`${shown(given.written)} is not ${cluster.words}`);
    const { per, count, ...one } = given.written;
    if (per !== undefined || count !== undefined) {
      const key = per === undefined ? "count" : "per";
      given.report(oneByOne(String(given.path.at(-1)), one, per), [key], true);
      return cluster.read(given.as(one));
    }
    const on = given.at("platform").read<Platform | undefined>({ read: platformIn });
    if (on === undefined) {
      // What is the same on all platforms is checked all the same.
      const { recovery, rebalancing, storage, ...others } = one;
      return cluster.read(given.as({ ...others, platform: "plain" }));
    }
    const facts = { ...GENERAL, ...firstOf(on), ...on.cluster, ...(given.facts as Facts | undefined) };
    const keys = typeOn(on).read(given.with(facts, "platform default"));
    const policies = given.isRight ? clusterPolicies(given, on, keys) : ({} as ClusterPolicies);
    const isSelfManaged = one.management === undefined || Object.hasOwn(facts, "management");
    return { ...keys, on, isSelfManaged, policies };
  },
};

/** Each cluster has a name; what several have in common YAML repeats. */
function oneByOne(name: string, { platform = "plain", hosts }: RawMap, per: unknown): string {
  const groups = Object.entries(isMap(hosts) ? hosts : { esx: 3 });
  const hostsIn = (number: number) =>
    groups.map(([group, written]) => {
      const own = isMap(written) ? written : { count: written };
      return [group, per === undefined ? written : { ...own, in: `${per}-${number}` }];
    });
  const [first, second] = [1, 2].map((number) => flowText({ hosts: Object.fromEntries(hostsIn(number)) }));
  return `clusters have no "count" or "per"; write a separate entry for each: ${name}-1: &${name} {platform: ${flowText(platform)}, ${first.slice(1)}, then ${name}-2: {<<: *${name}${per === undefined ? "" : `, ${second.slice(1, -1)}`}}`;
}

/** What a platform does unless told stands first. */
function firstOf({ recovery, rebalancing }: Platform): Facts {
  const first = (choices: Choices) => fact(Object.keys(choices)[0], "the platform's default behavior");
  return { recovery: first(recovery), rebalancing: first(rebalancing) };
}

/** One that is not known is reported, with the names there are. */
function platformIn({ written }: Given): Platform {
  const said = isMap(written) ? Object.keys(written)[0] : written;
  const platform = PLATFORMS.find(({ name }) => name === said);
  if (platform !== undefined) return platform;
  if (said === undefined) throw new Wrong(`"platform" is missing; use one of ${PLATFORM_NAMES.join(", ")}`);
  throw new Wrong(`there is no platform ${shown(said)}; ${suggestion(String(said), PLATFORM_NAMES)}`);
}

/** What editors know of clusters: what is the same on all platforms, and by platform what can be chosen. */
export function clusterSchema(): Type<Cluster>["schema"] {
  const own = ["platform", "recovery", "rebalancing", "storage"];
  const keysIn = (platform: Platform) => typeOn(platform).schema.properties as Record<string, object>;
  const properties = { ...keysIn(PLATFORMS[0]), ...Object.fromEntries(own.map((key) => [key, {}])) };
  const { required: _, ...schema } = typeOn(PLATFORMS[0]).schema;
  return {
    ...schema,
    properties: { ...properties, platform: { anyOf: [{ enum: PLATFORM_NAMES }, { type: "object" }] } },
    allOf: PLATFORMS.map((platform) => {
      const { name } = platform;
      const mine = keysIn(platform);
      return {
        if: {
          properties: { platform: { anyOf: [{ const: name }, { type: "object", required: [name] }] } },
          required: ["platform"],
        },
        // biome-ignore lint/suspicious/noThenProperty: JSON Schema's word
        then: { properties: Object.fromEntries(own.map((key) => [key, mine[key]])) },
      };
    }),
  };
}
