/** The chains from root causes to the services that are down, as they were when each outage began. */

import type { StateArrays } from "../../kernel/arrays.ts";
import type { Journal } from "../../kernel/journal.ts";
import { NONE } from "../../kernel/none.ts";
import { DEPTH_MAX } from "./fault-tree.ts";

/** Chains kept of one outage, one per incident; an outage with more root causes is told by those found first. */
export const CHAINS_MAX = 32;

export class CausalChains {
  /** By service: how many. By service and chain: incident, length, and parts from the service down. */
  private readonly counts: Int32Array;
  private readonly incident: Int32Array;
  private readonly length: Int32Array;
  private readonly parts: Int32Array;
  private readonly journal: Journal;
  private service = 0;

  constructor(arrays: StateArrays, services: number) {
    this.counts = arrays.int32(services);
    this.incident = arrays.int32(services * CHAINS_MAX);
    this.length = arrays.int32(services * CHAINS_MAX);
    this.journal = arrays.journal(services * CHAINS_MAX, DEPTH_MAX);
    this.parts = this.journal.int32();
  }

  /** Forgets the chains of a service; `keep` adds to it from now on. */
  begin(service: number): void {
    this.service = service;
    this.counts[service] = 0;
  }

  /** Keeps the first chain found to each incident: `depth` of the `parts` from `first` on. */
  keep(incident: number, parts: readonly number[], first: number, depth: number): void {
    const service = this.service;
    const count = this.counts[service];
    if (count === CHAINS_MAX || this.has(service, incident)) return;
    const at = service * CHAINS_MAX + count;
    this.journal.changing(at);
    this.incident[at] = incident;
    this.length[at] = depth;
    for (let i = 0; i < depth; i++) this.parts[at * DEPTH_MAX + i] = parts[first + i];
    this.counts[service]++;
  }

  /** Makes sure that the incident which set the outage off is among them: at the last place if there is no other. */
  end(trigger: number, servicePart: number): void {
    const service = this.service;
    if (trigger === NONE || this.has(service, trigger)) return;
    if (this.counts[service] === CHAINS_MAX) this.counts[service]--;
    this.keep(trigger, [servicePart], 0, 1);
  }

  count(service: number): number {
    return this.counts[service];
  }

  incidentOf(service: number, chain: number): number {
    return this.incident[service * CHAINS_MAX + chain];
  }

  lengthOf(service: number, chain: number): number {
    return this.length[service * CHAINS_MAX + chain];
  }

  /** Part of a chain, the service first. */
  partAt(service: number, chain: number, position: number): number {
    return this.parts[(service * CHAINS_MAX + chain) * DEPTH_MAX + position];
  }

  private has(service: number, incident: number): boolean {
    const first = service * CHAINS_MAX;
    for (let at = first; at < first + this.counts[service]; at++) {
      if (this.incident[at] === incident) return true;
    }
    return false;
  }
}
