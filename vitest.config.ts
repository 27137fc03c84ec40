/**
 * All tests but the `ciTest` and `nightlyTest` cases and test/slow/, which `npm run prove` adds. `npm test`
 * also leaves out the folders that later steps of CI run (package.json).
 */
import { fileURLToPath } from "node:url";
import { defineConfig } from "vitest/config";

const BUILT = fileURLToPath(new URL("dist", import.meta.url));

export default defineConfig({
  test: {
    include: ["test/**/*.test.ts"],
    exclude: ["test/slow/**"],
    tags: [
      { name: "docs", description: "Generates a committed file (test/support/generated-files.ts)." },
      { name: "ci", description: "Runs in a step of CI after `npm test` (.ci/run)." },
      { name: "nightly", description: "Runs only in `npm run prove`, and not in CI." },
    ],
    reporters: ["default", "test/support/file-times.ts"],
    testTimeout: 120_000,
    hookTimeout: 120_000,
    // All cores: by default one is left idle, half of a small machine.
    maxWorkers: "100%",
    // The source is loaded once for all files of a worker, not anew for each.
    isolate: false,
    // What tests import of the source is taken as built, and loaded by Node itself as it would be without
    // tests: Vitest makes a call of
    // each use of an import, which slows simulations down.
    globalSetup: ["test/support/build.ts"],
    setupFiles: ["test/support/setup.ts"],
    alias: [{ find: /^(?:\.\.\/)+((?:src|workers|fuzz)\/.*)\.tsx?$/, replacement: `${BUILT}/$1.js` }],
    server: { deps: { external: [/\/dist\//] } },
    // As many random cases as tests ask for (test/support/cases.ts).
    provide: { thoroughness: 1 },
  },
});
