/** What a worker thread does with a task of a backtest: plain histories in, the figures that a log of each would have out. */

import { DownTimes } from "../src/engine/attribution/down-times.ts";
import { Simulation } from "../src/engine/simulation.ts";
import type { Model } from "../src/model/model.ts";
import { causeNames } from "../src/model/parts.ts";
import { modelIn } from "../src/scenario/uncertainty/worlds.ts";
import { failuresAmong, figuresOf, type Span, seen, type View } from "../src/text/logs/figures.ts";

/** What each thread is given once, when it starts. */
export interface BacktestSetup {
  readonly model: Model;
  readonly seed: string;
  readonly view: View;
  /** Simulated time at which the period begins, s. */
  readonly lead: number;
  readonly withPlanned: boolean;
  /** What is shorter leaves no entry, s: of a log whose clock is too coarse to tell. */
  readonly unnoticed: number;
  /** By subject: outages of the log that every history has too. */
  readonly given: readonly (readonly Span<unknown>[])[];
}

export interface History {
  /** The `MEASURES` of one subject after the other. */
  readonly figures: Float64Array;
  /** By subject: the cause of each failure. */
  readonly causes: readonly (readonly string[])[];
  readonly events: number;
}

export class BacktestSimulator {
  readonly #setup: BacktestSetup;
  #last: { model: Model; simulation: Simulation; downTimes: DownTimes } | undefined;

  constructor(setup: BacktestSetup) {
    this.#setup = setup;
  }

  /** Replications that are all of one world. */
  run(replications: readonly number[]): History[] {
    const { seed, view, lead, unnoticed, given } = this.#setup;
    const { model, simulation, downTimes } = this.#worldOf(replications[0]);
    const names = causeNames(model);
    return replications.map((replication) => {
      const events = simulation.run(seed, replication);
      simulation.take();
      const spans = downTimes
        .take()
        .filter(({ part, start, end }) => view.parts.has(part) && end - start > unnoticed)
        .map((span) => ({ ...span, start: span.start - lead, end: span.end - lead }));
      const bySubject = seen(spans, view);
      const withGiven = bySubject.map((own, i) => [...own, ...given[i]].sort((a, b) => a.start - b.start));
      return {
        figures: Float64Array.from(withGiven.flatMap(figuresOf)),
        causes: bySubject.map((own) => failuresAmong(own).flatMap(([{ cause }]) => names[cause ?? -1] ?? [])),
        events,
      };
    });
  }

  #worldOf(replication: number) {
    const { seed, view, lead, withPlanned } = this.#setup;
    const model = modelIn(this.#setup.model, seed, replication);
    if (this.#last?.model === model) return this.#last;
    let downTimes: DownTimes | undefined;
    const simulation = new Simulation(
      { ...model, horizon: lead + view.until },
      {
        extension: (context) => {
          downTimes = new DownTimes(context, withPlanned);
          return { listeners: [downTimes] };
        },
      },
    );
    this.#last = { model, simulation, downTimes: downTimes as DownTimes };
    return this.#last;
  }
}
