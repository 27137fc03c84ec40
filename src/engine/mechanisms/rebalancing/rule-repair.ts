/**
 * Which placement rules are broken, and where an instance would have to go to obey them. An instance that is being
 * migrated counts as at its target, so that only one of two that must be apart is moved.
 */
import { NONE } from "../../../kernel/none.ts";
import { RUNNING } from "../../state/state.ts";
import type { Context } from "../context.ts";
import { ORDINARY, type Placement, type PlacementWish } from "../placement/placement.ts";

const INSISTING: PlacementWish = { ...ORDINARY, insist: true };

export class RuleRepair {
  private readonly context: Context;
  private readonly placement: Placement;

  // The search under way.
  private instance = NONE;
  private readonly isOther = (host: number) => host !== this.context.state.hostOf[this.instance];

  constructor(context: Context, placement: Placement) {
    this.context = context;
    this.placement = placement;
  }

  /** Whether an instance that is not being migrated runs where a rule does not want it. */
  isBroken(rule: number, instance: number): boolean {
    const { state } = this.context;
    return state.phase[instance] === RUNNING && state.rules.willBeTooManyAt(rule, state.hostOf[instance]);
  }

  /** The host an instance has to be moved to for the rule's sake, or -1. */
  hostObeying(rule: number, instance: number): number {
    this.instance = instance;
    return this.placement.choose(
      instance,
      this.context.model.rules[rule].must ? ORDINARY : INSISTING,
      this.isOther,
    );
  }
}
