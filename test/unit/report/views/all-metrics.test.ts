import { describe, expect, test } from "vitest";
import { RunAccumulator } from "../../../../src/metrics/accumulators/run-accumulator.ts";
import { estimateRun } from "../../../../src/metrics/estimates/estimate.ts";
import { renderBlocksForTerminal } from "../../../../src/report/document/terminal.ts";
import { NO_COLORS } from "../../../../src/report/terminal/standard.ts";
import { allMetricsSection } from "../../../../src/report/views/run/all-metrics.ts";
import { HOUR, STUB_MODEL, StubSimulator, YEAR } from "../../../support/simulator.ts";

/**
 * Renders the metrics of a service whose downtime in each replication is given by `hours`, and returns the
 * lines.
 */
function section(hours: readonly number[], objective: number, { width = 80, horizon = YEAR } = {}): string[] {
  const outagesOf = (replication: number) =>
    hours[replication] === 0 ? [] : [{ duration: hours[replication] * HOUR, cause: 0 }];
  const simulator = new StubSimulator(outagesOf, 1, horizon);
  hours.forEach((_, replication) => {
    simulator.run("s", replication);
  });
  const services = [{ name: "api", objective }];
  const record = new RunAccumulator({
    services,
    causes: ["power"],
    ...STUB_MODEL,
    instances: 0,
    warmUp: 0,
    horizon,
  });
  record.add(simulator.take());
  const result = { ...estimateRun(record, 0.95), run: { confidence: 0.95, method: { kind: "fixed" } } };
  return renderBlocksForTerminal(allMetricsSection(result), { colors: NO_COLORS, width }).split("\n");
}

const row = (lines: readonly string[], label: string) =>
  lines.map((line) => line.trim().split(/ {2,}/)).find(([first]) => first === label)?.[1];

/**
 * The downtime in hours of 200 years: 160 have no outage, 30 have one of 2 h and 10 one of 20 h. The mean is
 * 1.3 h.
 */
const years = Array.from({ length: 200 }, (_, i) => (i % 20 === 0 ? 20 : i % 20 < 4 ? 2 : 0));

describe("the metrics of a service with an SLO", () => {
  test("include yearly statistics, and what remains of the 8.76 h that 99.9 % allows", () => {
    const lines = section(years, 0.999);
    expect(row(lines, "p90 downtime per year")).toBe("2 h");
    expect(row(lines, "share of years meeting the SLO")).toBe("95 % (91 … 97 %)");
    expect(row(lines, "error budget per year")).toBe("8 h 46 min");
    expect(row(lines, "error budget remaining per year")).toMatch(/^7\.5 h /);
    expect(row(lines, "share of error budget remaining")).toMatch(/^85 % /);
    expect(row(lines, "replications needed for a verdict")).toBeUndefined();
  });

  test("show an exceeded error budget as negative", () => {
    // The mean downtime is 1.3 h, and the budget is 5.3 min.
    const lines = section(years, 0.99999);
    expect(row(lines, "error budget remaining per year")).toMatch(/^−70 min /);
    expect(row(lines, "share of error budget remaining")).toMatch(/^−1,400 % /);
  });

  test("estimate the replications that an undecided SLO needs", () => {
    const label = "replications needed for a verdict";
    expect(row(section(years, 1 - 1.2 / 8760), label)).toMatch(/^about [\d,]+00$/);
    expect(row(section(new Array(200).fill(0), 1), label)).toBe("too close to decide");
  });

  test("do not call a replication of 90 days a year", () => {
    // 99.5 % of 90 days allows 10.8 h.
    const lines = section(years, 0.995, { horizon: 90 * 24 * HOUR, width: 110 });
    expect(row(lines, "share of periods (90 days) meeting the SLO")).toMatch(/^95 % /);
    expect(row(lines, "p90 downtime per year")).toBeUndefined();
  });

  test.each([60, 80, 110])("fit %d columns", (width) => {
    const lines = section(years, 1 - 1.2 / 8760, { width, horizon: 90 * 24 * HOUR });
    expect(Math.max(...lines.map((line) => line.length))).toBeLessThanOrEqual(width);
    expect(lines.join("\n")).not.toMatch(/NaN|…$/m);
  });
});
