/** When each part was unavailable and why, as a log would have it. */

import { engineCause } from "../../model/parts.ts";
import type { Context } from "../mechanisms/context.ts";
import type { Events } from "../mechanisms/events.ts";
import { HOST_IN_MAINTENANCE } from "../state/state.ts";

/** Times in s; the end is Infinity while it lasts. */
export interface DownTime {
  readonly part: number;
  readonly start: number;
  end: number;
  /** That of its incident, by `causeNames`; undefined if there is none. */
  readonly cause: number | undefined;
}

/** For plain histories: it knows nothing of branches and snapshots. */
export class DownTimes implements Partial<Events> {
  private readonly context: Context;
  private readonly withPlanned: boolean;
  private readonly plannedCauses: ReadonlySet<number | undefined>;
  private readonly open = new Map<number, DownTime>();
  private causes: number[] = [];
  private all: DownTime[] = [];

  /** Unless `withPlanned`, what is taken out of service for work is not down; a service that is down by it is. */
  constructor(context: Context, withPlanned: boolean) {
    this.context = context;
    this.withPlanned = withPlanned;
    const { model } = context;
    const work = model.changes.flatMap(({ stages }) => stages.flatMap((stage) => stage.work ?? []));
    this.plannedCauses = new Set([
      ...(["maintenance", "rollout", "rebalancing", "warning"] as const).map((one) =>
        engineCause(model, one),
      ),
      ...work.map((process) => model.processes[process].cause),
    ]);
  }

  incidentOpened(cause: number): void {
    this.causes[this.context.engine.queue.incident] = cause;
  }

  partChanged(part: number, up: boolean): void {
    const open = this.open.get(part);
    if (!up) {
      if (this.withPlanned || !this.isPlanned(part)) this.begin(part);
    } else if (open !== undefined) {
      open.end = this.context.engine.queue.now;
      this.open.delete(part);
    }
  }

  /** A host that does not come back from planned work has failed. */
  hostStaysDown(host: number): void {
    this.begin(host);
  }

  /** Those of the replication, in the order of their starts; the next may begin. */
  take(): readonly DownTime[] {
    const all = this.all;
    this.all = [];
    this.causes = [];
    this.open.clear();
    return all;
  }

  private begin(part: number): void {
    if (this.open.has(part)) return;
    const { now, incident } = this.context.engine.queue;
    const downTime = { part, start: now, end: Infinity, cause: this.causes[incident] };
    this.open.set(part, downTime);
    this.all.push(downTime);
  }

  private isPlanned(part: number): boolean {
    const { engine, parts, state } = this.context;
    if (part >= parts.firstService) return false;
    if (part < parts.firstInstance && state.hostPhase[part] === HOST_IN_MAINTENANCE) return true;
    return this.plannedCauses.has(this.causes[engine.queue.incident]);
  }
}
