import { describe, expect, it } from "vitest";
import { RestartQueues } from "../../../../../src/engine/mechanisms/recovery/waiting-list.ts";
import { StateArrays } from "../../../../../src/kernel/arrays.ts";

function listed(list: RestartQueues, cluster: number, leaves: (instance: number) => boolean = () => false) {
  const seen: number[] = [];
  list.visit(cluster, (instance) => {
    seen.push(instance);
    return leaves(instance);
  });
  return seen;
}

describe("the waiting list", () => {
  const waiting = () => {
    const list = new RestartQueues(new StateArrays(), 2, 10);
    list.add(3, 0, 2);
    list.add(1, 0, 2);
    list.add(7, 0, 0);
    list.add(5, 1, 4);
    list.add(2, 0, 2);
    return list;
  };

  it("lists the instances of each cluster by priority, and then in order of arrival", () => {
    expect(listed(waiting(), 0)).toEqual([7, 3, 1, 2]);
    expect(listed(waiting(), 1)).toEqual([5]);
  });

  it("removes instances from the start, middle and end, and accepts them again", () => {
    for (const leaving of [[3], [1], [2], [3, 2], [7, 3, 1, 2]]) {
      const list = waiting();
      listed(list, 0, (instance) => leaving.includes(instance));
      const left = [7, 3, 1, 2].filter((instance) => !leaving.includes(instance));
      expect(listed(list, 0)).toEqual(left);
      expect(leaving.some((instance) => list.has(instance))).toBe(false);
      expect(list.isEmpty(0)).toBe(left.length === 0);
      for (const instance of leaving) list.add(instance, 0, 3);
      expect(listed(list, 0)).toEqual([...left, ...leaving]);
    }
  });
});
