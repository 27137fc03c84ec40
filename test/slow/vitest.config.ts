/**
 * The configuration of `npm run prove`. It runs the slow tests and the notebooks, which take minutes. It also
 * repeats the tests that compare with exact values or measure frequencies, with ten times as many random
 * cases. `SAMPLE=24` runs only a sample (rotation.ts).
 */
import { readdirSync, readFileSync } from "node:fs";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import tests from "../../vitest.config.ts";
import { isSampled, LONG, longFileOf, NOTEBOOKS, sampledFiles, sampleOf, TOO_LONG } from "./rotation.ts";

const FOLDERS = [
  "slow",
  "end-to-end/endurance",
  "unit/analysis/compare",
  "unit/analysis/live",
  "unit/engine/mechanisms/storage",
  "unit/report/topology",
  "unit/scenario",
  "unit/statistics",
  "validation/closed-forms",
  "validation/properties",
  "validation/rare-events",
];

const sample = sampleOf(process.env);

/** The files that take longest start first, so that the others fill the remaining cores. */
const FIRST = [sample ? longFileOf(sample) : "test/slow/answers.test.ts", "test/slow/package.test.ts"];

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isFirst = ({ moduleId }: TestSpecification) => FIRST.some((file) => moduleId.endsWith(file));
    const others = await super.sort(files.filter((file) => !isFirst(file)));
    return [...files.filter(isFirst), ...others];
  }
}

/**
 * The frame rate and speed tests measure time, so each needs the machine to itself. Samples leave them out,
 * because CI runs on shared machines.
 */
const FRAMES = "test/slow/browser/frames.test.ts";
const SPEED = "test/slow/speed.test.ts";

const filesIn = (folders: string[]) => folders.map((folder) => `test/${folder}/**/*.test.ts`);

/** Returns the files that contain a test that only `npm run prove` runs (test/support/cases.ts). */
function filesWithProvedTests(): string[] {
  return readdirSync("test", { recursive: true, encoding: "utf8" })
    .map((file) => `test/${file}`)
    .filter((file) => file.endsWith(".test.ts") && !file.startsWith("test/slow/"))
    .filter((file) => readFileSync(file, "utf8").includes("provedTest"));
}

/** Returns a Vitest project whose files run after all projects with a lower `groupOrder` have finished. */
function project(name: string, groupOrder: number, include: string[], exclude: string[]) {
  return {
    test: {
      ...tests.test,
      globalSetup: [],
      name,
      include,
      exclude,
      // Each file goes to whichever core is free.
      isolate: true,
      sequence: { groupOrder },
      setupFiles: ["test/slow/sample.ts"],
      testTimeout: 1_800_000,
      hookTimeout: 1_800_000,
      provide: { thoroughness: sample ? 1 : 10, isProving: true, sample },
    },
  };
}

function projects() {
  if (sample === undefined) {
    return [
      project("right", 1, [...filesIn(FOLDERS), ...filesWithProvedTests()], [SPEED, FRAMES]),
      project("fast", 2, [SPEED], []),
      project("smooth", 3, [FRAMES], []),
    ];
  }
  const long = longFileOf(sample);
  console.log(
    `Sample: SAMPLE=${sample.period} SAMPLE_TURN=${sample.turn} npm run prove (its long test is in ${long})`,
  );
  const include = [...filesIn(["slow"]), ...sampledFiles(sample, filesWithProvedTests())];
  const others = LONG.filter((file) => file !== long);
  const notebooks = isSampled(sample, NOTEBOOKS, 0, 1) ? [] : [`${NOTEBOOKS}**`];
  return [project("sample", 1, include, [SPEED, FRAMES, ...TOO_LONG, ...others, ...notebooks])];
}

export default defineConfig({
  test: {
    globalSetup: tests.test?.globalSetup,
    projects: projects(),
    sequence: { sequencer: LongestFirst },
    reporters: ["default", "test/slow/findings.ts"],
  },
});
