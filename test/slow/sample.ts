/** Skips the tests that are not in the sample of `SAMPLE=24 npm run prove` (rotation.ts). */
import { beforeEach, inject, type RunnerTask } from "vitest";
import { isSampled } from "./rotation.ts";

const testsIn = (task: RunnerTask): RunnerTask[] =>
  task.type === "suite" ? task.tasks.flatMap(testsIn) : [task];

const sample = inject("sample");

beforeEach(({ skip, task }) => {
  if (sample === undefined) return;
  const tests = testsIn(task.file);
  skip(!isSampled(sample, task.file.name, tests.indexOf(task), tests.length), "not in the sample");
});
