/**
 * Simulates races between concurrent moves in one anti-affinity group, as in OpenStack Nova. The scheduler
 * sees a moving server only on its source host (scheduler/filters/affinity_filter.py), so it can send another
 * member to the same target. The target then refuses the move in a late check (compute/manager.py,
 * `_validate_instance_group_policy`).
 *
 * Until the first move reaches its target, the scheduler scores the hosts identically for both moves, and so
 * chooses the same host. Afterward, the scores include the first server, so that host is chosen again only if
 * it is still the best.
 */
import { NONE } from "../../../kernel/none.ts";
import type { JournaledTimes } from "../../../kernel/times.ts";
import { INSTANCE_STARTING } from "../../state/phases.ts";
import { clusterHostsOfRule } from "../../state/rules.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { PlacementOptions } from "./options.ts";
import { ANY_HOST, type HostSelector } from "./placement.ts";

export class AntiAffinityRaces implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly placement: HostSelector;
  /**
   * For each instance whose moves can race with other moves, the members of each of its anti-affinity groups.
   */
  private readonly groupsOf = new Map<number, (readonly number[])[]>();
  /**
   * For each instance, the time in seconds at which the target host of its latest move performs the late
   * anti-affinity check.
   */
  private readonly checkedAt: JournaledTimes;
  /** For each instance, the time at which its latest evacuation ends, in seconds. */
  private readonly evacuatedAt: JournaledTimes;

  constructor(context: MechanismContext, placement: HostSelector) {
    this.context = context;
    this.placement = placement;
    const { model, engine } = context;
    for (const rule of model.rules) {
      const { kind, must, instances, placeOfHost } = rule;
      if (kind !== "separate" || !must || instances.length < 2 || this.delayOf(instances[0]) === Infinity)
        continue;
      // Skip rules that separate by rack or zone. They stand for servers pinned to different zones, which
      // never compete for a host. Only per-host rules are Nova server groups.
      const hosts = clusterHostsOfRule(model, rule);
      if (new Set(hosts.map((host) => placeOfHost[host])).size < hosts.length) continue;
      for (const instance of instances)
        this.groupsOf.set(instance, [...(this.groupsOf.get(instance) ?? []), instances]);
    }
    const count = this.groupsOf.size === 0 ? 0 : model.instances.length;
    this.checkedAt = engine.arrays.times(count, engine.start);
    this.evacuatedAt = engine.arrays.times(count, engine.start);
  }

  /**
   * Records that the scheduler has chosen a host for `instance`. If the move is an evacuation, `seconds` is
   * its duration.
   */
  moveBegan(instance: number, seconds = 0): void {
    if (!this.groupsOf.has(instance)) return;
    const { now } = this.context.engine.queue;
    this.checkedAt.set(instance, now + this.delayOf(instance));
    this.evacuatedAt.set(instance, now + seconds);
  }

  /**
   * Returns the anti-affinity peer that `instance` would collide with, because the scheduler would choose the
   * host to which that peer is already moving. Returns -1 if there is none.
   */
  rivalOf(instance: number, options: PlacementOptions): number {
    const groups = this.groupsOf.get(instance);
    if (groups === undefined) return NONE;
    const moving = groups.flatMap((members) =>
      members.filter((other) => other !== instance && this.targetOf(other) !== NONE),
    );
    if (moving.length === 0) return NONE;
    const host = this.choiceWithout(moving, instance, options);
    if (host === NONE || this.placement.obeysRules(instance, host, "must")) return NONE;
    return moving.find((other) => this.targetOf(other) === host) ?? NONE;
  }

  /**
   * Returns whether the race for a host also makes the move of the instance `rival` fail. That happens if
   * `rival` is being evacuated and has not yet passed the late anti-affinity check.
   */
  failsToo(rival: number): boolean {
    return this.context.state.phase[rival] === INSTANCE_STARTING && this.isUnchecked(rival);
  }

  /**
   * Returns the host that the scheduler chooses for `instance` when its anti-affinity filter cannot see the
   * targets of the instances in `moving`.
   */
  private choiceWithout(moving: readonly number[], instance: number, options: PlacementOptions): number {
    const { rules, hostOf, targetOf } = this.context.state;
    for (const other of moving)
      rules.instanceIsAt(other, targetOf[other] === NONE ? NONE : hostOf[other], NONE);
    const repeated = moving
      .filter((other) => this.isUnchecked(other))
      .map((other) => this.targetOf(other))
      .find((host) => this.placement.refusal(instance, host, options) === undefined);
    const host = repeated ?? this.placement.choose(instance, options, ANY_HOST);
    for (const other of moving) rules.instanceIsAt(other, hostOf[other], targetOf[other]);
    return host;
  }

  /** Returns the host to which `instance` is being evacuated or migrated, or -1. */
  private targetOf(instance: number): number {
    const { state, engine } = this.context;
    const isEvacuated =
      state.phase[instance] === INSTANCE_STARTING && engine.queue.now < this.evacuatedAt.of(instance);
    return isEvacuated ? state.hostOf[instance] : state.targetOf[instance];
  }

  private isUnchecked(instance: number): boolean {
    return this.context.engine.queue.now < this.checkedAt.of(instance);
  }

  private delayOf(instance: number): number {
    const { model, state } = this.context;
    return model.clusters[state.clusterOf(instance)].placement.lateCheckAfter ?? Infinity;
  }
}
