/**
 * Checks that branches are copies: the nominal path continues as if there were none, and a replication always
 * spawns the same branches.
 */
import { describe, expect, test } from "vitest";
import { BranchingSimulation } from "../../../src/engine/rare-events/branching/branching-simulation.ts";
import { compile } from "../../../src/scenario/compile/compile.ts";
import { loadScenario } from "../../../src/scenario/index.ts";
import { nominalColumnsOf } from "../../support/nominal-columns.ts";
import { rowsOf, simulate } from "../../support/simulate.ts";

const model = compile(loadScenario("scenarios/harvester-three-nodes.yaml"));

/** Runs `replications` in order on one simulation, and returns the rows of the last. */
function last(...replications: number[]): ReturnType<typeof rowsOf> {
  const simulation = new BranchingSimulation(model, { migrations: true });
  for (const replication of replications) {
    simulation.take();
    simulation.run("test", replication);
  }
  return rowsOf(simulation);
}

const alone = last(0);

describe("the nominal path", () => {
  const plain = simulate(model, 1, { hostOrder: "random" });

  test.each(["activity", "violations", "migrations"] as const)(
    "has the same %s table as a replication without branches",
    (table) => {
      expect(alone[table]).toMatchObject(nominalColumnsOf(plain[table]));
    },
  );

  test("has migrations and spawns branches with outages, so the comparison is not vacuous", () => {
    expect(plain.migrations.start_s.length).toBeGreaterThan(0);
    expect(alone.outages.branch.some((branch) => branch >= 0)).toBe(true);
  });
});

test("a replication is the same whatever was simulated before", () => {
  expect(last(2, 1, 0)).toEqual(alone);
});
