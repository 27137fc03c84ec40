/**
 * Records each loss of data after the warm-up, with the incident that caused it. A loss counts with the
 * importance-sampling weight of the moment at which it happens.
 */

import { LOSSY_RECOVERIES, type LossyRecovery } from "../../model/service-data.ts";
import { TableRowCollector } from "../../tables/column-log.ts";
import { DATA_LOSSES_TABLE } from "../../tables/tables.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import { Listener } from "../mechanisms/dispatcher.ts";
import type { IncidentObserver } from "./incidents.ts";
import type { RecoveryTotalsAccumulator } from "./recovery-totals.ts";
import type { NominalPathOutageRecorder } from "./unforced-rows.ts";

export class DataLossObserver extends Listener {
  readonly rows = new TableRowCollector(DATA_LOSSES_TABLE);
  private readonly context: MechanismContext;
  private readonly incidents: IncidentObserver;
  private readonly totals: RecoveryTotalsAccumulator;
  private readonly unforced: NominalPathOutageRecorder;

  constructor(
    context: MechanismContext,
    incidents: IncidentObserver,
    totals: RecoveryTotalsAccumulator,
    unforced: NominalPathOutageRecorder,
  ) {
    super();
    this.context = context;
    this.incidents = incidents;
    this.totals = totals;
    this.unforced = unforced;
  }

  override writesLost(service: number, seconds: number, recovery: LossyRecovery): void {
    const { model, engine, parts, path } = this.context;
    const { now, incident } = engine.queue;
    const weight = path.weightIn(path.homeOf(parts.firstService + service));
    if (now < model.warmUp || !model.services[service].hasData) return;
    this.unforced.add(service, now, 0, 0, 0, seconds);
    if (weight === 0) return;
    this.totals.addLoss(service, seconds, weight);
    const row = this.rows.add();
    const { columns } = this.rows;
    columns.branch[row] = path.branch;
    columns.weight[row] = weight;
    columns.service[row] = service;
    columns.time_s[row] = now;
    columns.lost_s[row] = seconds;
    columns.recovery[row] = LOSSY_RECOVERIES.indexOf(recovery);
    columns.incident[row] = incident;
    columns.cause[row] = this.incidents.causeOf(incident);
    columns.part[row] = this.incidents.partOf(incident);
  }
}
