/**
 * Which placement rules are broken, and where an instance would have to go to obey them. An instance that is being
 * migrated counts as at its target, so that only one of two that must be apart is moved.
 */
import { NONE } from "../../../kernel/none.ts";
import { RUNNING } from "../../state/state.ts";
import type { Context } from "../context.ts";
import { ORDINARY, type Placement } from "../placement/placement.ts";

export class RuleRepair {
  private readonly context: Context;
  private readonly placement: Placement;
  /** By cluster, must rules before should rules. */
  private readonly rules: readonly (readonly number[])[];

  // The search under way.
  private instance = NONE;
  private isShould = false;
  private readonly isBetter = (host: number) =>
    host !== this.context.state.hostOf[this.instance] &&
    (!this.isShould || this.placement.obeysRules(this.instance, host, "should"));

  constructor(context: Context, placement: Placement) {
    this.context = context;
    this.placement = placement;
    const { model, state } = context;
    const { rules } = model;
    const ofCluster = model.clusters.map((): number[] => []);
    rules.forEach(({ instances }, rule) => {
      if (instances.length > 0) ofCluster[state.clusterOf(instances[0])].push(rule);
    });
    this.rules = ofCluster.map((own) => own.sort((a, b) => Number(rules[b].must) - Number(rules[a].must)));
  }

  /** The rules among the instances of a cluster, must rules first. */
  rulesOf(cluster: number): readonly number[] {
    return this.rules[cluster];
  }

  /** Whether an instance that is not being migrated runs where a rule does not want it. */
  isBroken(rule: number, instance: number): boolean {
    const { state } = this.context;
    return state.phase[instance] === RUNNING && state.rules.willBeTooManyAt(rule, state.hostOf[instance]);
  }

  /** The host an instance has to be moved to for the rule's sake, or -1. */
  hostObeying(rule: number, instance: number): number {
    this.instance = instance;
    this.isShould = !this.context.model.rules[rule].must;
    return this.placement.choose(instance, ORDINARY, this.isBetter);
  }
}
