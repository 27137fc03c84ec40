/**
 * The configuration of `npm run prove`, the complete suite: `npm test`, the cases that it skips and test/slow/.
 * `--shard=1/8` runs an eighth of the files, and QUORATE_TENFOLD=1 runs ten times as many random cases.
 */
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import tests from "../../vitest.config.ts";

const tenfold = process.env.QUORATE_TENFOLD || "0";
if (!["0", "1"].includes(tenfold)) throw new Error(`QUORATE_TENFOLD is "${tenfold}". Set it to 1 or 0.`);

/** The files that take longest start first, so that the others fill the remaining cores. */
const FIRST = ["test/slow/fuzz.test.ts", "test/slow/answers.test.ts", "test/slow/package.test.ts"];

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const isFirst = ({ moduleId }: TestSpecification) => FIRST.some((file) => moduleId.endsWith(file));
    const others = await super.sort(files.filter((file) => !isFirst(file)));
    return [...files.filter(isFirst), ...others];
  }
}

/** The frame rate and speed tests measure time, so each needs the machine to itself. */
const FRAMES = "test/slow/browser/frames.test.ts";
const SPEED = "test/slow/speed.test.ts";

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
      testTimeout: 1_800_000,
      hookTimeout: 1_800_000,
      provide: { thoroughness: tenfold === "1" ? 10 : 1, isProving: true },
    },
  };
}

export default defineConfig({
  test: {
    globalSetup: tests.test?.globalSetup,
    projects: [
      project("correctness", 1, ["test/**/*.test.ts"], [SPEED, FRAMES]),
      project("speed", 2, [SPEED], []),
      project("frame-rate", 3, [FRAMES], []),
    ],
    sequence: { sequencer: LongestFirst },
    reporters: ["default", "test/slow/findings.ts", "test/support/file-times.ts"],
  },
});
