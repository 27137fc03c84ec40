/**
 * Placement: which host an instance goes to. A host qualifies when it is open, its CPU is new enough, the instance's
 * reservation fits into what is not reserved (of one NUMA node, if it is bound to one), and no must rule would be
 * broken. Of those the one with the largest free share wins (spreading), should rules being kept whenever some host
 * allows it; or, by the other strategy, the one with the largest sum of weights (weighers.ts), in which should rules
 * are one weight among others.
 */

import { NONE } from "../../../kernel/none.ts";
import type { InstanceGroup } from "../../../model/instances.ts";
import { type Accepts, fitsInto, HostSearch } from "../../state/capacity-index.ts";
import type { Indexes, Kept } from "../../state/room.ts";
import type { Context } from "../context.ts";
import { failoverHosts } from "./failover-hosts.ts";
import { Weighers } from "./weighers.ts";

export interface PlacementWish {
  /** Rules that separate, spread or keep together are ignored, whatever their strength (a platform's restart may do so). */
  readonly bendRules: boolean;
  /** Hosts kept free for failover may be used, and those in quarantine when nothing else will do. */
  readonly useFailoverHosts: boolean;
  /** Should rules count as must rules. */
  readonly insist?: boolean;
}

/** All but a restart after a failure: rules hold, and hosts kept free for failover stay free. */
export const ORDINARY: PlacementWish = { bendRules: false, useFailoverHosts: false };

export const ANY_HOST: Accepts = () => true;

export class Placement {
  private readonly context: Context;
  /** By instance: 1 if it is under a should rule. */
  private readonly hasShould: Uint8Array;
  private readonly isFailoverHost: Uint8Array;
  private readonly weighers: Weighers;
  private readonly search = new HostSearch();
  private readonly accepts: Accepts = (host) => this.qualifies(host);
  private readonly isKept: Kept = ({ kind, must }) =>
    (must || this.keepShould) && !(this.wish.bendRules && kind !== "pin");

  // The search under way; set by `choose`.
  private instance = NONE;
  private keepShould = true;
  private wish = ORDINARY;
  private admits = ANY_HOST;

  constructor(context: Context) {
    this.context = context;
    const { model } = context;
    this.hasShould = new Uint8Array(model.instances.length);
    for (const { must, instances } of model.rules) {
      if (!must) for (const instance of instances) this.hasShould[instance] = 1;
    }
    this.isFailoverHost = failoverHosts(model);
    this.weighers = new Weighers(context);
  }

  /** The best host for an instance among those `admits` lets through, or -1. */
  choose(instance: number, wish: PlacementWish, admits: Accepts): number {
    const group = this.begin(instance, wish, admits);
    const isByWeight = this.context.model.clusters[group.cluster].placement.strategy === "weighers";
    const host = isByWeight ? this.heaviest(group) : this.mostFree(group);
    return host === NONE ? this.quarantined(group) : host;
  }

  /** Whether there is any host for an instance. */
  hasPlaceFor(instance: number, wish: PlacementWish): boolean {
    const group = this.begin(instance, wish, ANY_HOST);
    return this.mostFree(group) !== NONE || this.quarantined(group) !== NONE;
  }

  /** Whether an instance may be on a host as far as rules of the given strength go, wherever it is now. */
  obeysRules(instance: number, host: number, strength: "must" | "should"): boolean {
    const { model, state } = this.context;
    const { start, items } = state.rules.of;
    for (let i = start[instance]; i < start[instance + 1]; i++) {
      if (model.rules[items[i]].must === (strength === "must") && !state.rules.allows(i, host)) return false;
    }
    return true;
  }

  /** Whether a host is for failover only. */
  isKeptFree(host: number): boolean {
    return this.isFailoverHost[host] === 1;
  }

  /** Whether a host has the reservation free and is open to an instance, rules aside. */
  fits(instance: number, host: number): boolean {
    const { model, state } = this.context;
    const group = state.groupOf(instance);
    return (
      state.isOpen(host) &&
      model.hosts[host].cpuClass >= group.cpuClass &&
      this.hasRoom(group, host) &&
      (state.numa === undefined || state.numa.fits(group, host)) &&
      this.isFailoverHost[host] === 0
    );
  }

  private begin(instance: number, wish: PlacementWish, admits: Accepts): InstanceGroup {
    this.instance = instance;
    this.wish = wish;
    this.admits = admits;
    return this.context.state.groupOf(instance);
  }

  /** The open host with the largest free share that qualifies, under the should rules if there is one. */
  private mostFree(group: InstanceGroup): number {
    const { reservedCpu, reservedMemory } = group;
    this.keepShould = true;
    const host = this.search.best(this.indexesFor(group), reservedCpu, reservedMemory, this.accepts);
    if (host !== NONE || this.hasShould[this.instance] === 0 || this.wish.insist) return host;
    this.keepShould = false;
    return this.search.best(this.indexesFor(group), reservedCpu, reservedMemory, this.accepts);
  }

  /** The open host with the largest sum of weights among all that qualify; should rules keep none out. */
  private heaviest(group: InstanceGroup): number {
    this.keepShould = this.wish.insist ?? false;
    return this.weighers.best(this.instance, this.indexesFor(group), this.accepts);
  }

  /** As a last resort, the host in quarantine with the largest free share that qualifies. */
  private quarantined(group: InstanceGroup): number {
    const { model, state } = this.context;
    if (!this.wish.useFailoverHosts || state.quarantined.count === 0) return NONE;
    this.keepShould = false;
    let best = NONE;
    for (const host of state.quarantined.among(model.clusters[group.cluster].hosts)) {
      if (state.draining[host] > 0 || !state.isServing(host)) continue;
      if (best >= 0 && state.freeShare(host) <= state.freeShare(best)) continue;
      if (this.hasRoom(group, host) && this.qualifies(host)) best = host;
    }
    return best;
  }

  /** Where the search under way has to look. */
  private indexesFor({ cluster }: InstanceGroup): Indexes {
    const { room } = this.context.state;
    return room.confining(this.instance, this.isKept) ?? room.whole[cluster];
  }

  /** Whether the host as a whole has enough free. */
  private hasRoom(group: InstanceGroup, host: number): boolean {
    const { model, state } = this.context;
    const { cores, memory } = model.hosts[host];
    return (
      fitsInto(cores - state.reservedCpu[host], group.reservedCpu) &&
      fitsInto(memory - state.reservedMemory[host], group.reservedMemory)
    );
  }

  /** Whether a host with enough free as a whole may take the instance of the search under way. */
  private qualifies(host: number): boolean {
    const instance = this.instance;
    const { model, state } = this.context;
    const group = state.groupOf(instance);
    if (model.hosts[host].cpuClass < group.cpuClass) return false;
    if (this.isFailoverHost[host] === 1 && !this.wish.useFailoverHosts) return false;
    if (state.numa !== undefined && !state.numa.fits(group, host)) return false;
    if (!this.admits(host)) return false;
    const { start, items } = state.rules.of;
    for (let i = start[instance]; i < start[instance + 1]; i++) {
      if (this.isKept(model.rules[items[i]]) && !state.rules.allows(i, host)) return false;
    }
    return true;
  }
}
