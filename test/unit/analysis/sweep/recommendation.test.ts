import { expect, test } from "vitest";
import { foldedInto } from "../../../../src/analysis/study/differences/design-samples.ts";
import { recommendDesigns } from "../../../../src/analysis/sweep/conclusions/recommendation.ts";
import { conditionsOf } from "../../../../src/analysis/sweep/parameters/conditions.ts";
import { shortestDistinctPathNames } from "../../../../src/analysis/sweep/parameters/names.ts";

const [MTBF, COUNT, COST] = ["failures.outage.mtbf", "count", "cost"].map((key) => `domains.room.${key}`);

// A design is written as one letter for each value, followed by its cost.
test.each([
  ["a rate", [[COUNT], [MTBF]], "ax1 ay1 bx2 by2", false, [1]],
  ["a constant rate", [[COUNT], [MTBF]], "ax1 bx2", false, []],
  ["a repair time", [["domains.room.failures.outage.repair"]], "x1 y1", false, []],
  ["a rate that is linked to a price", [[MTBF, COST]], "x1 y2", false, []],
  ["a rate that is linked to costly rooms", [[MTBF, COUNT]], "x1 y2", false, []],
  ["a rate beside a price in a table", [[MTBF], [COST]], "xp1 yq2", true, []],
  ["a rate that each priced row repeats", [[COUNT], [COST], [MTBF]], "apx1 apy1 bqx2 bqy2", true, [2]],
  ["a price alone", [[COST]], "p1 q2", false, [0]],
  ["a price of downtime", [["services.api.downtime"]], "p1 q1", false, [0]],
  ["an SLO", [["services.api.objective"]], "p1 q1", false, [0]],
])("the conditions with %s", (_, paths, rows, isTable, conditions) => {
  const designs = rows.split(" ").map((row) => ({ values: [...row.slice(0, -1)], cost: Number(row.at(-1)) }));
  expect(
    conditionsOf(
      paths.map((each) => ({ paths: each })),
      designs,
      isTable,
    ),
  ).toEqual(conditions);
});

/** Totals within 1 of each other tie. */
function recommended(rows, { overloaded = [], kind = "grid" } = {}) {
  return recommendDesigns({
    parameters: [COUNT, MTBF].map((name) => ({ name, paths: [name] })),
    kind,
    services: ["api"],
    overloaded: new Set(overloaded),
    designs: rows.map(([count, mtbf, total, verdict = "met"], number) => ({
      number,
      values: [String(count), mtbf],
      cost: count,
      totalCost: total && { estimate: total, lower: total - 0.5, upper: total + 0.5 },
      services: ["met", verdict].map((each, i) => ({
        name: ["api", "db"][i],
        verdict: each,
        downtime: { estimate: 1 / count },
      })),
    })),
    evidence: { differenceOf: () => undefined },
  });
}

test("a design that misses, is undecided, is overloaded or has no price is not recommended", () => {
  const rows = [
    [1, "1y", 10, "missed"],
    [2, "1y", 20, "undecided"],
    [3, "1y", 30],
    [4, "1y"],
    [5, "1y", 60],
    [6, "1y", 50],
    [7, "1y", 70, "undecided"],
  ];
  expect(recommended(rows, { overloaded: [2] }).cases).toMatchObject([{ best: 5, tied: [], undecided: [1] }]);
});

test("without a price of downtime, the cheapest design wins", () => {
  expect(
    recommended([
      [3, "1y"],
      [2, "1y"],
    ]),
  ).toMatchObject({ criterion: "cost", cases: [{ best: 1 }] });
});

test.each([
  [[10, 90, 60], [{ between: ["9y", "30y"], tied_at: [] }]],
  [[10, 90, 40], [{ between: ["3y", "9y"], tied_at: [] }]],
  [[10, 90, 49.5], [{ between: ["3y", "30y"], tied_at: ["9y"] }]],
  [[50.5, 50.5, 49.5], []],
])("totals of %j against 50 change the choice at %j", (totals, changes) => {
  const rows = ["30y", "3y", "9y"].flatMap((mtbf, i) => [
    [2, mtbf, totals[i]],
    [3, mtbf, 50],
  ]);
  expect(recommended(rows).changes).toMatchObject(changes);
  expect(recommended(rows, { kind: "latin" }).cases).toEqual([]);
});

test("batches keep the mean of all replications, and equal values stay equal", () => {
  expect([...foldedInto(2, Float64Array.of(1, 2, 3, 10))]).toEqual([2, 6]);
  expect([...foldedInto(2, Float64Array.of(3, 3, 3))]).toEqual([3, 3]);
  expect([...foldedInto(2, Float64Array.of(0, 0, 9))]).toEqual([5, 1]);
});

test("the label of a failure rate names what fails", () => {
  const paths = [MTBF, ...["a", "b"].map((name) => `clusters.${name}.hosts.h.failures.crash.afr`)];
  expect(shortestDistinctPathNames(paths)).toEqual([
    "room.outage.mtbf",
    "a.hosts.h.crash.afr",
    "b.hosts.h.crash.afr",
  ]);
});
