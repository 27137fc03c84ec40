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
  const waiting = (arrays = new StateArrays()) => {
    const priorities = [2, 2, 2, 2, 3, 4, 3, 0];
    const instances = priorities.map((priority, instance) => ({ cluster: instance === 5 ? 1 : 0, priority }));
    const list = new RestartQueues(arrays, 2, instances);
    for (const instance of [3, 1, 7, 5, 2]) list.add(instance);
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
      for (const instance of leaving) list.add(instance);
      expect(listed(list, 0)).toEqual([...left, ...leaving]);
    }
  });

  it("passes over a parked instance, which keeps its place", () => {
    const list = waiting();
    list.park(3);
    list.park(1);
    expect(listed(list, 0)).toEqual([7, 2]);
    list.unpark(1);
    expect(listed(list, 0)).toEqual([7, 1, 2]);
    list.unparkAll(0);
    expect(listed(list, 0)).toEqual([7, 3, 1, 2]);
  });

  it("keeps the order and the parking while instances join during a visit, many times over", () => {
    const list = waiting();
    list.park(3);
    let [first, second, absent] = [1, 2, 0];
    for (let turn = 0; turn < 30; turn++) {
      const seen = listed(list, 0, (instance) => {
        if (instance === first) list.add(absent);
        return instance === first;
      });
      expect(seen).toEqual([7, first, second, absent]);
      [first, second, absent] = [second, absent, first];
    }
    list.unpark(3);
    expect(listed(list, 0)).toEqual([7, 3, first, second]);
  });

  it("leaves an instance to the next visit if it joins during the call for the last one", () => {
    const list = waiting();
    const seen = listed(list, 0, (instance) => {
      if (instance === 2) list.add(0);
      return false;
    });
    expect(seen).toEqual([7, 3, 1, 2]);
    expect(listed(list, 0)).toEqual([7, 3, 1, 2, 0]);
  });

  it("returns to its earlier state in a rollback", () => {
    const arrays = new StateArrays();
    const list = waiting(arrays);
    list.park(1);
    arrays.mark();
    list.unparkAll(0);
    listed(list, 0, () => true);
    list.add(0);
    arrays.rollBack();
    expect(listed(list, 0)).toEqual([7, 3, 2]);
    expect([list.has(0), list.has(1)]).toEqual([false, true]);
  });
});
