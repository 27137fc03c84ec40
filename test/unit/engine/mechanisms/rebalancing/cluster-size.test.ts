import { describe, expect, it } from "vitest";
import { simulate } from "../../../../support/simulate.ts";
import { hostRule } from "../tiny-model.ts";
import { busy, rebalancing } from "./rebalancing-setup.ts";

/** Runs DRS for an hour on hosts of 10 cores that start with `counts` instances of 1 core each. */
function balance(counts: readonly number[], pinnedToFirst = 0) {
  const places = counts.flatMap((count, host) => new Array<number>(count).fill(host));
  const pinned = Array.from({ length: pinnedToFirst }, (_, instance) => instance);
  const setup = rebalancing(
    {
      hosts: counts.map(() => ({})),
      groups: busy(places.length),
      rules: pinnedToFirst > 0 ? [hostRule("pin", true, pinned, counts.length, [0])] : [],
    },
    places,
  );
  setup.simulation.run(3600);
  return setup.moves;
}

describe("DRS in a large cluster", () => {
  it.each([32, 600])("relieves a single busy host among %i down to the limit", (hosts) => {
    const moves = balance([9, ...new Array<number>(hosts - 1).fill(3)]);
    expect(moves.map(({ source }) => source)).toEqual([0, 0, 0, 0]);
  });

  it("fills an empty host only from hosts above the limit", () => {
    expect(balance([0, ...new Array<number>(149).fill(5)])).toEqual([]);
    // At 50 %, the empty host is too full for a further move from a host at 60 %.
    const moves = balance([0, ...new Array<number>(149).fill(6)]);
    expect(moves.map(({ target }) => target)).toEqual([0, 0, 0, 0, 0]);
  });

  it("relieves the next host if the instances of the busiest cannot move", () => {
    const moves = balance([9, 6, 4, ...new Array<number>(147).fill(5)], 9);
    expect(moves).toMatchObject([{ source: 1, target: 2 }]);
  });

  it("makes about as many migrations per host as in a cluster of 32", () => {
    const perHost = (hosts: number) => {
      const replications = 192 / hosts;
      const { activity } = simulate(
        `horizon: 4d
clusters:
  site:
    platform: vsphere
    management: none
    rebalancing: {drs: {threshold: 4}}
    hosts: {host: {count: ${hosts}, cpu: 48, memory: 384GiB, failures: none}}
    instances: {vm: {count: ${4 * hosts}, cpu: 8, memory: 16GiB, failures: none}}
services:
  all: {needs: all of vm}`,
        replications,
      );
      return activity.migrations.reduce((sum, count) => sum + count, 0) / 192;
    };
    const ratio = perHost(192) / perHost(32);
    expect(ratio).toBeGreaterThan(0.5);
    expect(ratio).toBeLessThan(1.25);
  });
});
