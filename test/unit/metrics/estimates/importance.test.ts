/** Checks the confidence intervals of importance measures against numerical derivatives. */
import { expect, test } from "vitest";
import { RunAccumulator } from "../../../../src/metrics/accumulators/run-accumulator.ts";
import { componentImportanceRows } from "../../../../src/metrics/estimates/importance.ts";
import { studentQuantile } from "../../../../src/statistics/distributions.ts";
import { TableRowCollector } from "../../../../src/tables/column-log.ts";
import { FAILED_COMPONENTS_TABLE } from "../../../../src/tables/tables.ts";
import { STUB_MODEL, StubSimulator, YEAR } from "../../../support/simulator.ts";

/**
 * One row per replication, in seconds: the downtime, the time for which the component was failed, and its
 * critical, direct and contributing downtime.
 */
const ROWS = [
  [5000, 7000, 3000, 2000, 4500],
  [1000, 2500, 900, 400, 1000],
  [8000, 3000, 2000, 1900, 2600],
  [300, 9000, 100, 50, 250],
  [2600, 4000, 2600, 700, 2600],
];

test("the interval of risk achievement worth matches the delta method applied to its logarithm", () => {
  const record = new RunAccumulator({
    ...STUB_MODEL,
    services: [{ name: "api", objective: Number.NaN }],
    causes: ["fault"],
    parts: ["disk"],
    instances: 1,
    warmUp: 0,
    horizon: YEAR,
  });
  const simulator = new StubSimulator((replication) => [{ duration: ROWS[replication][0], cause: 0 }]);
  const parts = new TableRowCollector(FAILED_COMPONENTS_TABLE);
  ROWS.forEach(([, failed_s, critical_s, direct_s, contributing_s], replication) => {
    simulator.run("", replication);
    for (const cells of [{ service: -1 }, { service: 0, critical_s, direct_s, contributing_s }]) {
      const row = parts.add();
      for (const [name, value] of Object.entries({ replication, part: 0, failed_s, ...cells }))
        parts.columns[name as "failed_s"][row] = value;
    }
  });
  record.add([
    ...simulator.take().filter(({ table }) => table !== FAILED_COMPONENTS_TABLE.name),
    parts.take(),
  ]);
  const [row] = componentImportanceRows(0, record, 0.95);

  const n = ROWS.length;
  const totals = ROWS[0].map((_, column) => ROWS.reduce((sum, cells) => sum + cells[column], 0));
  const worth = ([down, failed, critical, direct]: readonly number[]) =>
    1 - critical / down + ((n * YEAR) / down) * (direct / failed);
  const logarithm = (cells: readonly number[], step: number) =>
    Math.log(worth(totals.map((total, column) => total + step * cells[column])));
  const slopes = ROWS.map((cells) => (logarithm(cells, 1e-4) - logarithm(cells, -1e-4)) / 2e-4);
  const meanSlope = slopes.reduce((sum, slope) => sum + slope, 0) / n;
  const squares = slopes.reduce((sum, slope) => sum + (slope - meanSlope) ** 2, 0);
  const halfWidth = studentQuantile(0.975, n - 1) * Math.sqrt((squares * n) / (n - 1));
  expect(row.risk_achievement_worth).toBeCloseTo(worth(totals), 9);
  expect(Math.log(row.risk_achievement_worth_upper / row.risk_achievement_worth)).toBeCloseTo(halfWidth, 6);
  expect(Math.log(row.risk_achievement_worth / row.risk_achievement_worth_lower)).toBeCloseTo(halfWidth, 6);
});
