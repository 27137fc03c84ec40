/** The defaults that a scenario file of 0.1.0 gets today, found by reading a small scenario of that language. */
import { parse } from "yaml";
import type { Platform } from "../../../catalog/platforms/index.ts";
import { parseScenario, type Resolved } from "../../../scenario/index.ts";
import { parsePath, valueAt } from "../../../scenario/paths.ts";
import { POLICY_SETTINGS } from "../../../scenario/schema/policies.ts";
import type { Settings } from "../../../scenario/schema/type.ts";
import { legacyText, legacyValue } from "./values.ts";

export interface LegacyDefault {
  readonly value: unknown;
  readonly text: string;
  /** The condition under which it holds. The first default whose condition holds applies. */
  readonly when?: string;
  readonly source: string;
  readonly isAssumption: boolean;
}

/** The values in force, and the same as data in the current language. */
type Probe = Pick<Resolved, "values" | "raw">;

/** What a cluster may say that changes other defaults. */
interface Case {
  readonly when?: string;
  readonly resolved: Probe;
}

const CLUSTER = "clusters.site";
/** The source of a value that the converter writes out. */
const UNCHANGED = "the default of 0.1.0";

/** Returns a function from a path of 0.1.0 to its defaults, which are none if no current fact corresponds to the path. */
export function defaultsOn(
  { name, storage }: Platform,
  methods: readonly string[],
): (path: string) => LegacyDefault[] {
  const base: Case = { resolved: probe(name, {}) };
  const [store] = Object.keys(storage);
  const withStore = {
    [`${CLUSTER}.storage`]: { [store]: { replicas: 3 } },
    [`${CLUSTER}.instances.vm.storage`]: store,
  };
  const replicated: Case[] =
    store === undefined ? [] : [{ when: "storage.*.replicas is given", resolved: probe(name, withStore) }];
  const cases: Case[] = [
    ...methods.map((method) => ({
      when: `recovery.method is ${method}`,
      resolved: probe(name, { [`${CLUSTER}.recovery`]: { method } }),
    })),
    ...replicated,
    {
      when: "hosts.network or hosts.groups.*.network is slower than 10Gbps",
      resolved: probe(name, { [`${CLUSTER}.hosts.network`]: "1Gbps" }),
    },
  ];
  return (path) => {
    const [section, key, storeKey] = path.split(".");
    if (path === "recovery.method") return methodIn(base);
    if (section === "storage")
      return replicated.flatMap((each) => defaultIn(each, `storage.${store}.${storeKey}`));
    if (Object.hasOwn(RENAMED, path)) return defaultIn(base, RENAMED[path]);
    const usual = policyIn(base, section, key);
    const others = cases.flatMap((each) => policyIn(each, section, key));
    return [...others.filter(({ text }) => text !== usual[0].text), ...usual];
  };
}

/** The current paths of settings that are not policies, below the cluster. */
const RENAMED: Readonly<Record<string, string>> = {
  "hosts.network": "hosts.host.network",
  "hosts.boot": "hosts.host.start",
  "hosts.failures": "hosts.host.failures",
  "instances.*.start": "instances.vm.start",
};

function probe(platform: string, changes: Readonly<Record<string, unknown>>): Probe {
  const hosts = { count: 4, cores: 16, memory: "64GB" };
  const instances = { vm: { count: 1, cpu: 1, memory: "1GB" } };
  const scenario = {
    name: "defaults",
    clusters: { site: { platform, hosts, instances } },
    services: { app: { requires: [{ instances: "vm", atLeast: 1 }] } },
  };
  const { values, legacy } = parseScenario(JSON.stringify(scenario), "defaults.yaml", changes);
  return { values, raw: parseScenario(JSON.stringify(legacy?.translation), "defaults.yaml").raw };
}

function methodIn(each: Case): LegacyDefault[] {
  return each.resolved.values
    .filter(({ path }) => path === `${CLUSTER}.recovery`)
    .map(({ value, source = UNCHANGED }) =>
      described(value === "people" ? "operator" : value, each, source, false),
    );
}

/** A policy that the platform does not state has its neutral value. */
function policyIn(each: Case, section: string, key: string): LegacyDefault[] {
  const settings: Readonly<Record<string, Settings>> = POLICY_SETTINGS;
  const neutral = settings[section]?.[key]?.otherwise;
  if (neutral === undefined) return [];
  const stated = defaultIn(each, `policies.${section}.${key}`, Array.isArray(neutral.value));
  return stated.length > 0 ? stated : [described(neutral.value, each, "the platform does not set it", false)];
}

/** The value at a path below the cluster, if there is one. A map or a list has the sources of all its values. */
function defaultIn(each: Case, below: string, isList = false): LegacyDefault[] {
  const { values, raw } = each.resolved;
  const path = `${CLUSTER}.${below}`;
  const rows = values.filter(
    (row) => row.path === path || [".", "["].some((next) => row.path.startsWith(path + next)),
  );
  if (rows.length === 0) return [];
  const sources = new Set(rows.map(({ source = UNCHANGED }) => source));
  const isAssumption = rows.some(({ origin }) => origin === "assumption");
  // The defaults of a store are not in the translation, so they are read from their text.
  const value = valueAt(raw, parsePath(path)) ?? parse(rows[0].value);
  return [
    described(isList ? Object.values(value as object) : value, each, [...sources].join("; "), isAssumption),
  ];
}

function described(current: unknown, { when }: Case, source: string, isAssumption: boolean): LegacyDefault {
  const value = legacyValue(current);
  return { value, text: legacyText(value), ...(when !== undefined && { when }), source, isAssumption };
}
