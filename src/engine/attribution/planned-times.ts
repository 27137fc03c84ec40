/**
 * Measures the planned downtime in each outage: the time during which planned work is its only cause. This
 * takes a second walk of the fault tree, so it is done only for services with an SLO that has a time window,
 * excludes some downtime or applies only in certain hours.
 */
import { NONE } from "../../kernel/none.ts";
import { plannedCauses } from "../../model/causes/planned-work.ts";
import { groupPositionsByKey } from "../../model/lists.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import type { IncidentObserver } from "../observers/incidents.ts";
import type { FaultTreeWalker, IncidentVisitor } from "./fault-tree.ts";
import type { DownReasonRecords } from "./reasons.ts";

export class PlannedDowntimeTracker {
  /** For each service, the seconds of planned downtime in its current or latest outage. */
  readonly total: Float64Array;
  /**
   * For each service, the seconds of `total` that elapsed before a failure first contributed to the outage.
   */
  readonly atStart: Float64Array;
  /** For each service, 1 if a failure has contributed to its current or latest outage. */
  readonly hasFailure: Uint8Array;
  /** Holds 1 for each service whose planned time is measured. */
  readonly isMeasured: Uint8Array;
  private readonly tree: FaultTreeWalker;
  private readonly classify: IncidentVisitor;
  private isWorkFound = false;
  private isFailureFound = false;
  private readonly isDecided = (): boolean => this.isFailureFound;

  constructor(
    { model, engine, parts }: MechanismContext,
    tree: FaultTreeWalker,
    reasons: DownReasonRecords,
    incidents: IncidentObserver,
  ) {
    const services = model.services.length;
    const planned = new Set(plannedCauses(model));
    this.total = engine.arrays.float64(services);
    this.atStart = engine.arrays.float64(services);
    this.hasFailure = engine.arrays.uint8(services);
    this.isMeasured = Uint8Array.from(model.services, ({ budgets }) => (budgets === undefined ? 0 : 1));
    this.tree = tree;
    const work = new Set(model.changes.flatMap(({ stages }) => stages.flatMap((stage) => stage.work ?? [])));
    const { start, items } = groupPositionsByKey(
      parts.count,
      model.processes.map((process, index) => (work.has(index) ? NONE : parts.ownerOf(process))),
    );
    this.classify = (incident, chain, depth) => {
      if (planned.has(incidents.causeOf(incident))) this.isWorkFound = true;
      else this.isFailureFound = true;
      // A failure that planned work triggers, such as a stuck start, shares the incident of that work. Look
      // for such failures along the causal chain, so that their downtime does not count as planned.
      for (let step = 0; step < depth; step++)
        for (let i = start[chain[step]]; i < start[chain[step] + 1]; i++)
          if (reasons.processIncident[items[i]] === incident) this.isFailureFound = true;
    };
  }

  beginOutage(service: number): void {
    this.total[service] = 0;
    this.atStart[service] = 0;
    this.hasFailure[service] = 0;
  }

  /** Returns whether `service` is measured, and planned work is now the only cause of its outage. */
  isOnlyCause(service: number): boolean {
    if (this.isMeasured[service] === 0) return false;
    this.isWorkFound = false;
    this.isFailureFound = false;
    this.tree.visitUntil(service, this.classify, this.isDecided);
    return this.isWorkFound && !this.isFailureFound;
  }

  /**
   * Adds the last `elapsed` seconds of a service's outage to `total` if planned work was their only cause,
   * and otherwise sets `hasFailure`.
   */
  add(service: number, elapsed: number, isPlanned: boolean): void {
    if (this.isMeasured[service] === 0) return;
    if (isPlanned) this.total[service] += elapsed;
    else this.hasFailure[service] = 1;
    if (this.hasFailure[service] === 0) this.atStart[service] = this.total[service];
  }
}
