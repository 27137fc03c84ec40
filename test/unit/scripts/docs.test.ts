/** Tests how `npm run docs:update` and `npm run docs:check` choose the tests to run. */

import { expect, test } from "vitest";
import { stagesFor } from "../../../scripts/docs/pages.mjs";
import { filesIn } from "../../regression/docs/markdown.ts";
import { CURRENT_SCENARIOS } from "../../regression/scenarios/current.ts";
import { spawnSync } from "../../support/processes.ts";

const testsFor = (...names: string[]) => stagesFor(names).map(({ tests }) => tests);

test("without a name, every test file that generates a page runs once", () => {
  const generating = filesIn("test", /\.test\.ts$/)
    .filter(({ path, text }) => !path.startsWith("test/support/") && /tags: \["docs"\]/.test(text))
    .map(({ path }) => path);
  expect(testsFor().flat().sort()).toEqual(generating);
});

test.each([[[]], [["scenarios"]], [["scenarios/"]]])(
  "the names %j select every current scenario",
  (names) => {
    expect(stagesFor(names)[0].scenarios).toEqual(CURRENT_SCENARIOS.map((file) => `scenarios/${file}`));
  },
);

test.each(["domains-two", "domains-two.yaml", "./scenarios/domains-two.yaml"])(
  "%s selects one scenario, although other names begin with it",
  (name) => {
    expect(stagesFor([name])).toEqual([
      { tests: ["test/slow/answers.test.ts"], scenarios: ["scenarios/domains-two.yaml"] },
    ]);
  },
);

test("headers come first and the playground last, whatever the order of the names", () => {
  expect(testsFor("playground", "docs/guides/sweep.md", "two-sites")).toEqual([
    ["test/slow/answers.test.ts"],
    ["test/slow/sweeping.test.ts"],
    ["test/slow/browser/playground.test.ts"],
  ]);
});

test("the parts of the README are written in turn, and its sample can be selected alone", () => {
  expect(testsFor("readme")).toEqual([
    ["test/end-to-end/readme.test.ts"],
    ["test/slow/browser/study.test.ts"],
    ["test/end-to-end/whatif.test.ts"],
  ]);
  expect(testsFor("readme-sample")).toEqual([["test/end-to-end/readme.test.ts"]]);
});

test.each(["tutorail", "same-workload-vsphere", ""])(
  "the name %j is refused before any test runs",
  (name) => {
    const args = ["scripts/docs/main.mjs", "check", "cli", name];
    expect(spawnSync(process.execPath, args, { encoding: "utf8" })).toMatchObject({
      status: 2,
      stdout: "",
      stderr: expect.stringMatching(`^"${name}" has no generated output.* tutorial`),
    });
  },
);
