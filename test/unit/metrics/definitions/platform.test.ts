/**
 * Tests the platform's yearly activity, which is estimated from counts over whole replications, including the
 * warm-up.
 */
import { expect, test } from "vitest";
import { RunAccumulator } from "../../../../src/metrics/accumulators/run-accumulator.ts";
import { estimateRun } from "../../../../src/metrics/estimates/estimate.ts";
import { TableRowCollector } from "../../../../src/tables/column-log.ts";
import { ACTIVITY_TABLE } from "../../../../src/tables/tables.ts";
import { HOUR, STUB_MODEL, StubSimulator, YEAR } from "../../../support/simulator.ts";

/**
 * Returns the platform metrics for one replication per row. Each has five instances and lasts two years, of
 * which the first is warm-up.
 */
function platformOf(
  rows: readonly Partial<Record<(typeof ACTIVITY_TABLE.columns)[number]["name"], number>>[],
) {
  const record = new RunAccumulator({
    ...STUB_MODEL,
    services: [{ name: "api", objective: Number.NaN }],
    causes: [],
    instances: 5,
    warmUp: YEAR,
    horizon: 2 * YEAR,
  });
  const simulator = new StubSimulator(() => []);
  const activity = new TableRowCollector(ACTIVITY_TABLE);
  rows.forEach((cells, replication) => {
    simulator.run("", replication);
    const row = activity.add();
    for (const [name, value] of Object.entries({ replication, ...cells }))
      activity.columns[name as "events"][row] = value;
  });
  record.add([...simulator.take().filter(({ table }) => table !== ACTIVITY_TABLE.name), activity.take()]);
  return estimateRun(record, 0.95).platform;
}

test("reports restarts and stranded instance hours per year, and unmet CPU as a share of total demand", () => {
  const platform = platformOf([
    { restarts: 6, stranded_instance_s: 30 * HOUR, unmet_cpu_core_s: 10, demanded_cpu_core_s: 100 },
    { restarts: 2, stranded_instance_s: 10 * HOUR, unmet_cpu_core_s: 20, demanded_cpu_core_s: 500 },
  ]);
  // There are 8 restarts and 40 stranded hours in four years.
  expect(platform.restarts_per_year?.estimate).toBeCloseTo(2, 12);
  expect(platform.stranded_instance_hours_per_year?.estimate).toBeCloseTo(10, 9);
  expect(platform.unmet_cpu_share?.estimate).toBeCloseTo(30 / 600, 12);
});
