/**
 * Records every outage and data loss of the nominal path, without weights. This includes the ones that the
 * estimates leave out because branches already account for them.
 */
import { NONE } from "../../kernel/none.ts";
import { TableRowCollector } from "../../tables/column-log.ts";
import { UNFORCED_OUTAGES_TABLE } from "../../tables/tables.ts";
import type { CurrentSamplePath } from "../state/path.ts";

export class NominalPathOutageRecorder {
  readonly rows = new TableRowCollector(UNFORCED_OUTAGES_TABLE);
  private readonly path: CurrentSamplePath;

  constructor(path: CurrentSamplePath) {
    this.path = path;
  }

  /**
   * Adds a row for an outage or data loss, but only on the nominal path of a run with importance sampling.
   * All times are in seconds.
   */
  add(
    service: number,
    start: number,
    duration: number,
    planned: number,
    atStart: number,
    lost: number,
  ): void {
    if (!this.path.canBranch || this.path.branch !== NONE) return;
    const row = this.rows.add();
    const { columns } = this.rows;
    columns.service[row] = service;
    columns.start_s[row] = start;
    columns.duration_s[row] = duration;
    columns.planned_s[row] = planned;
    columns.planned_at_start_s[row] = atStart;
    columns.lost_s[row] = lost;
  }
}
