/** Checks component sets and their compact grouping against direct enumeration. */
import { describe, expect, it } from "vitest";
import { groupFailureSets } from "../../../../src/analysis/contingency/groups.ts";
import {
  countCombinationsOrPermutations,
  failureCombinations,
  failureSetKey,
  properSubsets,
} from "../../../../src/analysis/contingency/sets.ts";
import { ciTest } from "../../../support/cases.ts";
import { numbersFrom } from "../../../validation/oracles/contingency.ts";

describe("component sets", () => {
  it("are enumerated completely, once each and in lexicographic order", () => {
    expect([...failureCombinations(4, 2, false)]).toEqual([
      [0, 1],
      [0, 2],
      [0, 3],
      [1, 2],
      [1, 3],
      [2, 3],
    ]);
    expect([...failureCombinations(3, 2, true)]).toEqual([
      [0, 1],
      [0, 2],
      [1, 0],
      [1, 2],
      [2, 0],
      [2, 1],
    ]);
    expect([...failureCombinations(3, 0, false)]).toEqual([[]]);
    expect([...failureCombinations(2, 3, false)]).toEqual([]);
  });

  it.each([0, 1, 2, 3])("of size %d are as numerous as countSets predicts, and have unique keys", (size) => {
    for (const inSequence of [false, true]) {
      for (let count = 0; count < 9; count++) {
        expect([...failureCombinations(count, size, inSequence)]).toHaveLength(
          countCombinationsOrPermutations(count, size, inSequence),
        );
      }
    }
    const sets = [0, 1, 2, 3].flatMap((setSize) => [...failureCombinations(8, setSize, false)]);
    expect(new Set(sets.map((set) => failureSetKey(set, 8))).size).toBe(sets.length);
  });

  it("have proper subsets that include the empty set but not the set itself", () => {
    expect(properSubsets([1, 2, 5]).sort()).toEqual([[], [1], [1, 2], [1, 5], [2], [2, 5], [5]].sort());
    expect(properSubsets([3])).toEqual([[]]);
  });
});

/** Returns every set that takes `need` elements from the list `of` of each pick. */
function expanded(picks: readonly { need: number; of: readonly number[] }[]): string[] {
  const choices = picks.map(({ need, of }) =>
    [...failureCombinations(of.length, need, false)].map((positions) =>
      positions.map((position) => of[position]),
    ),
  );
  return choices
    .reduce<number[][]>(
      (sets, more) => sets.flatMap((set) => more.map((choice) => [...set, ...choice])),
      [[]],
    )
    .map((set) => set.sort((a, b) => a - b).join());
}

describe("groups of sets", () => {
  ciTest("expand to exactly the original sets, each once", () => {
    const next = numbersFrom("groups");
    let saved = 0;
    for (let round = 0; round < 300; round++) {
      const size = 1 + Math.floor(next() * 3);
      // Whether a set is included depends only on the kinds of its components. In every other round, about a
      // tenth of these decisions are flipped.
      const kinds = Array.from({ length: 8 }, () => Math.floor(next() * 3));
      const chosen = new Map<string, boolean>();
      const sets = [...failureCombinations(8, size, false)].filter((set) => {
        const kind = set
          .map((part) => kinds[part])
          .sort()
          .join();
        if (!chosen.has(kind)) chosen.set(kind, next() < 0.5);
        return (round % 2 === 0 && next() < 0.1) !== (chosen.get(kind) === true);
      });
      const family = (part: number) => (part < 4 ? "one" : "other");
      const groups = groupFailureSets(
        sets.map((parts) => ({ parts })),
        family,
        8,
      );
      expect(groups.flatMap(({ picks }) => expanded(picks)).sort()).toEqual(
        sets.map((set) => set.join()).sort(),
      );
      for (const { picks, sets: members } of groups) {
        expect(members).toHaveLength(expanded(picks).length);
        for (const { of } of picks) expect(new Set(of.map(family)).size).toBe(1);
      }
      saved += sets.length - groups.length;
    }
    expect(saved).toBeGreaterThan(500);
  });
});
