/**
 * Accumulates how many seconds of service downtime are attributed to each component. Time is collected for
 * the ongoing outage first. When the outage ends, that time is added to the replication's totals, scaled by
 * the importance-sampling weight. Only the pairs of a service and a component that occur take memory.
 */

import type { StateArrays } from "../../kernel/arrays.ts";
import { entryIn } from "../../kernel/entry-in.ts";
import { NONE } from "../../kernel/none.ts";
import type { RecordPool } from "../../kernel/record-pool.ts";

/** The seconds of a service's downtime that are attributed to one component. */
export interface AttributedDowntime {
  readonly part: number;
  readonly service: number;
  /** The downtime during which the component's failure was among the causes of the outage. */
  contributing: number;
  /** The downtime that would not have occurred without the component's failure. */
  critical: number;
  /** The critical downtime that passed before the component itself recovered. */
  direct: number;
}

/** The slots of a record, which holds one component's share of a service's ongoing outage. */
const PART = 0;
const PREVIOUS = 1;
const CONTRIBUTING = 2;
const CRITICAL = 3;
const DIRECT = 4;
const WIDTH = 5;

export class DowntimeByComponent {
  private readonly services: number;
  private readonly records: RecordPool;
  /** For each service, the latest record of its ongoing outage, or `NONE`. */
  private readonly last: Int32Array;
  /** Scratch space: the record of each component in the outage that `open` has selected. */
  private readonly recordOf: Int32Array;
  /** Scratch space: the call of `open` for which each entry of `recordOf` holds. */
  private readonly openedIn: Float64Array;
  private opened = 0;
  private service = NONE;
  /** The totals of finished outages, by component and then service. A rollback keeps them. */
  private totals = new Map<number, AttributedDowntime>();

  constructor(arrays: StateArrays, services: number, parts: number) {
    this.services = services;
    this.records = arrays.pool(WIDTH);
    this.last = arrays.int32(this.services).fill(NONE);
    this.recordOf = new Int32Array(parts);
    this.openedIn = new Float64Array(parts);
  }

  /** Selects the ongoing outage of `service` for the following calls of `attribute`. */
  open(service: number): void {
    const { values } = this.records;
    this.service = service;
    this.opened++;
    for (let record = this.last[service]; record !== NONE; record = values[record + PREVIOUS] | 0) {
      const part = values[record + PART] | 0;
      this.recordOf[part] = record;
      this.openedIn[part] = this.opened;
    }
  }

  /** Attributes `elapsed` seconds of the selected outage to the component `part`. */
  attribute(part: number, elapsed: number, isCritical: boolean, isDirect: boolean): void {
    if (this.openedIn[part] !== this.opened) this.addRecord(part);
    const record = this.recordOf[part];
    const { values } = this.records;
    values[record + CONTRIBUTING] += elapsed;
    if (isCritical) values[record + CRITICAL] += elapsed;
    if (isDirect) values[record + DIRECT] += elapsed;
  }

  /** Moves the times of a service's outage, which has just ended, to the totals, multiplied by `weight`. */
  close(service: number, weight: number): void {
    const { values } = this.records;
    for (let record = this.last[service]; record !== NONE; record = values[record + PREVIOUS] | 0) {
      const total = this.totalOf(values[record + PART] | 0, service);
      total.contributing += weight * values[record + CONTRIBUTING];
      total.critical += weight * values[record + CRITICAL];
      total.direct += weight * values[record + DIRECT];
      this.records.release(record);
    }
    this.last[service] = NONE;
  }

  /** Returns a copy of the totals, ordered by component and then by service. */
  copyTotals(): AttributedDowntime[] {
    const totals = Array.from(this.totals.values(), (total) => ({ ...total }));
    return totals.sort((a, b) => a.part - b.part || a.service - b.service);
  }

  restoreTotals(totals: readonly AttributedDowntime[]): void {
    this.totals = new Map(totals.map((total) => [this.keyOf(total.part, total.service), { ...total }]));
  }

  private addRecord(part: number): void {
    const record = this.records.allocate();
    this.records.values[record + PART] = part;
    this.records.values[record + PREVIOUS] = this.last[this.service];
    this.last[this.service] = record;
    this.recordOf[part] = record;
    this.openedIn[part] = this.opened;
  }

  private totalOf(part: number, service: number): AttributedDowntime {
    const key = this.keyOf(part, service);
    return entryIn(this.totals, key, () => ({ part, service, contributing: 0, critical: 0, direct: 0 }));
  }

  private keyOf(part: number, service: number): number {
    return part * this.services + service;
  }
}
