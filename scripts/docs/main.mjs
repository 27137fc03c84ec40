/**
 * `npm run docs:update [NAME...]` regenerates the output that pages and scenario headers quote, and
 * `npm run docs:check [NAME...]` compares it. Both run the tests that pages.mjs lists.
 */
import { spawnSync } from "node:child_process";
import { resolve } from "node:path";
import { stagesFor, UnknownNameError } from "./pages.mjs";

const [mode, ...names] = process.argv.slice(2);

/**
 * Runs the tests of a stage, and returns whether they passed.
 * @param {import("./pages.mjs").Stage} stage
 * @returns {boolean}
 */
function runStage({ tests, scenarios }) {
  const vitest = ["node_modules/vitest/vitest.mjs", "run", "--config", "test/slow/vitest.config.ts"];
  // Vitest would treat a shorter name as a substring, and "answers" would also select the stored answers.
  const paths = tests.map((test) => resolve(test));
  const env = { ...process.env, QUORATE_DOCS: mode, QUORATE_DOCS_SCENARIOS: scenarios.join(",") };
  const args = [...vitest, "--tagsFilter=docs", ...paths];
  return spawnSync(process.execPath, args, { env, stdio: "inherit" }).status === 0;
}

try {
  for (const stage of stagesFor(names)) {
    if (runStage(stage)) continue;
    process.exitCode = 1;
    // A later stage of an update could embed a file that this one left outdated.
    if (mode === "update") break;
  }
  if (process.exitCode === 1) console.error(`docs:${mode} failed. The failed tests are listed above.`);
} catch (error) {
  if (!(error instanceof UnknownNameError)) throw error;
  console.error(error.message);
  process.exitCode = 2;
}
