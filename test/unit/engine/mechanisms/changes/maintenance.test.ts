import { describe, expect, it } from "vitest";
import { DrainMigrationRequester } from "../../../../../src/engine/mechanisms/changes/drain-moves.ts";
import { HostStageRunner } from "../../../../../src/engine/mechanisms/changes/host-stages.ts";
import { Maintenance } from "../../../../../src/engine/mechanisms/changes/maintenance.ts";
import { Rollouts } from "../../../../../src/engine/mechanisms/changes/rollouts.ts";
import { HostNetworkLinks } from "../../../../../src/engine/mechanisms/links.ts";
import { Migrations } from "../../../../../src/engine/mechanisms/migration/migration.ts";
import { REBALANCING_MIGRATION } from "../../../../../src/engine/mechanisms/migration/outcomes.ts";
import { UnschedulableMigrations } from "../../../../../src/engine/mechanisms/migration/unschedulable-migrations.ts";
import { AdmissionControl } from "../../../../../src/engine/mechanisms/placement/admission.ts";
import { AntiAffinityRaces } from "../../../../../src/engine/mechanisms/placement/group-races.ts";
import { HostSelector } from "../../../../../src/engine/mechanisms/placement/placement.ts";
import { VmPreemptionPlanner } from "../../../../../src/engine/mechanisms/placement/preemption.ts";
import type { StorageDrainGate } from "../../../../../src/engine/mechanisms/storage/drain-gate.ts";
import {
  HOST_DOWN,
  HOST_IN_MAINTENANCE,
  HOST_UP,
  INSTANCE_LOST,
  INSTANCE_OFF,
  INSTANCE_RUNNING,
  INSTANCE_STARTING,
} from "../../../../../src/engine/state/phases.ts";
import { fixed } from "../../../../../src/kernel/distributions.ts";
import { builtInCauseIndex } from "../../../../../src/model/parts.ts";
import { hostRule, type TinyCluster, TinySimulation, tinyModel } from "../tiny-model.ts";

/**
 * Sets up the maintenance mechanisms with instance i on `places[i]`. Stub hosts return instantly after the
 * work and restart the instances that were powered off.
 */
function setUp(
  tiny: TinyCluster,
  places: readonly number[],
  {
    canSpare = () => true,
    areWholeFor = () => true,
  }: Partial<Pick<StorageDrainGate, "canSpare" | "areWholeFor">> = {},
) {
  const simulation = new TinySimulation(tinyModel(tiny));
  const { context, follows, state } = simulation;
  const out: [number, number][] = [];
  const back: [number, number][] = [];
  const poweredOff: number[] = [];
  const migrations = new Migrations(context, new HostNetworkLinks(context), new HostSelector(context));
  const hosts = {
    takeOut(host: number) {
      expect(state.hostPhase[host]).toBe(HOST_UP);
      state.setHostPhase(host, HOST_IN_MAINTENANCE);
      out.push([simulation.now, host]);
      for (let i = 0; i < state.phase.length; i++) {
        if (state.hostOf[i] === host) expect(state.phase[i]).toBeLessThan(INSTANCE_STARTING);
      }
    },
    putBack(host: number) {
      state.setHostPhase(host, HOST_UP);
      back.push([simulation.now, host]);
      for (let i = 0; i < state.phase.length; i++) {
        if (state.hostOf[i] === host && state.phase[i] === INSTANCE_OFF) state.setPhase(i, INSTANCE_RUNNING);
      }
      simulation.follows.capacityFreed(0);
    },
  };
  function stopWithHost(instance: number) {
    state.setPhase(instance, INSTANCE_OFF);
    poweredOff.push(instance);
    migrations.instanceLost(instance);
  }
  const placement = new HostSelector(context);
  const maintenance = new Maintenance(context, {
    migrations,
    placement,
    moves: new DrainMigrationRequester(context, {
      migrations,
      placement,
      races: new AntiAffinityRaces(context, placement),
      preemptions: new VmPreemptionPlanner(context, placement),
      lostTargets: { blocks: () => false },
      unschedulable: new UnschedulableMigrations(context, migrations.slots),
    }),
    hosts,
    restart: {
      stopWithHost,
      evict: () => expect.unreachable("nothing is evicted"),
      hostReturned: () => undefined,
    },
    volumes: { canSpare },
  });
  const stages = new HostStageRunner(context, {
    maintenance,
    admission: new AdmissionControl(context),
    volumes: { canSpare, areWholeFor },
  });
  const rounds = new Rollouts(context, stages, stages);
  follows.stageEnded = (change) => rounds.stageEnded(change);
  follows.maintenanceEnded = () => stages.wake(0);
  follows.hostSkipped = (host) => stages.hostSkipped(host);
  follows.instanceMoved = (instance, source) => maintenance.instanceMoved(instance, source);
  follows.migrationFailed = (instance) => maintenance.migrationFailed(instance);
  follows.capacityFreed = (cluster) => {
    stages.wake(cluster);
    maintenance.capacityOrHealthChanged(cluster);
  };
  simulation.seal(places);
  rounds.start();
  return {
    simulation,
    state,
    maintenance,
    migrations,
    out,
    back,
    poweredOff,
    begun: simulation.recorded.maintenance,
  };
}

