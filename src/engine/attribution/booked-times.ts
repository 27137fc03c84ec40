/**
 * Downtime of services with, and because of, the failures of parts, s. It is booked to the outage under way; when that ends, it
 * is added to what is counted of the replication.
 */
import type { Journal } from "../../kernel/journal.ts";
import { NONE } from "../../kernel/none.ts";
import { partNames } from "../../model/parts.ts";
import type { Context } from "../mechanisms/context.ts";

/** Downtime with the part's failure among what kept the service down. */
export const CONTRIBUTING = 0;
/** Downtime there would not be without it, and of that what fell into the time in which the part was failed. */
export const CRITICAL = 1;
export const DIRECT = 2;
const TIMES = 3;
/** After its times an account of the outage under way has the one that was opened before it, or -1. */
const WIDTH = TIMES + 1;

export class BookedTimes {
  /** Those with which an incident can begin: of instances only those that fail, are worked on or in a script. Each has an account with each service. */
  readonly parts: readonly number[];
  private readonly positionOf: Int32Array;
  private readonly journal: Journal;
  private readonly outage: Float64Array;
  /** By service: the account opened last in its outage. */
  private readonly last: Int32Array;
  private readonly all: Float64Array;

  constructor({ model, engine, parts }: Context) {
    const instances = new Set([
      ...model.script.flatMap(({ part }) => (part.kind === "instance" ? part.index : [])),
      ...model.processes.flatMap(({ owner, subject }) => (owner === "instance" ? subject : [])),
      ...model.changes.flatMap(({ stages }) =>
        stages.flatMap(({ kind, subjects }) => (kind === "instance" ? subjects : [])),
      ),
    ]);
    const all = [...partNames(model).keys()];
    this.parts = all.filter(
      (part) =>
        part < parts.firstInstance || part >= parts.firstDomain || instances.has(part - parts.firstInstance),
    );
    this.positionOf = new Int32Array(all.length);
    this.parts.forEach((part, position) => {
      this.positionOf[part] = position;
    });
    const accounts = model.services.length * this.parts.length;
    this.journal = engine.arrays.journal(accounts, WIDTH);
    this.outage = this.journal.float64();
    this.last = engine.arrays.int32(model.services.length).fill(NONE);
    this.all = engine.counts.float64(TIMES * accounts);
  }

  /** Books time of an outage of a service to a part. */
  book(service: number, part: number, elapsed: number, isCritical: boolean, isDirect: boolean): void {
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

  /** The outage of a service is over and counts so often. */
  close(service: number, weight: number): void {
    const outage = this.outage;
    for (let account = this.last[service]; account !== NONE; account = outage[WIDTH * account + TIMES] | 0) {
      this.journal.changing(account);
      for (let time = 0; time < TIMES; time++) {
        this.all[TIMES * account + time] += weight * outage[WIDTH * account + time];
        outage[WIDTH * account + time] = 0;
      }
    }
    this.last[service] = NONE;
  }

  /** One of the times, of all outages that are over. */
  total(time: number, service: number, part: number): number {
    return this.all[TIMES * this.accountOf(service, part) + time];
  }

  private accountOf(service: number, part: number): number {
    return service * this.parts.length + this.positionOf[part];
  }
}
