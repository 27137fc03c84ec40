/** Logs to test with, and backtests without threads. */
import { type BacktestOptions, testObservation } from "../../../../src/analysis/backtest/backtest.ts";
import { setupOf } from "../../../../src/analysis/backtest/replications.ts";
import { observe } from "../../../../src/analysis/backtest/observation.ts";
import { Simulation } from "../../../../src/engine/simulation.ts";
import type { Model } from "../../../../src/model/model.ts";
import { partNames } from "../../../../src/model/parts.ts";
import { compile, parseScenario } from "../../../../src/scenario/index.ts";
import { sampledModel } from "../../../../src/scenario/uncertainty/sampled-model.ts";
import { parameterSampleOf } from "../../../../src/statistics/uncertainty/parameter-samples.ts";
import { grouped } from "../../../../src/text/format/grouped.ts";
import { readLog } from "../../../../src/text/logs/read.ts";
import { UTC } from "../../../../src/text/logs/zones.ts";
import { YEAR } from "../../../../src/text/units.ts";
import { BacktestSimulator, type SimulatedLog } from "../../../../workers/backtest-task.ts";

/** Monday, 6 January 2025; and a year from then. */
export const MONDAY = Date.UTC(2025, 0, 6) / 1000;
export const A_YEAR = { from: MONDAY, until: MONDAY + YEAR };

export type Row = readonly [part: string, start: number, end: number, cause?: string];

export function modelOf(text: string): Model {
  return compile(parseScenario(text, "site.yaml"));
}

/** Times in s from `MONDAY`, written to the minute. */
export function csvOf(rows: readonly Row[]): string {
  const at = (time: number) =>
    time < Infinity ? new Date((MONDAY + time) * 1000).toISOString().slice(0, 16) : "";
  const lines = rows.map(([part, start, end, cause = ""]) => `${part},${at(start)},${at(end)},${cause}`);
  return `part,start,end,cause\n${lines.join("\n")}\n`;
}

/** What draws years of a model that has no planned work, as logs of its hosts, domains and services. Each has a world of its own. */
export function drawing(model: Model): (year: number) => Row[] {
  const names = partNames(model);
  const instances = new Set(model.instances.map(({ name }) => name));
  let rows: [string, number, number][] = [];
  const simulationOf = (world: Model) =>
    new Simulation(world, {
      extension: ({ engine }) => {
        const partChanged = (part: number, up: boolean) => {
          const open = rows.findLast(([name, , end]) => name === names[part] && end === Infinity);
          if (up && open !== undefined) open[2] = engine.queue.now;
          if (!up) rows.push([names[part], engine.queue.now, Infinity]);
        };
        return { listeners: [{ partChanged }] };
      },
    });
  const known = model.unknowns === undefined ? simulationOf(model) : undefined;
  return (year) => {
    rows = [];
    const simulation = known ?? simulationOf(sampledModel(model, `world ${year}`, 0));
    simulation.run("log", year);
    simulation.take();
    return rows.filter(([name]) => !instances.has(name));
  };
}

/** A backtest in this thread; `histories` of another log will do where this one is seen in the same way. */
export function tested(
  model: Model,
  text: string,
  told: Partial<BacktestOptions> = {},
  others?: readonly SimulatedLog[],
) {
  const options = { names: {}, shortest: 60, seed: "1", zone: UTC, workers: 1, ...told };
  const observation = observe(model, readLog(text, { namedBy: "command" }), options);
  const simulator = new BacktestSimulator(setupOf(model, observation, options));
  const replications = Array.from({ length: told.histories ?? 200 }, (_, i) => i);
  const histories = others ?? grouped(replications, parameterSampleOf).flatMap(([, all]) => simulator.run(all));
  const result = testObservation(observation, histories);
  const figure = (subject: string, measure: string) => {
    const found = result.subjects
      .find(({ name }) => name === subject)
      ?.figures.find((one) => one.measure === measure);
    if (found === undefined) throw new Error(`${subject} has no ${measure}`);
    return found;
  };
  return { ...result, notes: observation.notes, histories, figure };
}

/** How many of so many years of `truth` raise an alarm against `model`; new histories for so many logs at a time. */
export function alarms(
  model: Model,
  truth: Model,
  years: number,
  told: Partial<BacktestOptions>,
  sharing = 1,
): number {
  const draw = drawing(truth);
  let histories: readonly SimulatedLog[] | undefined;
  let count = 0;
  for (let year = 0; year < years; year++) {
    const result = tested(
      model,
      csvOf(draw(year)),
      { ...told, seed: `${year}` },
      year % sharing === 0 ? undefined : histories,
    );
    histories = result.histories;
    count += Number(result.isAlarm);
  }
  return count;
}

/** Twenty hosts that fail so often each, and nothing else. */
export function plainSite(mtbf: string, more = "", repair = "mttr: 2h"): string {
  return `clusters:
  site:
    platform: plain
    hosts: {esx: {count: 20, failures: {failure: {mtbf: ${mtbf}, ${repair}}}}}
services:
  all: {needs: site}
  most: {needs: 19 of esx}
${more}`;
}
