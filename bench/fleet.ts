/** Measures how a plain year grows with the number of sites in a fleet. */
import { getHeapStatistics, setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import type { Simulation } from "../src/engine/simulation.ts";
import { timeRatio } from "./measure.ts";
import { scenario, simulationOf } from "./sites.ts";

/** The ratios of 400 sites to 40. */
export interface FleetRatios {
  readonly time: number;
  readonly memory: number;
}

setFlagsFromString("--expose-gc");
const collectGarbage: () => void = runInNewContext("gc");

function bytesInUse(): number {
  collectGarbage();
  const { used_heap_size: heap, external_memory: external } = getHeapStatistics();
  return heap + external;
}

/**
 * Returns the bundled fleet with ten sites in each of `regions`, and the bytes that it holds after a year.
 */
function fleetOf(regions: number): { simulation: Simulation; bytes: number } {
  const before = bytesInUse();
  const simulation = simulationOf(scenario("fleet").replace("zone, count: 4", `zone, count: ${regions}`));
  simulation.run("bench", 0);
  return { simulation, bytes: bytesInUse() - before };
}

function years(simulation: Simulation, count: number): (turn: number) => number {
  return (turn) => {
    for (let year = 0; year < count; year++) simulation.run("bench", 1 + turn * count + year);
    simulation.take();
    return count;
  };
}

export function fleetRatios(): FleetRatios {
  // The first fleet also loads the code and its caches.
  const [, few, many] = [4, 4, 40].map(fleetOf);
  return {
    time: timeRatio(3, years(many.simulation, 1), years(few.simulation, 10)),
    memory: many.bytes / few.bytes,
  };
}
