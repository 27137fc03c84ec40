/** Checks that no kind of failure is left out silently: a short run covers its exact downtime, or warns. */
import { expect, test } from "vitest";
import { unforcedFailureClasses } from "../../../src/engine/rare-events/branching/sources/unforced-classes.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { runModel } from "./beyond-the-branch/run.ts";
import { keysOfOccurrence } from "./schema-keys.ts";

const CRASH = "crash: {mtbf: 1y, repair: 10m}";
const host = (mode: string, rest = "", count = 1) => `
clusters: {c: {platform: plain, hosts: {h: {count: ${count}, failures: {${CRASH}, rare: {${mode}, repair: 3d}}}}}}
services: {s: {needs: 1 of h}}
${rest}`;
const UNIFORM = "lifetime: 0d..100y, renewed: repair";
const WARNED = "afr: [1%, 2%], warning: {share: 50%, ahead: 1h}";
const FEED = "domains: {feed: {count: 1, failures: {from: none, dip: {mtbf: 1y, repair: 1h}}}}";
const hazard = (keys: string, rest = "") =>
  host("mtbf: 1e9y", `hazards: {flood: {fail: c, mode: rare, ${keys}}}\n${rest}`);

/**
 * For each key or distribution of the schema, a scenario and the number of its three-day outages in the first
 * year. If the long run differs, the mean lifetime in years follows.
 */
const SOURCES = {
  mtbf: [host("mtbf: 100y"), 0.01],
  afr: [host("afr: [1%, 2%]"), 0.01],
  fit: [host("fit: 1000"), 0.00876],
  count: [host("mtbf: 200y, count: 2"), 0.01],
  warning: [host(WARNED), 0.01],
  lifetime: [host("lifetime: {1%: 100d, 99%: never}"), 0.01],
  hazard: [host("lifetime: {hazard: [{until: 1y, mtbf: 100y}, {mtbf: 1y}]}, renewed: repair"), 0.01, 1.985],
  exponential: [host("lifetime: {exponential: 100y}"), 0.01],
  uniform: [host("lifetime: 0s..100y, renewed: repair"), 0.01, 50],
  weibull: [host("lifetime: {weibull: {shape: 0.5, scale: 10000y}}, renewed: repair"), 0.01, 20_000],
  // For a small x, the incomplete gamma function is x^a / Γ(a + 1).
  gamma: [host("lifetime: {gamma: {shape: 0.5, scale: 10000y}}, renewed: repair"), 0.01128, 5000],
  lognormal: [host("lifetime: {median: 10.24y, p95: 53y}, renewed: repair"), 0.01, 16.87],
  empirical: [host(`lifetime: {empirical: [100d${", 9y".repeat(99)}]}, renewed: repair`), 0.01, 8.913],
  after: [
    host("lifetime: {exponential: 7y}, after: {exponential: 7y}, renewed: repair"),
    1 - (8 / 7) * Math.exp(-1 / 7),
    14,
  ],
  renewed: [host("lifetime: 0s..100y, renewed: u", "changes: {u: {to: h, every: 73d, takes: 0s}}"), 0.01],
  hits: [host("mtbf: 1e9y, hits: {shocks: {mtbf: 1y, chance: 0.1%}}", "", 2).replace("1 of h", "h-1"), 0.001],
  when: [host("chance: 0.1%, when: feed, after: 1m", FEED), 0.001],
  chance: [
    host("chance: 0.1%", FEED.replace("1h", "1s")).replace("count: 1,", "count: 1, needs: feed,"),
    0.001,
  ],
  fail: [hazard("mtbf: 100y"), 0.01],
  in: [
    hazard("mtbf: 10y, chance: 10%, in: room", "domains: {room: {failures: none}}").replace(
      "count: 1,",
      "count: 1, in: room,",
    ),
    0.01,
  ],
  per: [
    hazard("mtbf: 100y, per: room", "domains: {room: {count: 2, failures: none}}").replace(
      "count: 1,",
      "count: 1, in: room-1,",
    ),
    0.01,
  ],
  mode: [hazard("when: feed, chance: 0.1%, after: 1m", FEED), 0.001],
} as const;

test("every key of a failure mode and every distribution has a case", () => {
  expect(Object.keys(SOURCES).sort()).toEqual(keysOfOccurrence());
});

test.each(
  Object.entries(SOURCES).flatMap(([key, [text, count, lifetime]]) =>
    lifetime === undefined
      ? [[key, text, count]]
      : [
          [key, text, 1 / (lifetime + 3 / 365)],
          [`${key} in the first year`, `initialState: new${text}`, count],
        ],
  ),
)("30 replications allow for a rare failure with %s", async (_, text, count) => {
  const { metric } = await runModel(text);
  const exact = 600 + count * 259_200;
  // The horizon cuts short 0.4 % of the downtime, and a forced failure has a sampling error of about 1 %.
  expect(metric("downtime_per_year").upper).toBeGreaterThan(0.97 * exact);
  expect(metric("downtime_per_year").lower).toBeLessThan(1.03 * exact);
});

const codesOf = ({ run }) => run.diagnostics.map(({ code }) => code);

test("a run that is too short for an unforced failure leaves the SLO undecided, and names the remedy", async () => {
  const { run } = await runModel(host(UNIFORM).replace("1 of h", "h, objective: 99.995%"));
  expect(run.objectives[0].verdict).toBe("undecided");
  expect(run.diagnostics.find(({ code }) => code === "unforced-failure")?.message).toMatch(
    /rare.*--replications 550 /,
  );
});

test("a failover that rarely fails widens the interval", async () => {
  const result = await runModel(`
clusters: {c: {platform: plain, hosts: {h: {count: 2, failures: {crash: {mtbf: 10000y, repair: 3d}}}}}}
services: {s: {primary: h, failover: {takes: 1s, fails: 0.001%, repair: 3d}}}`);
  expect(codesOf(result)).toContain("unforced-failure");
  expect(result.metric("downtime_per_year").upper).toBeGreaterThan(1e-4 * (1 + 1e-5 * 259_200));
});

test.each([
  ["rare", host(UNIFORM.replace("100y", "1000y"), "", 2)],
  ["frequent", host(UNIFORM.replace("100y", "3y"), "", 2)],
])("a %s unforced failure of a redundant host has unsampled overlaps", async (_, text) => {
  expect(codesOf(await runModel(text))).toContain("unsampled-overlaps");
});

test("a scenario in which nothing can be forced is probed too", async () => {
  const text = host(UNIFORM.replace("100y", "1000y")).replace("mtbf: 1y", "lifetime: 200d");
  expect(codesOf(await runModel(text))).toContain("unforced-failure");
});

test("a change that renews a lifetime before it can end leaves nothing to probe", () => {
  const classesOf = (rest: string) =>
    unforcedFailureClasses(compile(parseScenario(host("lifetime: 60d..90d", rest), "a.yaml")));
  expect(classesOf("")[0].failures).toBeCloseTo(365 / 75);
  expect(classesOf("changes: {u: {to: h, every: 30d, takes: 1m}}")).toEqual([]);
});
