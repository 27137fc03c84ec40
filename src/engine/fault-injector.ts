/**
 * Injects faults into a running simulation, and previews their impact. An injected fault has the same outcome
 * as one that the scenario scripts for that moment.
 *
 * The simulation needs two things:
 * - A model from `withInjectableFailures`, which lets any host, instance or failure domain be failed on
 *   demand.
 * - The option `conditions: true`, which records the status changes that a preview reads.
 *
 * Parameters named `part` are component indices.
 */
import { isComponentServing } from "../model/moment.ts";
import type { Simulation } from "./simulation.ts";

/** The predicted downtime that a user action, such as injecting a failure, causes one service. */
export interface PredictedInterruption {
  readonly service: number;
  /**
   * The downtime that a user action, such as injecting a failure, adds to what the service would have had
   * anyway, in seconds.
   */
  readonly down: number;
  /** Whether the service is still down at the end of the preview period. */
  readonly lasts: boolean;
}

/** The planned end of an injected failure of the component `part`, at `time` in seconds. */
export interface ScheduledRepair {
  readonly part: number;
  readonly time: number;
}

/** The smallest added downtime that is reported, in seconds. Anything less is a rounding error. */
const MIN_DOWNTIME = 1e-3;

export class FaultInjector {
  private readonly simulation: Simulation;
  private readonly firstInjectionPoint: number;

  constructor(simulation: Simulation) {
    this.simulation = simulation;
    const { model, parts } = simulation.context;
    this.firstInjectionPoint = model.processes.length - parts.firstQuorum;
  }

  /**
   * Fails the component `part` now for `duration` seconds, as a new incident. If `duration` is Infinity, the
   * component stays failed until `repair` is called.
   */
  fail(part: number, duration: number): void {
    const { model, events } = this.simulation.context;
    this.simulation.intervene(({ failures }) => {
      events.incidentOpened(model.causes.length - 1, part);
      failures.injectFor(this.firstInjectionPoint + part, duration);
    });
  }

  /**
   * Ends the injected failure of the component `part` now. The component stays down if it has another reason
   * to be down.
   */
  repair(part: number): void {
    this.simulation.intervene(({ failures }) => failures.repairNow(this.firstInjectionPoint + part));
  }

  /**
   * Requests the maintenance of `host`. The request has no effect if the host accepts no new instances, for
   * example because it is down or disconnected. The host's cluster must have instances.
   */
  maintain(host: number): void {
    this.simulation.intervene(({ maintenanceRequests }) => maintenanceRequests.request(host));
  }

  /**
   * Previews which services each of `actions` would interrupt in the next `within` seconds, assuming no new
   * faults. An action is a callback that, for example, fails a host. Each action is tried separately, and the
   * simulation is then rolled back. `repairs` lists the repairs already planned, sorted by time, and every
   * preview carries them out. A preview may run past the simulation horizon. Call `takeChanges` first,
   * because this method discards unread changes.
   */
  lookAhead(
    actions: readonly (() => void)[],
    within: number,
    repairs: readonly ScheduledRepair[],
  ): PredictedInterruption[][] {
    const simulation = this.simulation;
    const { engine } = simulation.context;
    const until = engine.queue.now + within;
    const before = simulation.snapshot();
    const baseline = this.downtimes(() => {}, until, repairs);
    const outcomes = actions.map((action) =>
      this.downtimes(action, until, repairs)
        .map((outcome) => ({ ...outcome, down: outcome.down - baseline[outcome.service].down }))
        .filter(({ down }) => down > MIN_DOWNTIME),
    );
    simulation.restore(before);
    return outcomes;
  }

  /**
   * Simulates `action` and the scheduled `repairs` up to the time `until`, rolls back, and returns the
   * downtime of every service.
   */
  private downtimes(
    action: () => void,
    until: number,
    repairs: readonly ScheduledRepair[],
  ): PredictedInterruption[] {
    const simulation = this.simulation;
    const { model, engine, parts } = simulation.context;
    const outcomes = model.services.map((_, service) => {
      const lasts = !simulation.mechanisms.services.isUp(service);
      return { service, down: lasts ? until - engine.queue.now : 0, lasts };
    });
    simulation.takeChanges();
    simulation.withRollback(() => {
      action();
      for (const { part, time } of repairs.filter((repair) => repair.time < until)) {
        simulation.advanceWithoutNewFaults(time);
        this.repair(part);
      }
      simulation.advanceWithoutNewFaults(until);
    });
    const changes = simulation.takeChanges();
    changes.parts.forEach((part, row) => {
      if (part < parts.firstService) return;
      const outcome = outcomes[part - parts.firstService];
      outcome.lasts = !isComponentServing(changes, row);
      outcome.down += (outcome.lasts ? 1 : -1) * (until - changes.times[row]);
    });
    return outcomes;
  }
}
