import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { HOST_DOWN, INSTANCE_RUNNING } from "../../../../../src/engine/state/phases.ts";
import { fixed } from "../../../../../src/kernel/distributions.ts";
import { builtInCauseIndex } from "../../../../../src/model/parts.ts";
import { ciTest } from "../../../../support/cases.ts";
import { DRS_LIMITS, drsMovesFromOneHost } from "../../../../validation/oracles/balancing.ts";
import { hostRule, type TinyCluster, type TinySimulation } from "../tiny-model.ts";
import { allOnOne, busy, rebalancing } from "./rebalancing-setup.ts";

describe("DRS", () => {
  it("balances instances that start on one host with the fewest possible moves", () => {
    for (const [instances, hosts, threshold] of [
      [6, 2, 3],
      [7, 3, 3],
      [9, 3, 2],
      [8, 4, 3],
      [10, 4, 4],
      [10, 5, 4],
      [11, 5, 3],
    ]) {
      const { simulation, loads, moves } = rebalancing(
        {
          hosts: Array.from({ length: hosts }, () => ({})),
          groups: busy(instances),
          rebalancing: { threshold },
        },
        allOnOne(instances),
      );
      simulation.run(3600);
      expect(moves).toHaveLength(drsMovesFromOneHost(instances, hosts, 10, threshold));
      expect(loads()[0]).toBeCloseTo((instances - moves.length) / 10);
      expect(simulation.engine.queue.pendingCount).toBe(0);
    }
  });

  ciTest("stops only when no host above the limit has a move that evens out the loads", async () => {
    const demands = fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 3, maxLength: 6 });
    let total = 0;
    await fc.assert(
      fc.property(demands, fc.integer({ min: 2, max: 3 }), (cores, hosts) => {
        const { simulation, loads, moves } = rebalancing(
          { hosts: Array.from({ length: hosts }, () => ({})), groups: cores.flatMap((cpu) => busy(1, cpu)) },
          allOnOne(cores.length),
        );
        simulation.run(7200);
        const used = loads().map((load) => Math.round(10 * load));
        for (const [instance, demand] of cores.entries()) {
          const own = used[simulation.state.hostOf[instance]];
          if (own > 5) expect(Math.min(...used) + demand).toBeGreaterThanOrEqual(own);
        }
        expect(moves.length).toBeLessThan(cores.length);
        total += moves.length;
      }),
      { seed: 5, numRuns: 60 },
    );
    expect(total).toBeGreaterThan(60);
  });

  it.each([2, 3, 4, 5])(
    "at threshold %i acts only above the limit, even beside an empty host",
    (threshold) => {
      const movesOf = (count) => {
        const tiny = { hosts: [{}, {}], groups: busy(count), rebalancing: { threshold } };
        const { simulation, moves } = rebalancing(tiny, allOnOne(count));
        simulation.run(3600);
        return [moves.length, simulation.recorded.incidents.length];
      };
      expect(movesOf(DRS_LIMITS[threshold] / 10)).toEqual([0, 0]);
      expect(movesOf(DRS_LIMITS[threshold] / 10 + 1)).toEqual([1, 1]);
    },
  );

  it.each([
    [3, 7],
    [4, 14],
    [5, 28],
  ])("at threshold %i accepts a migration that uses up to %i cores (assumption)", (threshold, cores) => {
    // The first move gains 0.7 cores for 100 s, and a migration takes 10 s.
    const pendingAt = (migrationCpu) => {
      const policy = { threshold, stability: 100, migrationCpu };
      const tiny = {
        hosts: [{}, {}],
        groups: busy(8),
        migration: { overhead: fixed(9.9) },
        rebalancing: policy,
      };
      const { simulation, migrations } = rebalancing(tiny, allOnOne(8));
      simulation.run(61);
      return migrations.pendingIn(0);
    };
    expect([pendingAt(cores - 0.1), pendingAt(cores + 0.1)]).toEqual([1, 0]);
  });

  it("runs at its interval and only after a change, with one incident per run", () => {
    const { simulation, moves } = rebalancing(
      { hosts: [{}, {}], groups: busy(8), rebalancing: { interval: 300, movesPerRun: 2 } },
      allOnOne(8),
    );
    simulation.run(3600);
    expect(moves.map(({ started, reason }) => [started, reason])).toEqual([
      [300, "rebalancing"],
      [300, "rebalancing"],
      [600, "rebalancing"],
    ]);
    const cause = builtInCauseIndex(simulation.model, "rebalancing");
    const cluster = simulation.context.parts.firstCluster;
    expect(simulation.recorded.incidents).toEqual([
      [300, cause, cluster],
      [600, cause, cluster],
    ]);
  });

  it("counts migrating instances on their target", () => {
    const { simulation, moves, demand, controller } = rebalancing(
      {
        hosts: [{}, {}],
        groups: busy(8),
        rebalancing: { interval: 60 },
        migration: { overhead: fixed(1000) },
      },
      allOnOne(8),
    );
    simulation.run(60);
    const wanted = simulation.state.targetOf.filter((target) => target === 1).length;
    for (const time of [120, 180, 240]) {
      controller.changed(0);
      simulation.run(time);
    }
    expect(demand.demandOn[0]).toBe(8);
    simulation.run(7200);
    expect(moves).toHaveLength(wanted);
  });

  it("moves an instance only if the gain exceeds the cost", () => {
    // Moving 1 core from load 0.8 to load 0, on hosts of 10 cores, gains 0.8 - 0.1 = 0.7 cores for 100 s. A
    // migration takes 10 s.
    const tiny: TinyCluster = {
      hosts: [{}, {}],
      groups: busy(8),
      migration: { overhead: fixed(9.9) },
    };
    const cheap = rebalancing({ ...tiny, rebalancing: { stability: 100, migrationCpu: 6.9 } }, allOnOne(8));
    cheap.simulation.run(61);
    expect(cheap.migrations.pendingIn(0)).toBe(1);
    const costly = rebalancing({ ...tiny, rebalancing: { stability: 100, migrationCpu: 7.1 } }, allOnOne(8));
    costly.simulation.run(61);
    expect(costly.migrations.pendingIn(0)).toBe(0);
  });

  it("tries the next host if no instance may leave the most loaded one", () => {
    const { simulation, moves } = rebalancing(
      {
        hosts: [{}, {}, {}],
        groups: [...busy(1, 9), ...busy(1, 4), ...busy(1, 3)],
        rules: [hostRule("pin", true, [0], 3, [0])],
        rebalancing: { threshold: 5 },
      },
      [0, 1, 1],
    );
    simulation.run(60.5);
    expect(moves).toMatchObject([{ source: 1, target: 2 }]);
  });

  it("moves nothing if a policy, the instance, a rule or the target forbids it", () => {
    const moveCount = (tiny: Partial<TinyCluster>, change: (s: TinySimulation) => void = () => {}) => {
      const { simulation, moves } = rebalancing(
        { hosts: [{}, {}], groups: busy(6), rebalancing: { threshold: 4 }, ...tiny },
        allOnOne(6),
      );
      change(simulation);
      simulation.run(600);
      return moves.length;
    };
    expect(moveCount({})).toBeGreaterThan(0);
    expect(moveCount({ rebalancing: { threshold: 1 } })).toBe(0);
    expect(moveCount({ rebalancing: { enabled: false } })).toBe(0);
    expect(moveCount({ migration: { enabled: false } })).toBe(0);
    expect(moveCount({ groups: busy(6).map((group) => ({ ...group, migratable: false })) })).toBe(0);
    expect(moveCount({ groups: busy(6).map((group) => ({ ...group, cpuClass: 1 })) })).toBe(0);
    expect(moveCount({ hosts: [{}, { memory: 0.5 }] })).toBe(0);
    expect(moveCount({ admission: { policy: "dedicated", hosts: 1 } })).toBe(0);
    expect(moveCount({ rules: [hostRule("pin", true, [0, 1, 2, 3, 4, 5], 2, [0])] })).toBe(0);
    expect(moveCount({ rules: [hostRule("pin", false, [0, 1, 2, 3, 4, 5], 2, [0])] })).toBe(0);
    expect(
      moveCount({}, ({ state }) => {
        state.setHostPhase(1, HOST_DOWN);
      }),
    ).toBe(0);
  });

  it("ignores a host that is cut off", () => {
    const { simulation, moves } = rebalancing({ hosts: [{}, {}, {}], groups: busy(8) }, allOnOne(8));
    simulation.state.cutOff[0] = 1;
    simulation.run(600);
    expect(moves).toEqual([]);
  });

  it("reconsiders a blocked move after capacity has become free", () => {
    const { simulation, controller, moves } = rebalancing(
      {
        hosts: [{}, {}],
        groups: [...busy(8), { count: 1, memory: 0, reservedMemory: 100 }],
      },
      [...allOnOne(8), 1],
    );
    const { state } = simulation;
    simulation.run(100);
    expect(moves).toEqual([]);
    state.detach(8);
    controller.changed(0);
    simulation.run(600);
    expect(moves.length).toBeGreaterThan(0);
  });

  it("waits for management", () => {
    const { simulation, controller, moves } = rebalancing({ hosts: [{}, {}], groups: busy(6) }, allOnOne(6));
    simulation.state.unmanaged[0] = 1;
    simulation.run(600);
    expect(moves).toEqual([]);
    simulation.state.unmanaged[0] = 0;
    controller.managementReturned(0);
    simulation.run(660.5);
    expect(moves.length).toBeGreaterThan(0);
    expect(moves[0].started).toBe(660);
    controller.managementReturned(0);
    simulation.run(3600);
    expect(simulation.engine.queue.pendingCount).toBe(0);
  });
});

