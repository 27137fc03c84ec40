/** Records one table row for each live migration that started from time 0 on, whether or not it succeeded. */
import type { Engine } from "../../kernel/engine.ts";
import { TableRowCollector } from "../../tables/column-log.ts";
import { LIVE_MIGRATIONS_TABLE } from "../../tables/tables.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import { Listener } from "../mechanisms/dispatcher.ts";
import type { MigrationOutcome, MigrationReason } from "../mechanisms/migration/outcomes.ts";

export class MigrationObserver extends Listener {
  readonly rows = new TableRowCollector(LIVE_MIGRATIONS_TABLE);
  private readonly engine: Engine;

  constructor({ engine }: MechanismContext) {
    super();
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
  }
}
