/**
 * Lists the effective values of a 0.1.0 scenario for `quorate explain`. The list includes the values
 * translated to the current scenario format, and the 0.1.0 settings that bypass translation and are applied
 * directly to the compiled model.
 */
import { MACHINE_PLATFORMS as CURRENT } from "../../catalog/platforms/index.ts";
import type { PlatformOptions } from "../../catalog/platforms/platform.ts";
import { formatKeyPath, type KeyPath, parseKeyPath, type RawMap, valueAt } from "../../scenario/paths.ts";
import type { ExplainedValue } from "../../scenario/schema/config-node.ts";
import { POLICY_SETTINGS } from "../../scenario/schema/policies.ts";
import type { Scenario } from "../../scenario/schema/scenario.ts";
import { formatValueForDisplay, type Settings } from "../../scenario/schema/type.ts";
import { directlyCopyablePolicyValues } from "./apply/policies.ts";
import { datastoreMaintenancePolicy } from "./apply/stores.ts";
import { legacyDatastoresOf } from "./defaults.ts";
import { type ExplainedDefaults, quorumDefaults, replicatedDatastoreDefaults } from "./inherited.ts";
import { asMapOrEmpty, isMap, percentageText } from "./old.ts";
import type { LegacyScenario } from "./open.ts";
import { oldPathOf } from "./positions.ts";

const FAMILIES = [
  "fixed",
  "exponential",
  "weibull",
  "lognormal",
  "gamma",
  "uniform",
  "empirical",
  "hazard",
  "mixture",
];

/**
 * Returns the effective value of each key of a 0.1.0 scenario. `translated` holds the values that were
 * translated to the current format. The result adds the settings that are applied directly to the compiled
 * model instead. Those settings are listed under their 0.1.0 paths, except for cluster policies, which are
 * listed under `clusters.NAME.policies`.
 */
export function legacyEffectiveValues(
  legacy: LegacyScenario,
  scenario: Scenario,
  translated: readonly ExplainedValue[],
): ExplainedValue[] {
  const { expanded, isRepeated } = legacy.expansion;
  const rows = new Map(
    translated.filter(({ path }) => !isPlaceholder(parseKeyPath(path))).map((row) => [row.path, row]),
  );
  const put = (path: KeyPath, row: Omit<ExplainedValue, "path" | "section">) => {
    const depth = Math.min(path[0] === "clusters" && path.length > 4 ? 4 : 2, path.length - 1);
    rows.set(formatKeyPath(path), {
      ...row,
      section: formatKeyPath(path.slice(0, depth)),
      path: formatKeyPath(path),
    });
  };
  const putDefaults = (path: KeyPath, { explained }: ExplainedDefaults<unknown>) => {
    for (const [key, row] of explained) put([...path, key], row);
  };
  const policies = new Set<string>();
  for (const [name, spec] of Object.entries(legacy.settings.clusters)) {
    const path = ["clusters", name];
    const set = directlyCopyablePolicyValues(spec);
    for (const { policy, key, value } of set) {
      const written = valueAt(expanded, [...path, policy, key]);
      const { meaning } = (POLICY_SETTINGS[policy] as Settings)[key];
      const byDefault = key === "threshold" ? String(value) : percentageText(Number(value));
      put(
        [...path, "policies", policy, key],
        written === undefined
          ? { value: byDefault, origin: "default", source: "the default of version 0.1.0", meaning }
          : { value: formatValueForDisplay(written), origin: "set by you", meaning },
      );
      policies.add(formatKeyPath([...path, policy, key]));
    }
    for (const option of optionsFor(scenario.clusters[name], set))
      rows.delete(formatKeyPath([...path, ...option]));
    for (const [group, { storage }] of Object.entries(spec.instances ?? {}))
      if (storage !== undefined)
        put([...path, "instances", group, "storage"], { value: storage, origin: "set by you" });
    for (const [store, storeSettings] of Object.entries(legacyDatastoresOf(spec.platform, spec.storage))) {
      if (storeSettings.domain !== undefined) continue;
      const defaults = replicatedDatastoreDefaults(spec.platform, store, storeSettings);
      putDefaults([...path, "storage", store], defaults);
      const value = datastoreMaintenancePolicy(defaults.values.maintenance, spec.maintenance?.keepsVolumes);
      if (value !== defaults.values.maintenance)
        put([...path, "storage", store, "maintenance"], {
          value,
          origin: "set by you",
          source: "keepsVolumes",
        });
    }
  }
  for (const name of Object.keys(legacy.settings.quorums ?? {}))
    putDefaults(["quorums", name], quorumDefaults(name));
  for (const applied of legacy.applied.filter((path) => !policies.has(formatKeyPath(path))))
    for (const path of leafPathsOf(valueAt(expanded, applied), applied)) {
      const { meaning } = rows.get(formatKeyPath(path)) ?? {};
      put(path, {
        value: formatValueForDisplay(valueAt(expanded, path)),
        origin: "set by you",
        ...(meaning && { meaning }),
      });
    }
  if (legacy.settings.demandStep !== undefined)
    put(["demandStep"], { value: "1h", origin: "default", source: "demand always changes hourly" });
  return [...rows.values()].filter(({ path }) => !isRepeated(parseKeyPath(path)));
}

