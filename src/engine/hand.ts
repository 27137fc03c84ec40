/**
 * What a person does to a simulation under way, with the same outcome as a line of a script at that moment; and what would come of
 * it. For a simulation with the option `conditions` of a model `withLevers`. Parts are hosts, instances and domains, numbered by `Parts`.
 */
import { isInService } from "../model/moment.ts";
import type { Simulation } from "./simulation.ts";

/** What becomes of a service. */
export interface Interruption {
  readonly service: number;
  /** How much longer it is down than it would be anyway, s. */
  readonly down: number;
  /** It is still down at the end of what was looked at. */
  readonly lasts: boolean;
}

/** A part that is going to be mended at a time, s. */
export interface Mending {
  readonly part: number;
  readonly time: number;
}

/** Less downtime than this is rounding, s. */
const LEAST = 1e-3;

export class Hand {
  private readonly simulation: Simulation;
  private readonly firstLever: number;

  constructor(simulation: Simulation) {
    this.simulation = simulation;
    const { model, parts } = simulation.context;
    this.firstLever = model.processes.length - parts.firstQuorum;
  }

  /** Fails a part now for so long, s, as an incident of its own; Infinity: until it is mended. */
  fail(part: number, duration: number): void {
    const { model, events } = this.simulation.context;
    this.simulation.intervene(({ failures }) => {
      events.incidentOpened(model.causes.length - 1, part);
      failures.strikeFor(this.firstLever + part, duration);
    });
  }

  /** Ends now what `fail` began. What else keeps the part down stays. */
  mend(part: number): void {
    this.simulation.intervene(({ failures }) => failures.mend(this.firstLever + part));
  }

  /** Begins to empty a host for work, unless it is down or out of touch. Its cluster must have instances. */
  maintain(host: number): void {
    this.simulation.intervene(({ maintenance }) => maintenance.maintain(host));
  }

  /**
   * For each of the deeds, done now and alone: the services that it interrupts within so long, s, also beyond the horizon, if nothing
   * else begins to fail meanwhile. `mendings` are in order. Nothing remains of it; what was recorded and not taken before is lost.
   */
  lookAhead(deeds: readonly (() => void)[], within: number, mendings: readonly Mending[]): Interruption[][] {
    const simulation = this.simulation;
    const { engine } = simulation.context;
    const until = engine.queue.now + within;
    const before = simulation.snapshot();
    const anyway = this.downtimes(() => {}, until, mendings);
    const outcomes = deeds.map((deed) =>
      this.downtimes(deed, until, mendings)
        .map((own) => ({ ...own, down: own.down - anyway[own.service].down }))
        .filter(({ down }) => down > LEAST),
    );
    simulation.restore(before);
    return outcomes;
  }

  /** Of all services. */
  private downtimes(deed: () => void, until: number, mendings: readonly Mending[]): Interruption[] {
    const simulation = this.simulation;
    const { model, engine, parts } = simulation.context;
    const all = model.services.map((_, service) => {
      const lasts = !simulation.mechanisms.services.isUp(service);
      return { service, down: lasts ? until - engine.queue.now : 0, lasts };
    });
    simulation.takeChanges();
    simulation.aside(() => {
      deed();
      for (const { part, time } of mendings.filter((one) => one.time < until)) {
        simulation.advanceCalmly(time);
        this.mend(part);
      }
      simulation.advanceCalmly(until);
    });
    const changes = simulation.takeChanges();
    changes.parts.forEach((part, row) => {
      if (part < parts.firstService) return;
      const own = all[part - parts.firstService];
      own.lasts = !isInService(changes, row);
      own.down += (own.lasts ? 1 : -1) * (until - changes.times[row]);
    });
    return all;
  }
}
