/**
 * Scripted events: at given times, parts fail for given times, guests crash, hosts are taken into maintenance. What one
 * line of the script makes happen is one incident. Each failure has a process of its own, whose repair time is how long it
 * lasts: what several lines keep down is down as long as any of them says so.
 */
import { STARTING } from "../../state/state.ts";
import type { Maintenance } from "../changes/maintenance.ts";
import type { Context } from "../context.ts";
import type { Failures } from "./failures.ts";
import type { Impairments } from "./impairments.ts";

export class Script {
  private readonly context: Context;
  private readonly failures: Failures;
  private readonly impairments: Impairments;
  private readonly maintenance: Maintenance;
  private readonly timer: number;

  constructor(context: Context, failures: Failures, impairments: Impairments, maintenance: Maintenance) {
    this.context = context;
    this.failures = failures;
    this.impairments = impairments;
    this.maintenance = maintenance;
    const { model, engine } = context;
    this.timer = engine.timers.troubles(model.script.length, (event) => this.happen(event));
  }

  start(): void {
    const { model, engine } = this.context;
    model.script.forEach(({ at }, event) => {
      engine.queue.schedule(this.timer + event, at);
    });
  }

  /** Makes an event of the script happen now. */
  happen(event: number): void {
    const { model, parts, state, events } = this.context;
    const { cause, part, processes, instances, maintenance } = model.script[event];
    // Each is an incident of its own, of maintenance.
    for (const host of maintenance) this.maintenance.maintain(host);
    if (maintenance.length > 0) return;
    events.incidentOpened(cause, part.kind === "cluster" ? parts.firstCluster + part.index : parts.of(part));
    for (const process of processes) this.failures.strike(process);
    this.impairments.begin(event);
    for (const instance of instances) {
      if (state.phase[instance] >= STARTING) events.guestLost(instance);
    }
  }
}
