/** Tests how SLOs with windows, hours, exclusions and degraded time are read, and which are refused. */
import { expect, test } from "vitest";
import { slosOf } from "../../../src/metrics/definitions/service/thresholds.ts";
import type { Service } from "../../../src/model/services.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";

function serviceWith(objective: string, others = ""): Service {
  const text = `${others}\nclusters: {c: {platform: plain, hosts: {h: 1}}}\nservices: {s: {needs: h, objective: ${objective}}}`;
  return compile(parseScenario(text, "test.yaml")).services[0];
}

test.each([
  ["window: 30d", "99.9 % per calendar 30-day window"],
  ["window: 4w, rolling: true", "99.9 % per rolling 28-day window"],
  ["window: month, windows: 95%", "99.9 % in 95 % of calendar months"],
  ["window: quarter, years: 90%", "99.9 % in every calendar quarter in 90 % of years"],
  ["window: 3 months, rolling: false", "99.9 % per calendar quarter"],
  ["hours: [Sat, Sun], excluding: maintenance", "99.9 % during Sat, Sun excluding maintenance"],
])("an SLO with %s is the single SLO of %s", (keys, words) => {
  expect(slosOf(serviceWith(`{availability: 99.9%, ${keys}}`)).map((slo) => slo.words)).toEqual([words]);
});

test("a list keeps each of its SLOs, with the quantity that it limits", () => {
  const list =
    "[99.5%, {availability: 99%, window: 7d, windows: 90%}, {availability: 99.5%, window: 7d, degraded: 2%}]";
  expect(slosOf(serviceWith(list)).map(({ measure, limit }) => [measure, limit.toFixed(3)])).toEqual([
    ["downtime", "0.005"],
    ["windows", "0.100"],
    ["downtime", "0.005"],
    ["degraded", "0.020"],
  ]);
});

test("only a window that limits the mean of all downtime sets the long-run target", () => {
  expect(serviceWith("{availability: 99%, window: 7d}").objective).toBe(0.99);
  for (const keys of ["windows: 90%", "hours: Mon", "excluding: maintenance"])
    expect(serviceWith(`{availability: 99%, window: 7d, ${keys}}`).objective).toBeNaN();
});

test.each([
  ["{availability: 99%, window: 30}", "30d"],
  ["{availability: 99%, window: 1m}", '"m" means minutes'],
  ["{availability: 99%, window: 2y}", "the maximum is 1y"],
  ["{availability: 99%, window: {unknown: 7d..30d}}", "test.yaml:3:"],
  ["{window: 30d}", "the SLO has no target"],
  ["{availability: 99%, rolling: true}", '"rolling" requires the length of the window'],
  ["{availability: 99%, windows: 90%}", '"windows" requires the length of the window'],
  ["{availability: 99%, window: 7d, windows: 100%}", "every window"],
  ["{availability: 99%, window: 7d, windows: 90%, years: 90%}", 'either "windows" or "years"'],
  ["{longest: 1h, window: 7d, years: 90%}", '"longest" applies to years'],
  ["{availability: 99%, window: 1d, hours: Mon..Fri}", "window: 7d or longer"],
  ["{availability: 99%, exclude: maintenance}", "excluding"],
  ["{availability: 99%, excluding: failures}", "maintenance"],
  ["{degraded: 1%, hours: Mon..Fri}", '"hours" cannot apply'],
  ["{degraded: 1%, window: 30d}", '"window" cannot apply'],
  ["[{degraded: 1%}, {degraded: 2%}]", "only one limit"],
  ["[{availability: 99%, window: 7d}, {availability: 99%, window: 1w}]", "the same SLO twice"],
])("the SLO %s is refused", (objective, message) => {
  expect(() => serviceWith(objective)).toThrow(message);
});

test("a horizon that cannot decide the SLO is refused with one that can", () => {
  const others = "horizon: 20d\nwarmUp: 2d";
  expect(() => serviceWith("{availability: 99%, window: 30d, windows: 90%}", others)).toThrow("horizon: 32d");
  expect(() => serviceWith("{availability: 99%, hours: Fri}", "horizon: 1d")).toThrow("horizon: 7d");
});

test("an RTO and an RPO are separate SLOs, which 99 % of years must meet unless `years` differs", () => {
  const crashes = "{h: {count: 1, failures: {crash: {mtbf: 1y, repair: 1h}}}}";
  const text = `clusters: {c: {platform: plain, hosts: ${crashes}}}
services: {s: {needs: h, backup: {every: 1d}, objective: [{availability: 99.9%, rto: 90m, rpo: 0s}, {rto: 1d, years: 99.9%}]}}`;
  expect(slosOf(compile(parseScenario(text, "test.yaml")).services[0]).map(({ words }) => words)).toEqual([
    "99.9 %",
    "RTO 90 min in 99 % of years",
    "RPO 0 s in 99 % of years",
    "RTO 1 d in 99.9 % of years",
  ]);
});

test.each([
  ["{rpo: 5m}", /test.yaml:3:.*s has no data that can be lost/],
  ["{rto: 0s}", /test.yaml:3:.*rto/],
  ["{rto: 60}", /test.yaml:3:.*rto/],
  ["{rpo: -5m}", /test.yaml:3:.*rpo/],
  ["{rto: {unknown: 1h..2h}}", /test.yaml:3:.*rto/],
  ["{rto: 1h, years: 100%}", /every year/],
  ["{rto: 1h, excluding: maintenance}", /"excluding" cannot apply/],
  ["{rto: 1h, window: 30d}", /"window" cannot apply/],
  ["[{rto: 1h}, {rto: 60m, years: 99%}]", /the same SLO twice/],
])("the recovery objective %s is refused", (objective, message) => {
  expect(() => serviceWith(objective)).toThrow(message);
});

test("an RTO that the horizon would hide is refused, unless a script decides", () => {
  const site = (host: string, script = ""): string => `horizon: 3d
clusters: {c: {platform: plain, hosts: {h: ${host}}}}
services: {s: {needs: h, objective: {rto: 2d}}}
${script}`;
  const random = site("{count: 1, failures: {crash: {mtbf: 1y, repair: 1w}}}");
  expect(() => compile(parseScenario(random, "test.yaml"))).toThrow("horizon: 20d or longer");
  const scripted = site("1", "script: [{at: 1h, fail: h}]");
  expect(compile(parseScenario(scripted, "test.yaml")).services[0].recovery).toMatchObject([
    { isScripted: true },
  ]);
});
