/** Lists the generated pages with the tests that generate them, and selects those tests by name. */
import { readdirSync } from "node:fs";
import { basename, relative, sep } from "node:path";

/**
 * A page, or a part of one: its name, its path, and the test file that generates it.
 * @typedef {readonly [name: string, path: string, test: string]} Page
 */

/**
 * One start of Vitest. `scenarios` has the paths of the scenarios whose headers it covers.
 * @typedef {{ tests: string[], scenarios: string[] }} Stage
 */

const HEADERS_TEST = "test/slow/answers.test.ts";

/**
 * The pages by stage. They follow the scenario headers, which the playground embeds. The tests of a stage run
 * in parallel, so those that write the README are in different stages.
 * @type {readonly (readonly Page[])[]}
 */
const STAGES = [
  [
    ["readme-sample", "README.md", "test/end-to-end/readme.test.ts"],
    ["readme", "README.md", "test/end-to-end/readme.test.ts"],
    ["investigate", "docs/guides/investigate.md", "test/end-to-end/replay.test.ts"],
    ["investigate", "docs/contributing/host-crash.md", "test/end-to-end/replay.test.ts"],
    ["cli", "docs/reference/cli.md", "test/end-to-end/help.test.ts"],
    ["field-data", "docs/reference/field-data.md", "test/unit/catalog/documentation.test.ts"],
    ["results", "docs/reference/results.md", "test/unit/storage/documentation.test.ts"],
    ["upgrade", "docs/guides/upgrade.md", "test/unit/storage/documentation.test.ts"],
    ["scenario", "docs/reference/scenario.md", "test/unit/scenario/reference.test.ts"],
    ["warnings", "docs/reference/warnings.md", "test/unit/warnings/catalog.test.ts"],
    ["gaps", "docs/reference/gaps.md", "test/unit/import/gap-names.test.ts"],
    ["checks", "docs/reference/checks.md", "test/unit/catalog/checks.test.ts"],
    ["schema", "scenarios/schema.json", "test/unit/scenario/commands.test.ts"],
  ],
  [
    ["tutorial", "docs/tutorial.md", "test/slow/tutorial.test.ts"],
    ["advise", "docs/guides/advise.md", "test/slow/advise-guide.test.ts"],
    ["analyze", "docs/guides/analyze.md", "test/slow/notebooks/notebooks.test.ts"],
    ["calibrate", "docs/guides/calibrate.md", "test/slow/backtest.test.ts"],
    ["disaster-recovery", "docs/guides/disaster-recovery.md", "test/slow/disaster-recovery-guide.test.ts"],
    ["fleets", "docs/guides/fleets.md", "test/slow/fleets-guide.test.ts"],
    ["import", "docs/guides/import.md", "test/slow/importing.test.ts"],
    ["layouts", "docs/guides/layouts.md", "test/slow/layouts-guide.test.ts"],
    ["rebalancing", "docs/guides/rebalancing.md", "test/slow/rebalancing-guide.test.ts"],
    ["sweep", "docs/guides/sweep.md", "test/slow/sweeping.test.ts"],
    ["notebooks", "examples/notebooks", "test/slow/notebooks/notebooks.test.ts"],
  ],
  [
    ["readme", "README.md", "test/slow/browser/study.test.ts"],
    ["study", "docs/images/layouts.png", "test/slow/browser/study.test.ts"],
    ["size", "docs/guides/size.md", "test/slow/size-guide.test.ts"],
    ["playground", "docs/playground.html", "test/slow/browser/playground.test.ts"],
  ],
  [
    ["readme", "README.md", "test/end-to-end/whatif.test.ts"],
    ["whatif", "docs/guides/whatif.md", "test/end-to-end/whatif.test.ts"],
  ],
];

/** The error for a name that selects nothing. */
export class UnknownNameError extends Error {}

/**
 * Returns the paths of the bundled scenarios with a generated header.
 * @returns {string[]}
 */
export function scenariosWithAnswers() {
  return readdirSync("scenarios")
    .filter((file) => file.endsWith(".yaml"))
    .map((file) => `scenarios/${file}`);
}

/**
 * Returns the stages that generate the named pages and scenarios, in order. A path can replace a name, and no
 * names select everything.
 * @param {readonly string[]} names
 * @returns {Stage[]}
 */
export function stagesFor(names) {
  const headers = scenariosWithAnswers().flatMap(
    /** @returns {Page[]} */
    (path) => [
      [basename(path, ".yaml"), path, HEADERS_TEST],
      ["scenarios", path, HEADERS_TEST],
    ],
  );
  const stages = [headers, ...STAGES];
  const unknown = names.find((name) => !stages.flat().some((page) => isNamed(page, name)));
  if (unknown !== undefined) {
    const known = new Set(STAGES.flat().map(([name]) => name));
    throw new UnknownNameError(
      `"${unknown}" has no generated output. Name a current scenario such as two-sites, ` +
        `"scenarios" for all of them, or one of these pages: ${[...known].sort().join(", ")}.`,
    );
  }
  return stages
    .map((pages) => pages.filter((page) => names.length === 0 || names.some((name) => isNamed(page, name))))
    .filter((pages) => pages.length > 0)
    .map((pages) => ({
      tests: [...new Set(pages.map(([, , test]) => test))],
      scenarios: [...new Set(pages.filter((page) => headers.includes(page)).map(([, path]) => path))],
    }));
}

/**
 * @param {Page} page
 * @param {string} given
 * @returns {boolean}
 */
function isNamed([name, path], given) {
  return [name, path, basename(path)].includes(relative(".", given).replaceAll(sep, "/"));
}
