/** Tests that time without monitoring samples is excluded from a backtest. */
import { expect, test } from "vitest";
import { mapOutageLogToModel } from "../../../../src/analysis/backtest/observation.ts";
import { parseOutageLog } from "../../../../src/scenario/logs/read.ts";
import { outagesAsLogged } from "../../../../src/scenario/logs/statistics.ts";
import { UNCERTAIN_RANGE_COVERAGE } from "../../../../src/scenario/uncertainty/range.ts";
import { poissonRateInterval } from "../../../../src/statistics/rate.ts";
import { HOUR } from "../../../../src/text/units.ts";
import { MARCH, range } from "../../scenario/logs/prometheus.ts";
import { modelOf, plainSite, runBacktest } from "./logs.ts";

const model = modelOf(plainSite("1y"));
const text = range({ "esx-01": "11100.....0111011111", "esx-02": "11111.....11..111111" }, HOUR);

test("the exposure is the number of up samples times the step", () => {
  const { subjects, figure, notes } = runBacktest(model, text, { histories: 20 });
  expect([figure("hosts", "count").had, figure("hosts", "total").had]).toEqual([2, 3 * HOUR]);
  expect(subjects[0].mtbf.lower * poissonRateInterval(2, 1, UNCERTAIN_RANGE_COVERAGE).upper).toBeCloseTo(
    24 * HOUR,
  );
  expect(notes.join()).toMatch(/No series has samples for 5 h/);
});

test("simulated outages are hidden and cut short by the gaps of the log", () => {
  const { view } = mapOutageLogToModel(model, parseOutageLog(text, { namedBy: "command" }), {
    names: {},
    shortest: 60,
  });
  const [, part] = view.parts.keys();
  const spans = [
    [3, 8],
    [8, 11],
    [12, 13],
    [14, 15],
    [16, 18],
  ].map(([start, end]) => ({ part, start: start * HOUR, end: end * HOUR, cause: "" }));
  expect(outagesAsLogged(spans, view)[0].map(({ start, end }) => [start / HOUR, end / HOUR])).toEqual([
    [3, 5],
    [16, 18],
  ]);
});

test("a period that lies within a gap is rejected", () => {
  const period = { from: MARCH + 6 * HOUR, until: MARCH + 9 * HOUR };
  expect(() => runBacktest(model, text, period)).toThrow(/no component .* has an up sample/);
});
