/** Lists all that keeps a volume down: its array, its missing replicas, or the voters of its datastore. */
import { NONE } from "../../kernel/none.ts";
import type { Model } from "../../model/model.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import type { ClusterState } from "../state/state.ts";
import { type BlockerStack, INCIDENT, INCIDENT_AT, NODE } from "./blocker-stack.ts";
import type { DownReasonRecords, MissingReplica } from "./reasons.ts";
import type { VoteBlockers } from "./vote-blockers.ts";

export class VolumeBlockers {
  private readonly model: Model;
  private readonly state: ClusterState;
  private readonly firstDomain: number;
  private readonly reasons: DownReasonRecords;
  private readonly stack: BlockerStack;
  private readonly votes: VoteBlockers;

  constructor(
    { model, state, parts }: MechanismContext,
    reasons: DownReasonRecords,
    stack: BlockerStack,
    votes: VoteBlockers,
  ) {
    this.model = model;
    this.state = state;
    this.firstDomain = parts.firstDomain;
    this.reasons = reasons;
    this.stack = stack;
    this.votes = votes;
  }

  /** `cutOffHost` is the host of `instance` if it is on the losing side of a partition, or else -1. */
  list(instance: number, cutOffHost: number): void {
    const { stack, reasons } = this;
    const store = this.state.storeOf(instance);
    const datastore = this.model.stores[store];
    const start = stack.top;
    const incident = reasons.volumeStoppedBy[instance];
    const missing = reasons.holders.missingReplicasOf(instance);
    if (datastore.kind === "external") this.addHolder(this.firstDomain + datastore.domain, NONE);
    else this.votes.add(store, cutOffHost);
    if (missing.length > 0) this.addShortages(instance, missing, stack.top > start);
    if (stack.top > start) return;
    // The volume only pauses, or waits for its restore.
    for (const { part, laggingSince } of missing)
      if ((reasons.up[part] === 0 ? reasons.downIncident[part] : laggingSince) === incident)
        this.addHolder(part, laggingSince);
    if (stack.top === start) stack.add(INCIDENT, incident);
  }

  private addShortages(instance: number, missing: readonly MissingReplica[], lacksVotes: boolean): void {
    const { stack } = this;
    const { holders, dataOwner } = this.reasons;
    const set = holders.dataSetOf(instance);
    const { firstReplica, firstWitness, fatalLosses, storeIndex, store } = holders.sets;
    const copies = missing.filter(({ replica }) => replica < firstWitness[set]);
    const hasOwner = dataOwner[storeIndex[set]] !== NONE;
    const counted = hasOwner ? copies : missing;
    const tolerance = hasOwner ? fatalLosses[set] - 1 : holders.sets.tolerance[set];
    const needsWitness =
      !hasOwner && copies.length === missing.length && firstWitness[set] < firstReplica[set + 1];
    const openLosses = (countsLagging: boolean): number => {
      const losses = this.openLosses(set, counted, countsLagging);
      if (needsWitness) this.votes.addLinksOfWitness(storeIndex[set]);
      return losses;
    };
    if (!hasOwner && store[set].arbitration?.needsBothSides) this.addEmptySides(set, copies);
    // A replica that cannot catch up waits for the votes or for another replica, and not for itself.
    if (lacksVotes) {
      stack.closeBeyond(openLosses(false), tolerance);
      stack.closeBeyond(this.openLosses(set, copies, true), fatalLosses[set] - 1);
      return;
    }
    const either = stack.open();
    stack.closeBeyond(openLosses(true), tolerance);
    if (stack.top > either + 1 && !holders.canCatchUp(instance)) {
      const losses = openLosses(false);
      stack.close(losses, Math.max(1, stack.sizeOf(losses) - tolerance));
    }
    stack.close(either, 1);
  }

  /** In Ceph's stretch mode, a side that has lost its copies stops all I/O, unless it is lost entirely. */
  private addEmptySides(set: number, missing: readonly MissingReplica[]): void {
    const { slotOf, copiesPerSlot, store } = this.reasons.holders.sets;
    for (const slot of runsOf(missing, slotOf)) {
      const side = store[set].arbitration?.sides.find(({ hosts }) => hosts.includes(slot[0].part));
      if (side?.hosts.some((host) => this.reasons.up[host] === 1))
        this.stack.closeBeyond(this.openSlot(slot, true), copiesPerSlot[set] - 1);
    }
  }

  /** Opens a group with a blocker for each copy or witness that the `missing` replicas cost the data set. */
  private openLosses(set: number, missing: readonly MissingReplica[], countsLagging: boolean): number {
    const { stack } = this;
    const { slotOf, firstWitness, sparesPerSlot, copiesPerSlot } = this.reasons.holders.sets;
    const losses = stack.open();
    for (const slot of runsOf(missing, slotOf)) {
      const spares = slot[0].replica < firstWitness[set] ? sparesPerSlot[set] : 0;
      for (let copy = 0; copy < copiesPerSlot[set]; copy++)
        stack.closeBeyond(this.openSlot(slot, countsLagging), spares + copy);
    }
    return losses;
  }

  /** Opens a group with a blocker for each inner domain of a slot that lacks a replica. */
  private openSlot(missing: readonly MissingReplica[], countsLagging: boolean): number {
    const { stack } = this;
    const slot = stack.open();
    for (const inner of runsOf(missing, this.reasons.holders.sets.innerSlotOf)) {
      const all = stack.open();
      for (const { part, laggingSince } of inner) this.addHolder(part, countsLagging ? laggingSince : NONE);
      stack.close(all);
    }
    return slot;
  }

  private addHolder(part: number, laggingSince: number): void {
    if (this.reasons.up[part] === 0) this.stack.add(NODE, part);
    else if (laggingSince !== NONE) this.stack.add(INCIDENT_AT, laggingSince, part);
  }
}

/** Splits `replicas` into runs with the same key. */
function runsOf(replicas: readonly MissingReplica[], keyOf: Int32Array): MissingReplica[][] {
  const runs: MissingReplica[][] = [];
  for (const each of replicas) {
    const run = runs.at(-1);
    if (run !== undefined && keyOf[run[0].replica] === keyOf[each.replica]) run.push(each);
    else runs.push([each]);
  }
  return runs;
}
