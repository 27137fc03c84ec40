/** Checks the cautious downtime of failure sequences against closed forms. */
import { describe, expect, test } from "vitest";
import { initialBranchPlan } from "../../../src/engine/rare-events/branching/branch-plan.ts";
import { forcibleFailureClasses } from "../../../src/engine/rare-events/branching/sources/source-classes.ts";
import { failureSequencesOf } from "../../../src/engine/rare-events/evidence/failure-sequences.ts";
import { plannedSamplesOf } from "../../../src/engine/rare-events/evidence/sequence-coverage.ts";
import { sum } from "../../../src/statistics/sum.ts";
import { YEAR } from "../../../src/text/units.ts";
import { HOUR } from "../../support/drill.ts";
import { modelFor } from "../../support/simulate.ts";
import { choose } from "../oracles/k-of-n.ts";
import { byAlpha } from "../oracles/shared-failures.ts";
import { runModel } from "./beyond-the-branch/run.ts";

/** Returns a service with frequent glitches, which needs `need` of `members` VMs among 60 hosts. */
const site = (
  failures: string,
  { need = 2, members = 3, domains = "", hosts = "", recovery = "none" } = {},
) => `
${domains && `domains: {${domains}}`}
clusters:
  c:
    platform: plain
    recovery: ${recovery}
    storage: shared
    hosts: {host: {count: 60, ${hosts} failures: {from: none, ${failures}}}}
    instances: {m: {count: ${members}, apart: host}}
services: {s: {needs: ${need} of m, objective: 99.9999%, failures: {glitch: {mtbf: 73d, repair: 0.2s}}}}`;

const sequencesOf = (text: string) => failureSequencesOf(modelFor(text, {}));

const firstYearOf = (text: string) => `initialState: new${text}`;

const WEAR = "wear: {lifetime: {weibull: {shape: 0.5, mean: 100y}}, mttr: 72h, renewed: repair}";

test("a lifetime with a shape of 0.5 is bounded at its natural rate in the first year", () => {
  // The chance of two of three being down, integrated over the first year, gives 225 s.
  const [{ downtime, steps }, ...others] = sequencesOf(firstYearOf(site(WEAR)));
  expect([steps.map(({ cell }) => cell), others]).toEqual([[-1, -1], []]);
  expect(downtime).toBeGreaterThan(225);
  expect(downtime).toBeLessThan(2 * 225);
});

test.each([
  [0.7, 100],
  [3, 3],
])(
  "a new, forced lifetime with a shape of %s has the rate of the horizon, and not that of its mean",
  (shape, scale) => {
    const wear = `wear: {lifetime: {weibull: {shape: ${shape}, scale: ${scale}y}}, repair: 7d, renewed: repair}`;
    const failedBy = (day: number) => 1 - Math.exp(-((Math.max(0, day) / 365 / scale) ** shape));
    const days = Array.from({ length: 365 }, (_, day) => failedBy(day + 0.5) - failedBy(day - 6.5));
    const exact = sum(days.map((down) => 24 * HOUR * atLeast(4, 7, down)));
    const text = firstYearOf(site(wear, { need: 4, members: 7 }));
    const bound = sum(sequencesOf(text).map(({ downtime }) => downtime));
    expect(bound / exact).toBeGreaterThan(1);
    expect(bound / exact).toBeLessThan(2);
  },
);

test.each([0.5, 0.7, 3])("a settled lifetime with a shape of %s has the rate of its mean", (shape) => {
  const wear = `wear: {lifetime: {weibull: {shape: ${shape}, mean: 10y}}, repair: 7d, renewed: repair}`;
  const exact = YEAR * atLeast(4, 7, 7 / 3657);
  const bound = sum(sequencesOf(site(wear, { need: 4, members: 7 })).map(({ downtime }) => downtime));
  expect(bound / exact).toBeGreaterThan(1);
  expect(bound / exact).toBeLessThan(2);
});

test("failures that cluster in one period of the first year overlap more often", () => {
  // Each host fails in one particular month with a chance of 1/120, and is then down for an hour.
  const wear = "wear: {lifetime: 335d..3935d, mttr: 1h, renewed: repair}";
  const [{ downtime }] = sequencesOf(firstYearOf(site(wear)));
  const exact = 3 * (HOUR / (3600 * 24 * HOUR)) ** 2 * 30 * 24 * HOUR;
  expect(downtime / exact).toBeCloseTo(1, 1);
});

