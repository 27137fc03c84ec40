/**
 * Finds the current default values of the settings in the 0.1.0 scenario format, by loading minimal probe
 * scenarios.
 */
import { parse } from "yaml";
import type { Platform } from "../../../catalog/platforms/index.ts";
import { parseScenario, type ResolvedScenario } from "../../../scenario/index.ts";
import { parseKeyPath, valueAt } from "../../../scenario/paths.ts";
import { POLICY_SETTINGS } from "../../../scenario/schema/policies.ts";
import type { Settings } from "../../../scenario/schema/type.ts";
import { legacyNotationText, toLegacyNotation } from "./values.ts";

/** One default value of a setting in the 0.1.0 scenario format, with its source. */
export interface LegacyDefault {
  readonly value: unknown;
  readonly text: string;
  /** The condition under which this default applies. The first default whose condition holds wins. */
  readonly when?: string;
  readonly source: string;
  readonly isAssumption: boolean;
}

/**
 * The effective values of a minimal scenario that is loaded only to find out its defaults. `values` holds
 * them as the rows that `quorate explain` prints, and `raw` as data in the current scenario format.
 */
type Probe = Pick<ResolvedScenario, "values" | "raw">;

/**
 * A minimal scenario that is loaded to find out a platform's defaults. If it sets a cluster option that
 * changes other defaults, `when` describes that option.
 */
interface ProbeCase {
  readonly when?: string;
  readonly resolved: Probe;
}

const CLUSTER = "clusters.site";
/**
 * The text shown as the origin of a default value that is kept from quorate 0.1.0. Converting a 0.1.0
 * scenario to the current format writes such values out explicitly.
 */
const UNCHANGED = "the default of 0.1.0";

/**
 * Returns a function that looks up a platform's defaults for a path in the 0.1.0 scenario format. That
 * function returns an empty list if the path has no equivalent in the current format.
 */
export function legacyDefaultsLookup(
  { name, storage }: Platform,
  methods: readonly string[],
): (path: string) => LegacyDefault[] {
  const base: ProbeCase = { resolved: probe(name, {}) };
  const [store] = Object.keys(storage);
  const withStore = {
    [`${CLUSTER}.storage`]: { [store]: { replicas: 3 } },
    [`${CLUSTER}.instances.vm.storage`]: store,
  };
  const replicated: ProbeCase[] =
    store === undefined ? [] : [{ when: "storage.*.replicas is given", resolved: probe(name, withStore) }];
  const cases: ProbeCase[] = [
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
      return replicated.flatMap((probed) => defaultIn(probed, `storage.${store}.${storeKey}`));
    if (Object.hasOwn(RENAMED, path)) return defaultIn(base, RENAMED[path]);
    const usual = policyIn(base, section, key);
    const others = cases.flatMap((probed) => policyIn(probed, section, key));
    return [...others.filter(({ text }) => text !== usual[0].text), ...usual];
  };
}

/**
 * Maps the path of a setting in release 0.1.0 to its path in the current scenario format, relative to the
 * cluster. Engine policy parameters are not listed here.
 */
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

function methodIn(probed: ProbeCase): LegacyDefault[] {
  return probed.resolved.values
    .filter(({ path }) => path === `${CLUSTER}.recovery`)
    .map(({ value, source = UNCHANGED }) =>
      described(value === "people" ? "operator" : value, probed, source, false),
    );
}

/**
 * Returns the platform's default for the simulation parameter `policies.<section>.<key>`. If the platform has
 * none, returns the simulator's general default.
 */
function policyIn(probed: ProbeCase, section: string, key: string): LegacyDefault[] {
  const settings: Readonly<Record<string, Settings>> = POLICY_SETTINGS;
  const neutral = settings[section]?.[key]?.otherwise;
  if (neutral === undefined) return [];
  const stated = defaultIn(probed, `policies.${section}.${key}`, Array.isArray(neutral.value));
  return stated.length > 0
    ? stated
    : [described(neutral.value, probed, "the platform does not set it", false)];
}

/**
 * Returns the default of the cluster setting at the relative path `below`, as a list of zero or one records.
 * A record holds the value and a citation for it. If the value is a map or list, the citations of its entries
 * are joined.
 */
function defaultIn(probed: ProbeCase, below: string, isList = false): LegacyDefault[] {
  const { values, raw } = probed.resolved;
  const path = `${CLUSTER}.${below}`;
  const rows = values.filter(
    (row) => row.path === path || [".", "["].some((next) => row.path.startsWith(path + next)),
  );
  if (rows.length === 0) return [];
  const sources = new Set(rows.map(({ source = UNCHANGED }) => source));
  const isAssumption = rows.some(({ origin }) => origin === "assumption");
  // Datastore defaults are missing from the raw scenario data, so parse them from the text that `quorate
  // explain` prints.
  const value = valueAt(raw, parseKeyPath(path)) ?? parse(rows[0].value);
  return [
    described(isList ? Object.values(value as object) : value, probed, [...sources].join("; "), isAssumption),
  ];
}

function described(
  current: unknown,
  { when }: ProbeCase,
  source: string,
  isAssumption: boolean,
): LegacyDefault {
  const value = toLegacyNotation(current);
  return {
    value,
    text: legacyNotationText(value),
    ...(when !== undefined && { when }),
    source,
    isAssumption,
  };
}
