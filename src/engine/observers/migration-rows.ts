/** Records one table row for each live migration that started from time 0 on, whether or not it succeeded. */

import type { Engine } from "../../kernel/engine.ts";
import { NONE } from "../../kernel/none.ts";
import { TableRowCollector } from "../../tables/column-log.ts";
import { QUORUM_EVENT_KINDS } from "../../tables/schemas/quorum-events.ts";
import { LIVE_MIGRATIONS_TABLE, type QUORUM_EVENTS_TABLE } from "../../tables/tables.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import { Listener } from "../mechanisms/dispatcher.ts";
import type { MigrationOutcome, MigrationReason } from "../mechanisms/migration/outcomes.ts";

export class MigrationObserver extends Listener {
  readonly rows = new TableRowCollector(LIVE_MIGRATIONS_TABLE);
  private readonly engine: Engine;

  private readonly warmUp: number;

  constructor({ model, engine }: MechanismContext) {
    super();
    this.warmUp = model.warmUp;
    this.engine = engine;
  }

  override migrationEnded(
    instance: number,
    source: number,
    target: number,
    reason: MigrationReason,
    outcome: MigrationOutcome,
    started: number,
    downtime: number,
    rounds: number,
    transferred: number,
    gap: number,
  ): void {
    if (started < 0) return;
    const { now, incident } = this.engine.queue;
    const row = this.rows.add();
    const { columns } = this.rows;
    columns.incident[row] = incident;
    columns.instance[row] = instance;
    columns.reason[row] = reason;
    columns.source[row] = source;
    columns.target[row] = target;
    columns.start_s[row] = started;
    columns.duration_s[row] = now - started;
    columns.downtime_s[row] = downtime;
    columns.rounds[row] = rounds;
    columns.transferred_bytes[row] = transferred;
    columns.outcome[row] = outcome;
    columns.interruption_s[row] = downtime + gap;
    if (now > this.warmUp) columns.elections[row] = 0;
  }

  /** Counts each migration's elections. The replication's rows begin at `first` and `firstEvent`. */
  countElections(
    first: number,
    events: TableRowCollector<typeof QUORUM_EVENTS_TABLE>,
    firstEvent: number,
  ): void {
    const { instance, start_s, elections } = this.rows.columns;
    const own = Array.from({ length: this.rows.length - first }, (_, i) => first + i);
    const rowsOf = new Map(groupByKey(own, (row) => instance[row]));
    const { columns } = events;
    for (let event = firstEvent; event < events.length; event++) {
      if (columns.branch[event] !== NONE || QUORUM_EVENT_KINDS[columns.kind[event]] !== "election") continue;
      const row = rowsOf
        .get(columns.instance[event])
        ?.findLast((each) => start_s[each] < columns.start_s[event]);
      if (row !== undefined) elections[row]++;
    }
  }
}
