/** Branches are copies: the ordinary history goes on as if there were none, and the same branches leave it every time. */
import { describe, expect, test } from "vitest";
import { BranchingSimulation } from "../../../src/engine/rare-events/branching-simulation.ts";
import { compile } from "../../../src/scenario/compile/compile.ts";
import { loadScenario } from "../../../src/scenario/index.ts";
import { rowsOf, simulate } from "../../support/simulate.ts";

const model = compile(loadScenario("scenarios/harvester-three-nodes.yaml"));

/** Replications in this order by one simulation; rows of the last. */
function last(...replications: number[]): ReturnType<typeof rowsOf> {
  const simulation = new BranchingSimulation(model, { migrations: true });
  for (const replication of replications) {
    simulation.take();
    simulation.run("test", replication);
  }
  return rowsOf(simulation);
}

const alone = last(0);

describe("what happens in the ordinary history", () => {
  const plain = simulate(model, 1);

  test.each(["activity", "violations", "migrations"] as const)("%s", (table) => {
    // Incidents are numbered through all branches, whose events are counted.
    const { events: _, incident: _incident, ...columns } = { events: 0, incident: 0, ...plain[table] };
    expect(alone[table]).toMatchObject(columns);
  });

  test("is not nothing", () => {
    expect(plain.migrations.start_s.length).toBeGreaterThan(0);
    expect(alone.outages.branch.some((branch) => branch >= 0)).toBe(true);
  });
});

test("a replication is the same whatever was simulated before", () => {
  expect(last(2, 1, 0)).toEqual(alone);
});