const THREE_HOSTS = [{}, {}, {}];
const HOUR = 3600;

describe("a rollout", () => {
  it("drains, patches and returns each host in order before it starts the next", () => {
    // Two instances of 10 bytes share the host's link of 10 bytes/s, so the drain takes 2 s. The work takes
    // 600 s.
    const { simulation, begun, out, back } = setUp(
      {
        hosts: THREE_HOSTS,
        groups: [{ count: 2, memory: 10 }],
        maintenance: { every: 100 * HOUR, first: HOUR },
      },
      [0, 0],
    );
    simulation.run(10 * HOUR);
    // The two instances move to hosts 1 and 2. Host 1 then moves one to host 0 in 1 s, and host 2 moves one
    // to host 1.
    expect(begun).toEqual([
      [3600, 0],
      [3600 + 602, 1],
      [3600 + 602 + 601, 2],
    ]);
    expect(out).toEqual([
      [3602, 0],
      [3602 + 601, 1],
      [3602 + 601 + 601, 2],
    ]);
    expect(back).toEqual([
      [4202, 0],
      [4202 + 601, 1],
      [4202 + 601 + 601, 2],
    ]);
    expect(simulation.recorded.migrations.every(({ reason }) => reason === "maintenance")).toBe(true);
    expect(simulation.recorded.migrations).toHaveLength(4);
    expect([...simulation.state.draining]).toEqual([0, 0, 0]);
  });

  it("opens a separate incident for each host, which owns its migrations and its work", () => {
    const { simulation, out } = setUp(
      { hosts: THREE_HOSTS, groups: [{ count: 2 }], maintenance: { every: 100 * HOUR, first: 5 } },
      [0, 1],
    );
    const seen: number[] = [];
    simulation.run(10 * HOUR, () => {
      if (out.length > seen.length) seen.push(simulation.engine.queue.incident);
    });
    const cause = builtInCauseIndex(simulation.model, "maintenance");
    expect(simulation.recorded.incidents.map(([, why, host]) => [why, host])).toEqual([
      [cause, 0],
      [cause, 1],
      [cause, 2],
    ]);
    expect(seen).toEqual([0, 1, 2]);
  });

  it("repeats at its interval, but never before the previous rollout has ended", () => {
    const tiny = { hosts: [{}, {}], groups: [], maintenance: { every: 2000, first: 500 } };
    const fast = setUp(tiny, []);
    fast.simulation.run(5000);
    expect(fast.begun).toEqual([
      [500, 0],
      [1100, 1],
      [2500, 0],
      [3100, 1],
      [4500, 0],
    ]);
    const slow = setUp({ ...tiny, maintenance: { ...tiny.maintenance, work: fixed(1500) } }, []);
    slow.simulation.run(7000);
    expect(slow.begun).toEqual([
      [500, 0],
      [2000, 1],
      [3500, 0],
      [5000, 1],
      [6500, 0],
    ]);
  });

  it("is not scheduled if the model has no change", () => {
    const { simulation } = setUp({ hosts: THREE_HOSTS, groups: [] }, []);
    expect(simulation.engine.queue.pendingCount).toBe(0);
  });

  it("works on at most `atOnce` hosts at a time, and does not drain one of them onto another", () => {
    const { simulation, begun, out } = setUp(
      {
        hosts: [{}, {}, {}, {}, {}],
        groups: [{ count: 4 }],
        maintenance: { every: 100 * HOUR, first: 0, concurrent: 2 },
      },
      [0, 0, 1, 1],
    );
    simulation.run(1.5);
    expect(begun.map(([, host]) => host)).toEqual([0, 1]);
    expect([...simulation.state.targetOf].every((target) => target >= 2 || target === -1)).toBe(true);
    let most = 0;
    simulation.run(10 * HOUR, () => {
      most = Math.max(
        most,
        simulation.state.hostPhase.filter((phase) => phase === HOST_IN_MAINTENANCE).length,
      );
    });
    expect(most).toBe(2);
    expect(out.map(([, host]) => host).toSorted()).toEqual([0, 1, 2, 3, 4]);
  });
});

