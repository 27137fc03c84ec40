/** Checks that a plain run covers the exact downtime, or names the failure that it has not seen. */
import { describe, expect, test } from "vitest";
import {
  prescanOutages,
  scaleOutagesToModelRates,
} from "../../../src/engine/rare-events/evidence/outage-prescan.ts";
import { Simulation } from "../../../src/engine/simulation.ts";
import { RunAccumulator, summarizeModel } from "../../../src/metrics/accumulators/run-accumulator.ts";
import { estimateRun } from "../../../src/metrics/estimates/estimate.ts";
import {
  describeWorstUnseenFailure,
  hasUnseenFailures,
} from "../../../src/metrics/estimates/unseen-warnings.ts";
import { withUniformFailureRates } from "../../../src/model/structure/structure.ts";
import { OutagePrescanCache } from "../../../src/runner/pool/outage-prescans.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { HOUR, YEAR } from "../../../src/text/units.ts";

const modelOf = (text: string) => compile(parseScenario(text, "test.yaml"));
const prescanOf = (model) => scaleOutagesToModelRates(model, prescanOutages(withUniformFailureRates(model)));

/** Returns the first service of a plain run for each of the seeds 1 to `seeds`, with its unseen failure. */
function plainRuns(text: string, replications: number, seeds: number) {
  const model = modelOf(text);
  const summary = summarizeModel(model, undefined, prescanOf(model));
  const simulation = new Simulation(model);
  return Array.from({ length: seeds }, (_, seed) => {
    const accumulator = new RunAccumulator(summary);
    for (let i = 0; i < replications; i++) simulation.run(String(seed + 1), i);
    accumulator.add(simulation.take());
    const [service] = estimateRun(accumulator, 0.95).services;
    const isWarned = hasUnseenFailures(service);
    return {
      ...service,
      unseen: isWarned
        ? describeWorstUnseenFailure(service.name, accumulator.services[0], summary.causes)
        : undefined,
    };
  });
}

/** One host that is down for 10 min in each month, besides the failure mode `rare`. */
const host = (rare: string, rest = "", slo = "99.9%") => `
clusters: {c: {platform: plain, hosts: {h: {count: 1, failures: {crash: {mtbf: 30d, repair: 10m}, rare: {${rare}}}}}}}
services: {s: {needs: h, objective: ${slo}}}
${rest}`;
const CRASHES = (YEAR * 600) / (30 * 24 * HOUR + 600);

const ROOM = `
domains: {room: {failures: {outage: {mtbf: 50y, repair: 10h}}}}
clusters:
  prod:
    platform: plain
    hosts: {node: {count: 3, in: room, failures: {from: none, crash: {mtbf: 30d, repair: 5m}}}}
services: {api: {quorum: {etcd: node}, rebuild: never, objective: 99.99%}}`;

/** The two hosts of a pair are each down for 0.7 % of the time, behind a switch that restarts often. */
const PAIR = `
domains: {switch: {failures: {from: none, reboot: {mtbf: 10d, repair: 10s}}}}
clusters: {c: {platform: plain, hosts: {h: {count: 2, in: switch, start: 0s, failures: {from: none, board: {mtbf: 1y, mttr: 60h}}}}}}
services: {s: {needs: 1 of h}}`;
const BOARD = (60 * HOUR) / (YEAR + 60 * HOUR);

const UNSEEN = {
  // The elections and double crashes of the members add 21 s.
  "the outage of a room": [ROOM, "room outage", (10 * HOUR) / 50 + 21],
  "two failures at once": [PAIR, "host board", YEAR * BOARD * BOARD + (YEAR * 10) / (240 * HOUR + 10)],
  "a rare repair of random length": [host("mtbf: 80y, mttr: 5d"), "host rare", CRASHES + (120 * HOUR) / 80],
} as const;

describe.each(Object.entries(UNSEEN))("30 plain replications of %s", (_, [text, cause, exact]) => {
  const runs = plainRuns(text, 30, 100);

  test("cover the exact downtime at the stated confidence", () => {
    const misses = runs.filter(({ metrics: { downtime_per_year: d } }) => exact < d.lower || exact > d.upper);
    // A correct 95 % interval has more than 9 misses in 100 runs with a chance of 3 %.
    expect(misses.length).toBeLessThanOrEqual(9);
  });

  test("name the cause whenever they have seen none of its long outages", () => {
    const blind = runs.filter(({ metrics }) => metrics.chance_of_outage_over_an_hour.estimate === 0);
    expect(blind.length).toBeGreaterThan(20);
    expect(new Set(blind.map(({ unseen }) => unseen?.cause))).toEqual(new Set([cause]));
  });
});

test("the bound on a chance is Wilson's for the counted years, whatever the mean downtime", () => {
  const exact = 1 - Math.exp(-1 / 50);
  const wilson = 1.959964 ** 2 / (30 + 1.959964 ** 2);
  for (const { metrics } of plainRuns(ROOM, 30, 40)) {
    const { estimate: seen, upper } = metrics.chance_of_outage_over_an_hour;
    expect(upper).toBeGreaterThan(exact);
    expect(1 - metrics.chance_of_meeting_objective.lower).toBeGreaterThan(exact);
    if (seen === 0) expect(upper).toBeCloseTo(wilson, 6);
  }
});

