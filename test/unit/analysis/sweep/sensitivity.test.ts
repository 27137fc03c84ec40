import { expect, test } from "vitest";
import { sensitivityOf } from "../../../../src/analysis/sweep/conclusions/sensitivity.ts";
import {
  createDesignMatrix,
  type DesignGenerationMethod,
  type DesignMatrix,
} from "../../../../src/analysis/sweep/designs/design.ts";
import { sweepRandom } from "../../../../src/analysis/sweep/designs/random.ts";
import { quantityOf, type SweepParameter } from "../../../../src/analysis/sweep/parameters/parameter.ts";
import {
  DesignAccumulator,
  type SweepDesignResult,
} from "../../../../src/analysis/sweep/simulation/design-accumulator.ts";
import { runReplicationTask } from "../../../../workers/task.ts";
import { StubSimulator, YEAR } from "../../../support/simulator.ts";

const parameters: SweepParameter[] = ["a", "b"].map((name) => ({
  name,
  paths: [name],
  values: [1, 2, 3].map((raw) => ({ text: `${raw}`, raw: [raw], quantity: quantityOf(raw) })),
}));

const MODEL = { services: [{}], instances: 0, causes: [], warmUp: 0, horizon: YEAR };

/**
 * Returns a result for each point of a design. Yearly downtime in seconds is 1000 a + 100 b (5000 at the
 * baseline), plus the replication number.
 */
function resultsOf({ points }: DesignMatrix, replications: (point: number) => number): SweepDesignResult[] {
  return points.map(([a, b], point) => {
    const downtime =
      a === undefined && b === undefined
        ? 5000
        : 1000 * (a?.quantity?.value ?? 4) + 100 * (b?.quantity?.value ?? 10);
    const simulator = new StubSimulator((replication) => [{ duration: downtime + replication, cause: 0 }]);
    const record = new DesignAccumulator({
      watched: [{ name: "api", index: 0, objective: Number.NaN }],
      model: MODEL,
    });
    const result = runReplicationTask(() => simulator, { seed: "1", from: 0, to: replications(point) });
    if (!result.ok) throw new Error(result.message);
    record.add(result.value.batches);
    return record.result(0.95);
  });
}

function measure(plan: DesignGenerationMethod, replications: (point: number) => number, asked = 40) {
  const design = createDesignMatrix(plan, parameters, sweepRandom("1", "design"));
  const points = resultsOf(design, replications);
  const isComplete = points.map((point) => point.replications === asked);
  const found = sensitivityOf(
    "api",
    design,
    parameters,
    points,
    isComplete,
    0.95,
    sweepRandom("1", "bootstrap"),
  );
  return { design, found };
}

test("a grid gives each parameter's share of the variance", () => {
  const { found } = measure({ kind: "grid" }, () => 40);
  expect(found.map(({ parameter, measure }) => [parameter, measure])).toEqual([
    ["a", "main_effect"],
    ["b", "main_effect"],
  ]);
  expect(found[0].estimate).toBeCloseTo(100 / 101, 8);
  expect(found[1].estimate).toBeCloseTo(1 / 101, 8);
});

test("a one-at-a-time sweep gives the effect of each value, for complete points only", () => {
  const effectsOf = ({ found }: ReturnType<typeof measure>) =>
    found.map(({ parameter, value, estimate }) => [parameter, value, Math.round(estimate)]);
  const allEffects = [
    ["a", "1", -3000],
    ["a", "2", -2000],
    ["a", "3", -1000],
    ["b", "1", -900],
    ["b", "2", -800],
    ["b", "3", -700],
  ];
  expect(effectsOf(measure({ kind: "one-at-a-time" }, () => 40))).toEqual(allEffects);
  // The first point is the baseline, and the third sets a to 2.
  expect(effectsOf(measure({ kind: "one-at-a-time" }, (point) => (point === 2 ? 39 : 40)))).toEqual(
    allEffects.toSpliced(1, 1),
  );
  expect(effectsOf(measure({ kind: "one-at-a-time" }, (point) => (point === 0 ? 39 : 40)))).toEqual([]);
});

test("Morris effects are scaled to the parameter's range, and Sobol total indices match the variance shares", () => {
  const effect = (steps: number) => (3 * steps) / 2;
  const morris = measure({ kind: "morris", size: 12 }, () => 40).found;
  const estimateOf = (name: string, parameter: string) =>
    morris.find((row) => row.measure === name && row.parameter === parameter)?.estimate ?? Number.NaN;
  // The inner two of the four levels map to the same value, so a step of two thirds changes a parameter from
  // 1 to 2 or from 2 to 3. A change by 2 is only an upper bound and never occurs.
  for (const [parameter, size] of [
    ["a", 1000],
    ["b", 100],
  ] as const) {
    expect(estimateOf("mu_star", parameter)).toBeGreaterThanOrEqual(effect(1) * size - 1e-6);
    expect(estimateOf("mu_star", parameter)).toBeLessThanOrEqual(effect(2) * size + 1e-6);
  }
  const sobol = measure({ kind: "sobol", size: 60 }, () => 40).found;
  const total = sobol.filter((row) => row.measure === "ST").map(({ estimate }) => estimate);
  expect(Math.abs(total[0] - 100 / 101)).toBeLessThan(0.3);
  expect(total[1]).toBeLessThan(0.05);
});

test("an interrupted Morris sweep uses only complete trajectories, and needs at least two", () => {
  const plan = { kind: "morris", size: 6 } as const;
  const { design, found: uninterrupted } = measure(plan, () => 40);
  const pointsOfTrajectory = (row: number) => new Set(design.rows.slice(3 * row, 3 * row + 3));
  const last = design.points.length - 1;
  const { found } = measure(plan, (point) => (point === last ? 20 : 40));
  const whole = [0, 1, 2, 3, 4, 5].filter((row) => !pointsOfTrajectory(row).has(last));
  expect(whole.length).toBeGreaterThanOrEqual(2);
  // Points outside the complete trajectories do not affect the result.
  const used = new Set(whole.flatMap((row) => [...pointsOfTrajectory(row)]));
  expect(measure(plan, (point) => (used.has(point) ? 40 : 11)).found).toEqual(found);
  expect(found).not.toEqual(uninterrupted);
  const few = new Set([...pointsOfTrajectory(0)]);
  const alone = measure(plan, (point) => (few.has(point) ? 40 : 20));
  const complete = [0, 1, 2, 3, 4, 5].filter((row) =>
    [...pointsOfTrajectory(row)].every((point) => few.has(point)),
  );
  expect(alone.found.length).toBe(complete.length < 2 ? 0 : 6);
});

test("reports no sensitivity for fewer than ten replications, an unfinished grid or a Latin hypercube", () => {
  expect(measure({ kind: "grid" }, () => 9, 9).found).toEqual([]);
  expect(measure({ kind: "grid" }, (point) => (point === 4 ? 39 : 40)).found).toEqual([]);
  expect(measure({ kind: "latin", size: 5 }, () => 40).found).toEqual([]);
  expect(measure({ kind: "grid" }, () => 10, 10).found.length).toBe(2);
});
