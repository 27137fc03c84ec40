/**
 * Announces that a service has lost writes, and passes the loss on to every service that needs that service.
 */
import { NONE } from "../../../kernel/none.ts";
import type { LossyRecovery } from "../../../model/service-data.ts";
import type { MechanismContext } from "../context.ts";

/** Passes a loss of writes in the component `part` on to `service`, which needs that component. */
export type LostWritesForwarder = (
  part: number,
  service: number,
  seconds: number,
  recovery: LossyRecovery,
) => void;

export class LostWritesAnnouncer {
  private readonly context: MechanismContext;
  /** For each service, the services that require it. */
  private readonly dependents: readonly (readonly number[])[];
  private readonly forward: LostWritesForwarder;
  /**
   * For each service, the incident in which it last lost writes. `seconds` holds how many seconds of writes
   * it lost.
   */
  private readonly incident: Int32Array;
  private readonly seconds: Float64Array;

  constructor(context: MechanismContext, forward: LostWritesForwarder) {
    this.context = context;
    this.forward = forward;
    const { services } = context.model;
    const dependents: number[][] = services.map(() => []);
    services.forEach(({ terms }, service) => {
      for (const { kind, index } of terms.flatMap(({ parts }) => parts))
        if (kind === "service") dependents[index].push(service);
    });
    this.dependents = dependents;
    this.incident = context.engine.arrays.int32(services.length).fill(NONE);
    this.seconds = context.engine.arrays.float64(services.length);
  }

  /**
   * Announces that `service` has lost `seconds` of writes, unless it has already lost at least that much in
   * the current incident.
   */
  announce(service: number, seconds: number, recovery: LossyRecovery): void {
    const { engine, events, parts } = this.context;
    const { incident } = engine.queue;
    if (seconds <= 0 || (this.incident[service] === incident && this.seconds[service] >= seconds)) return;
    this.incident[service] = incident;
    this.seconds[service] = seconds;
    events.writesLost(service, seconds, recovery);
    for (const dependent of this.dependents[service])
      this.forward(parts.firstService + service, dependent, seconds, recovery);
  }
}
