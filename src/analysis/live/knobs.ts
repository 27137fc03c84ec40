/** The values of a scenario that people most often ask "what if" about. */

import { PLATFORMS } from "../../catalog/platforms/index.ts";
import { withOldPaths } from "../../compat/scenario/knobs.ts";
import type { Resolved } from "../../scenario/load/load.ts";
import { isMap, parsePath, pathText, valueAt } from "../../scenario/paths.ts";

export interface Knob {
  readonly heading: string;
  readonly label: string;
  /** As a variant names it. */
  readonly path: string;
  /** As a scenario writes it; empty where nothing is said. */
  readonly value: string;
  /** All that it can be, if that is a few words. */
  readonly choices?: readonly string[];
}

const PLACES = ["site", "zone", "room", "row", "rack"];
const RATES: Readonly<Record<string, string>> = {
  mtbf: "MTBF",
  afr: "annualized failure rate",
  tested: "test interval",
};

export function knobsOf({ values, raw, legacy }: Resolved): Knob[] {
  return legacy === undefined
    ? knobsIn(values, raw)
    : withOldPaths(knobsIn(values, legacy.translation), legacy);
}

function knobsIn(values: Resolved["values"], raw: Resolved["raw"]): Knob[] {
  const inForce = new Map(values.map(({ path, value }) => [path, value]));
  const keysAt = (...path: string[]) => {
    const found = valueAt(raw, path);
    return isMap(found) ? Object.keys(found) : [];
  };
  const places = keysAt("domains").map((name) => String(valueAt(raw, ["domains", name, "kind"])));
  const apart = ["", "host", ...PLACES.filter((place) => places.includes(place))];

  const ofCluster = (cluster: string): Knob[] => {
    const knob = (label: string, keys: readonly string[], choices?: readonly string[]): Knob => {
      const path = pathText(["clusters", cluster, ...keys]);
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
        knob(group === "host" ? "number of hosts" : `${group}: number of hosts`, ["hosts", group, "count"]),
      )
      .filter(({ value }) => value !== "");
    const groups = keysAt("clusters", cluster, "instances");
    if (groups.length === 0) return hosts;
    const platform = PLATFORMS.find(({ name }) => name === knob("", ["platform"]).value);
    return [
      ...hosts,
      knob("failover capacity (hosts)", ["spare"]),
      knob("recovery method", ["recovery"], Object.keys(platform?.recovery ?? {})),
      ...groups.flatMap((group) => {
        const count = knob(`${group}: number of instances`, ["instances", group, "count"]);
        const rule = knob(`${group}: anti-affinity by`, ["instances", group, "apart"], apart);
        return count.value === "1" ? [count] : [count, rule];
      }),
    ];
  };

  const rates = values.flatMap(({ path, value }): Knob[] => {
    const keys = parsePath(path);
    const [owner, failures, failure, key] = keys.slice(-4);
    if (keys[0] === "changes" && key === "chance")
      return [{ heading: "Failure rates", label: `${owner} ${failure}: probability`, path, value }];
    if (failures !== "failures" || !Object.hasOwn(RATES, key)) return [];
    const cluster = keys[0] === "clusters" && keysAt("clusters").length > 1 ? `${keys[1]}/` : "";
    return [{ heading: "Failure rates", label: `${cluster}${owner} ${failure}: ${RATES[key]}`, path, value }];
  });
  const only = inForce.get("only") ?? "";
  const layer = {
    heading: "Failure causes",
    label: "simulate only",
    path: "only",
    value: only,
    choices: [...new Set(["", "infrastructure", only])],
  };
  return [layer, ...keysAt("clusters").flatMap(ofCluster), ...rates];
}
