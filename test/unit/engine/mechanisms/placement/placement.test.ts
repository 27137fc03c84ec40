/** Tests which hosts qualify for an instance and which one is chosen, on directly constructed states. */
import { describe, expect, it } from "vitest";
import type { PlacementOptions } from "../../../../../src/engine/mechanisms/placement/options.ts";
import { HostSelector } from "../../../../../src/engine/mechanisms/placement/placement.ts";
import {
  HOST_BOOTING,
  HOST_DOWN,
  HOST_IN_MAINTENANCE,
  HOST_UP,
  INSTANCE_LOST,
  INSTANCE_OFF,
  INSTANCE_STARTING,
} from "../../../../../src/engine/state/phases.ts";
import type { PlacementRule } from "../../../../../src/model/rules.ts";
import { hostRule, type TinyCluster, TinySimulation, tinyModel } from "../tiny-model.ts";

const STRICT: PlacementOptions = { ignoreSeparation: false, isRestart: false };
const RELAXED: PlacementOptions = { ignoreSeparation: true, isRestart: true };
const ANY = () => true;
const HOSTS = [{}, {}, {}];

/** Sets up placement with each instance i running on `at[i]`. The remaining instances are not placed. */
function place(
  cluster: TinyCluster,
  at: readonly number[],
): { placement: HostSelector; simulation: TinySimulation } {
  const simulation = new TinySimulation(tinyModel(cluster));
  const placement = new HostSelector(simulation.context);
  simulation.seal(at);
  return { placement, simulation };
}

describe("the chosen host", () => {
  it("has the largest free share of its scarcer resource, with ties going to the first", () => {
    // The hosts use 2 of 10, 1 of 20 and 1 of 10 cores, and each instance uses 10 bytes of memory.
    const hosts = [{ memory: 200 }, { cores: 20 }, { memory: 50 }];
    const groups = [{ count: 5 }];
    const { placement } = place({ hosts, groups }, [0, 0, 1, 2]);
    // The free shares are 1 - max(2/10, 20/200), 1 - max(1/20, 10/100) and 1 - max(1/10, 10/50).
    expect(placement.choose(4, STRICT, ANY)).toBe(1);
    expect(placement.choose(4, STRICT, (host) => host !== 1)).toBe(0);
    expect(place({ hosts: HOSTS, groups }, []).placement.choose(0, STRICT, ANY)).toBe(0);
  });

  it("needs capacity only for the reservation, so instances without one always fit", () => {
    const groups = [{ count: 9, cpu: 10, memory: 100, reservedCpu: 4, reservedMemory: 30 }];
    const { placement } = place({ hosts: [{}, {}], groups }, [0, 0, 1]);
    expect(placement.choose(3, STRICT, ANY)).toBe(1);
    const full = place({ hosts: [{}, {}], groups }, [0, 0, 1, 1]);
    expect(full.placement.choose(4, STRICT, ANY)).toBe(-1);
    expect(full.placement.fits(4, 0)).toBe(false);
    const free = [{ count: 9, cpu: 10, memory: 100, reservedCpu: 0, reservedMemory: 0 }];
    expect(place({ hosts: [{}, {}], groups: free }, [0, 0, 0, 1]).placement.choose(4, STRICT, ANY)).toBe(1);
  });

  it("can be filled exactly by fractional reservations, despite rounding", () => {
    const memory = 1e12;
    for (const n of [3, 7, 11, 49, 97]) {
      const groups = [
        { count: n + 1, cpu: 1, reservedCpu: 10 / n, memory, reservedMemory: memory / n },
        { count: 1, reservedMemory: 0 },
      ];
      const at = Array.from({ length: n - 1 }, () => 0);
      const { placement, simulation } = place({ hosts: [{ memory }], groups }, at);
      expect(placement.choose(n - 1, STRICT, ANY)).toBe(0);
      expect(placement.fits(n - 1, 0)).toBe(true);
      simulation.state.attach(n - 1, 0);
      expect(placement.choose(n, STRICT, ANY)).toBe(-1);
      expect(placement.fits(n, 0)).toBe(false);
      // An instance without a reservation still fits.
      expect(placement.choose(n + 1, STRICT, ANY)).toBe(0);
    }
  });

  it("is up, connected, not draining and has storage", () => {
    const { placement, simulation } = place({ hosts: [{}, {}], groups: [{ count: 2 }] }, [1]);
    const { state } = simulation;
    const closed = (change: () => void, undo: () => void) => {
      change();
      const chosen = [placement.choose(1, STRICT, ANY), placement.fits(1, 0)];
      undo();
      expect(placement.choose(1, STRICT, ANY)).toBe(0);
      return chosen;
    };
    const phases = [HOST_DOWN, HOST_BOOTING, HOST_IN_MAINTENANCE];
    for (const phase of phases) {
      const chosen = closed(
        () => state.setHostPhase(0, phase),
        () => state.setHostPhase(0, HOST_UP),
      );
      expect(chosen).toEqual([1, false]);
    }
    const isDrained = closed(
      () => state.beginDraining(0),
      () => state.endDraining(0),
    );
    expect(isDrained).toEqual([1, false]);
    for (const effect of ["isolate", "partition", "stall"] as const) {
      const chosen = closed(
        () => state.beginEffect(0, effect),
        () => state.endEffect(0, effect),
      );
      expect(chosen).toEqual([1, false]);
    }
  });

  it("has at least the instance's CPU generation", () => {
    const hosts = [{ cpuClass: 1 }, { cpuClass: 3 }, { cpuClass: 2 }];
    const { placement } = place({ hosts, groups: [{ count: 2, cpuClass: 2 }] }, [1]);
    expect(placement.choose(1, STRICT, ANY)).toBe(2);
    expect([0, 1, 2].map((host) => placement.fits(1, host))).toEqual([false, true, true]);
  });

  it("is not a dedicated failover host unless the request allows that", () => {
    const admission = { policy: "dedicated", hosts: 1 } as const;
    const { placement } = place({ hosts: HOSTS, groups: [{ count: 3 }], admission }, [0, 1]);
    expect(placement.choose(2, STRICT, ANY)).toBe(0);
    expect(placement.choose(2, { ignoreSeparation: false, isRestart: true }, ANY)).toBe(2);
    expect([0, 1, 2].map((host) => placement.fits(2, host))).toEqual([true, true, false]);
  });
});

