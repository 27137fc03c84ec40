/**
 * Accumulates how many seconds of service downtime are attributed to each component. Time is collected for
 * the ongoing outage first. When the outage ends, that time is added to the replication's totals, scaled by
 * the importance-sampling weight.
 */
import type { UndoJournal } from "../../kernel/journal.ts";
import { NONE } from "../../kernel/none.ts";
import { allComponentNames } from "../../model/parts.ts";
import type { MechanismContext } from "../mechanisms/context.ts";

/**
 * Selects a component's contributing downtime in `DowntimeByComponent.total`. Contributing downtime is
 * service downtime during which the component's failure was among the causes of the outage.
 */
export const CONTRIBUTING_DOWNTIME = 0;
/**
 * Selects a component's critical downtime in `DowntimeByComponent.total`. Critical downtime is service
 * downtime that would not have occurred without the component's failure.
 */
export const CRITICAL_DOWNTIME = 1;
/**
 * Selects a component's direct downtime in `DowntimeByComponent.total`. Direct downtime is the part of the
 * critical downtime that passed before the component itself recovered.
 */
export const DIRECT_DOWNTIME = 2;
const TIMES = 3;
/**
 * The length of one record in the array `outage`. A record holds one component's share of a service's ongoing
 * outage. Slots 0 to 2 hold seconds of downtime, indexed by the constants above. Slot 3 holds the index of
 * the previous record of the same outage, or -1.
 */
const WIDTH = TIMES + 1;

/** Accumulates the seconds of each service's downtime that are attributed to each component. */
export class DowntimeByComponent {
  /**
   * The components that can be the root cause of a service's downtime. An instance is included only if it has
   * a failure mode, is the target of a planned change, or appears in the fault injection script. All other
   * components are included.
   */
  readonly parts: readonly number[];
  private readonly positionOf: Int32Array;
  private readonly journal: UndoJournal;
  private readonly outage: Float64Array;
  /**
   * For each service, the index of the record most recently added to `outage` for its ongoing outage, or -1.
   * Each record holds the downtime attributed to one component, and links to the record added before it.
   */
  private readonly last: Int32Array;
  private readonly totals: Float64Array;

  constructor({ model, engine, parts }: MechanismContext) {
    const instances = new Set([
      ...model.script.flatMap(({ part }) => (part.kind === "instance" ? part.index : [])),
      ...model.processes.flatMap(({ owner, subject }) => (owner === "instance" ? subject : [])),
      ...model.changes.flatMap(({ stages }) =>
        stages.flatMap(({ kind, subjects }) => (kind === "instance" ? subjects : [])),
      ),
    ]);
    const allParts = [...allComponentNames(model).keys()];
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
    if (outage[at + CONTRIBUTING_DOWNTIME] === 0) {
      outage[at + TIMES] = this.last[service];
      this.last[service] = account;
    }
    outage[at + CONTRIBUTING_DOWNTIME] += elapsed;
    if (isCritical) outage[at + CRITICAL_DOWNTIME] += elapsed;
    if (isDirect) outage[at + DIRECT_DOWNTIME] += elapsed;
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
   * Returns the seconds of downtime of `service` that are attributed to the component `part`. The sum covers
   * finished outages, each multiplied by its importance-sampling weight. Pass one of these constants as
   * `time`:
   * - `CONTRIBUTING_DOWNTIME`: downtime with the component's failure among its causes.
   * - `CRITICAL_DOWNTIME`: downtime that would not have occurred without that failure.
   * - `DIRECT_DOWNTIME`: critical downtime before the component itself recovered.
   */
  total(time: number, service: number, part: number): number {
    return this.totals[TIMES * this.accountOf(service, part) + time];
  }

  private accountOf(service: number, part: number): number {
    return service * this.parts.length + this.positionOf[part];
  }
}
