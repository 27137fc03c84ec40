/** Checks that a burst of nested branches neither ends the importance sampling of a year, nor biases it. */
import { expect, test } from "vitest";
import { STATE_COPY_COST_IN_EVENTS } from "../../../src/engine/rare-events/branching/branch-plan.ts";
import { BranchingSimulation } from "../../../src/engine/rare-events/branching/branching-simulation.ts";
import { cellsPerLevel } from "../../../src/engine/rare-events/branching/cells.ts";
import { FIRST_FAILURE_STRATUM } from "../../../src/engine/rare-events/branching/strata.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { DAY, YEAR } from "../../../src/text/units.ts";
import { expectMean } from "../closed-forms/expect-exact.ts";

const SCENARIO = `
domains:
  room: {failures: {from: none, fire: {mtbf: 10y, repair: 1h}}}
  rack: {failures: {from: none, flood: {mtbf: 1000y, repair: 30d}}}
clusters:
  prod:
    platform: plain
    hosts:
      used: {count: 1, in: room, failures: none}
      idle: {count: 12, in: rack, failures: {from: none, crash: {mtbf: 10000y, repair: 30d}}}
services: {app: {needs: used}, other: {needs: 1 of idle}}`;

/** The room's hour in ten years is all the downtime of app. */
const EXACT = 360;

test("after a burst, the nominal path branches until the horizon, and the estimate holds", () => {
  const model = compile(parseScenario(SCENARIO, "test.yaml"));
  const simulation = new BranchingSimulation(model);
  const classes = simulation.classes.map(({ name }) => name);
  expect(classes).toEqual(["room fire", "rack flood", "prod host crash"]);
  // A fire is forced each day and a flood each year. During a flood or a crash, all failures are forced
  // without measure.
  const frequencies = new Float64Array(cellsPerLevel({ classes: classes.length }));
  frequencies.set([1 / DAY, 1 / YEAR]);
  frequencies.fill(1e18, (FIRST_FAILURE_STRATUM + 1) * classes.length);
  const downtimes = Array.from({ length: 8 }, (_, replication) => {
    let [branches, last] = [0, 0];
    simulation.onBranch = ([{ time }]) => {
      branches++;
      last = time;
    };
    const events = simulation.run("1", replication, { classes, frequencies });
    simulation.take();
    expect(events + STATE_COPY_COST_IN_EVENTS * branches).toBeGreaterThan(200_000);
    expect(last).toBeGreaterThan(355 * DAY);
    return simulation.takePilotStatistics().totals[0];
  });
  expectMean(downtimes, EXACT);
});
