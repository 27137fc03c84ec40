/** Tests which variant of an interrupted comparison reports the interruption. */
import { expect, test } from "vitest";
import { warningsOfRuns, withInterruptionOfUnfinished } from "../../../../src/report/views/warnings.ts";
import { toWarning } from "../../../../src/warnings/warning.ts";

function variant(finished) {
  const replications = { finished, asked: 200 };
  const diagnostics = [toWarning({ code: "interrupted", parts: [], figures: replications })];
  return { run: { replications, diagnostics, warnings: diagnostics.map(({ message }) => message) } };
}

const countsOf = (runs, notRun = []) =>
  warningsOfRuns(withInterruptionOfUnfinished(runs, notRun)).map(({ figures }) => figures.finished);

test("only the unfinished variant says how far it came", () => {
  expect(countsOf([variant(200), variant(73)])).toEqual([73]);
  expect(countsOf([variant(200)], ["second"])).toEqual([]);
});

test("variants that all completed a stage still say that they were interrupted", () => {
  expect(countsOf([variant(200), variant(200)])).toEqual([200, 200]);
});
