/**
 * Accumulates the service downtime that is attributed to each component, in seconds. Time is first added to
 * the ongoing outage, and moves to the replication's weighted totals when that outage ends.
 */
import type { Journal } from "../../kernel/journal.ts";
import { NONE } from "../../kernel/none.ts";
import { partNames } from "../../model/parts.ts";
import type { Context } from "../mechanisms/context.ts";

/**
 * Each component has several totals of downtime attributed to it. This is the index of the total during which
 * the component's failure was among the causes of the service's outage.
 */
export const CONTRIBUTING = 0;
/**
 * Each component has three totals of service downtime attributed to it. This is the index of the downtime
 * that would not have occurred without the component's failure.
 */
export const CRITICAL = 1;
/**
 * Selects one of the three kinds of service downtime attributed to a component: downtime that would not have
 * occurred without its failure (`CRITICAL`), counted only until the component itself recovered.
 */
export const DIRECT = 2;
const TIMES = 3;
/**
 * The number of values stored per component and service during an outage: the three attributed times, then a
 * link to the previous entry of that outage (or -1).
 */
const WIDTH = TIMES + 1;

export class AttributedTimes {
  /**
   * The components that can initiate an incident, and to which a service's downtime can therefore be
   * attributed. An instance is included only if it has a failure process, is the target of a planned change,
   * or appears in the fault injection script.
   */
  readonly parts: readonly number[];
  private readonly positionOf: Int32Array;
  private readonly journal: Journal;
  private readonly outage: Float64Array;
  /**
   * For each service, the head of a linked list of entries in `outage`. The list has one entry for each
   * component to which part of the service's ongoing outage has been attributed.
   */
  private readonly last: Int32Array;
  private readonly totals: Float64Array;

  constructor({ model, engine, parts }: Context) {
    const instances = new Set([
      ...model.script.flatMap(({ part }) => (part.kind === "instance" ? part.index : [])),
      ...model.processes.flatMap(({ owner, subject }) => (owner === "instance" ? subject : [])),
      ...model.changes.flatMap(({ stages }) =>
        stages.flatMap(({ kind, subjects }) => (kind === "instance" ? subjects : [])),
      ),
    ]);
    const allParts = [...partNames(model).keys()];
    this.parts = allParts.filter(
      (part) =>
        part < parts.firstInstance || part >= parts.firstDomain || instances.has(part - parts.firstInstance),
    );
    this.positionOf = new Int32Array(allParts.length);
    this.parts.forEach((part, position) => {
      this.positionOf[part] = position;
    });
    const accounts = model.services.length * this.parts.length;
    this.journal = engine.arrays.journal(accounts, WIDTH);
    this.outage = this.journal.float64();
    this.last = engine.arrays.int32(model.services.length).fill(NONE);
    this.totals = engine.counts.float64(TIMES * accounts);
  }

  /** Attributes `elapsed` seconds of a service's ongoing outage to the component `part`. */
  attribute(service: number, part: number, elapsed: number, isCritical: boolean, isDirect: boolean): void {
    const account = this.accountOf(service, part);
    const outage = this.outage;
    const at = WIDTH * account;
    this.journal.changing(account);
    if (outage[at + CONTRIBUTING] === 0) {
      outage[at + TIMES] = this.last[service];
      this.last[service] = account;
    }
    outage[at + CONTRIBUTING] += elapsed;
    if (isCritical) outage[at + CRITICAL] += elapsed;
    if (isDirect) outage[at + DIRECT] += elapsed;
  }

  /**
   * Adds the times recorded for a service's outage, which has just ended, to the running totals, multiplied
   * by the importance-sampling `weight`. Then clears those times for the next outage.
   */
  close(service: number, weight: number): void {
    const outage = this.outage;
    for (let account = this.last[service]; account !== NONE; account = outage[WIDTH * account + TIMES] | 0) {
      this.journal.changing(account);
      for (let time = 0; time < TIMES; time++) {
        this.totals[TIMES * account + time] += weight * outage[WIDTH * account + time];
        outage[WIDTH * account + time] = 0;
      }
    }
    this.last[service] = NONE;
  }

  /**
   * Returns the importance-weighted seconds of downtime attributed to the component `part` over all finished
   * outages of `service`. `time` is `CONTRIBUTING`, `CRITICAL` or `DIRECT`.
   */
  total(time: number, service: number, part: number): number {
    return this.totals[TIMES * this.accountOf(service, part) + time];
  }

  private accountOf(service: number, part: number): number {
    return service * this.parts.length + this.positionOf[part];
  }
}
