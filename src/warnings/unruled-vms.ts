/**
 * Warns about redundant VMs that start on different hosts but have no anti-affinity rule. Simulated VMs move
 * far less often than real ones, so they stay apart and their service's availability is overestimated.
 */
import type { Model } from "../model/model.ts";
import type { ComponentRef } from "../model/services.ts";
import type { Scenario } from "../scenario/index.ts";
import { groupByKey } from "../text/format/grouped.ts";
import { VmMoveAnalyzer } from "./kubernetes/vm-moves.ts";
import { instanceGroupPaths } from "./placement.ts";
import {
  minMembersLostToFail,
  type RedundantGroup,
  redundantGroupsIn,
} from "./single-points/fatal-losses.ts";
import type { ScenarioFinding } from "./warning.ts";

/**
 * The largest number of VMs that are assumed to end up on one host by chance. A redundant group gets no
 * warning if it survives the loss of this many members.
 */
const MEETING_MAX = 3;

export function missingAntiAffinityWarnings(scenario: Scenario, model: Model): ScenarioFinding[] {
  if (scenario.only === "script") return [];
  const moves = new VmMoveAnalyzer(model);
  const groupOf = (vm: number): number => model.instances[vm].group;
  const ruled = new Set(model.rules.flatMap(({ kind, instances }) => (kind === "pin" ? [] : instances)));

  /** Returns whether `vm` can move to a host on which `other` may run, and no rule forbids that. */
  const canJoin = (vm: number, other: number): boolean => {
    const [group, otherGroup] = [groupOf(vm), groupOf(other)];
    if (vm === other || (group === otherGroup && ruled.has(vm)) || !moves.moversOf(group)) return false;
    const hosts = moves.moversOf(otherGroup) ? moves.hostsOf(otherGroup) : model.instances[other].beginsOn;
    return moves.hostsOf(group).some((host) => hosts?.includes(host));
  };

  const exposed = redundantGroupsIn(model).flatMap((redundant) => {
    const vms = vmsThatStartApart(model, redundant);
    const movers = vms.filter((vm) => vms.some((other) => canJoin(vm, other)));
    return movers.length === 0 ? [] : [{ name: redundant.name, group: groupOf(movers[0]) }];
  });
  const paths = instanceGroupPaths(scenario, model);
  return groupByKey(exposed, ({ group }) => model.groups[group].cluster).map(([, same]) => ({
    code: "apart-without-rule",
    parts: [...new Set(same.map(({ name }) => name))],
    path: paths[same[0].group],
    atKey: true,
  }));
}

/**
 * Returns the VMs of the members of `redundant` if the scenario starts each of them on a different named
 * host, and otherwise an empty list.
 */
function vmsThatStartApart(model: Model, redundant: RedundantGroup): number[] {
  if (minMembersLostToFail(redundant) > MEETING_MAX) return [];
  const vms = redundant.parts.flatMap((part) => vmOf(model, part) ?? []);
  const starts = vms.map((vm) => model.instances[vm].beginsOn ?? []);
  const hosts = starts.flat();
  const areApart = starts.every((each) => each.length === 1) && new Set(hosts).size === hosts.length;
  return areApart ? vms : [];
}

/** Returns the VM that `part` is or runs in. Pods are left out, because another warning covers them. */
function vmOf({ hosts, instances, groups }: Model, { kind, index }: ComponentRef): number | undefined {
  if (kind === "host") return hosts[index].nestedIn;
  return kind === "instance" && groups[instances[index].group].workload === undefined ? index : undefined;
}
