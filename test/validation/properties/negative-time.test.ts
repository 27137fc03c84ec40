/**
 * The default warm-up runs before time 0. A mechanism that takes 0 for "long ago", or -1 for "never", would
 * behave differently there, so these tests shift whole replications and compare their timelines.
 */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { Simulation } from "../../../src/engine/simulation.ts";
import { TIMELINE_EVENTS } from "../../../src/engine/timeline/table.ts";
import { WEEK } from "../../../src/model/hours.ts";
import { compile, parseVariants } from "../../../src/scenario/index.ts";
import { taskRowsForTable } from "../../../src/tables/batch-rows.ts";
import { TIMELINE_TABLE } from "../../../src/tables/tables.ts";
import { CURRENT_SCENARIOS } from "../../regression/scenarios/current.ts";
import { withFailures } from "../../regression/stored-answers/result-digest.ts";

const LENGTH = 4 * WEEK;
/** Both histories lie between 2^26 and 2^27 s from time 0, so that their times are rounded alike. */
const SHIFT = 168 * WEEK;

/** Returns the events of the first `LENGTH` seconds of a replication that begins at `start`. */
function eventsFrom(start, model) {
  const shifted = {
    ...model,
    horizon: start + 2 * LENGTH,
    start: { state: "new", warmUp: -start },
    groups: model.groups.map((group) => ({ ...group, demand: { ...group.demand, noise: 0 } })),
    processes: model.processes.map(({ age: _age, tested, ...process }) => ({
      ...process,
      ...(tested && { tested: WEEK }),
    })),
    hosts: model.hosts.map(({ joins: _joins, ...host }) => host),
    changes: model.changes.map((change) => ({ ...change, first: start + (change.first % LENGTH) })),
    script: model.script.map((event) => ({ ...event, at: start + event.at })),
    traces: [],
  };
  const simulation = new Simulation(shifted, { timeline: true });
  simulation.mechanisms.failures.heldBack = new Set();
  simulation.mechanisms.warmUp.start = () => {};
  simulation.context.calendar.firstRollout = (change) => shifted.changes[change].first;
  simulation.begin("shifted", 0);
  simulation.advance(start + LENGTH);
  const { columns } = taskRowsForTable([simulation.takeTimeline()], TIMELINE_TABLE);
  return Array.from(
    columns.event,
    (event, row) => `${columns.time_s[row] - start} ${TIMELINE_EVENTS[event]} ${columns.part[row]}`,
  );
}

const scenarios = CURRENT_SCENARIOS.flatMap((file) =>
  parseVariants(readFileSync(`scenarios/${file}`, "utf8"), `scenarios/${file}`).map((resolved) => [
    `${file} ${resolved.variant ?? ""}`,
    resolved,
  ]),
);

test.each(scenarios)("%s has the same events before and after time 0", (_, resolved) => {
  const model = withFailures(compile(resolved), 30);
  const [before, after] = [eventsFrom(-SHIFT, model), eventsFrom(SHIFT, model)];
  const first = after.findIndex((event, i) => event !== before[i]);
  expect(before.slice(first, first + 3)).toEqual(after.slice(first, first + 3));
  expect(before.length).toBe(after.length);
});
