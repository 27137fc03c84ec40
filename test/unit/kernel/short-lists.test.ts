import fc from "fast-check";
import { expect, test } from "vitest";
import { StateArrays } from "../../../src/kernel/arrays.ts";
import { NONE } from "../../../src/kernel/none.ts";
import { ShortLists } from "../../../src/kernel/short-lists.ts";

const MEMBERS = 12;
const OWNERS = 2;

test("each owner has its members in ascending order, whatever comes and goes", () => {
  fc.assert(
    fc.property(fc.array(fc.integer({ min: 0, max: MEMBERS - 1 }), { maxLength: 60 }), (touched) => {
      const lists = new ShortLists(new StateArrays(), OWNERS, MEMBERS);
      const expected: Set<number>[] = [new Set(), new Set()];
      for (const member of touched) {
        const owner = member % OWNERS;
        if (expected[owner].delete(member)) lists.remove(owner, member);
        else {
          expected[owner].add(member);
          lists.add(owner, member);
        }
      }
      expected.forEach((members, owner) => {
        const found: number[] = [];
        for (let one = lists.first(owner); one !== NONE; one = lists.next(one)) found.push(one);
        expect(found).toEqual([...members].toSorted((a, b) => a - b));
        expect(lists.count(owner)).toBe(members.size);
      });
    }),
    { seed: 1 },
  );
});
