/** Lists the scenario settings that the interactive page of `quorate play` offers for what-if edits. */

import { ALL_PLATFORMS } from "../../catalog/platforms/index.ts";
import type { ResolvedScenario } from "../../scenario/load/load.ts";
import { formatKeyPath, isMap, parseKeyPath, valueAt } from "../../scenario/paths.ts";

export interface EditableSetting {
  readonly heading: string;
  readonly label: string;
  /** The path of the setting in the scenario, such as `clusters.prod.hosts.esx.count`. */
  readonly path: string;
  /** The current value in scenario syntax, or an empty string if it is not set. */
  readonly value: string;
  /** The allowed values, if the setting is a choice among a few keywords. */
  readonly choices?: readonly string[];
}

const PLACES = ["site", "zone", "room", "row", "rack"];
const BUDGET_LIMITS = ["minAvailable", "maxUnavailable"];
const RATES: Readonly<Record<string, string>> = {
  mtbf: "MTBF",
  afr: "annualized failure rate",
  tested: "test interval",
};

/**
 * The labels for the settings of a stretched datastore, keyed by their path within the datastore. `DATA_KEYS`
 * does the same for the data settings of a service.
 */
const STORAGE_KEYS: Readonly<Record<string, string>> = {
  witness: "storage witness",
  preferred: "preferred site",
  adaptiveQuorum: "adaptive quorum",
  takeover: "manual takeover time",
  "replication.lag": "storage replication lag",
  "replication.every": "storage replication interval",
};
const DATA_KEYS: Readonly<Record<string, string>> = {
  "failover.by": "failover decided by",
  "failover.takes": "failover time",
  "failover.fails": "probability that a failover fails",
  "replication.lag": "replication lag",
  "replication.every": "replication interval",
  "backup.every": "backup interval",
};

/**
 * Returns the settings of a scenario that the page of `quorate play` lets the user edit, with their current
 * values.
 */
export function editableSettingsOf(resolved: ResolvedScenario): EditableSetting[] {
  const { copies, overridable } = resolved;
  const values = copies?.collapsedRows(resolved.values, overridable.written) ?? resolved.values;
  const { raw } = copies ? overridable : resolved;
  const inForce = new Map(values.map(({ path, value }) => [path, value]));
  const keysAt = keysIn(raw);
  const rates = values.flatMap(({ path, value }): EditableSetting[] => {
    const keys = parseKeyPath(path);
    const [owner, failures, failure, key] = keys.slice(-4);
    if (keys[0] === "changes" && key === "chance")
      return [{ heading: "Failure rates", label: `${owner} ${failure}: probability`, path, value }];
    if (failures !== "failures" || !Object.hasOwn(RATES, key)) return [];
    const cluster = keys[0] === "clusters" && keysAt("clusters").length > 1 ? `${keys[1]}/` : "";
    return [{ heading: "Failure rates", label: `${cluster}${owner} ${failure}: ${RATES[key]}`, path, value }];
  });
  /**
   * Returns a setting for each entry of `labels` that has an effective value. The keys of `labels` are paths
   * relative to the scenario path `owner`.
   */
  const present = (heading: string, owner: readonly string[], labels: typeof DATA_KEYS): EditableSetting[] =>
    Object.entries(labels).flatMap(([keys, label]) => {
      const path = formatKeyPath([...owner, ...keys.split(".")]);
      const value = inForce.get(path);
      if (value === undefined) return [];
      const deciders =
        keys === "failover.by"
          ? [...new Set(["automatic", "people", ...keysAt("people"), value])]
          : undefined;
      return {
        heading,
        label,
        path,
        value,
        choices: keys === "adaptiveQuorum" ? ["true", "false"] : deciders,
      };
    });
  const ofStorage = (cluster: string): EditableSetting[] =>
    keysAt("clusters", cluster, "storage").flatMap((kind) =>
      present(`Cluster ${cluster}`, ["clusters", cluster, "storage", kind], STORAGE_KEYS),
    );
  const links = keysAt("domains")
    .filter((name) => keysAt("domains", name).includes("between"))
    .map((name): EditableSetting => {
      const path = formatKeyPath(["domains", name, "count"]);
      return {
        heading: "Links",
        label: `${name}: number of parallel links`,
        path,
        value: inForce.get(path) ?? "",
      };
    });
  const data = keysAt("services").flatMap((name) =>
    present(`Service ${name}`, ["services", name], DATA_KEYS),
  );
  const only = inForce.get("only") ?? "";
  const layer = {
    heading: "Failure causes",
    label: "simulate only",
    path: "only",
    value: only,
    choices: [...new Set(["", "infrastructure", only])],
  };
  return [
    layer,
    ...keysAt("clusters").flatMap((cluster) => [
      ...clusterSettings(cluster, inForce, raw),
      ...ofStorage(cluster),
    ]),
    ...links,
    ...data,
    ...rates,
  ];
}

