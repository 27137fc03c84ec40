/** Decides where an instance can end up, and stay, as its placement ages. */

import { NONE } from "../../../kernel/none.ts";
import { isRebalanced } from "../../../model/clusters.ts";
import { migratesWhenEvicted, restarterAfterHostFailure } from "../../../model/instances.ts";
import { repairsSoftRules, restoresPreferences } from "../../../model/policies/rebalancing.ts";
import { isPreference, type PlacementRule } from "../../../model/rules.ts";
import type { MechanismContext } from "../../mechanisms/context.ts";
import type { HostFailures } from "./host-failures.ts";

export class LastingMoves {
  private readonly context: MechanismContext;
  private readonly failures: HostFailures;
  /** The clusters whose hosts a change drains. */
  private readonly drained: ReadonlySet<number>;

  constructor(context: MechanismContext, failures: HostFailures) {
    const { changes, hosts } = context.model;
    this.context = context;
    this.failures = failures;
    this.drained = new Set(
      changes
        .flatMap(({ stages }) => stages)
        .flatMap(({ kind, subjects }) =>
          kind === "host" ? subjects.map((host) => hosts[host].cluster) : [],
        ),
    );
  }

  /** Returns whether a modeled event moves `instance` to another host, from which it does not return. */
  canMove(instance: number): boolean {
    const { model, state } = this.context;
    const group = state.groupOf(instance);
    const cluster = model.clusters[group.cluster];
    if (state.hostOf[instance] === NONE) return false;
    const migrates = migratesWhenEvicted(group) && cluster.migration.enabled;
    const isEvicted = migrates || (group.eviction === "restart" && group.restartsElsewhere);
    if (isEvicted && isRebalanced(cluster)) return true;
    if (cluster.recovery.returnsHome) return false;
    if (isEvicted && this.drained.has(group.cluster) && !cluster.recovery.returnsAfterMaintenance)
      return true;
    const restarts = restarterAfterHostFailure(group, cluster.recovery) !== "nobody";
    const leavesInTime = migrates && cluster.proactive.mode !== "off";
    return (restarts || leavesInTime) && this.failures.of(group.cluster).length > 0;
  }

  /** Returns the hosts on which the rules and the storage of `instance` let it stay. */
  hostsOf(instance: number): Set<number> {
    const { model, state } = this.context;
    const first = state.hostOf[instance];
    const rules = this.rulesOf(instance).filter((rule) => rule.isPinned || this.isKept(rule));
    const admits = ({ kind, isPinned, placeOfHost, allowed }: PlacementRule, host: number): boolean =>
      isPinned ? placeOfHost[host] === placeOfHost[first] : kind !== "pin" || allowed[host] === 1;
    return new Set(
      model.clusters[state.clusterOf(instance)].hosts.filter(
        (host) => state.mountsDisk(instance, host) && rules.every((rule) => admits(rule, host)),
      ),
    );
  }

  rulesOf(instance: number): PlacementRule[] {
    const { model, state } = this.context;
    const { start, items } = state.rules.ofInstance;
    return Array.from(items.subarray(start[instance], start[instance + 1]), (rule) => model.rules[rule]);
  }

  /** Returns whether a rule is hard, or the platform repairs its violations. */
  isKept(rule: PlacementRule): boolean {
    if (rule.must) return true;
    const { model, state } = this.context;
    const cluster = model.clusters[state.clusterOf(rule.instances[0])];
    const { rebalancing, recovery } = cluster;
    const repairs = isRebalanced(cluster) && rebalancing.repairsRules;
    if (!isPreference(rule)) return repairs && repairsSoftRules(rebalancing);
    return (repairs && restoresPreferences(rebalancing)) || (recovery.failsBackAfter ?? Infinity) < Infinity;
  }
}

/** Returns the most instances of `rule` that can be on `hosts` without violating it. */
export function mostOnHosts(rule: PlacementRule, hosts: readonly number[]): number {
  const { kind, instances, placeOfHost, places, maxSkew = 1, mostPerPlace = 1 } = rule;
  if (kind === "pin") return Infinity;
  const hit = new Set(hosts.map((host) => placeOfHost[host]));
  if (hit.has(NONE)) return Infinity;
  if (kind === "separate") return hit.size * mostPerPlace;
  return hit.size * Math.floor((instances.length + maxSkew * (places - 1)) / places);
}
