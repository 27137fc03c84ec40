import { describe, expect, it } from "vitest";
import { AdmissionControl } from "../../../../../src/engine/mechanisms/placement/admission.ts";
import { HOST_DOWN, INSTANCE_OFF } from "../../../../../src/engine/state/phases.ts";
import { type TinyCluster, TinySimulation, tinyModel } from "../tiny-model.ts";

/** Sets up admission control with the first `on` instances running on host 0 and the others powered off. */
function setUp(tiny: TinyCluster, on: number) {
  const simulation = new TinySimulation(tinyModel(tiny));
  const admission = new AdmissionControl(simulation.context);
  simulation.seal(simulation.model.instances.map(() => 0));
  for (let instance = on; instance < simulation.model.instances.length; instance++) {
    simulation.state.setPhase(instance, INSTANCE_OFF);
  }
  return { simulation, admission };
}

/** Returns how many instances admission control allows to be powered on, one after the other. */
function admitted(tiny: TinyCluster, change: (simulation: TinySimulation) => void = () => {}): number {
  const count = tinyModel(tiny).instances.length;
  for (let on = 0; on < count; on++) {
    const { simulation, admission } = setUp(tiny, on);
    change(simulation);
    if (!admission.admits(on)) return on;
  }
  return count;
}

/** Three hosts with 10 cores and 100 bytes of memory each. */
const HOSTS = [{}, {}, {}];

describe("percentage-based admission control", () => {
  it("keeps the capacity of the tolerated host failures free", () => {
    // Tolerating one of three equal hosts keeps a third of 30 cores and 300 bytes free, so 200 bytes may be
    // reserved.
    const groups = [{ count: 40, reservedMemory: 10, reservedCpu: 0 }];
    expect(admitted({ hosts: HOSTS, groups, admission: { policy: "percentage", hosts: 1 } })).toBe(20);
    expect(admitted({ hosts: HOSTS, groups, admission: { policy: "percentage", hosts: 2 } })).toBe(10);
    expect(admitted({ hosts: HOSTS, groups, admission: { policy: "percentage", hosts: 3 } })).toBe(0);
  });

  it("counts CPU as well as memory", () => {
    const groups = [{ count: 40, reservedMemory: 10, reservedCpu: 2.5 }];
    expect(admitted({ hosts: HOSTS, groups, admission: { policy: "percentage", hosts: 1 } })).toBe(8);
  });

  it("assumes that the largest hosts fail", () => {
    const hosts = [{ memory: 100 }, { memory: 300 }, { memory: 200 }];
    const groups = [{ count: 80, reservedMemory: 10 }];
    expect(admitted({ hosts, groups, admission: { policy: "percentage", hosts: 1 } })).toBe(30);
    expect(admitted({ hosts, groups, admission: { policy: "percentage", hosts: 2 } })).toBe(10);
  });

  it("counts the policy's minimum size for instances without a reservation", () => {
    const groups = [{ count: 80, reservedMemory: 0, reservedCpu: 0 }];
    const admission = { policy: "percentage", hosts: 1, slotCpu: 0.5, slotMemory: 1 } as const;
    expect(admitted({ hosts: HOSTS, groups, admission })).toBe(40);
  });

  it("does not count hosts that are down or draining", () => {
    const tiny: TinyCluster = {
      hosts: HOSTS,
      groups: [{ count: 40, reservedMemory: 10 }],
      admission: { policy: "percentage", hosts: 1 },
    };
    const withHost1Down = admitted(tiny, ({ state }) => {
      state.setHostPhase(1, HOST_DOWN);
    });
    const withHost1Draining = admitted(tiny, ({ state }) => {
      state.beginDraining(1);
    });
    expect([withHost1Down, withHost1Draining]).toEqual([10, 10]);
  });

  it("allows maintenance of a host only if the remaining hosts still tolerate one failure", () => {
    const tiny: TinyCluster = {
      hosts: HOSTS,
      groups: [{ count: 40, reservedMemory: 10 }],
      admission: { policy: "percentage", hosts: 1 },
    };
    expect(setUp(tiny, 10).admission.admitsWithout(2)).toBe(true);
    expect(setUp(tiny, 11).admission.admitsWithout(2)).toBe(false);
  });
});

describe("admission control slots", () => {
  it("are sized by the largest reservations, and the hosts with the most slots are discounted", () => {
    // A slot has 2 cores and 30 bytes. Each host of 10 cores and 100 bytes has 3 slots, which leaves 6
    // without the tolerated host.
    const groups = [
      { count: 1, reservedCpu: 2, reservedMemory: 10 },
      { count: 20, reservedCpu: 1, reservedMemory: 30 },
    ];
    expect(admitted({ hosts: HOSTS, groups, admission: { policy: "slots", hosts: 1 } })).toBe(6);
    expect(admitted({ hosts: HOSTS, groups, admission: { policy: "slots", hosts: 2 } })).toBe(3);
    // The hosts have 1, 3 and 5 slots, the last limited by CPU. That leaves 4 without the largest.
    const hosts = [{ memory: 59 }, { memory: 90 }, { memory: 1000 }];
    expect(admitted({ hosts, groups, admission: { policy: "slots", hosts: 1 } })).toBe(4);
  });

  it("have at least the policy's minimum size", () => {
    const groups = [{ count: 40, reservedCpu: 0, reservedMemory: 0 }];
    const admission = { policy: "slots", hosts: 1, slotCpu: 1, slotMemory: 10 } as const;
    expect(admitted({ hosts: HOSTS, groups, admission })).toBe(20);
  });

  it("of size 0 are unlimited", () => {
    const groups = [{ count: 40, reservedCpu: 0, reservedMemory: 0 }];
    expect(admitted({ hosts: HOSTS, groups, admission: { policy: "slots", hosts: 1 } })).toBe(40);
  });

  it("are sized only by instances that are on or being admitted", () => {
    const groups = [
      { count: 7, reservedCpu: 1, reservedMemory: 10 },
      { count: 1, reservedCpu: 1, reservedMemory: 50 },
    ];
    // Each host has 10 slots, but only 2 once the large instance is on. That leaves 4 slots for all 8
    // instances.
    const { admission } = setUp({ hosts: HOSTS, groups, admission: { policy: "slots", hosts: 1 } }, 3);
    expect([admission.admits(3), admission.admits(7)]).toEqual([true, true]);
    const more = setUp({ hosts: HOSTS, groups, admission: { policy: "slots", hosts: 1 } }, 4);
    expect([more.admission.admits(4), more.admission.admits(7)]).toEqual([true, false]);
  });

  it("determine whether a host may go into maintenance", () => {
    const tiny: TinyCluster = {
      hosts: HOSTS,
      groups: [{ count: 20, reservedCpu: 1, reservedMemory: 10 }],
      admission: { policy: "slots", hosts: 1 },
    };
    expect(setUp(tiny, 10).admission.admitsWithout(0)).toBe(true);
    expect(setUp(tiny, 11).admission.admitsWithout(0)).toBe(false);
  });
});

describe("admission control", () => {
  it("sets no limit under the policies `none` and `dedicated`", () => {
    const groups = [{ count: 100, reservedCpu: 1, reservedMemory: 10 }];
    for (const policy of ["none", "dedicated"] as const) {
      const tiny: TinyCluster = { hosts: HOSTS, groups, admission: { policy, hosts: 1 } };
      expect(admitted(tiny)).toBe(100);
      expect(setUp(tiny, 100).admission.admitsWithout(1)).toBe(true);
    }
  });
});
