/** What the platform has to do in a year, from counts of whole histories, warm-up included. */
import { expect, test } from "vitest";
import { RunAccumulator } from "../../../../src/metrics/accumulators/run-accumulator.ts";
import { estimate } from "../../../../src/metrics/estimates/estimate.ts";
import { ColumnLog } from "../../../../src/tables/column-log.ts";
import { ACTIVITY } from "../../../../src/tables/tables.ts";
import { GivenSimulator, HOUR, NAMELESS, YEAR } from "../../../support/simulator.ts";

/** Two histories of two years, the first of them warm-up, in which five instances run. */
function platformOf(rows: readonly Partial<Record<(typeof ACTIVITY.columns)[number]["name"], number>>[]) {
  const record = new RunAccumulator({
    ...NAMELESS,
    services: [{ name: "api", objective: Number.NaN }],
    causes: [],
    instances: 5,
    warmUp: YEAR,
    horizon: 2 * YEAR,
  });
  const others = new GivenSimulator(() => []);
  const activity = new ColumnLog(ACTIVITY);
  rows.forEach((cells, replication) => {
    others.run("", replication);
    const row = activity.add();
    for (const [name, value] of Object.entries({ replication, ...cells }))
      activity.columns[name as "events"][row] = value;
  });
  record.add([...others.take().filter(({ table }) => table !== ACTIVITY.name), activity.take()]);
  return estimate(record, 0.95).platform;
}

test("counts and hours are those of a year, of all instances; unmet demand is a share of all", () => {
  const platform = platformOf([
    { restarts: 6, stranded_instance_s: 30 * HOUR, unmet_cpu_core_s: 10, demanded_cpu_core_s: 100 },
    { restarts: 2, stranded_instance_s: 10 * HOUR, unmet_cpu_core_s: 20, demanded_cpu_core_s: 500 },
  ]);
  // 8 restarts and 40 h in four years.
  expect(platform.restarts_per_year?.estimate).toBeCloseTo(2, 12);
  expect(platform.stranded_instance_hours_per_year?.estimate).toBeCloseTo(10, 9);
  expect(platform.unmet_cpu_share?.estimate).toBeCloseTo(30 / 600, 12);
});
