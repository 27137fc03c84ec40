import { describe, expect, test } from "vitest";
import { designsToPilot, SweepPilots } from "../../../../src/analysis/sweep/pilots.ts";
import { initialBranchPlan, scaleBranchPlan } from "../../../../src/engine/rare-events/branch-plan.ts";
import { forcibleFailureClasses } from "../../../../src/engine/rare-events/source-classes.ts";
import { modelFor } from "../../../support/simulate.ts";

const piloted = (structures, plan = { kind: "grid" }) =>
  designsToPilot({ structures, design: { plan } }, [...structures.keys()]);

describe("the designs with a pilot", () => {
  test("are the first, the middle and the last, and the first of each other structure", () => {
    expect(piloted([..."abbacca"])).toEqual([0, 3, 6, 1, 4]);
  });

  test.each([
    [{ kind: "grid" }, 103],
    [{ kind: "latin", size: 500 }, 12],
  ])("are limited in a sweep with the plan %j", (plan, count) => {
    expect(
      new Set(
        piloted(
          Array.from({ length: 500 }, (_, i) => `${i}`),
          plan,
        ),
      ).size,
    ).toBe(count);
  });
});

const siteWith = (instances: string, needs: string) =>
  modelFor(
    `
clusters: {site: {platform: plain, hosts: {host: {count: 3, failures: {crash: {mtbf: 9y, mttr: 2h}}}}${instances}}}
services: {api: {needs: 2 of ${needs}}}
`,
    {},
  );

const model = siteWith(", instances: {vm: {count: 3}}", "vm");
const plan = initialBranchPlan(forcibleFailureClasses(model), model);
const effect = {
  service: "api",
  measure: "downtime",
  isInSector: false,
  failures: 1,
  harmfulShare: 1,
  seconds: 9,
};

describe("a design", () => {
  const pilots = new SweepPilots(
    [..."abcdabde"],
    new Map([
      [0, { plan: { ...plan, effects: [effect] } }],
      [1, { plan: scaleBranchPlan(plan, 2) }],
      [2, { plan: scaleBranchPlan(plan, 0.1), isNegligible: true }],
      [3, { plan, isUnprobed: true }],
    ]),
  );
  const points = [0, 1, 2, 3, 4, 5, 6, 7];

  test("has only the lasting effects of its own structure", () => {
    expect(points.filter((point) => pilots.planOf(point, model).effects !== undefined)).toEqual([0, 4]);
  });

  test("is unprobed if no design of its structure was probed, unless a repair restores its state", () => {
    expect(points.filter((point) => pilots.isUnprobed(point, model))).toEqual([3, 6, 7]);
    expect(pilots.isUnprobed(7, siteWith("", "host"))).toBe(false);
  });

  test("shares the highest frequencies, unless its own pilot found it negligible", () => {
    const factors = points.map((point) => pilots.planOf(point, model).frequencies[0] / plan.frequencies[0]);
    expect(factors).toEqual([2, 2, expect.closeTo(0.1), 2, 2, 2, 2, 2]);
  });
});

test("a design that was not timed is expected to take as long as the timed ones of its kind", () => {
  const choices = new Map([0, 1, 2, 3, 4].map((point) => [point, { plan, isNegligible: point >= 3 }]));
  const seconds = new Map([
    [0, 2],
    [1, 4],
    [3, 0.5],
  ]);
  expect(new SweepPilots([..."abcde"], choices, seconds).secondsPerReplication()).toBe(2 + 4 + 3 + 0.5 + 0.5);
  expect(new SweepPilots([..."abcde"], choices).secondsPerReplication()).toBeUndefined();
});
