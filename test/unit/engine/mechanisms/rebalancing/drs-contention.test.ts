import { describe, expect, it } from "vitest";
import { simulate } from "../../../../support/simulate.ts";

interface Site {
  readonly threshold: number;
  /** The instance groups, which start on the hosts that they name. */
  readonly instances: string;
}

/** Runs DRS for an hour on two hosts of 100 cores and 100 GiB, and returns the source of each migration. */
function sourcesOf({ threshold, instances }: Site): number[] {
  const { migrations } = simulate(
    `horizon: 1h
clusters:
  site:
    platform: vsphere
    management: none
    spare: 0
    rebalancing: {drs: {threshold: ${threshold}}}
    overload: {response: never}
    activeMemory: 100%
    hosts: {host: {count: 2, cpu: 100, memory: 100GiB, reserved: {cpu: 0, memory: 0B}, failures: none}}
    instances: {${instances}}
services: {all: {needs: all of vm}}`,
    1,
  );
  return [...migrations.source];
}

/** Returns a group of instances with `first` of them on the first host and `second` on the other. */
const group = (name: string, size: string, first: number, second: number) => {
  const places = [first, second].flatMap((count, i) => (count > 0 ? `host-0${i + 1}: ${count}` : []));
  return `${name}: {count: ${first + second}, ${size}, failures: none, in: {${places.join(", ")}}}`;
};

/** Returns, for thresholds 1 to 5, the number of migrations from the first host, which must be all. */
const movesByThreshold = (instances: string) =>
  [1, 2, 3, 4, 5].map((threshold) => {
    const sources = sourcesOf({ threshold, instances });
    expect(sources.filter((source) => source !== 0)).toEqual([]);
    return sources.length;
  });

describe("DRS on an overloaded host", () => {
  const memory = "cpu: 1, demand: 1%, memory: 5GiB";

  it("relieves CPU at every threshold but 1", () => {
    // The loads are 1.08 and 0.84. One move of 0.12 evens them out.
    const instances = group("vm", "cpu: 12, demand: 100%, memory: 1GiB", 9, 7);
    expect(movesByThreshold(instances)).toEqual([0, 1, 1, 1, 1]);
  });

  it.each([
    // The memory usage is 115 % and 50 %, so three moves of 5 % are needed.
    [23, 10, [0, 3, 3, 3, 3]],
    // At 110 % and 85 %, the difference is 25 % before the first move and 15 % before the second.
    [22, 17, [0, 2, 2, 2, 2]],
    // At 110 % and 105 %, the difference is too small.
    [22, 21, [0, 0, 0, 0, 0]],
    // Neither host lacks memory.
    [20, 5, [0, 0, 0, 0, 0]],
    // Both hosts lack the same amount, so no move helps.
    [23, 23, [0, 0, 0, 0, 0]],
  ])("relieves memory with %i and %i instances on the hosts", (first, second, moves) => {
    expect(movesByThreshold(group("vm", memory, first, second))).toEqual(moves);
  });

  it("does not balance CPU by making a host swap", () => {
    const busy = group("vm", "cpu: 10, demand: 100%, memory: 10GiB", 8, 0);
    const idle = (size: string) => group("cache", `cpu: 1, demand: 0%, memory: ${size}`, 0, 1);
    expect(sourcesOf({ threshold: 5, instances: `${busy}, ${idle("50GiB")}` })).toEqual([0, 0, 0, 0]);
    expect(sourcesOf({ threshold: 5, instances: `${busy}, ${idle("85GiB")}` })).toEqual([0]);
  });
});
