/** Tests how durations and their distributions are parsed, and the errors for invalid ones. */
import { expect, test } from "vitest";
import { fixed, mean } from "../../../src/kernel/distributions.ts";
import { ConfigNode, ReadContext } from "../../../src/scenario/schema/config-node.ts";
import { durationDistribution } from "../../../src/scenario/schema/time.ts";

const HOUR = 3600;

function read(written: unknown) {
  const reading = new ReadContext();
  const value = new ConfigNode(reading, ["t"], written).read(durationDistribution);
  return { value, messages: reading.diagnostics.map(({ message }) => message) };
}

test.each([
  ["15m", 900],
  ["10m..20m", 900],
  [{ median: "1h", p95: "1h" }, HOUR],
  [{ mean: "24h", p95: "3d" }, 24 * HOUR],
  [{ "80%": "5m..15m", "20%": "12h" }, 0.8 * 600 + 0.2 * 12 * HOUR],
  [{ "50%": "4m", rest: "up to 5h" }, 0.5 * 240 + 0.5 * 2.5 * HOUR],
  ["up to 1h30m", 0.75 * HOUR],
  [{ hazard: [{ mtbf: "4 per day" }] }, 6 * HOUR],
  [{ exponential: "10h" }, 10 * HOUR],
  [{ weibull: { shape: 3, mean: "40d" } }, 40 * 24 * HOUR],
  [{ gamma: { shape: 2, mean: "3h" } }, 3 * HOUR],
  [{ empirical: ["1h", "2h", "9h"] }, 4 * HOUR],
])("%j is a distribution with the expected mean", (written, expected) => {
  const { value, messages } = read(written);
  expect(messages).toEqual([]);
  expect(mean(value) / expected).toBeCloseTo(1, 6);
});

test("a single duration is a fixed time", () => {
  expect(read("30s").value).toEqual(fixed(30));
});

test.each([
  [{ median: "2h", p95: "1h" }, "below the median"],
  [{ "80%": "5m", "10%": "12h" }, "add up to 90%"],
  [{ "80%": "5m", "20%": "12h", rest: "1h" }, "add up to 100%"],
  ["20m..10m", "20m is longer than 10m"],
  [600, "600 has no unit; did you mean 600s?"],
  [{ lognormal: "1h" }, "is not a duration or distribution; write 4h, 10m..15m"],
])("%j is rejected", (written, message) => {
  expect(read(written).messages.join("; ")).toContain(message);
});
