/** Tests that time without monitoring samples is excluded from a fit. All times are in hours. */
import { expect, test } from "vitest";
import { fitInputFromOutageLog, type ObservedFleet } from "../../../../src/analysis/fit/outages.ts";
import { parseOutageLog } from "../../../../src/scenario/logs/read.ts";
import { HOUR } from "../../../../src/text/units.ts";
import { MARCH, range } from "../../scenario/logs/prometheus.ts";

function read(instances: Record<string, string>, fleet: ObservedFleet = {}) {
  const { observed, notes } = fitInputFromOutageLog(
    parseOutageLog(range(instances, HOUR), { namedBy: "command" }),
    fleet,
  );
  const [lifetime, repair] = observed.map(({ ended, censored }) =>
    [ended, censored].map((times) => times.map((time) => time / HOUR)),
  );
  return { lifetime, repair, notes: notes.join("\n") };
}

test.each([
  ["between up samples", "111....1101", [[2], [3, 1]], [[1], []]],
  ["after a failure", "11100...1111", [[3], [4]], [[], [2]]],
  ["before a repair", "111...001111", [[], [3, 4]], [[], []]],
  ["within an outage", "1110...0011", [[3], [2]], [[], [1]]],
])("a gap %s censors the time in progress", (_, samples, lifetime, repair) => {
  expect(read({ a: samples })).toMatchObject({ lifetime, repair });
});

test("an outage at the end of a series that stops early is censored", () => {
  expect(read({ a: "1100", b: "11111111" }).repair).toEqual([[], [2]]);
});

test("notes give the time that all series lack and the time that single hosts lack", () => {
  const { lifetime, notes } = read({ a: "111...111111", b: "111...1..111" });
  expect(lifetime).toEqual([[], [3, 6, 3, 1, 3]]);
  expect(notes).toMatch(/No series has samples for 3 h .* taken Prometheus down with it/);
  expect(notes).toMatch(/1 component has no samples for a total of 2 h/);
});

test("a gap in one series of a host is covered by its other series", () => {
  const { lifetime, notes } = read({ "a:1": "11...111", "a:2": "111111.." });
  expect(lifetime).toEqual([[], [8]]);
  expect(notes).not.toMatch(/unobserved/);
});

test("components added by --population are unobserved during gaps too", () => {
  expect(read({ a: "111....11" }, { population: 2 }).lifetime).toEqual([[], [3, 2, 3, 2]]);
});

test("--from and --until cut the observed periods, and downtime at the start is not uptime", () => {
  const bounds = { from: MARCH + 2 * HOUR, until: MARCH + 11 * HOUR };
  expect(read({ a: "1000111..111111" }, bounds)).toMatchObject({ lifetime: [[], [3, 2]], repair: [[], []] });
});

test("notes name an outage without a known start, and a period that extends beyond the samples", () => {
  const { lifetime, notes } = read({ a: "00111" }, { until: MARCH + 9 * HOUR });
  expect(lifetime).toEqual([[], [3]]);
  expect(notes).toMatch(/extends 4 h beyond the samples.*\n1 outage was already in progress/);
});
