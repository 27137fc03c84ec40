/** Tests SLOs as CI gates: each kind of objective passes or fails according to its exact value. */

import { readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { spawnSync } from "../support/processes.ts";
import { useTemporaryFolder } from "../support/temporary-folder.ts";
import { PROGRAM, quorate, REPOSITORY, writeScenario } from "./quorate.ts";

const inFolder = useTemporaryFolder();

/**
 * Runs a scenario with the given `objective`. Outages of 2 h occur 0.2 times a year, and outages of 40 min
 * once a year. The exact values are:
 * - The long-run availability is 99.9878 %.
 * - 81.9 % of years have no long outage.
 * - 60.2 % of years have no long outage and at most one short one, which meets 99.99 %.
 * - 81.6 % of years have no long outage and at most four short ones.
 * - 93.6 % of years have no more downtime than four short outages, which meets 99.965 %.
 */
function gate(objective: string, ...options: string[]) {
  const text = `clusters:
  c: {platform: plain, hosts: {h: {count: 1, failures: {long: {mtbf: 5y, repair: 2h}, short: {mtbf: 1y, repair: 40m}}}}}
services: {s: {needs: h, objective: ${objective}}}`;
  return quorate(
    ["run", writeScenario(inFolder("s.yaml"), text), "-q", "--no-report", ...options],
    inFolder(),
  );
}

const THRESHOLDS = [
  ["99.987%", "99.989%"],
  ["{availability: 99.99%, years: 57%}", "{availability: 99.99%, years: 63%}"],
  ["{longest: 1h, years: 79%}", "{longest: 1h, years: 85%}"],
  ["{availability: 99.965%, years: 91%}", "{availability: 99.965%, longest: 1h, years: 85%}"],
  ["{availability: 99.99%, longest: 45m, years: 57%}", "{availability: 99.99%, longest: 45m, years: 63%}"],
];

test.each([[["-n", "20"]], [["-n", "8000", "--method", "plain"]]])(
  "every kind of threshold is met just below its exact value and missed just above, with %o",
  async (options) => {
    for (const [side, verdict, exit] of [
      [0, "met", 0],
      [1, "missed", 99],
    ] as const) {
      const { code, stdout } = await gate(
        `[${THRESHOLDS.map((pair) => pair[side])}]`,
        "--json",
        "--fail-on",
        "undecided",
        ...options,
      );
      expect(JSON.parse(stdout).objectives).toMatchObject(THRESHOLDS.map(() => ({ verdict })));
      expect(code).toBe(exit);
    }
  },
);

test("one missed objective among several fails the run and is named", async () => {
  const { code, stdout } = await gate("[99.9%, {longest: 1h, years: 95%}]", "--method", "plain");
  expect(code).toBe(99);
  expect(stdout.replace(/\s+/g, " ")).toMatch(
    /s misses its yearly SLO: 8\d.* of years have no outage over 1 h, and the target is 95 %/,
  );
});

test("an undecided objective passes, unless --fail-on undecided is given", async () => {
  const few = ["-n", "25", "--method", "plain"];
  expect((await gate("99.9878%", ...few)).code).toBe(0);
  expect((await gate("99.9878%", ...few, "--fail-on", "undecided")).code).toBe(99);
});

test.each([
  ["{longest: 1h}", [], "years: 95%"],
  ["{years: 95%}", [], "the SLO has no target"],
  ["[99%, 99.9%]", [], "only one long-run availability SLO"],
  ["{unknown: 99%..99.9%}", [], "this setting cannot be uncertain"],
  ["{longest: 1h, years: 95%}", ["--horizon", "30d"], "at least one simulated year"],
])("the objective %s is rejected with the options %o", async (objective, options, message) => {
  expect(await gate(objective, ...options)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(message),
  });
});

test("the jobs in docs/guides/ci.md pass, and fail with an explanation when two quorum members share a rack", () => {
  const page = readFileSync(`${REPOSITORY}/docs/guides/ci.md`, "utf8");
  const [github, gitlab] = [...page.matchAll(/```yaml\n(# \.git[\s\S]*?)```/g)].map(([, text]) =>
    parse(text),
  );
  const site = readFileSync(`${REPOSITORY}/examples/gate/site.yaml`, "utf8");
  const job = (text: string, command: string) => {
    writeFileSync(inFolder("site.yaml"), text);
    const script = command.replace("npx quorate run", `node "${PROGRAM}" run -w 1 -n 20 --no-report`);
    const env = { ...process.env, GITHUB_STEP_SUMMARY: "summary.md" };
    return spawnSync("bash", ["-eo", "pipefail", "-c", script], { cwd: inFolder(), env }).status;
  };
  expect(job(site, gitlab.availability.script.at(-1))).toBe(0);
  expect(
    job(site.replace("rack-1: 1, rack-2: 1,", "rack-1: 2,"), github.jobs.availability.steps.at(-1).run),
  ).toBe(99);
  const quotedLines = [...page.matchAll(/^> (- .*)$/gm)].map(([, line]) => line);
  expect(quotedLines).toContain(
    "- ⚠️ rack-1 is a single point of failure: it holds 2 of 3 quorum members of etcd.",
  );
  for (const line of quotedLines)
    expect(readFileSync(inFolder("summary.md"), "utf8")).toContain(line.replace(" …", ""));
});