describe("a rollout on a degraded cluster", () => {
  const tiny: TinyCluster = {
    hosts: THREE_HOSTS,
    groups: [{ count: 3 }],
    maintenance: { every: 100 * HOUR, first: 100 },
  };

  it("pauses while an instance is lost or starting", () => {
    const { simulation, state, begun } = setUp(tiny, [0, 1, 2]);
    state.setPhase(2, INSTANCE_LOST);
    simulation.run(HOUR);
    state.setPhase(2, INSTANCE_STARTING);
    simulation.follows.capacityFreed(0);
    simulation.run(2 * HOUR);
    expect(begun).toEqual([]);
    state.setPhase(2, INSTANCE_RUNNING);
    simulation.follows.capacityFreed(0);
    simulation.run(2 * HOUR + 10);
    expect(begun).toEqual([[2 * HOUR, 0]]);
  });

  it("does not pause for a lost instance if `pauseWhenDegraded` is off", () => {
    const careless = setUp(
      { ...tiny, maintenance: { ...tiny.maintenance, pauseWhenDegraded: false } },
      [0, 1, 2],
    );
    careless.state.setPhase(2, INSTANCE_LOST);
    careless.simulation.run(200);
    expect(careless.begun).toHaveLength(1);
  });

  it("pauses while a host is down, even after it has started", () => {
    const { simulation, state, maintenance, begun } = setUp(tiny, [0, 0, 0]);
    simulation.run(300);
    state.setHostPhase(2, HOST_DOWN);
    maintenance.hostLost(2);
    simulation.follows.capacityFreed(0);
    simulation.run(5 * HOUR);
    expect(begun).toHaveLength(1);
    state.setHostPhase(2, HOST_UP);
    simulation.follows.capacityFreed(0);
    simulation.run(10 * HOUR);
    expect(begun.map(([, host]) => host)).toEqual([0, 1, 2]);
    expect(begun[1][0]).toBe(5 * HOUR);
  });

  it("pauses while management is down", () => {
    const { simulation, begun } = setUp(tiny, [0, 1, 2]);
    simulation.state.unmanaged[0] = 1;
    simulation.run(HOUR);
    expect(begun).toEqual([]);
    simulation.state.unmanaged[0] = 0;
    simulation.follows.capacityFreed(0);
    simulation.run(HOUR + 1);
    expect(begun).toEqual([[HOUR, 0]]);
  });

  it("pauses while admission control cannot spare a host", () => {
    const { simulation, state, begun } = setUp(
      {
        ...tiny,
        groups: [{ count: 11, reservedMemory: 10 }],
        admission: { policy: "percentage", hosts: 1 },
      },
      [0, 0, 0, 0, 1, 1, 1, 1, 2, 2, 2],
    );
    simulation.run(HOUR);
    expect(begun).toEqual([]);
    state.setPhase(10, INSTANCE_OFF);
    simulation.follows.capacityFreed(0);
    simulation.run(HOUR + 1);
    expect(begun).toEqual([[HOUR, 0]]);
  });

  it("waits for missing replicas before each host, but does not interrupt a drain for them", () => {
    let isWhole = false;
    const { simulation, begun, out } = setUp(tiny, [0, 1, 2], {
      areWholeFor: (host) => host === 0 || isWhole,
    });
    simulation.run(HOUR);
    expect(begun).toEqual([[100, 0]]);
    expect(out).toHaveLength(1);
    isWhole = true;
    simulation.follows.capacityFreed(0);
    simulation.run(HOUR);
    isWhole = false;
    simulation.run(10 * HOUR);
    expect(begun).toEqual([
      [100, 0],
      [HOUR, 1],
    ]);
    expect(out).toHaveLength(2);
  });

  it("skips a host that is down at its turn if `pauseWhenDegraded` is off", () => {
    const { simulation, state, begun } = setUp(
      { ...tiny, maintenance: { ...tiny.maintenance, pauseWhenDegraded: false } },
      [0, 0, 0],
    );
    state.setHostPhase(1, HOST_DOWN);
    simulation.run(10 * HOUR);
    expect(begun.map(([, host]) => host)).toEqual([0, 2]);
  });
});

