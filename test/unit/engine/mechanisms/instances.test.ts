/** Tests the lifecycle of an instance by calling the mechanism directly. */
import { describe, expect, it } from "vitest";
import { InstanceLifecycle } from "../../../../src/engine/mechanisms/instances.ts";
import {
  HOST_DOWN,
  INSTANCE_LOST,
  INSTANCE_OFF,
  INSTANCE_RUNNING,
  INSTANCE_STARTING,
} from "../../../../src/engine/state/phases.ts";
import { fixed } from "../../../../src/kernel/distributions.ts";
import { type TinyGroup, TinySimulation, tinyModel } from "./tiny-model.ts";

const A = 0;
const B = 1;

function twoInstances(group: Partial<TinyGroup> = {}) {
  const simulation = new TinySimulation(
    tinyModel({ hosts: [{}, {}], groups: [{ count: 2, start: fixed(60), ...group }] }),
  );
  const told: string[] = [];
  simulation.follows.partChanged = (part, up) => {
    told.push(`${simulation.now} ${part - simulation.model.hosts.length} ${up ? "up" : "down"}`);
  };
  simulation.follows.instanceLost = (instance) => told.push(`${simulation.now} ${instance} lost`);
  simulation.follows.instanceRunning = (instance) => {
    told.push(`${simulation.now} ${instance} running`);
    instances.refresh(instance);
  };
  const instances = new InstanceLifecycle(simulation.context);
  simulation.seal([]);
  return { simulation, instances, told, state: simulation.state };
}

describe("an instance", () => {
  it("runs and becomes available only after its start time", () => {
    const { simulation, instances, told, state } = twoInstances();
    instances.startOn(0, B, 0);
    expect([state.phase[0], state.hostOf[0], state.available[0]]).toEqual([INSTANCE_STARTING, B, 0]);
    simulation.run(59);
    expect(told).toEqual([]);
    simulation.run(60);
    expect([state.phase[0], state.available[0]]).toEqual([INSTANCE_RUNNING, 1]);
    expect(told).toEqual(["60 0 running", "60 0 up"]);
  });

  it("that is lost while starting never runs", () => {
    const { simulation, instances, told, state } = twoInstances();
    instances.startOn(0, A, 0);
    simulation.run(30);
    instances.lose(0);
    simulation.run(100);
    expect(state.phase[0]).toBe(INSTANCE_LOST);
    expect(told).toEqual(["30 0 lost"]);
  });

  it("that is lost keeps its reservation on its host until it starts on another", () => {
    const { simulation, instances, state } = twoInstances();
    instances.beginOn(0, A);
    instances.beginOn(1, A);
    instances.lose(0);
    expect([state.hostOf[0], state.reservedMemory[A]]).toEqual([A, 20]);
    instances.startOn(0, B, 0);
    expect([state.hostOf[0], state.reservedMemory[A], state.reservedMemory[B]]).toEqual([B, 10, 10]);
    instances.lose(0);
    instances.startOn(0, B, 0);
    expect(state.reservedMemory[B]).toBe(10);
    simulation.run(60);
    expect(state.phase[0]).toBe(INSTANCE_RUNNING);
  });

  it("is lost exactly once with its host, whether running or starting", () => {
    const { instances, told, state } = twoInstances();
    instances.beginOn(0, A);
    instances.startOn(1, A, 0);
    instances.refresh(0);
    instances.loseAllOn(A);
    instances.loseAllOn(A);
    expect(told.toSorted()).toEqual(["0 0 down", "0 0 lost", "0 0 up", "0 1 lost"]);
    expect([...state.phase]).toEqual([INSTANCE_LOST, INSTANCE_LOST]);
  });

  it("that is powered off on purpose has the phase OFF instead of LOST", () => {
    const { instances, told, state } = twoInstances();
    instances.beginOn(0, A);
    instances.refresh(0);
    instances.powerOff(0);
    expect(state.phase[0]).toBe(INSTANCE_OFF);
    expect(told).toEqual(["0 0 up", "0 0 down", "0 0 lost"]);
  });

  it("is available only while it is running, reachable and has storage", () => {
    const { instances, state, told } = twoInstances();
    instances.beginOn(0, A);
    instances.refreshAllOn(A);
    for (const flag of [state.cutOff, state.partitioned, state.stalled]) {
      flag[A] = 1;
      instances.refreshAllOn(A);
      instances.refreshAllOn(A);
      flag[A] = 0;
      instances.refreshAllOn(A);
    }
    // The instance stays available when its host loses only the management network.
    state.isolated[A] = 1;
    instances.refreshAllOn(A);
    expect(told).toEqual(["0 0 up", ...Array(3).fill(["0 0 down", "0 0 up"]).flat()]);
    state.setHostPhase(A, HOST_DOWN);
    instances.refreshAllOn(A);
    expect(state.available[0]).toBe(0);
  });

  it("with local disks stays available when shared storage is lost", () => {
    const { instances, state, told } = twoInstances({
      storage: "local",
      hangsWithHost: false,
      migratable: false,
      restartsElsewhere: false,
    });
    instances.beginOn(0, A);
    state.stalled[A] = 1;
    instances.refreshAllOn(A);
    expect(told).toEqual(["0 0 up"]);
  });
});
