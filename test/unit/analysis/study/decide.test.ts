/** Tests each rule of the decision on designs whose figures are written out. */
import seedrandom from "seedrandom";
import { describe, expect, test } from "vitest";
import { chosenDesignsOf, decide } from "../../../../src/analysis/study/decision/decide.ts";
import { rankingRuleOf } from "../../../../src/analysis/study/decision/ranking.ts";
import { adequacyOf } from "../../../../src/analysis/study/decision/rebalancing.ts";
import { decisionSentences } from "../../../../src/report/views/study/decision.ts";

const KEYS = {
  degraded: "degraded_per_year api",
  unmet: "unmet_cpu_share all services",
  migrations: "migrations_per_year all services",
  evictions: "rebalancing_evictions_per_year all services",
  paused: "migration_interruption_per_year all services",
  elections: "elections_per_year all services",
  interval: "update_interval patching",
  loss: "chance_of_data_loss api",
};

/** A number has a margin of 1 %, and a pair is an estimate with its margin. */
function estimateOf(value) {
  const [estimate, margin] = Array.isArray(value) ? value : [value, value / 100];
  return { estimate, lower: estimate - margin, upper: estimate + margin };
}

/** Each design has 100 instances. Those with the same `site` differ only in rebalancing. */
function study(rows, period = undefined) {
  const designs = rows.map((row, number) => {
    const { downtime = 600, other = 600, verdict = "met", cost, outageCost, guessed } = row;
    const api = { name: "api", verdict, negligible: 30, downtime: estimateOf(downtime), guessed };
    return {
      number,
      cost,
      totalCost: outageCost && estimateOf(cost + outageCost),
      instances: 100,
      rebalancing: String(number),
      services: [
        { ...api, target: 0.9999, outageCost: outageCost && estimateOf(outageCost) },
        { name: "db", verdict: "met", negligible: 30, downtime: estimateOf(other) },
      ],
      figures: new Map(
        Object.keys(KEYS).flatMap((key) => (key in row ? [[KEYS[key], estimateOf(row[key])]] : [])),
      ),
    };
  });
  const evidence = {
    differenceOf: () => undefined,
    siteOf: (design) => rows[design].site ?? `${design}`,
    period,
  };
  return [designs, rankingRuleOf([designs], 2), evidence];
}

const decided = (...rows) => decide(...study(rows));
const chosen = (...rows) => chosenDesignsOf(decided(...rows));
const settings = (...rows) => chosen(...rows.map((row) => ({ ...row, site: "same" })));
const firstSentence = (...rows) =>
  decisionSentences(decided(...rows), {
    nameOf: (designs) => designs.map((design) => "ABCD"[design]).join(" or "),
    meritOf: () => "the lowest downtime",
  })[0];

describe("among designs that tie", () => {
  test("the reason names only the figures whose difference is significant", () => {
    expect(
      firstSentence({ degraded: 0, migrations: [0, 900] }, { degraded: 600, migrations: [500, 900] }),
    ).toBe("Build A, because it has less degraded time than other designs that tie.");
  });

  test.each([
    ["degraded", 0, 59, 62],
    ["unmet", 0, 0.9e-4, 1.1e-4],
    ["migrations", 0, 199, 205],
    ["evictions", 0, 199, 205],
    ["paused", 0, 99, 103],
    ["elections", 0, 11, 13],
    ["loss", 0, 0.9e-4, 1.1e-4],
    ["migrations", 100_000, 105_000, 106_000],
    ["other", 100, 129, 131],
  ])("%s of %d matches %d, and beats %d", (key, lowest, immaterial, material) => {
    expect(chosen({ [key]: immaterial }, { [key]: lowest })).toEqual([0, 1]);
    expect(chosen({ [key]: material }, { [key]: lowest })).toEqual([1]);
  });

  test.each([
    [{ degraded: [50, 600] }, "are equivalent"],
    [{ degraded: [500, 600] }, "this sample cannot tell apart"],
    [{ downtime: [740, 600] }, "are equivalent"],
    [{ downtime: [760, 600] }, "this sample cannot tell apart"],
  ])("the uncertain figure %j drops no design, and they %s", (figures, clause) => {
    expect(firstSentence(figures, { degraded: 0 })).toBe(
      `Build A or B, which ${clause}: they tie for the lowest downtime.`,
    );
  });

  test("a design that looks worse in one figure does not win by another", () => {
    expect(firstSentence({ degraded: [500, 600], migrations: 10 }, { degraded: 0, migrations: 900 })).toBe(
      "The choice is a trade: build B for less degraded time, or A for fewer migrations.",
    );
  });

  test("the first sentence says in what the winner is better", () => {
    expect(firstSentence({ migrations: 900 }, { migrations: 10 })).toBe(
      "Build B, because it has fewer migrations than other designs that tie.",
    );
  });

  test("more downtime of another service is traded against fewer migrations", () => {
    expect(chosen({ other: 900, migrations: 10 }, { migrations: 900 })).toEqual([0, 1]);
  });

  test.each([
    [30_000, "The choice is a trade: build A for sooner rollouts of patching, or C for fewer migrations."],
    [0, "Build A, because it has sooner rollouts of patching than other designs that tie."],
  ])("sooner patches with %d migrations in each design give: %s", (migrations, sentence) => {
    expect(firstSentence(...[14, 30, 90].map((interval) => ({ interval, migrations })))).toBe(sentence);
  });

  test("the limits of a drill apply to the drill, and not to a year of drills", () => {
    const ofDay = (seconds) =>
      chosenDesignsOf(decide(...study([{ degraded: 365 * seconds }, { degraded: 0 }], 86_400)));
    expect([ofDay(59), ofDay(62)]).toEqual([[0, 1], [1]]);
  });

  test("no chosen design is beaten in every respect, whatever the order", () => {
    const random = seedrandom("1");
    const keys = ["other", "degraded", "migrations", "elections"];
    for (let trial = 0; trial < 300; trial++) {
      const rows = Array.from({ length: 6 }, () => ({
        site: random() < 0.5 ? "a" : "b",
        ...Object.fromEntries(keys.map((key) => [key, 1000 * Math.ceil(3 * random())])),
      }));
      const winners = chosen(...rows);
      const beats = (a, b) => keys.every((key) => a[key] <= b[key]) && keys.some((key) => a[key] < b[key]);
      expect(winners.filter((design) => rows.some((rival) => beats(rival, rows[design])))).toEqual([]);
      expect(
        chosen(...rows.toReversed())
          .map((design) => 5 - design)
          .toReversed(),
      ).toEqual(winners);
    }
  });
});

