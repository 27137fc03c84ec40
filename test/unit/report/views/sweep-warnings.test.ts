import { expect, test } from "vitest";
import { sweepWarningLinesForOneScreen } from "../../../../src/report/views/sweep/remarks.ts";

const warning = (code, message, designs) => ({ code, message, designs, parts: ["other"], figures: {} });

/** Three warnings that fill the screen of a sweep of two designs. */
const FILLERS = ["A.", "B.", "C."].map((message) => warning("unused-domain", message, [0]));

function shown(...diagnostics) {
  const data = { run: { diagnostics, services: ["api"] }, designs: [{}, {}] };
  return sweepWarningLinesForOneScreen(data, 0).map(({ text }) => text);
}

test("a full screen still shows a recovery that only some designs assume", () => {
  expect(shown(...FILLERS, warning("assumed-recovery", "Restore.", [1]))).toEqual([
    "A.",
    "B.",
    "C.",
    "Restore.",
  ]);
});

test("a recovery that all designs assume explains no difference, and is left to --full", () => {
  expect(shown(...FILLERS, warning("assumed-recovery", "Restore.", [0, 1]))).toEqual([
    "A.",
    "B.",
    "C.",
    "--full lists 1 more warning.",
  ]);
});

test("a warning that makes the comparison unfair comes first", () => {
  expect(shown(...FILLERS, warning("unequal-capacity", "Less CPU.", [1]))).toEqual([
    "Less CPU.",
    "A.",
    "B.",
    "--full lists 1 more warning.",
  ]);
});
