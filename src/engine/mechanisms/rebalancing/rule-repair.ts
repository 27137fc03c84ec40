/**
 * Finds the instances that violate placement rules, and hosts where they would comply. A migrating instance
 * counts at its target, so only one of two instances that must be kept apart is moved.
 */

import { NONE } from "../../../kernel/none.ts";
import type { PlacementRule } from "../../../model/rules.ts";
import type { HostFilter } from "../../state/capacity-index.ts";
import { INSTANCE_RUNNING } from "../../state/phases.ts";
import type { MechanismContext } from "../context.ts";
import { DEFAULT_PLACEMENT_OPTIONS, type PlacementOptions } from "../placement/options.ts";
import type { HostSelector } from "../placement/placement.ts";
import { SOFT_RULE_RANK } from "../placement/preferences.ts";

const STRICT_PLACEMENT: PlacementOptions = { ...DEFAULT_PLACEMENT_OPTIONS, requireSoftRules: true };
/** The repair of a soft rule may break those of a lower rank, so that two repairs never undo each other. */
const OPTIONS_TO_REPAIR: Readonly<Record<PlacementRule["kind"], PlacementOptions>> = {
  spread: STRICT_PLACEMENT,
  pin: { ...STRICT_PLACEMENT, mayWaive: SOFT_RULE_RANK.spread },
  separate: { ...STRICT_PLACEMENT, mayWaive: SOFT_RULE_RANK.spread | SOFT_RULE_RANK.pin },
};

export class RuleRepairPlanner {
  private readonly context: MechanismContext;
  private readonly placement: HostSelector;

  // The instance for which `hostObeying` or `hostJoining` is currently searching for a host.
  private instance = NONE;
  private readonly isOther = (host: number) => host !== this.context.state.hostOf[this.instance];

  /** The answers of `allowsNoHost` for one `rule` and one `version` of its cluster. */
  private readonly isDeadEnd = new Map<number, boolean>();
  private rule = NONE;
  private version = NONE;

  constructor(context: MechanismContext, placement: HostSelector) {
    this.context = context;
    this.placement = placement;
  }

  /** Returns whether `instance`, which must not be migrating, runs on a host where it violates `rule`. */
  isBroken(rule: number, instance: number): boolean {
    const { state } = this.context;
    return (
      state.phase[instance] === INSTANCE_RUNNING && state.rules.willBeTooManyAt(rule, state.hostOf[instance])
    );
  }

  /**
   * Returns whether the running members of an affinity group are on more than one host, counting migrating
   * members at their target.
   */
  isSplit(members: readonly number[]): boolean {
    const { phase, hostOf, targetOf } = this.context.state;
    const running = members.filter((member) => phase[member] === INSTANCE_RUNNING);
    return new Set(running.map((member) => (targetOf[member] === NONE ? hostOf : targetOf)[member])).size > 1;
  }

  /** Returns another host for `instance` and the rest of its affinity group, or -1 if there is none. */
  hostJoining(instance: number): number {
    this.instance = instance;
    return this.placement.choose(instance, DEFAULT_PLACEMENT_OPTIONS, this.isOther);
  }

  /** Returns another host on which `instance` would satisfy `rule`, or -1 if there is none. */
  hostObeying(rule: number, instance: number): number {
    if (this.placement.followsStrategy(instance) && this.allowsNoHost(rule, instance)) return NONE;
    this.instance = instance;
    const { kind, must } = this.context.model.rules[rule];
    return this.placement.choose(
      instance,
      must ? DEFAULT_PLACEMENT_OPTIONS : OPTIONS_TO_REPAIR[kind],
      this.isOther,
    );
  }

  /** Returns a host that passes `admits`, and that `instance` and its whole affinity group prefer, or -1. */
  preferredHost(rule: number, instance: number, admits: HostFilter): number {
    if (this.allowsNoHost(rule, instance)) return NONE;
    const { placement } = this;
    const members = this.context.state.affinity?.membersOf(instance) ?? [instance];
    return placement.choose(
      instance,
      OPTIONS_TO_REPAIR.pin,
      (host) => members.every((member) => placement.preferences.allows(member, host)) && admits(host),
    );
  }

  /**
   * Returns whether `rule` keeps `instance`, which must not be migrating, off all open hosts. That is true of
   * a whole spread while its emptiest domain is down. The answer is the same for all members at one place,
   * unless the rule pins them or only some are being drained.
   */
  allowsNoHost(rule: number, instance: number): boolean {
    const { model, state } = this.context;
    const { rules } = state;
    if (model.rules[rule].isPinned) return false;
    const cluster = state.clusterOf(instance);
    if (rule !== this.rule || state.version[cluster] !== this.version) this.isDeadEnd.clear();
    this.rule = rule;
    this.version = state.version[cluster];
    const position = rules.ofInstance.items.indexOf(rule, rules.ofInstance.start[instance]);
    const key = 2 * rules.at[position] + Math.sign(state.draining[state.hostOf[instance]]);
    let isDeadEnd = this.isDeadEnd.get(key);
    if (isDeadEnd === undefined) {
      isDeadEnd = !this.allowsAnyHost(position, cluster);
      this.isDeadEnd.set(key, isDeadEnd);
    }
    return isDeadEnd;
  }

  private allowsAnyHost(position: number, cluster: number): boolean {
    const { model, state } = this.context;
    return model.clusters[cluster].hosts.some(
      (host) => state.isOpenAndManageable(host) && state.rules.allows(position, host),
    );
  }
}