test("an unforced failure is sampled in the branches of the failure before it", () => {
  const text = site(`${WEAR}, crash: {mtbf: 10y, mttr: 168h}`);
  const model = modelFor(text, {});
  const plan = initialBranchPlan(forcibleFailureClasses(model), model);
  const sequences = failureSequencesOf(model);
  const mixed = sequences.findIndex(({ steps }) => steps[0].cell >= 0 && steps[1].cell < 0);
  const [{ cell, exposure, failures }] = sequences[mixed].steps;
  plan.frequencies[cell] = (100 * failures) / exposure;
  const { steps } = sequences[mixed];
  expect(plannedSamplesOf(steps, plan.frequencies) / steps[1].failures).toBeCloseTo(100, 6);
});

test("a short run that has not seen two early failures overlap does not meet the SLO", async () => {
  const { metric, run } = await runModel(firstYearOf(site(WEAR)));
  expect(metric("downtime_per_year").estimate).toBeLessThan(2);
  expect(metric("downtime_per_year").upper).toBeGreaterThan(225);
  expect(run.diagnostics.map(({ code }) => code)).toContain("unsampled-overlaps");
  const [entry] = run.account ?? [];
  expect(entry).toMatchObject({ service: "s", kind: "sequence", cause: "host wear", failures_at_once: 2 });
  expect(entry.added_per_year_s).toBeCloseTo(metric("downtime_per_year").upper - 1, 0);
  expect(entry.replications_needed).toBeCloseTo((10 * 30) / entry.samples, -1);
});

const atLeast = (needed: number, count: number, chance: number) =>
  sum(
    Array.from({ length: count - needed + 1 }, (_, i) => needed + i).map(
      (hits) => choose(count, hits) * chance ** hits * (1 - chance) ** (count - hits),
    ),
  );

/** Returns the events per year that break the group at once, and the hours for which each is counted. */
function throughOneEvent(text: string) {
  const sequences = sequencesOf(text).filter(({ steps }) => steps.length === 1);
  const events = sum(sequences.map(({ steps }) => steps[0].failures));
  const hours = sum(sequences.map(({ downtime }) => downtime)) / events / HOUR;
  return { events, hours, lengths: [...new Set(sequences.map(({ length }) => length))] };
}

const SHOCKS = "fault: {mtbf: 10y, mttr: 48h, hits: {shocks: {mtbf: 2y, chance: 2%}}}";
const CHILLER = { domains: "chiller: {kind: batch, failures: {from: none, trip: {mtbf: 4y, repair: 1h}}}" };

const ROOM = {
  domains: "room: {failures: {from: none, power: {mtbf: 5y, repair: 10m}}}",
  hosts: "in: room,",
};

describe.each([
  [1, 1],
  [1, 2],
  [2, 3],
  [4, 7],
])("with %i of %i needed", (need, members) => {
  const length = members - need + 1;
  const group = { need, members };

  test.each([
    ["shocks", site(SHOCKS, group), atLeast(length, members, 0.02) / 2],
    [
      "cascades",
      site("heat: {chance: 3%, when: chiller, mttr: 48h}", { ...group, ...CHILLER }),
      atLeast(length, members, 0.03) / 4,
    ],
    [
      "failed boots",
      site("no-boot: {chance: 1%, mttr: 48h}", { ...group, ...ROOM }),
      atLeast(length, members, 0.01) / 5,
    ],
  ])("%s break the group with a binomial chance", (_, text, exact) => {
    const { events, hours, lengths } = throughOneEvent(text);
    expect([events / exact, hours, lengths]).toEqual([expect.closeTo(1, 6), expect.closeTo(48, 6), [length]]);
  });

  test("joint failures break the group at the rate of the alpha factor model", () => {
    const alpha = [0.9, 0.05, 0.03, 0.02];
    const text = site(
      `fault: {mtbf: 10y, mttr: 48h, hits: {alpha: [${alpha.map((a) => `${100 * a}%`)}]}}`,
      group,
    );
    // `rates[k - 1]` is the yearly rate of the event that fails one particular set of k hosts.
    // A host fails once in its MTBF plus its repair time.
    const rates = byAlpha([...alpha, ...Array(56).fill(0)], 1 / (10 + 48 / 8760));
    const terms = [2, 3, 4].flatMap((size) =>
      [1, 2, 3, 4]
        .filter((hits) => hits >= length && hits <= Math.min(size, members))
        .map((hits) => rates[size - 1] * choose(members, hits) * choose(60 - members, size - hits)),
    );
    expect(throughOneEvent(text).events / sum(terms)).toBeCloseTo(1, 6);
  });
});

test("hosts do not boot again after a loss of their network", () => {
  const domains = "switch: {kind: switch, failures: {from: none, fault: {mtbf: 5y, repair: 10m}}}";
  const text = site("no-boot: {chance: 1%, mttr: 48h}", { domains, hosts: "needs: switch," });
  expect(throughOneEvent(text).events).toBe(0);
});

