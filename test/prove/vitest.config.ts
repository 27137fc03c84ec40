/**
 * `npm run prove`: the tests beside this file and the notebooks, which take minutes, and once more those that compare with exact
 * values or count how often something holds, with ten times as many random cases.
 */
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import tests from "../../vitest.config.ts";

const FOLDERS = [
  "prove",
  "closed-forms",
  "endurance",
  "engine/branches",
  "engine/mechanisms/storage",
  "experiment/compare",
  "experiment/live",
  "notebooks",
  "properties",
  "report/site",
  "scenario",
  "statistics",
];

/** One file takes as long as all others. */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isLongest = ({ moduleId }: TestSpecification) => moduleId.endsWith("/answers.test.ts");
    const others = await super.sort(files.filter((file) => !isLongest(file)));
    return [...files.filter(isLongest), ...others];
  }
}

/** Each needs the machine for itself. */
const FRAMES = "test/prove/browser/frames.test.ts";
const SPEED = "test/prove/speed.test.ts";

/** A sample (sample.ts) leaves out what `npm test` has looked at already, and files whose first test alone takes minutes. */
const IS_SAMPLE = process.env.SAMPLE !== undefined;
const LONG = "test/prove/{batch,intervals,memory,plain-and-branches,sweeping,tutorial}.test.ts";

/** Files that are run when those of a lower `groupOrder` are done. */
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
      setupFiles: ["test/prove/sample.ts"],
      testTimeout: 1_800_000,
      hookTimeout: 1_800_000,
      provide: { thoroughness: 10 },
    },
  };
}

export default defineConfig({
  test: {
    globalSetup: tests.test?.globalSetup,
    projects: [
      project(
        "right",
        1,
        (IS_SAMPLE ? ["prove", "notebooks"] : FOLDERS).map((folder) => `test/${folder}/**/*.test.ts`),
        IS_SAMPLE ? [SPEED, FRAMES, LONG] : [SPEED, FRAMES],
      ),
      project("fast", 2, [SPEED], []),
      project("smooth", 3, [FRAMES], []),
    ],
    sequence: { sequencer: LongestFirst },
    reporters: ["default", "test/prove/findings.ts"],
  },
});