// These figures are those of the guide "Rebalance and patch" in release 0.11.0.
describe("among settings of a rebalancer", () => {
  test("threshold 3 of DRS suffices", () => {
    const rows = [
      { unmet: 2e-4, migrations: 620, paused: 76 },
      { unmet: 3.8e-8, migrations: 2000, paused: 294 },
      { unmet: 6e-8, migrations: 17_900, paused: 3120 },
    ];
    expect(settings(...rows)).toEqual([1]);
  });

  test("10 % of Watcher suffices", () => {
    const rows = [
      { degraded: 3600, unmet: 1.3e-4, migrations: 690 },
      { degraded: 13, unmet: 9e-6, migrations: 1200 },
      { degraded: 5, unmet: 3e-6, migrations: 5200 },
    ];
    expect(settings(...rows)).toEqual([1]);
  });

  test.each([
    [36_000, 1700, 1],
    [36_000, 1900, 2],
    [360_000, 3500, 1],
    [360_000, 3700, 2],
  ])("of %d s of degraded time, a remainder of %d s leaves setting %d", (worst, remainder, setting) => {
    const rows = [worst, remainder, 0].map((degraded, i) => ({ degraded, migrations: 1000 * i }));
    expect(settings(...rows)).toEqual([setting]);
  });

  test("evictions count as moves", () => {
    expect(settings({ migrations: 10, evictions: 50 }, { migrations: 20, evictions: 0 })).toEqual([1]);
  });

  test.each([
    ["met", [0]],
    ["undecided", [0, 1]],
  ])("a missed SLO against one that is %s leaves the settings %j", (verdict, adequate) => {
    const { adequate: left } = adequacyOf(...study([{ verdict }, { verdict: "missed" }]));
    expect(left.map(({ number }) => number)).toEqual(adequate);
  });
});

describe("an assumed component", () => {
  const guess = (seconds, verdict = "met") => ({ setting: "storage", downtime_s_per_year: seconds, verdict });

  test("that decides the total cost leaves no winner", () => {
    const three = { cost: 30, outageCost: 52, downtime: 370, guessed: guess(368) };
    expect(decided({ cost: 10, outageCost: 48, downtime: 340 }, three)).toMatchObject({
      best: null,
      guess: { setting: "storage", with: [0], without: [1] },
    });
  });

  test("that all designs share decides nothing", () => {
    expect(chosen({ downtime: 900, guessed: guess(500) }, { downtime: 600, guessed: guess(500) })).toEqual([
      1,
    ]);
  });

  test("that burdens only the loser, by less than its loss, decides nothing", () => {
    expect(chosen({ downtime: 900, guessed: guess(100) }, { downtime: 600 })).toEqual([1]);
  });

  test("on which a tie rests leaves only the design that leads with and without it", () => {
    const rows = [{ downtime: 600 }, { downtime: 600, guessed: guess(500) }];
    expect(decided(...rows)).toMatchObject({ best: 1, tied: [], dropped: [0], dropped_for: "guess" });
    expect(firstSentence(...rows)).toBe(
      "Build B, because it has a lead that holds with and without the outages of assumed components.",
    );
  });

  test("that makes the cheaper design miss its SLO leaves no winner", () => {
    const cheap = { cost: 10, downtime: 4000, verdict: "missed", guessed: guess(3000) };
    expect(decided(cheap, { cost: 20 })).toMatchObject({
      best: null,
      guess: { with: [1], without: [0] },
      missed_by_guess: [{ setting: "storage", designs: [0] }],
    });
    expect(chosen({ ...cheap, guessed: guess(100, "missed") }, { cost: 20 })).toEqual([1]);
  });
});