test("a restart shortens the outage that one event can cause", () => {
  const { hours } = throughOneEvent(site(SHOCKS, { recovery: "{people: {takes: 30m}}" }));
  expect(hours).toBeCloseTo(2 * 0.5, 1);
});

test("an unforced failure of the one host that matters has an entry", () => {
  const wear = "wear: {lifetime: 0d..100y, mttr: 48h, renewed: repair}";
  const { events, hours } = throughOneEvent(site(wear, { need: 1, members: 1 }));
  expect([events, hours]).toEqual([expect.closeTo(1 / 50, 3), expect.closeTo(48, 6)]);
});

const powered = (domains: string, boots = "") => `
domains: {${domains}}
clusters: {c: {platform: plain, hosts: {host: {count: 12, in: room, failures: {from: none, ${boots}}}}}}
services: {s: {needs: 10 of c}}`;
const withGenerator = (failure: string) => `
  mains: {kind: feed, failures: {from: none, outage: {mtbf: 1y, repair: 2h}}},
  generator: {start: 0s, failures: {from: none, ${failure}}},
  room: {needs: 1 of mains + generator, failures: none}`;
const NO_BOOT = "no-boot: {chance: 5%, repair: 30d}";

test("hosts can fail to boot after a generator has failed to start", () => {
  const { events, hours } = throughOneEvent(
    powered(withGenerator("no-start: {chance: 0.1%, repair: 1d}"), NO_BOOT),
  );
  expect([events / (0.001 * atLeast(3, 12, 0.05)), hours]).toEqual([
    expect.closeTo(1, 6),
    expect.closeTo(720, 6),
  ]);
});

test.each([
  ["10m", 0],
  ["30s", 1],
])(
  "a generator that starts in a minute, behind a battery for %s, causes %i cold starts a year",
  (lasts, starts) => {
    const domains = withGenerator("")
      .replace("start: 0s", "start: 1m")
      .replace("mains + generator", "mains + battery + generator");
    const sequences = sequencesOf(powered(`${domains}, battery: {lasts: ${lasts}, failures: none}`, NO_BOOT));
    const boots = sequences.filter(({ cause }) => cause === "host no-boot");
    expect(sum(boots.map(({ steps }) => steps[0].failures))).toBeCloseTo(starts * atLeast(3, 12, 0.05), 6);
  },
);

test("a generator that stops does harm only if it does so before the mains return", () => {
  const stops = "stops: {chance: 100%, after: {exponential: 1000h}, repair: 1d}";
  const { events, hours } = throughOneEvent(powered(withGenerator(stops)));
  expect(events).toBeGreaterThan(1 - Math.exp(-2 / 1000));
  expect(events).toBeLessThan(1.2 * (2 / 1000));
  expect(hours).toBeCloseTo(2, 6);
});

test.each([
  ["lifetime: 0d..100y, renewed: repair", 0.005 / 50],
  ["mtbf: 100y", 0],
])("a feed with %s that trips the other has an entry only if it is not forced", (rate, exact) => {
  const domains = `
    feed-a: {failures: {from: none, fault: {${rate}, repair: 8h}}},
    feed-b: {failures: {from: none, trip: {chance: 0.5%, when: feed-a, repair: 8h}}},
    room: {needs: 1 of feed-a + feed-b, failures: none}`;
  expect(throughOneEvent(powered(domains)).events).toBeCloseTo(exact, 5);
});

test("a cascade that a member's host sets off needs one victim fewer", () => {
  const text = site("crash: {mtbf: 10y, mttr: 48h}, surge: {chance: 0.1%, when: host, mttr: 48h}");
  const exact = 0.1 * (3 * atLeast(1, 2, 0.001) + 57 * atLeast(2, 3, 0.001));
  expect(throughOneEvent(text).events / exact).toBeCloseTo(1, 6);
});

test("a plain run is widened for four overlapping failures, which the prescan does not reach", async () => {
  const text = site("crash: {mtbf: 1y, mttr: 96h}", { need: 4, members: 7 });
  const { metric, run } = await runModel(text, { method: "plain" });
  const steady = YEAR * atLeast(4, 7, 96 / (8760 + 96));
  expect(metric("downtime_per_year").estimate).toBeLessThan(2);
  expect(metric("downtime_per_year").upper).toBeGreaterThan(steady);
  expect(run.diagnostics).toContainEqual(
    expect.objectContaining({
      code: "unsampled-redundancy-loss",
      figures: expect.objectContaining({ length: 4 }),
    }),
  );
});
