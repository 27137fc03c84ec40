/** Lists all that keeps a volume down: its array, its missing replicas, or the voters of its datastore. */
import { NONE } from "../../kernel/none.ts";
import type { Model } from "../../model/model.ts";
import { votersAndLinks } from "../../model/sites.ts";
import { majoritySize } from "../../model/structure/terms.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import type { ClusterState } from "../state/state.ts";
import { type BlockerStack, INCIDENT, INCIDENT_AT, NODE } from "./blocker-stack.ts";
import type { DownReasonRecords, MissingReplicaVisitor } from "./reasons.ts";
import { VoteBlockers } from "./vote-blockers.ts";

export class VolumeBlockers {
  private readonly model: Model;
  private readonly state: ClusterState;
  private readonly firstDomain: number;
  private readonly reasons: DownReasonRecords;
  private readonly stack: BlockerStack;
  private readonly votes: VoteBlockers;
  /**
   * For each datastore, the component indices of its voters (mirrored arrays, witness or monitors) and of the
   * site links whose failure can separate them.
   */
  private readonly votersOf: readonly (readonly number[])[];
  /** For each datastore, whether it stops only for too few replicas or monitors, or for a pause. */
  private readonly isCounted: readonly boolean[];
  /** The slot of the latest missing replica, and the position of its open group. */
  private slot = NONE;
  private group = NONE;
  private countsLagging = true;
  /** The incident in which the volume that is being listed has stopped. */
  private incident = NONE;

  constructor(context: MechanismContext, reasons: DownReasonRecords, stack: BlockerStack) {
    const { model, state, parts } = context;
    this.votes = new VoteBlockers(context, reasons.up, stack);
    this.model = model;
    this.state = state;
    this.firstDomain = parts.firstDomain;
    this.reasons = reasons;
    this.stack = stack;
    this.votersOf = model.stores.map((store) => votersAndLinks(model, store).map((part) => parts.of(part)));
    this.isCounted = model.stores.map(
      (store, index) =>
        store.kind === "replicated" &&
        (store.copiesPerPlace ?? 1) === 1 &&
        store.localProtection === undefined &&
        (store.arbitration?.sides.length ?? 0) === 0 &&
        this.votersOf[index].length === (store.arbitration?.monitors.length ?? 0),
    );
  }

  list(instance: number): void {
    const { stack, reasons } = this;
    const store = this.state.storeOf(instance);
    const datastore = this.model.stores[store];
    const start = stack.top;
    this.incident = reasons.volumeStoppedBy[instance];
    if (datastore.kind === "external") this.addHolder(this.firstDomain + datastore.domain, NONE, NONE);
    else if (this.isCounted[store]) this.addShortages(instance, this.votersOf[store]);
    else if (!this.votes.add(store)) this.addAnyReturn(instance, this.votersOf[store]);
    // The volume only pauses, or waits for its restore.
    if (stack.top === start) reasons.holders.visitMissingReplicas(instance, this.addIfTrigger);
    if (stack.top === start) stack.add(INCIDENT, this.incident);
  }

  private addShortages(instance: number, monitors: readonly number[]): void {
    const { stack } = this;
    const { holders } = this.reasons;
    const tolerance = holders.toleranceOf(instance);
    const voters = stack.open();
    for (const monitor of monitors) this.addHolder(monitor, NONE, NONE);
    this.closeBeyond(voters, monitors.length - majoritySize(monitors.length));
    // A replica that cannot catch up waits for the monitors or for another replica, and not for itself.
    if (stack.top > voters) {
      this.closeBeyond(this.openSlots(instance, false), tolerance);
      return;
    }
    const either = stack.open();
    this.closeBeyond(this.openSlots(instance, true), tolerance);
    if (stack.top > either + 1 && !holders.canCatchUp(instance)) {
      const down = this.openSlots(instance, false);
      stack.close(down, Math.max(1, stack.sizeOf(down) - tolerance));
    }
    stack.close(either, 1);
  }

  /** Opens a group with a blocker for each slot that lacks a replica. */
  private openSlots(instance: number, countsLagging: boolean): number {
    const slots = this.stack.open();
    this.slot = NONE;
    this.countsLagging = countsLagging;
    this.reasons.holders.visitMissingReplicas(instance, this.addToSlot);
    if (this.slot !== NONE) this.stack.close(this.group);
    return slots;
  }

  /** Closes `group` if it has more than `tolerance` blockers, and otherwise removes it. */
  private closeBeyond(group: number, tolerance: number): void {
    const excess = this.stack.sizeOf(group) - tolerance;
    if (excess > 0) this.stack.close(group, excess);
    else this.stack.top = group;
  }

  /** For a nested layout, or a stretched one that has its votes, any one return is assumed to be enough. */
  private addAnyReturn(instance: number, voters: readonly number[]): void {
    const any = this.stack.open();
    this.reasons.holders.visitMissingReplicas(instance, this.addHolder);
    for (const voter of voters) this.addHolder(voter, NONE, NONE);
    this.stack.add(INCIDENT, this.incident);
    this.stack.close(any, 1);
  }

  private readonly addHolder: MissingReplicaVisitor = (part, _slot, laggingSince) => {
    if (this.reasons.up[part] === 0) this.stack.add(NODE, part);
    else if (laggingSince !== NONE) this.stack.add(INCIDENT_AT, laggingSince, part);
  };

  private readonly addToSlot: MissingReplicaVisitor = (part, slot, laggingSince) => {
    if (slot !== this.slot) {
      if (this.slot !== NONE) this.stack.close(this.group);
      this.group = this.stack.open();
      this.slot = slot;
    }
    this.addHolder(part, slot, this.countsLagging ? laggingSince : NONE);
  };

  private readonly addIfTrigger: MissingReplicaVisitor = (part, slot, laggingSince) => {
    const isDown = this.reasons.up[part] === 0;
    if ((isDown ? this.reasons.downIncident[part] : laggingSince) === this.incident)
      this.addHolder(part, slot, laggingSince);
  };
}