describe("a host that cannot be drained", () => {
  const pinned: TinyCluster = {
    hosts: THREE_HOSTS,
    groups: [{ count: 2 }],
    rules: [hostRule("pin", true, [0], 3, [0])],
    maintenance: { every: 100 * HOUR, first: 0, retryAfter: 300, retries: 2 },
  };

  it("is skipped after the retries", () => {
    const { simulation, state, begun, out } = setUp(pinned, [0, 0]);
    simulation.run(HOUR);
    // The drain is tried at 0, 300 and 600 s, and abandoned at 900 s.
    expect(begun).toEqual([
      [0, 0],
      [900, 1],
      [900 + 601, 2],
    ]);
    expect(out.map(([, host]) => host)).toEqual([1, 2]);
    expect([state.draining[0], state.hostOf[0]]).toEqual([0, 0]);
    expect(state.hostOf[1]).not.toBe(0);
  });

  it("ends the rollout with `stopsWhenBlocked`, and the next rollout starts over", () => {
    const maintenance = { ...pinned.maintenance, every: 10 * HOUR, stopsWhenBlocked: true };
    const { simulation, begun, out } = setUp({ ...pinned, maintenance }, [0, 0]);
    simulation.run(11 * HOUR);
    expect(begun).toEqual([
      [0, 0],
      [10 * HOUR, 0],
    ]);
    expect(out).toEqual([]);
  });

  it("does not end the rollout if several hosts are patched at once", () => {
    // The third host's turn comes when the drain of the first is abandoned.
    const maintenance = { ...pinned.maintenance, stopsWhenBlocked: true, concurrent: 2, work: fixed(1000) };
    const { simulation, out } = setUp({ ...pinned, maintenance }, [0, 0]);
    simulation.run(HOUR);
    expect(out.map(([, host]) => host)).toEqual([1, 2]);
  });

  it("has its remaining instances powered off under the power-off policy", () => {
    const { simulation, state, out, back, poweredOff } = setUp(
      { ...pinned, maintenance: { ...pinned.maintenance, whenBlocked: "power-off" } },
      [0, 0],
    );
    simulation.run(1000);
    expect(poweredOff).toEqual([0]);
    expect(out).toEqual([[900, 0]]);
    simulation.run(HOUR);
    expect(back[0]).toEqual([1500, 0]);
    expect([state.hostOf[0], state.phase[0]]).toEqual([0, INSTANCE_RUNNING]);
    expect(out.map(([, host]) => host)).toEqual([0, 1, 2]);
  });

  it("is skipped despite the power-off policy if volumes cannot spare it", () => {
    let isRedundant = true;
    const { simulation, out, poweredOff } = setUp(
      {
        ...pinned,
        maintenance: { ...pinned.maintenance, whenBlocked: "power-off" },
      },
      [0, 0],
      { canSpare: () => isRedundant },
    );
    simulation.run(100);
    isRedundant = false;
    simulation.run(1000);
    expect([poweredOff, out]).toEqual([[], []]);
    expect(simulation.state.draining[0]).toBe(0);
    isRedundant = true;
    simulation.run(HOUR);
    expect(poweredOff).toEqual([]);
  });

  it("has an instance powered off whose migration keeps failing, instead of retrying forever", () => {
    const { simulation, out, poweredOff } = setUp(
      {
        hosts: [{}, {}],
        groups: [{ count: 1 }],
        migration: { timeoutPerByte: 1e-30 },
        maintenance: { ...pinned.maintenance, whenBlocked: "power-off" },
      },
      [0],
    );
    simulation.run(HOUR);
    expect(poweredOff.length).toBeGreaterThan(0);
    expect(out[0][1]).toBe(0);
  });

  it("is drained at the next retry if capacity has become free", () => {
    const { simulation, state, out } = setUp(
      {
        hosts: [{}, {}],
        groups: [{ count: 1 }, { count: 1, reservedMemory: 95 }],
        maintenance: { every: 100 * HOUR, first: 0 },
      },
      [0, 1],
    );
    simulation.run(100);
    state.setPhase(1, INSTANCE_OFF);
    state.detach(1);
    simulation.follows.capacityFreed(0);
    simulation.run(200);
    expect(out).toEqual([]);
    simulation.run(400);
    expect(out).toEqual([[301, 0]]);
  });

  it("goes out of service as soon as the blocking instance is gone, and a pending retry does not cut the work short", () => {
    const { simulation, state, out, back } = setUp(
      { ...pinned, maintenance: { ...pinned.maintenance, retries: 0 } },
      [0, 0],
    );
    simulation.run(100);
    expect(out).toEqual([]);
    // The instance is powered off in another incident, but what follows must belong to the maintenance
    // incident.
    simulation.context.events.incidentOpened(0, 0);
    state.setPhase(0, INSTANCE_OFF);
    simulation.follows.capacityFreed(0);
    let incident = -1;
    simulation.run(650, () => {
      if (incident < 0 && out.length > 0) incident = simulation.engine.queue.incident;
    });
    expect([out, back, incident]).toEqual([[[100, 0]], [], 0]);
    simulation.run(HOUR);
    expect(back[0]).toEqual([700, 0]);
    expect(out.map(([, host]) => host)).toEqual([0, 1, 2]);
    expect(out[2][0]).toBeGreaterThanOrEqual(out[1][0] + 600);
  });

  it("does not use up its retries while management is down", () => {
    const { simulation, migrations, begun, out } = setUp(
      {
        hosts: [{}, {}],
        groups: [{ count: 2 }, { count: 1, storage: "local", migratable: false, restartsElsewhere: false }],
        migration: { perHost: 1 },
        maintenance: { ...pinned.maintenance, whenBlocked: "power-off" },
      },
      [0, 0, 0],
    );
    simulation.run(0.5);
    simulation.state.unmanaged[0] = 1;
    simulation.run(5 * HOUR + 1);
    expect([begun.length, out.length]).toEqual([1, 0]);
    simulation.state.unmanaged[0] = 0;
    migrations.managementReturned(0);
    simulation.follows.capacityFreed(0);
    simulation.run(6 * HOUR);
    // The attempts are 300 s apart, and the third is the last.
    expect(out[0]).toEqual([5 * HOUR + 900, 0]);
  });

  it("waits for each failing migration and then retries it", () => {
    const { simulation, out } = setUp(
      {
        hosts: [
          { bandwidth: 1e6, memory: 1e9 },
          { bandwidth: 1e6, memory: 1e9 },
        ],
        groups: [{ count: 1, memory: 1e7, dirtyRate: 2e6 }],
        maintenance: pinned.maintenance,
      },
      [0],
    );
    simulation.run(HOUR);
    const failures = simulation.recorded.migrations;
    expect(failures.map(({ started, outcome }) => [started, outcome])).toEqual([
      [0, "not converging"],
      [310, "not converging"],
      [620, "not converging"],
    ]);
    // The drain is abandoned after the third failure. Host 1 is empty and needs no drain.
    expect(out).toEqual([[930, 1]]);
  });
});

