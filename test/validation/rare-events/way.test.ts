/** A branch that is simulated again alone has the outages that it had among all others. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { BranchingSimulation } from "../../../src/engine/rare-events/branching-simulation.ts";
import { beginBranchReplay } from "../../../src/engine/rare-events/branch-path.ts";
import { rowsOf } from "../../../src/metrics/accumulators/columns.ts";
import { tuneBranches } from "../../../src/runner/pool/branches.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import type { ColumnBatch } from "../../../src/tables/table.ts";
import { OUTAGES } from "../../../src/tables/tables.ts";
import { cases } from "../../support/cases.ts";
import { LocalRunner } from "../../support/simulator.ts";

/** Numbers of outages and incidents are others, and so is what was under way before; an outage alone counts once. */
const OTHERS = ["outage", "incident", "weight"];

/** By branch: its outages, each as the text of its row, but for those that are cut off before the horizon. */
function outagesByBranch(batches: readonly ColumnBatch[], horizon: number): Map<number, string[]> {
  const { rows, columns } = rowsOf(batches, OUTAGES);
  const found = new Map<number, string[]>();
  for (let row = 0; row < rows; row++) {
    const end = columns.start_s[row] + columns.duration_s[row];
    if (columns.censored[row] === 1 && end < horizon - 1) continue;
    const values = Object.entries(columns).flatMap(([name, column]) =>
      OTHERS.includes(name) ? [] : `${name} ${column[row]}`,
    );
    const branch = columns.branch[row];
    found.set(branch, [...(found.get(branch) ?? []), values.join(", ")]);
  }
  return found;
}

/** Branches that are simulated again. */
const LOOKED_AT = 12;

test.each([["common-cause-beta", 2] as const, ["harvester-two-nodes", 1] as const].slice(0, cases(1)))(
  "%s: also of branches %i deep",
  async (name, deep) => {
    const file = `scenarios/${name}.yaml`;
    const model = compile(parseScenario(readFileSync(file, "utf8"), file));
    const simulation = new BranchingSimulation(model);
    const learned = await tuneBranches(new LocalRunner(() => simulation), model, "1");
    const plan = learned?.plan ?? expect.unreachable();
    simulation.run("1", 3, plan);
    const outages = outagesByBranch(simulation.take(), model.horizon);
    let deepest = 0;
    const branches = [...outages].filter(([number]) => number >= 0);
    const each = Math.floor(branches.length / LOOKED_AT);
    for (const [branch, own] of branches.filter((_, i) => i % each === 0)) {
      const way = simulation.findBranchPath(branch, "1", 3, plan);
      if (way === undefined) throw new Error(`no way into branch ${branch}`);
      deepest = Math.max(deepest, way.branchPoints.length);
      const alone = beginBranchReplay(model, "1", 3, way, {});
      alone.end(alone.advance(way.end));
      // What still goes on when something comes on top is for other branches to tell.
      expect(outagesByBranch(alone.take(), model.horizon).get(branch)).toEqual(own);
    }
    expect(deepest).toBeGreaterThanOrEqual(deep);
    expect(simulation.findBranchPath(1_000_000, "1", 3, plan)).toBeUndefined();
  },
);
