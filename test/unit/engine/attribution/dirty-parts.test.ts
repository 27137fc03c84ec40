import { expect, test } from "vitest";
import { DirtyComponentSet } from "../../../../src/engine/attribution/dirty-parts.ts";

/** Empties `dirty`, and returns its components in ascending order, or "all". */
function drain(dirty: DirtyComponentSet): number[] | "all" {
  const isAll = dirty.takeAll();
  const parts: number[] = [];
  for (let part = dirty.take(); part >= 0; part = dirty.take()) parts.push(part);
  return isAll ? "all" : parts.sort();
}

test("a rollback adds the components that changed since its own mark, even if they were read since", () => {
  const dirty = new DirtyComponentSet(5);
  dirty.mark();
  dirty.add(1);
  expect(drain(dirty)).toBe("all");
  dirty.mark();
  dirty.add(3);
  expect(drain(dirty)).toEqual([3]);
  dirty.rollBack();
  expect(drain(dirty)).toEqual([3]);
  dirty.rollBack();
  expect(drain(dirty)).toEqual([1]);
});

test("a rollback adds all components if all changed since the mark", () => {
  const dirty = new DirtyComponentSet(5);
  dirty.mark();
  dirty.addAll();
  drain(dirty);
  dirty.rollBack();
  expect(drain(dirty)).toBe("all");
});