/**
 * Returns whether the value at a path is a placeholder. Translating a 0.1.0 scenario to the current format
 * leaves such placeholders, and compilation replaces them with the real values.
 */
function isPlaceholder([section, , key, , inside]: readonly string[]): boolean {
  if (section === "clusters") return key === "storage" || (key === "instances" && inside === "storage");
  return section === "services"
    ? key === "needs"
    : section === "domains" && (key === "lasts" || key === "recharge");
}

/**
 * Returns the scenario paths, such as `recovery.ha.isolation`, of the platform options that control any of
 * the engine's policy settings listed in `set`.
 */
function optionsFor(
  cluster: Scenario["clusters"][string],
  set: readonly { policy: string; key: string }[],
): KeyPath[] {
  const platform = CURRENT.find(({ name }) => name === cluster.on.name);
  const options: Readonly<Record<"platform" | "recovery" | "rebalancing", PlatformOptions | undefined>> = {
    platform: platform?.options,
    recovery: platform?.recovery[cluster.recovery.name]?.settings,
    rebalancing: platform?.rebalancing[cluster.rebalancing.name]?.settings,
  };
  return (["platform", "recovery", "rebalancing"] as const).flatMap((choice) =>
    Object.entries(options[choice] ?? {}).flatMap(([option, { sets }]) => {
      const { name, values } = cluster[choice];
      const policies = sets(values[option] as never, cluster.platform.values as Record<string, number>);
      return set.some(({ policy, key }) => valueAt(policies, [policy, key]) !== undefined)
        ? [[choice, name, option]]
        : [];
    }),
  );
}

/** Returns the paths of all scalars, lists and distributions within `value`, which is at `path`. */
export function leafPathsOf(value: unknown, path: KeyPath): KeyPath[] {
  const keys = Object.keys(asMapOrEmpty(value));
  if (!isMap(value) || (keys.length === 1 && FAMILIES.includes(keys[0]))) return [path];
  return keys.flatMap((key) => leafPathsOf(value[key], [...path, key]));
}

const SECTIONS = [
  "recovery",
  "admission",
  "placement",
  "migration",
  "rebalancing",
  "maintenance",
  "proactive",
];

/**
 * Returns the scenario with its defaults filled in, using the key paths of release 0.1.0, so that `--set` can
 * refer to those paths.
 */
export function oldScenarioWithDefaults(
  { written, expansion, translation }: LegacyScenario,
  values: readonly ExplainedValue[],
): RawMap {
  const tree = structuredClone(written) as RawMap;
  const fill = (path: KeyPath, value: unknown) => {
    let parent: unknown = tree;
    for (const key of path.slice(0, -1)) {
      if (!isMap(parent)) return;
      const map = parent as RawMap;
      if (!Object.hasOwn(map, key)) map[key] = {};
      else if (key === "failures" && typeof map[key] === "string") map[key] = { from: map[key] };
      parent = map[key];
    }
    if (isMap(parent)) (parent as RawMap)[path[path.length - 1]] ??= value;
  };
  for (const [name, cluster] of Object.entries(asMapOrEmpty(written.clusters))) {
    for (const section of SECTIONS) fill(["clusters", name, section], {});
    fill(["clusters", name, "hosts", "reserved"], {});
    for (const group of Object.keys(asMapOrEmpty(asMapOrEmpty(cluster).instances)))
      fill(["clusters", name, "instances", group, "demand"], {});
  }
  for (const name of Object.keys(asMapOrEmpty(written.hostedControlPlanes)))
    for (const section of ["etcd", "api", "spread"]) fill(["hostedControlPlanes", name, section], {});
  for (const { path, value, origin } of values) {
    const keys = parseKeyPath(path);
    const isOld = keys[0] === "quorums" || keys[2] === "storage";
    const old = isOld ? keys : oldPathOf(keys, expansion.expanded, translation);
    // Fill in only simple defaults. Skip values that the user set, and also ranges, maps, lists and recovery
    // methods, whose notation may differ in the scenario format of release 0.1.0.
    if (
      origin === "set by you" ||
      /\.\.|[{[]/.test(value) ||
      old.at(-1) === "method" ||
      expansion.writtenAt(old) !== old
    )
      continue;
    fill(
      old,
      value === "true" || value === "false"
        ? value === "true"
        : Number.isNaN(Number(value))
          ? value
          : Number(value),
    );
  }
  return tree;
}
