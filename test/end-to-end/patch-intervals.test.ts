/** A design that cannot keep its patch interval says so, and is not recommended as if it kept it. */
import { expect, test } from "vitest";
import { parseScenario, sweep } from "../../src/index.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { quorate, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();

// The window admits two hosts a week, so a rollout fits into 56 days.
const TEXT = `
clusters: {prod: {platform: plain, hosts: {host: {count: 16, failures: {from: none, board: {mtbf: 50y, mttr: 4h}}}}}}
changes: {patching: {to: prod, every: 14d, takes: 1.1h, hours: Sat 00:00..02:00}}
services: {app: {needs: 8 of host, objective: 90%}}`;

async function printed(...words) {
  writeScenario(inFolder("site.yaml"), TEXT);
  const { stdout } = await quorate([...words, "-q", "--no-report"], inFolder());
  return stdout.replace(/\s+/g, " ");
}

test("a sweep leaves out the late designs, unless all are late", async () => {
  const leadersOf = async (intervals) => {
    const options = { set: { "changes.patching.every": intervals }, replications: 40, workers: 1 };
    const [{ best, tied, dropped = [] }] = (await sweep(parseScenario(TEXT, "site.yaml"), options))
      .recommendation.cases;
    return [best, ...tied, ...dropped].sort();
  };
  expect(await leadersOf(["7d", "30d", "60d", "180d"])).toEqual([2, 3]);
  expect(await leadersOf(["7d", "30d"])).toEqual([0, 1]);
});

test.each([
  ["7d,30d,60d", [], "Designs 0 and 1 cannot keep the interval of patching, so they are not recommended."],
  ["7d,30d", [], "No design keeps the interval of patching."],
  ["7d,60d", ["--select"], "Design 0 cannot keep the interval of patching."],
])("the first screen of a sweep over %s %j names the late designs", async (intervals, flags, sentence) => {
  const set = ["--set", `changes.patching.every=${intervals}`];
  expect(await printed("sweep", "site.yaml", "-n", "40", ...set, ...flags)).toContain(sentence);
});

test("a run gives the measured interval once, and resume repeats the table of rollouts", async () => {
  const screen = await printed("run", "site.yaml", "-n", "20", "-o", "out");
  expect(screen.match(/is due every 14 d, but [^.]*/g)).toEqual([
    expect.stringMatching(/only every 5[67] d/),
  ]);
  expect(await printed("resume", "out", "-n", "24", "--full")).toMatch(
    /Rollouts change .*achieved interval.* patching 5\d d/,
  );
});

test("a sweep says why it recommends a late design", async () => {
  // The punctual design takes all hosts down at once.
  writeScenario(
    inFolder("designs.csv"),
    "changes.patching.hours,changes.patching.atOnce,changes.patching.takes\nSat 00:00..02:00,1,1.1h\nSat 00:00..02:00,16,3d\n",
  );
  expect(await printed("sweep", "site.yaml", "-n", "40", "--designs", "designs.csv")).toContain(
    "Design 0 cannot keep the interval of patching, but no design that keeps it qualifies.",
  );
});
