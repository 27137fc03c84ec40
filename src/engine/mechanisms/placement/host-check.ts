/**
 * Decides whether a host can take an instance, and if not, why. Every placement, and every explanation of a
 * failed placement, uses this one test.
 */
import { NONE } from "../../../kernel/none.ts";
import { type HostSize, hostSizeRefusal } from "../../../model/host-size.ts";
import type { Host } from "../../../model/hosts.ts";
import { type InstanceGroup, usedBytesOf } from "../../../model/instances.ts";
import type { PlacementRefusal } from "../../../model/placement-refusals.ts";
import type { PlacementRule } from "../../../model/rules.ts";
import { isTiedToFirstArray } from "../../../model/structure/disk-arrays.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { fitsInto } from "../../state/capacity-index.ts";
import type { PlacementRuleFilter } from "../../state/free-capacity.ts";
import { INSTANCE_RUNNING, INSTANCE_STARTING } from "../../state/phases.ts";
import type { MechanismContext } from "../context.ts";
import { affinityPeersToMove } from "./affinity-check.ts";
import type { FailoverHosts } from "./failover-hosts.ts";
import type { PlacementOptions } from "./options.ts";

const REFUSAL_OF_RULE: Readonly<Record<PlacementRule["kind"], PlacementRefusal>> = {
  pin: "host affinity",
  separate: "anti-affinity rule",
  spread: "spread rule",
};

export const HARD_RULES_ONLY: PlacementRuleFilter = ({ must }) => must;

/** What one instance, or several together, need of a host's capacity. */
type Claim = Pick<InstanceGroup, "reservedCpu" | "reservedMemory" | "localDisk">;

const localDiskOf = ({ localDisk }: InstanceGroup): number | undefined => localDisk;

function ordinaryInstances({ model, state }: MechanismContext): Uint8Array {
  const isOrdinary = new Uint8Array(model.instances.length);
  if (model.liveState !== undefined || state.numa !== undefined) return isOrdinary;
  const weakest = model.clusters.map(({ hosts }) => weakestOf(hosts.map((host) => model.hosts[host])));
  for (let instance = 0; instance < isOrdinary.length; instance++) {
    const { cluster, cpuClass, minimumHost, localDisk } = state.groupOf(instance);
    const suitsEveryHost =
      cpuClass <= weakest[cluster].cpuClass && hostSizeRefusal(weakest[cluster], minimumHost) === undefined;
    const claimsMore = localDisk !== undefined || model.clusters[cluster].usedMemoryLimit !== undefined;
    const isTied = state.isInAffinityGroup(instance) || isTiedToFirstArray(model, state.groupOf(instance));
    if (suitsEveryHost && !claimsMore && !isTied) isOrdinary[instance] = 1;
  }
  for (const { countsOldPod, instances } of model.rules) {
    if (countsOldPod) for (const instance of instances) isOrdinary[instance] = 0;
  }
  return isOrdinary;
}

/** Returns the lowest CPU generation and the smallest size among `hosts`. */
function weakestOf(hosts: readonly Host[]): HostSize & Pick<Host, "cpuClass"> {
  const least = (amountOf: (host: Host) => number): number =>
    hosts.reduce((lowest, host) => Math.min(lowest, amountOf(host)), Infinity);
  return {
    cpuClass: least(({ cpuClass }) => cpuClass),
    threads: least(({ size }) => size.threads),
    memory: least(({ size }) => size.memory),
  };
}

export class HostEligibilityCheck {
  private readonly context: MechanismContext;
  private readonly failoverHosts: FailoverHosts;
  /**
   * 1 for each instance that has no special restriction, such as a minimum CPU generation or host size. Only
   * a host's failover role, placement rules or a lack of room can keep such an instance off a host.
   */
  private readonly isOrdinary: Uint8Array;

  constructor(context: MechanismContext, failoverHosts: FailoverHosts) {
    this.context = context;
    this.failoverHosts = failoverHosts;
    this.isOrdinary = ordinaryInstances(context);
  }

  /**
   * Returns whether `host` can take `instance`, given that the host is known to have enough unreserved CPU
   * and memory. This is a fast path of `refusal` for the frequent case, and skips the checks that cannot
   * apply.
   */
  acceptsWithRoom(
    instance: number,
    host: number,
    options: PlacementOptions,
    isEnforced: PlacementRuleFilter,
  ): boolean {
    if (this.isOrdinary[instance] === 0)
      return this.refusal(instance, host, options, isEnforced) === undefined;
    if (!options.isRestart && this.failoverHosts.has(host)) return false;
    return !this.context.state.isFull(host) && this.violatedRule(instance, host, isEnforced) === NONE;
  }

  /**
   * Returns why `host`, which must be in service, cannot take `instance`, or undefined if it can. The filter
   * `isEnforced` selects the placement rules to check. If it is omitted, no placement rules are checked.
   */
  refusal(
    instance: number,
    host: number,
    options: PlacementOptions,
    isEnforced?: PlacementRuleFilter,
  ): PlacementRefusal | undefined {
    const own = this.ownRefusal(instance, host, options, isEnforced);
    if (own !== undefined || !this.context.state.isInAffinityGroup(instance)) return own;
    return this.takesAffinityGroup(instance, host, options) ? undefined : "affinity rule";
  }

  private takesAffinityGroup(instance: number, host: number, options: PlacementOptions): boolean {
    const { state } = this.context;
    const companions = affinityPeersToMove(state, instance, host, options.isRestart);
    if (companions === undefined) return false;
    if (companions.some((other) => this.ownRefusal(other, host, options, HARD_RULES_ONLY) !== undefined))
      return false;
    const groups = [instance, ...companions].map((member) => state.groupOf(member));
    const total = {
      reservedCpu: sumBy(groups, ({ reservedCpu }) => reservedCpu),
      reservedMemory: sumBy(groups, ({ reservedMemory }) => reservedMemory),
      localDisk: sumBy(groups, localDiskOf) || undefined,
    };
    if (state.isFull(host, groups.length) || this.capacityRefusal(total, host) !== undefined) return false;
    return options.isRestart || !this.exceedsUsedMemory(instance, host, companions);
  }

