import { expect, test } from "vitest";
import { chooseChange } from "../../../../src/analysis/advise/choice.ts";

const savingOf = (estimate, margin, guessed) => ({
  weighted: { estimate, lower: estimate - margin, upper: estimate + margin },
  weightedAtLeast: estimate - margin,
  guessed: guessed && { setting: "storage", downtime_s_per_year: guessed },
});

test.each([
  ["a large saving is worthwhile", savingOf(100, 10), true, undefined],
  ["a saving below the threshold is not", savingOf(29, 1), false, undefined],
  ["a saving that is not significant is not", savingOf(100, 101), false, undefined],
  ["a loss is not", savingOf(-100, 10), false, undefined],
  ["a small guessed part changes nothing", savingOf(100, 10, 50), true, undefined],
  ["a rest below the threshold leaves it to the guess", savingOf(100, 10, 75), false, "storage"],
  ["a rest that is not significant does too", savingOf(100, 60, 50), false, "storage"],
  ["a guess in a saving that is too small decides nothing", savingOf(29, 1, 20), false, undefined],
])("at a threshold of 30 s, %s", (_name, saving, isWorthwhile, guess) => {
  expect(chooseChange(saving, 30)).toEqual({ isWorthwhile, guess });
});
