/** Measures the time that attribution takes when a whole site fails. */

import { parse, stringify } from "yaml";
import { Simulation } from "../src/engine/simulation.ts";
import { estate } from "./answers/scenarios.ts";
import { profileFractions } from "./measure.ts";
import { modelOf } from "./sites.ts";

/** Returns the milliseconds of attribution for one loss of power in an estate of `hosts`. */
export async function siteLossAttribution(hosts: number): Promise<number> {
  const script = [{ at: "1h", fail: "feed", for: "2h" }];
  const simulation = new Simulation(
    modelOf(
      stringify({ ...parse(estate(hosts)), changes: undefined, horizon: "12h", only: "script", script }),
    ),
  );
  const count = 4000 / hosts;
  let elapsed = 0;
  const work = (): void => {
    const start = performance.now();
    for (let i = 0; i < count; i++) simulation.run("bench", i);
    simulation.take();
    elapsed = performance.now() - start;
  };
  work();
  // One profile has only a few hundred samples, so take the median of five.
  const times: number[] = [];
  while (times.length < 5) {
    const [share] = await profileFractions(work, [/outage-attribution\.js/]);
    times.push((share * elapsed) / count);
  }
  return times.sort((a, b) => a - b)[2];
}
