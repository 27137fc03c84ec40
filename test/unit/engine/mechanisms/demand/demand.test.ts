import { describe, expect, it } from "vitest";
import { CpuDemandTracker } from "../../../../../src/engine/mechanisms/demand/demand.ts";
import { INSTANCE_LOST, INSTANCE_RUNNING } from "../../../../../src/engine/state/phases.ts";
import { type TinyCluster, TinySimulation, tinyModel } from "../tiny-model.ts";

function setUp(tiny: TinyCluster, hosts: readonly number[]) {
  const simulation = new TinySimulation(tinyModel(tiny));
  const demand = new CpuDemandTracker(simulation.context);
  simulation.seal(hosts);
  return { simulation, demand, reported: simulation.recorded.demand };
}

const HOUR = 3600;
const DAY = 24 * HOUR;

/** Returns the current demand of each instance, in cores. */
const demands = ({ forecast }: CpuDemandTracker) =>
  Array.from(forecast.countedOn, (_, i) => forecast.ofInstance(i, 0));

describe("demand", () => {
  it("without a daily cycle or noise is reported once and never recomputed", () => {
    const { simulation, demand, reported } = setUp(
      { hosts: [{}, {}], groups: [{ count: 3, cpu: 4, demand: { mean: 0.25 } }, { count: 1 }] },
      [0, 0, 1, 1],
    );
    demand.start();
    expect(demands(demand)).toEqual([1, 1, 1, 0]);
    expect([...demand.demandOn]).toEqual([2, 1]);
    expect(simulation.engine.queue.pendingCount).toBe(0);
    expect(reported).toEqual([[0, 3, 0]]);
  });

  it("follows the daily cycle: highest at the peak, average six hours later and lowest after twelve", () => {
    const { simulation, demand } = setUp(
      { hosts: [{}], groups: [{ count: 1, cpu: 8, demand: { mean: 0.5, daily: 0.4, peak: 14 * HOUR } }] },
      [0],
    );
    demand.start();
    const at = (time: number) => {
      simulation.run(time);
      return demands(demand)[0];
    };
    expect(demands(demand)[0]).toBeCloseTo(4 * (1 + 0.4 * Math.cos((14 / 12) * Math.PI)), 9);
    expect(at(2 * HOUR)).toBeCloseTo(4 * 0.6, 9);
    expect(at(8 * HOUR)).toBeCloseTo(4, 9);
    expect(at(14 * HOUR)).toBeCloseTo(4 * 1.4, 9);
    expect(at(20 * HOUR)).toBeCloseTo(4, 9);
    expect(at(3 * DAY + 14 * HOUR)).toBeCloseTo(4 * 1.4, 9);
    expect(demand.demandOn[0]).toBe(demands(demand)[0]);
  });

  it("has noise with the specified mean, variance and autocorrelation", () => {
    const steps = 20_000;
    const { simulation, demand } = setUp(
      {
        hosts: [{}],
        groups: [{ count: 1, cpu: 10, demand: { mean: 0.5, noise: 0.1, correlation: 0.6 } }],
      },
      [0],
    );
    const x: number[] = [];
    demand.start();
    simulation.run(steps * HOUR, () => x.push((demands(demand)[0] / 5 - 1) / 0.1));
    const mean = x.reduce((sum, value) => sum + value, 0) / steps;
    const variance = x.reduce((sum, value) => sum + value * value, 0) / steps;
    const product = x.slice(1).reduce((sum, value, i) => sum + value * x[i], 0) / (steps - 1);
    // The mean of an AR(1) process has the variance (1 + r) / (1 - r) / n = 4 / n. That of its squares is
    // below the value for normal noise, 2 (1 + r^2) / (1 - r^2) / n = 4.25 / n. That of the lag-1 products is
    // below 4 (1 + r^2) / n (Bartlett).
    expect(Math.abs(mean)).toBeLessThan(4 * Math.sqrt(4 / steps));
    expect(Math.abs(variance - 1)).toBeLessThan(4 * Math.sqrt(4.25 / steps));
    expect(Math.abs(product - 0.6)).toBeLessThan(4 * Math.sqrt(5.5 / steps));
  });

  it("stays between 0 and the instance's vCPUs", () => {
    const { simulation, demand } = setUp(
      {
        hosts: [{ cores: 100 }],
        groups: [
          { count: 5, cpu: 3, demand: { mean: 0.7, noise: 2 } },
          { count: 5, cpu: 4, demand: { mean: 0.7, noise: 2, daily: 1 } },
          { count: 1, cpu: 4, demand: { mean: 0.5, daily: 3 } },
        ],
      },
      new Array<number>(11).fill(0),
    );
    demand.start();
    const least = new Float64Array(11).fill(Infinity);
    const most = new Float64Array(11);
    simulation.run(100 * HOUR, () => {
      demands(demand).forEach((cores, i) => {
        least[i] = Math.min(least[i], cores);
        most[i] = Math.max(most[i], cores);
      });
    });
    expect([...least]).toEqual(new Array(11).fill(0));
    expect([...most]).toEqual([...new Array(5).fill(3), ...new Array(6).fill(4)]);
  });

  it("of an instance does not depend on whether it or any other instance is running", () => {
    const tiny: TinyCluster = {
      hosts: [{}, {}],
      groups: [{ count: 4, cpu: 2, demand: { mean: 0.5, noise: 0.3, correlation: 0.8 } }],
    };
    const allRunning = setUp(tiny, [0, 0, 1, 1]);
    const fewer = setUp(tiny, [0, 0, 1, 1]);
    allRunning.demand.start();
    fewer.demand.start();
    allRunning.simulation.run(10 * HOUR);
    fewer.simulation.run(5 * HOUR);
    for (const instance of [1, 2]) {
      fewer.simulation.state.setPhase(instance, INSTANCE_LOST);
      fewer.demand.instanceLost(instance);
    }
    fewer.simulation.run(10 * HOUR);
    expect(demands(fewer.demand)).toEqual(demands(allRunning.demand));
    expect(fewer.demand.demandOn[0]).toBe(demands(fewer.demand)[0]);
  });

  it("on a host equals the sum over its running instances as they are lost, moved and restarted", () => {
    const { simulation, demand, reported } = setUp(
      { hosts: [{}, {}], groups: [{ count: 3, cpu: 4, demand: { mean: 0.25, daily: 0.1 } }] },
      [0, 0, 1],
    );
    const { state } = simulation;
    demand.start();
    const check = () => {
      const expected = [0, 0];
      for (const i of [0, 1, 2])
        if (state.phase[i] === INSTANCE_RUNNING) expected[state.hostOf[i]] += demands(demand)[i];
      expect(demand.demandOn[0]).toBeCloseTo(expected[0], 12);
      expect(demand.demandOn[1]).toBeCloseTo(expected[1], 12);
      expect(reported.at(-1)?.[1]).toBeCloseTo(expected[0] + expected[1], 12);
    };
    check();
    state.setPhase(0, INSTANCE_LOST);
    demand.instanceLost(0);
    demand.instanceLost(0);
    check();
    simulation.run(2 * HOUR, check);
    state.detach(1);
    state.attach(1, 1);
    demand.instanceMoved(1);
    check();
    expect(demand.demandOn[0]).toBe(0);
    simulation.run(4 * HOUR, check);
    state.detach(0);
    state.attach(0, 1);
    state.setPhase(0, INSTANCE_RUNNING);
    demand.instanceRunning(0);
    demand.instanceRunning(0);
    check();
    simulation.run(6 * HOUR, check);
  });
});