describe("a migration to a host that starts draining", () => {
  it("completes if it is in progress, and the instance is then moved off again", () => {
    const { simulation, migrations, begun, out } = setUp(
      {
        hosts: THREE_HOSTS,
        groups: [{ count: 1, memory: 50 }],
        maintenance: { every: 100 * HOUR, first: 2 },
      },
      [1],
    );
    migrations.request(0, 0, REBALANCING_MIGRATION);
    simulation.run(100);
    expect([begun[0], out[0]]).toEqual([
      [2, 0],
      [10, 0],
    ]);
    expect(simulation.recorded.migrations.map(({ at, target, reason }) => [at, target, reason])).toEqual([
      [5, 0, "rebalancing"],
      [10, 1, "maintenance"],
    ]);
  });

  it("stops blocking the drain when it fails", () => {
    const { simulation, state, migrations, out } = setUp(
      {
        hosts: THREE_HOSTS,
        groups: [{ count: 1, memory: 50 }],
        maintenance: { every: 100 * HOUR, first: 2, pauseWhenDegraded: false },
      },
      [1],
    );
    migrations.request(0, 0, REBALANCING_MIGRATION);
    simulation.run(3);
    expect(out).toEqual([]);
    state.setPhase(0, INSTANCE_LOST);
    migrations.instanceLost(0);
    simulation.run(4);
    expect(out).toEqual([[3, 0]]);
  });

  it("is canceled if it is still queued", () => {
    const { simulation, migrations, out } = setUp(
      {
        hosts: THREE_HOSTS,
        groups: [{ count: 2, memory: 90 }],
        migration: { perCluster: 1 },
        maintenance: { every: 100 * HOUR, first: 2 },
      },
      [1, 1],
    );
    migrations.request(0, 2, REBALANCING_MIGRATION);
    migrations.request(1, 0, REBALANCING_MIGRATION);
    simulation.run(8);
    expect(out).toEqual([[2, 0]]);
  });
});

describe("a host that fails during its drain", () => {
  it("is skipped, and the rollout continues once the cluster is healthy", () => {
    const { simulation, state, maintenance, migrations, begun, out } = setUp(
      {
        hosts: THREE_HOSTS,
        groups: [{ count: 2, memory: 50 }],
        maintenance: { every: 100 * HOUR, first: 0 },
      },
      [0, 0],
    );
    simulation.run(1);
    expect(state.draining[0]).toBe(1);
    state.setHostPhase(0, HOST_DOWN);
    for (const instance of [0, 1]) {
      state.setPhase(instance, INSTANCE_LOST);
      migrations.instanceLost(instance);
    }
    migrations.hostLost(0);
    maintenance.hostLost(0);
    simulation.follows.capacityFreed(0);
    simulation.run(HOUR);
    expect([state.draining[0], begun.length, out.length]).toEqual([0, 1, 0]);
    state.setHostPhase(0, HOST_UP);
    for (const instance of [0, 1]) state.setPhase(instance, INSTANCE_RUNNING);
    simulation.follows.capacityFreed(0);
    simulation.run(3 * HOUR);
    expect(out.map(([, host]) => host)).toEqual([1, 2]);
  });
});