describe("placement rules", () => {
  const groups = [{ count: 4 }];
  const under = (rules: readonly PlacementRule[], at: readonly number[], hosts = HOSTS) =>
    place({ hosts, groups, rules }, at).placement;

  it("for anti-affinity exclude hosts that have another member", () => {
    expect(under([hostRule("separate", true, [0, 1, 2], 3)], [0, 1]).choose(2, STRICT, ANY)).toBe(2);
  });

  it("apply only to their members", () => {
    expect(under([hostRule("separate", true, [0, 1], 3)], [0, 2]).choose(2, STRICT, ANY)).toBe(1);
  });

  it("are never violated if hard, and are kept while some host allows it if soft", () => {
    const apart = (must: boolean) => under([hostRule("separate", must, [0, 1, 2, 3], 3)], [0, 1, 2]);
    expect(apart(true).choose(3, STRICT, ANY)).toBe(-1);
    expect(apart(false).choose(3, STRICT, ANY)).toBe(0);
    const kept = under([hostRule("separate", false, [0, 1, 2], 3)], [0, 0, 2]);
    expect(kept.choose(3, STRICT, (host) => host !== 1)).toBe(2);
  });

  it("can be ignored by a restart if they are anti-affinity rules, but not if they are host affinity rules", () => {
    for (const must of [true, false]) {
      expect(under([hostRule("separate", must, [0, 1, 2], 3)], [0, 1, 2]).choose(2, RELAXED, ANY)).toBe(0);
    }
    const pinned = under([hostRule("pin", true, [2], 3, [1])], [1]);
    expect(pinned.choose(2, RELAXED, ANY)).toBe(1);
    expect(pinned.choose(2, RELAXED, (host) => host !== 1)).toBe(-1);
    const softly = under([hostRule("pin", false, [2], 3, [1])], [1]);
    expect(softly.choose(2, RELAXED, ANY)).toBe(1);
    expect(softly.choose(2, RELAXED, (host) => host !== 1)).toBe(0);
  });

  it("over racks exclude all hosts in a member's rack", () => {
    const racks = {
      ...hostRule("separate", true, [0, 1], 4),
      placeOfHost: Int32Array.of(0, 0, 1, 1),
      places: 2,
    };
    expect(under([racks], [0], [{}, {}, {}, {}]).choose(1, STRICT, ANY)).toBe(2);
  });

  it("count starting instances and both ends of a migration, but not instances that are off or lost", () => {
    const { placement, simulation } = place(
      { hosts: HOSTS, groups, rules: [hostRule("separate", true, [0, 1], 3)] },
      [0],
    );
    const { state } = simulation;
    state.reserveTarget(0, 1);
    expect([0, 1, 2].map((host) => placement.obeysRules(1, host, "must"))).toEqual([false, false, true]);
    state.releaseTarget(0);
    expect(placement.choose(1, STRICT, ANY)).toBe(1);
    expect(placement.obeysRules(1, 0, "must")).toBe(false);
    state.setPhase(0, INSTANCE_STARTING);
    expect(placement.obeysRules(1, 0, "must")).toBe(false);
    for (const phase of [INSTANCE_OFF, INSTANCE_LOST]) {
      state.setPhase(0, phase);
      expect(placement.obeysRules(1, 0, "must")).toBe(true);
    }
  });

  it("can be checked separately by strength", () => {
    const rules = [hostRule("pin", true, [0], 3, [0, 1]), hostRule("pin", false, [0], 3, [1])];
    const placement = under(rules, []);
    const obeyed = (strength: "must" | "should") =>
      [0, 1, 2].map((host) => placement.obeysRules(0, host, strength));
    expect(obeyed("must")).toEqual([true, true, false]);
    expect(obeyed("should")).toEqual([false, true, false]);
  });
});
