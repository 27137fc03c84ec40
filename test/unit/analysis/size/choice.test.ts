import { expect, test } from "vitest";
import { choosePlatform } from "../../../../src/analysis/size/choice.ts";
import { chosenDesignsOf } from "../../../../src/analysis/study/decision/decide.ts";

const design = ({ hosts = 8, downtime = 600, verdict = "met", survives = true, guessed = undefined }) => ({
  hosts,
  verdict,
  guessed,
  cost_per_year: null,
  clusters: [{ tried: [{ survives }] }],
  downtime_s_per_year: { estimate: downtime, lower: downtime - 1, upper: downtime + 1 },
  negligible_s_per_year: 30,
});

test.each([
  ["fewer hosts win", [{ hosts: 9, downtime: 1 }, {}], [1]],
  ["a negligible difference leaves a tie", [{ downtime: 629 }, {}], [0, 1]],
  ["a larger one breaks it", [{ downtime: 631 }, {}], [1]],
  ["a met SLO prevails over fewer hosts", [{ hosts: 9 }, { verdict: "undecided" }], [0]],
  [
    "an undecided SLO qualifies if none is met",
    [{ verdict: "missed" }, { hosts: 9, verdict: "undecided" }],
    [1],
  ],
  ["survival prevails over fewer hosts", [{ hosts: 9 }, { survives: false }], [0]],
  [
    "a guess picks no winner",
    [
      { hosts: 9 },
      { verdict: "missed", guessed: { setting: "storage", downtime_s_per_year: 500, verdict: "met" } },
    ],
    [],
  ],
])("among platforms, %s", (_, rows, chosen) => {
  expect(chosenDesignsOf(choosePlatform(rows.map(design)))).toEqual(chosen);
});

test("only a design that qualifies and is no larger loses for its downtime", () => {
  const rows = [
    {},
    { downtime: 900 },
    { hosts: 9, downtime: 900 },
    { verdict: "missed" },
    { survives: false },
  ];
  expect(choosePlatform(rows.map(design)).worse).toEqual([1]);
});
