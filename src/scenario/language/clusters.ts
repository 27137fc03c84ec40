/** Clusters: a platform, its hosts and what runs on them, and what is chosen of what the platform offers. */
import { type Facts, fact } from "../../field-data/fact.ts";
import { type Choices, PLATFORM_NAMES, PLATFORMS, type Platform } from "../../platforms/index.ts";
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
  "a factor such as 1.5, or unlimited",
  { anyOf: [{ type: "number", minimum: 1 }, { const: "unlimited" }] },
  (written) => {
    if (written === "unlimited") return Number.POSITIVE_INFINITY;
    if (typeof written === "number" && written >= 1) return written;
    throw new Wrong(`${shown(written)} is no factor: 1 or more, or unlimited`);
  },
);

const pool = map({
  shares: setting(
    either(word("low", "normal", "high"), count(), (written) => typeof written === "string"),
    "CPU shares of its instances per vCPU: low 500, normal 1000, high 2000, or a number",
    fact("normal", "all pools alike"),
  ),
  reserved: optional(capacity, "guaranteed to its instances together"),
});

/** `1`: room for one lost host is kept free on all; `{dedicated: 1}`: one stands empty. */
const spare = either(
  count(0),
  map({
    dedicated: optional(count(), "so many hosts stand empty"),
    slots: optional(count(), "room in slots as large as the largest reservation"),
  }),
  (written) => !isMap(written),
);

const GENERAL: Facts = {
  eviction: fact("migrate", "what can move is moved before its host is worked on"),
  overcommit: {
    cpu: fact("unlimited", "only reservations count"),
    memory: fact("unlimited", "only reservations count"),
  },
  evc: fact(false, "each host offers the CPU generation it has"),
  spare: fact(0, "nothing is kept free for lost hosts"),
  proactive: fact("none", "announced failures change nothing by themselves"),
};

const clusterOn = (platform: Platform) =>
  map({
    platform: required(platformType(platform), "whose policies and defaults hold, and what is tuned of it"),
    management: optional(
      text,
      "the service without which nothing is restarted, moved or worked on; none: always there",
    ),
    hosts: required(named(counted(hostsOn(platform.hosts)), "hosts by name, such as {esx: 8}"), "its hosts"),
    instances: optional(
      named(
        counted(instancesOn(platform)),
        "instances by name, such as {worker: {count: 8, cpu: 8, memory: 32GB}}",
      ),
      "what runs on them",
    ),
    spare: setting(spare, "room for so many lost hosts is kept free; {dedicated: 1}: one stands empty"),
    overcommit: setting(
      map({
        cpu: setting(factor, "vCPUs per core"),
        memory: setting(factor, "memory of instances per memory of hosts"),
      }),
      "what placement allows",
    ),
    recovery: setting(choiceOf(platform.recovery), "how instances come back when a host is lost"),
    rebalancing: setting(
      choiceOf(platform.rebalancing),
      "whether instances are moved to where they fare better",
    ),
    storage: setting(
      storageOn(platform.storage),
      "where disks are: an array by name; shared; local: only their host can start them; empty: made anew elsewhere; or a store on the hosts",
    ),
    diskTimeout: optional(durationOrNever, "guests bear hanging disks so long; then each needs a reset"),
    eviction: setting(
      word(...EVICTIONS),
      "when a host is emptied for work, instances are migrated or restarted elsewhere",
    ),
    migration: optional(word("none"), "none: nothing can move while it runs"),
    demand: setting(demand, "what CPU instances ask for"),
    pools: optional(named(pool), "resource pools"),
    evc: setting(flag, "all hosts offer the CPU generation of the oldest"),
    proactive: setting(
      word("none", "quarantine", "mixed", "maintenance"),
      "what becomes of a host whose failure is announced; mixed: maintenance if severe, else quarantine",
    ),
    cost: optional(costs, "of the whole cluster, or by name: {licences: 180 kUSD/y}"),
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
  return `write each by its name: ${name}-1: &${name} {platform: ${flowText(platform)}, ${first.slice(1)}, then ${name}-2: {<<: *${name}${per === undefined ? "" : `, ${second.slice(1, -1)}`}}`;
}

/** What a platform does unless told stands first. */
function firstOf({ recovery, rebalancing }: Platform): Facts {
  const first = (choices: Choices) => fact(Object.keys(choices)[0], "what the platform does unless told");
  return { recovery: first(recovery), rebalancing: first(rebalancing) };
}

/** One that is not known is reported, with the names there are. */
function platformIn({ written }: Given): Platform {
  const said = isMap(written) ? Object.keys(written)[0] : written;
  const platform = PLATFORMS.find(({ name }) => name === said);
  if (platform !== undefined) return platform;
  if (said === undefined) throw new Wrong(`"platform" is missing: one of ${PLATFORM_NAMES.join(", ")}`);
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
