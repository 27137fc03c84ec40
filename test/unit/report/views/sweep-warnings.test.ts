import { expect, test } from "vitest";
import {
  sortSweepWarnings,
  sweepWarningLinesForOneScreen,
} from "../../../../src/report/views/sweep/warnings.ts";

const warning = (code, designs, parts = ["api"], figures = {}) => ({
  code,
  message: code,
  designs,
  parts,
  figures,
});

/** The budget is 100 s. Designs 0 and 1 are recommended, 2 is worse, and 3 misses narrowly. */
function sweepWith(...diagnostics) {
  const designs = [
    [1, "met"],
    [50, "met"],
    [60, "met"],
    [120, "missed", "may meet"],
  ].map(([upper, verdict, qualifier], number) => ({
    number,
    services: [{ target: 0.9, period: 1000, downtime: { upper }, verdict, qualifier }],
  }));
  const cases = [{ designs: [0, 1, 2, 3], best: 0, tied: [1], undecided: [] }];
  return { run: { diagnostics, services: ["api"], recommendation: { cases } }, designs };
}

test.each([
  ["pressing", "unequal-capacity", [3]],
  ["decisive", "sweep-without-sensitivity", undefined],
  ["decisive", "single-point-of-failure", [0]],
  ["others", "single-point-of-failure", [2, 3]],
  ["notes", "single-point-of-failure", [3]],
  ["notes", "lasting-effect", [0]],
  ["decisive", "lasting-effect", [0, 1]],
  ["notes", "depends-on-default", [0]],
  ["others", "depends-on-default", [1]],
  ["decisive", "depends-on-default", [3]],
  ["decisive", "assumed-recovery", [1]],
  ["decisive", "assumed-recovery", [0, 1, 2, 3]],
  ["others", "assumed-recovery", [2, 3]],
  ["notes", "assumed-recovery", [1], ["management-plane"]],
])("the %s include %s in the designs %j", (kind, code, designs, parts = undefined) => {
  expect(sortSweepWarnings(sweepWith(warning(code, designs, parts)))[kind]).toHaveLength(1);
});

test.each([
  [[1], 1],
  [[0, 1], 0],
])("controllers in %j restate the unequal capacity of design 1 in %i notes", (designs, count) => {
  const sweep = sweepWith(warning("unequal-capacity", [1]), warning("control-plane-hosts", designs));
  expect(sortSweepWarnings(sweep).notes).toHaveLength(count);
});

test("a screen shows every kind of unfairness once, and counts the rest", () => {
  const unfair = ["unequal-capacity", "unequal-recovery", "unseen-failure", "assumed-zones"];
  const all = ["unused-domain", ...unfair, "unseen-failure", "lasting-effect"].map((code) =>
    warning(code, [0]),
  );
  expect(sweepWarningLinesForOneScreen(sweepWith(...all)).map(({ text }) => text)).toEqual([
    ...unfair,
    "--full lists 2 more warnings and 1 note.",
  ]);
});

test("of two warnings of one kind, a screen prefers that about a reported service", () => {
  const about = (service) => ({
    ...warning("single-point-of-failure", [0], ["rack-1", service]),
    message: service,
  });
  const [first] = sweepWarningLinesForOneScreen(sweepWith(about("unreported"), about("api")));
  expect(JSON.stringify(first)).toContain("api");
});

const screenOf = (...all) => sweepWarningLinesForOneScreen(sweepWith(...all)).map(({ text }) => text);
const FILLERS = ["single-point-of-failure", "lasting-effect", "unused-domain"].map((code) =>
  warning(code, [1]),
);

test("warnings on the choice precede those on a verdict, and none of them is hidden", () => {
  const lines = screenOf(
    ...FILLERS,
    warning("broken-rule", [0], [], { kind: "spread" }),
    warning("assumed-recovery", [2], ["api"], { verdict_of: "api" }),
    warning("drains-blocked", [0], [], { abandoned_share: 0.5 }),
    warning("unequal-capacity", [3]),
  );
  expect(lines.slice(0, -1)).toEqual([
    "unequal-capacity",
    "drains-blocked",
    "assumed-recovery",
    "broken-rule",
  ]);
});

test.each([
  warning("drains-blocked", [2], [], { abandoned_share: 0.5 }),
  warning("drains-blocked", [0], [], { abandoned_share: 0 }),
  warning("assumed-recovery", [2]),
])("$code with $figures in $designs is only counted", (minor) => {
  expect(screenOf(...FILLERS, minor)).not.toContain(minor.code);
});

test.each(["assumed-pause", "rebalancer-downtime", "unseen-failure"])(
  "%s displaces other warnings only if its service has an SLO or a price",
  (code) => {
    expect(screenOf(warning(code, [1], ["unreported"]), ...FILLERS)).not.toContain(code);
    expect(screenOf(...FILLERS, warning(code, [1]))).toContain(code);
  },
);

test.each([
  [50, "assumed-recovery"],
  [5, "unseen-failure"],
])("if an assumed recovery concerns %i of 100 in a leader's outage cost, %s comes first", (cost, first) => {
  const sweep = sweepWith(warning("unseen-failure", [2]), warning("assumed-recovery", [0]));
  sweep.designs[0].services = Object.entries({ api: cost, web: 100 - cost }).map(([name, estimate]) => ({
    name,
    outageCost: { estimate },
  }));
  expect(sweepWarningLinesForOneScreen(sweep)[0].text).toBe(first);
});

test("the assumed pause of a design that has lost comes before doubts about other losers", () => {
  const sweep = sweepWith(warning("unseen-failure", [2]), warning("assumed-pause", [3]));
  expect(sortSweepWarnings(sweep).pressing.map(({ code }) => code)).toEqual([
    "assumed-pause",
    "unseen-failure",
  ]);
});