/**
 * Returns the editable settings of the hosts and instances of `cluster`. `inForce` maps each path to its
 * effective value.
 */
function clusterSettings(
  cluster: string,
  inForce: ReadonlyMap<string, string>,
  raw: ResolvedScenario["raw"],
): EditableSetting[] {
  const keysAt = keysIn(raw);
  const places = keysAt("domains").map((name) => String(valueAt(raw, ["domains", name, "kind"])));
  const apart = ["", "host", ...PLACES.filter((place) => places.includes(place))];

  const setting = (label: string, keys: readonly string[], choices?: readonly string[]): EditableSetting => {
    const path = formatKeyPath(["clusters", cluster, ...keys]);
    const value = inForce.get(path) ?? "";
    return {
      heading: `Cluster ${cluster}`,
      label,
      path,
      value,
      choices: choices && [...new Set([...choices, value])],
    };
  };
  const hosts = keysAt("clusters", cluster, "hosts")
    .map((group) =>
      setting(group === "host" ? "number of hosts" : `${group}: number of hosts`, ["hosts", group, "count"]),
    )
    .filter(({ value }) => value !== "");
  const groups = keysAt("clusters", cluster, "instances");
  if (groups.length === 0) return hosts;
  const platform = ALL_PLATFORMS.find(({ name }) => name === setting("", ["platform"]).value);
  const recovery = setting("recovery method", ["recovery"], Object.keys(platform?.recovery ?? {}));
  if (platform?.name === "kubernetes") {
    const labels = keysAt("clusters", cluster, "hosts").flatMap((group) =>
      keysAt("clusters", cluster, "hosts", group, "labels"),
    );
    const isNested = keysAt("clusters", cluster, "hosts").some((group) =>
      keysAt("clusters", cluster, "hosts", group).includes("instances"),
    );
    const topologies = [...apart, ...(isNested ? ["hypervisor"] : []), ...labels];
    const ofWorkload = (group: string): EditableSetting[] => {
      const at = (label: string, keys: readonly string[], choices?: readonly string[]): EditableSetting =>
        setting(`${group}: ${label}`, ["instances", group, ...keys], choices);
      const count = at("number of replicas", ["count"]);
      const limits = keysAt("clusters", cluster, "instances", group, "disruptionBudget")
        .filter((key) => BUDGET_LIMITS.includes(key))
        .map((key) => at(`disruption budget (${key})`, ["disruptionBudget", key]));
      // The anti-affinity is not offered for editing if it lists several topology keys, because the menu
      // holds only one value.
      const isList = Array.isArray(valueAt(raw, ["clusters", cluster, "instances", group, "apart"]));
      const rule = count.value === "1" || isList ? [] : [at("anti-affinity by", ["apart"], topologies)];
      return [count, ...rule, ...limits, at("toleration of a lost node", ["tolerationSeconds"])];
    };
    return [...hosts, recovery, ...groups.flatMap(ofWorkload)];
  }
  return [
    ...hosts,
    setting("failover capacity (hosts)", ["spare"]),
    recovery,
    ...groups.flatMap((group) => {
      const count = setting(`${group}: number of instances`, ["instances", group, "count"]);
      const rule = setting(`${group}: anti-affinity by`, ["instances", group, "apart"], apart);
      return count.value === "1" ? [count] : [count, rule];
    }),
  ];
}

/** Returns a function that lists the keys of the map at a path in `raw`. */
function keysIn(raw: ResolvedScenario["raw"]): (...path: string[]) => string[] {
  return (...path) => {
    const found = valueAt(raw, path);
    return isMap(found) ? Object.keys(found) : [];
  };
}
