/**
 * Warns if instances can restart only because of the assumed, unverified default for vSphere HA's `keepApart`
 * setting.
 */
import type { Model } from "../model/model.ts";
import type { ResolvedScenario } from "../scenario/index.ts";
import { formatKeyPath } from "../scenario/paths.ts";
import { noFailoverDomainWarnings } from "./failover.ts";
import { instanceGroupPaths } from "./placement.ts";
import type { ScenarioFinding } from "./warning.ts";

/**
 * Warns about hard placement rules that leave no eligible host for a restart. A cluster that lets restarts
 * violate such rules gets a warning only if its `keepApart` setting is the assumed default rather than the
 * user's own value.
 */
export function restartBlockingRuleWarnings(
  { scenario, values }: ResolvedScenario,
  model: Model,
): ScenarioFinding[] {
  const ignoring = model.clusters
    .filter(({ recovery }) => !recovery.respectSeparation)
    .map(({ name }) => name);
  const assuming = ignoring.filter((name) => {
    const key = formatKeyPath(["clusters", name, "recovery", "ha", "keepApart"]);
    return values.some(({ path, origin }) => path === key && origin === "assumption");
  });
  const paths = instanceGroupPaths(scenario, model);
  // Hard spread rules can block restarts too, so check them as well. A failed domain always has the fewest
  // instances, so a restart in any other domain soon exceeds the rule's allowed skew.
  const spreads = model.rules.flatMap(({ kind, must, instances }) => {
    if (kind !== "spread" || !must || instances.length < 2) return [];
    const { group } = model.instances[instances[0]];
    const { restartsElsewhere, recovery } = model.groups[group];
    if (!restartsElsewhere || recovery !== undefined) return [];
    return [{ parts: [String(paths[group].at(-1))], path: [...paths[group], "spread"] }];
  });
  const full = noFailoverDomainWarnings(scenario, model);
  return [
    ...full.filter(({ path }) => !ignoring.includes(String(path[1]))),
    ...[...full, ...spreads]
      .filter(({ path }) => assuming.includes(String(path[1])))
      .map(({ parts, path }): ScenarioFinding => ({ code: "assumed-keep-apart", parts, path })),
  ];
}