describe("contention", () => {
  it("is reported per cluster as unmet demand while a host is overloaded", () => {
    const { simulation, demand, reported } = setUp(
      {
        hosts: [{ cores: 6 }, { cores: 6 }],
        groups: [
          { count: 2, cpu: 4, shares: 2000, demand: { mean: 1 } },
          { count: 1, cpu: 4, shares: 1000, demand: { mean: 0.5 } },
        ],
      },
      [0, 0, 0],
    );
    let changes = 0;
    simulation.follows.demandChanged = () => changes++;
    demand.start();
    expect(reported).toEqual([[0, 10, expect.closeTo(4, 9)]]);
    const { state } = simulation;
    state.detach(0);
    state.attach(0, 1);
    demand.instanceMoved(0);
    expect(reported.at(-1)).toEqual([0, 10, 0]);
    expect(changes).toBe(reported.length);
  });

  it("ends when an instance is lost", () => {
    const { simulation, demand, reported } = setUp(
      { hosts: [{ cores: 6 }], groups: [{ count: 2, cpu: 4, demand: { mean: 1 } }] },
      [0, 0],
    );
    demand.start();
    expect(reported.at(-1)).toEqual([0, 8, 2]);
    simulation.state.setPhase(1, INSTANCE_LOST);
    demand.instanceLost(1);
    expect(reported.at(-1)).toEqual([0, 4, 0]);
  });
});