describe("placement rules", () => {
  it("are repaired before loads are balanced, and even without any imbalance", () => {
    const { simulation, controller, moves } = rebalancing(
      {
        hosts: [{}, {}],
        groups: busy(6),
        rules: [hostRule("separate", true, [4, 5], 2)],
        rebalancing: { movesPerRun: 1, threshold: 4 },
      },
      allOnOne(6),
    );
    controller.changed(0);
    simulation.run(600);
    expect(moves[0]).toMatchObject({ reason: "rule", instance: 4, target: 1 });
    expect(moves[1]).toMatchObject({ reason: "rebalancing" });
    const idle = rebalancing(
      { hosts: [{}, {}], groups: [{ count: 2 }], rules: [hostRule("separate", false, [0, 1], 2)] },
      [0, 0],
    );
    idle.controller.changed(0);
    idle.simulation.run(600);
    expect(idle.moves).toMatchObject([{ reason: "rule", instance: 0, target: 1, started: 60 }]);
    expect(idle.simulation.recorded.incidents).toHaveLength(1);
  });

  it("that are hard are repaired before soft ones", () => {
    const { simulation, controller, moves } = rebalancing(
      {
        hosts: [{}, {}, {}],
        groups: [{ count: 4 }],
        rules: [hostRule("separate", false, [0, 1], 3), hostRule("pin", true, [3], 3, [2])],
        rebalancing: { movesPerRun: 1, threshold: 1 },
      },
      [0, 0, 0, 0],
    );
    controller.changed(0);
    simulation.run(600);
    expect(moves.map(({ instance }) => instance)).toEqual([3, 0]);
  });

  it("that cannot be repaired cause no moves", () => {
    const { simulation, controller, moves } = rebalancing(
      { hosts: [{}, {}], groups: [{ count: 3 }], rules: [hostRule("separate", false, [0, 1, 2], 2)] },
      [0, 0, 1],
    );
    controller.changed(0);
    simulation.run(600);
    expect(moves).toEqual([]);
  });

  it("are never violated by balancing", () => {
    const { simulation, moves } = rebalancing(
      {
        hosts: [{}, {}, {}],
        groups: busy(9),
        rules: [hostRule("separate", true, [0, 1, 2], 3), hostRule("pin", true, [3, 4], 3, [0])],
        rebalancing: { threshold: 5 },
      },
      [0, 1, 2, 0, 0, 0, 0, 0, 0],
    );
    const { state } = simulation;
    simulation.run(7200, () => {
      const at = (instance: number) =>
        [state.hostOf[instance], state.targetOf[instance]].filter((h) => h >= 0);
      expect(new Set([0, 1, 2].flatMap(at)).size).toBe([0, 1, 2].flatMap(at).length);
      expect([state.hostOf[3], state.hostOf[4]]).toEqual([0, 0]);
      expect([...state.phase]).toEqual(new Array(9).fill(INSTANCE_RUNNING));
    });
    expect(moves.length).toBeGreaterThan(0);
  });
});
