/** A Vitest reporter that appends the seconds of each test file to QUORATE_TEST_TIMES, for .ci/run. */
import { appendFileSync } from "node:fs";
import type { TestModule } from "vitest/node";

export default class FileTimesReporter {
  onTestModuleEnd(module: TestModule): void {
    const { collectDuration, duration } = module.diagnostic();
    const file = process.env.QUORATE_TEST_TIMES;
    if (file) appendFileSync(file, `${(collectDuration + duration) / 1000} ${module.relativeModuleId}\n`);
  }
}