  /** Like `refusal`, but without regard to the instance's affinity group. */
  private ownRefusal(
    instance: number,
    host: number,
    { isRestart }: PlacementOptions,
    isEnforced?: PlacementRuleFilter,
  ): PlacementRefusal | undefined {
    const { model, state } = this.context;
    if (!isRestart && this.failoverHosts.has(host)) return "failover host";
    const rule = isEnforced === undefined ? NONE : this.violatedRule(instance, host, isEnforced);
    if (rule !== NONE) return REFUSAL_OF_RULE[model.rules[rule].isPinned ? "pin" : model.rules[rule].kind];
    if (!state.mountsDisk(instance, host)) return "host affinity";
    const isMigration = !isRestart && state.phase[instance] === INSTANCE_RUNNING;
    if (isMigration && state.deadAgents[host] !== 0) return "out of service";
    if (isMigration && this.isExcludedByOldPod(instance, host)) return "own pod";
    if (isMigration && model.liveState?.mayMigrate(instance, host) === false) return "incompatible";
    const group = state.groupOf(instance);
    const { cpuClass, size } = model.hosts[host];
    if (cpuClass < group.cpuClass) return "CPU generation";
    const refusal = hostSizeRefusal(size, group.minimumHost) ?? this.capacityRefusal(group, host);
    if (refusal !== undefined) return refusal;
    if (isMigration && this.exceedsUsedMemory(instance, host)) return "memory in use";
    return state.numa === undefined || state.numa.fits(group, host) ? undefined : "NUMA nodes full";
  }

  /** Returns the first rule that is pinned or passes `isEnforced`, and keeps `instance` off `host`, or -1. */
  violatedRule(instance: number, host: number, isEnforced: PlacementRuleFilter): number {
    const { model, state } = this.context;
    const { start, items } = state.rules.ofInstance;
    for (let i = start[instance]; i < start[instance + 1]; i++) {
      const applies = isEnforced(model.rules[items[i]]) || state.rules.pinnedPlace(i) !== NONE;
      if (applies && (!state.rules.allows(i, host) || this.hasStoppedMember(items[i], instance, host)))
        return items[i];
    }
    return NONE;
  }

  /** Returns whether stopped members fill the room that `rule` allows on `host`. */
  private hasStoppedMember(rule: number, instance: number, host: number): boolean {
    const { model, state } = this.context;
    const { kind, must, instances, mostPerPlace = 1 } = model.rules[rule];
    const { countsStoppedMembers } = model.clusters[model.hosts[host].cluster].placement;
    if (!countsStoppedMembers || kind !== "separate" || !must) return false;
    let members = 0;
    for (const other of instances)
      if (other !== instance && state.hostOf[other] === host && state.phase[other] < INSTANCE_STARTING)
        members++;
    return members >= mostPerPlace;
  }

  private isExcludedByOldPod(instance: number, host: number): boolean {
    const { model, state } = this.context;
    // If an eviction restarts the VM instead of migrating it, the old pod is deleted first and cannot
    // conflict with a rule. Such VMs reach this check because the descheduler also looks for target hosts for
    // them.
    if (state.groupOf(instance).eviction === "restart") return false;
    const { start, items } = state.rules.ofInstance;
    for (let i = start[instance]; i < start[instance + 1]; i++) {
      const { countsOldPod, placeOfHost } = model.rules[items[i]];
      if (countsOldPod && placeOfHost[host] !== NONE && placeOfHost[host] === state.rules.at[i]) return true;
    }
    return false;
  }

  private capacityRefusal(claim: Claim, host: number): PlacementRefusal | undefined {
    const { model, state } = this.context;
    const { cores, memory, disk } = model.hosts[host];
    if (state.isFull(host)) return "instance limit";
    const { localDisk } = claim;
    if (
      localDisk !== undefined &&
      disk !== undefined &&
      !fitsInto(disk - this.totalOn(host, localDiskOf), localDisk)
    )
      return "disk full";
    if (!fitsInto(memory - state.reservedMemory[host], claim.reservedMemory)) return "memory full";
    return fitsInto(cores - state.reservedCpu[host], claim.reservedCpu) ? undefined : "CPU full";
  }

  /**
   * Returns whether moving `instance` and its `companions` off a draining host would raise the used memory of
   * `host` above the cluster's `usedMemoryLimit`.
   */
  private exceedsUsedMemory(instance: number, host: number, companions?: readonly number[]): boolean {
    const { model, state } = this.context;
    const { usedMemoryLimit } = model.clusters[model.hosts[host].cluster];
    const source = state.hostOf[instance];
    if (usedMemoryLimit === undefined || source === NONE || state.isOpen(source)) return false;
    const used = this.totalOn(host, usedBytesOf);
    const added = sumBy([instance, ...(companions ?? [])], (each) => usedBytesOf(state.groupOf(each)));
    return !fitsInto(usedMemoryLimit * model.hosts[host].memory - used, added);
  }

  /** Sums `amount` over the instances on `host`, including those that are migrating to it. */
  private totalOn(host: number, amount: (group: InstanceGroup) => number | undefined): number {
    const { state } = this.context;
    const instances = [...state.instancesOn(host), ...state.arriving.toArray(host)];
    return sumBy(instances, (instance) => amount(state.groupOf(instance)));
  }
}