test("the bound on a breach of a window is not lowered by the mean downtime", () => {
  const [{ thresholds }] = plainRuns(
    host("mtbf: 1e9y, repair: 1s", "", "{availability: 90%, window: 30d}"),
    30,
    1,
  );
  expect(thresholds[0].estimates.windowBreach).toMatchObject({
    estimate: 0,
    upper: expect.closeTo(0.1135, 4),
  });
});

test("a verdict is undecided if an unseen failure could reverse it, and stands otherwise", () => {
  const verdictFor = (slo: string) => plainRuns(ROOM.replace("99.99%", slo), 30, 1)[0].objective.verdict;
  // The exact downtime is 12.3 min. These SLOs allow 53 min, 10.5 min and 3 s.
  expect(["99.99%", "99.998%", "99.99999%"].map(verdictFor)).toEqual(["met", "undecided", "missed"]);
});

test("an SLO that excludes maintenance allows for an unseen failure that is small beside the maintenance", () => {
  const text = `
clusters: {c: {platform: plain, hosts: {h: {count: 1, failures: {crash: {mtbf: 30d, repair: 1s}, rare: {mtbf: 5000y, repair: 500h}}}}}}
changes: {patch: {to: h, every: 30d, takes: 10h}}
services: {s: {needs: h, objective: {availability: 99.9995%, excluding: maintenance}}}`;
  const [{ thresholds, unseen }] = plainRuns(text, 30, 1);
  expect([thresholds[0].verdict, unseen?.cause]).toEqual(["undecided", "host rare"]);
});

test("a run that samples every failure, or misses only a slight one, has no warning", () => {
  const warned = (text: string, replications: number) =>
    plainRuns(text, replications, 10).filter(({ unseen }) => unseen).length;
  expect(warned(host("mtbf: 1y, mttr: 8h"), 200)).toBe(0);
  expect(warned(host("mtbf: 1000y, repair: 1h"), 30)).toBe(0);
  expect(warned(host("mtbf: 50y, repair: 10h"), 1000)).toBe(0);
});

const FEED = "domains: {feed: {count: 1, failures: {from: none, dip: {mtbf: 1y, repair: 1s}}}}";
const CHANGE = "changes: {u: {to: h, every: 73d, takes: 0s}}";

test.each([
  ["a constant rate", host("mtbf: 100y, repair: 3d"), 0.01],
  ["a uniform lifetime", host("lifetime: 0s..100y, renewed: repair, repair: 3d"), 0.02],
  ["a warning", host("afr: [1%, 2%], warning: {share: 50%, ahead: 1h}, repair: 3d"), 0.01],
  [
    "a shock",
    host("mtbf: 1e9y, repair: 3d, hits: {shocks: {mtbf: 100y, chance: 100%}}")
      .replace("count: 1", "count: 2")
      .replace("needs: h", "needs: h-1"),
    0.01,
  ],
  ["a cascade", host("chance: 0.1%, when: feed, after: 1m, repair: 3d", FEED.replace("1s", "1h")), 0.001],
  [
    "a failed start",
    host("chance: 0.1%, repair: 3d", FEED).replace("count: 1,", "count: 1, needs: feed,"),
    0.001,
  ],
  ["a failed change", host("chance: 0.1%, when: u, repair: 3d", CHANGE), 0.005],
])("a prescan finds the expected number of long outages from %s", (_, text, exact) => {
  const long = prescanOf(modelOf(text)).filter(({ seconds }) => seconds > HOUR);
  const ratio = long.reduce((sum, { weight }) => sum + weight, 0) / exact;
  expect(ratio).toBeGreaterThan(1 / 2);
  expect(ratio).toBeLessThan(2);
});

describe("designs", () => {
  async function prescansFor(texts: readonly string[]) {
    const prescans = new OutagePrescanCache();
    let count = 0;
    const downtimes = [];
    for (const model of texts.map(modelOf)) {
      const outages = await prescans.of(model, async () => {
        count++;
        return prescanOutages(withUniformFailureRates(model));
      });
      const rare = outages.filter(({ cause }) => model.causes[cause] === "room outage");
      downtimes.push(rare.reduce((sum, { weight, seconds }) => sum + weight * seconds, 0));
    }
    return { count, downtimes };
  }

  test("share a prescan if they differ only in failure rates and SLOs, and get it at their own rates", async () => {
    const rarer = ROOM.replace("50y", "500y").replace("99.99%", "99.9%");
    const { count, downtimes } = await prescansFor([ROOM, rarer]);
    expect(count).toBe(1);
    expect(downtimes[0] / downtimes[1]).toBeCloseTo(10, 1);
    expect((await prescansFor([rarer])).downtimes).toEqual([downtimes[1]]);
  });

  test("have their own prescan if their components or durations differ", async () => {
    const texts = [ROOM, ROOM.replace("count: 3", "count: 5"), ROOM.replace("10h", "11h")];
    expect((await prescansFor(texts)).count).toBe(3);
  });
});
