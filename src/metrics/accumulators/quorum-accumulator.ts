/** Collects the elections of each quorum and the losses of its majority, by replication. */

import type { Model } from "../../model/model.ts";
import { distinctQuorumNames } from "../../model/quorums.ts";
import { rowRangesByReplication, taskRowsForTable } from "../../tables/batch-rows.ts";
import {
  QUORUM_EVENT_KINDS,
  QUORUM_EVENT_TRIGGERS,
  type QuorumEventKind,
  type QuorumEventTrigger,
} from "../../tables/schemas/quorum-events.ts";
import type { ColumnBatch } from "../../tables/table.ts";
import { ACTIVITY_TABLE, QUORUM_EVENTS_TABLE, QUORUMS_TABLE } from "../../tables/tables.ts";
import { NumberList } from "./number-list.ts";

export interface QuorumSummary {
  readonly name: string;
  /** The services that are down whenever the quorum is. They include the one that declares it. */
  readonly services: readonly number[];
}

export interface QuorumRecord extends QuorumSummary {
  readonly losses: NumberList;
  readonly seconds: NumberList;
  /** The weighted events of each kind and trigger that has occurred, by replication. */
  readonly events: Readonly<Record<QuorumEventKind, Map<QuorumEventTrigger, Map<number, number>>>>;
}

export function summarizeQuorums({ quorums, services }: Model): QuorumSummary[] {
  const summaries = distinctQuorumNames(quorums).map((name) => ({ name, services: [] as number[] }));
  for (const [service, { terms }] of services.entries())
    for (const { kind, index } of terms.flatMap(({ need, parts }) => (need === parts.length ? parts : [])))
      if (kind === "quorum") summaries[index].services.push(service);
  return summaries;
}

export class QuorumAccumulator {
  readonly records: readonly QuorumRecord[];

  constructor(quorums: readonly QuorumSummary[] = []) {
    this.records = quorums.map((quorum) => ({
      ...quorum,
      losses: new NumberList(),
      seconds: new NumberList(),
      events: { "majority loss": new Map(), election: new Map() },
    }));
  }

  add(batches: readonly ColumnBatch[]): void {
    if (this.records.length === 0) return;
    const rows = taskRowsForTable(batches, QUORUMS_TABLE);
    const { quorum, losses, lost_s } = rows.columns;
    const { replication } = taskRowsForTable(batches, ACTIVITY_TABLE).columns;
    this.#addEvents(batches, replication);
    for (const { first, end } of rowRangesByReplication(replication, rows)) {
      let row = first;
      for (const [index, record] of this.records.entries()) {
        const hasRow = row < end && quorum[row] === index;
        record.losses.push(hasRow ? losses[row] : 0);
        record.seconds.push(hasRow ? lost_s[row] : 0);
        if (hasRow) row++;
      }
    }
  }

  #addEvents(batches: readonly ColumnBatch[], replications: Uint32Array): void {
    const rows = taskRowsForTable(batches, QUORUM_EVENTS_TABLE);
    const { quorum, kind, trigger, weight } = rows.columns;
    let replication = this.records[0].losses.length;
    for (const { first, end } of rowRangesByReplication(replications, rows)) {
      for (let row = first; row < end; row++) {
        if (weight[row] === 0) continue;
        const byTrigger = this.records[quorum[row]].events[QUORUM_EVENT_KINDS[kind[row]]];
        const name = QUORUM_EVENT_TRIGGERS[trigger[row]];
        const counts = byTrigger.get(name) ?? new Map<number, number>();
        byTrigger.set(name, counts.set(replication, (counts.get(replication) ?? 0) + weight[row]));
      }
      replication++;
    }
  }
}

/** Returns the weighted events of `kind` in each replication, for each trigger that has occurred. */
export function eventsByTrigger(
  { events, losses }: QuorumRecord,
  kind: QuorumEventKind,
): Map<QuorumEventTrigger, Float64Array> {
  const seen = QUORUM_EVENT_TRIGGERS.filter((trigger) => events[kind].has(trigger));
  return new Map(
    seen.map((trigger) => {
      const counts = new Float64Array(losses.length);
      for (const [replication, count] of events[kind].get(trigger) ?? []) counts[replication] = count;
      return [trigger, counts];
    }),
  );
}
