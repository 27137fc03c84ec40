/** Tests the minimal cut sets derived from outages and the failures that contributed to them. */
import { expect, test } from "vitest";
import { CutSetAccumulator } from "../../../../src/metrics/accumulators/cut-sets.ts";
import { TableRowCollector } from "../../../../src/tables/column-log.ts";
import { CAUSAL_CHAINS_TABLE } from "../../../../src/tables/tables.ts";

/**
 * Returns the minimal cut sets of `outages`, each given as a duration in hours and the components that
 * failed. Every failure has cause 0.
 */
function setsOf(outages: readonly (readonly [hours: number, parts: readonly number[]])[]) {
  const sets = new CutSetAccumulator();
  for (const [hours, parts] of outages) {
    const log = new TableRowCollector(CAUSAL_CHAINS_TABLE);
    for (const [incident, failed] of parts.entries()) {
      for (const [step, part] of [failed, 100].entries()) {
        const row = log.add();
        log.columns.incident[row] = incident;
        log.columns.step[row] = step;
        log.columns.part[row] = part;
        log.columns.cause[row] = 0;
      }
    }
    sets.addOutage(hours, log.columns, 0, log.length);
  }
  return sets.minimal().map(({ failures, outages: count, downtime }) => ({
    parts: failures.map(({ part }) => part),
    outages: count,
    downtime,
  }));
}

test("merges sets that differ only in order", () => {
  expect(
    setsOf([
      [1, [3, 7]],
      [2, [7, 3]],
    ]),
  ).toEqual([{ parts: [3, 7], outages: 2, downtime: 3 }]);
});

test("counts a superset with its subset, even if the superset was seen first", () => {
  expect(
    setsOf([
      [5, [1, 2, 3]],
      [1, [2]],
      [4, [1, 3]],
      [2, [3, 4]],
    ]),
  ).toEqual([
    { parts: [2], outages: 2, downtime: 6 },
    { parts: [1, 3], outages: 1, downtime: 4 },
    { parts: [3, 4], outages: 1, downtime: 2 },
  ]);
});

test("counts several incidents with the same component and cause as one failure", () => {
  expect(setsOf([[1, [5, 5, 6]]])).toEqual([{ parts: [5, 6], outages: 1, downtime: 1 }]);
});

test("keeps a large set unchanged", () => {
  const many = Array.from({ length: 14 }, (_, part) => part);
  expect(setsOf([[1, many]])[0].parts).toEqual(many);
});
