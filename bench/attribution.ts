/** Measures the time that attribution takes when a whole site fails. */

import { parse, stringify } from "yaml";
import { Simulation } from "../src/engine/simulation.ts";
import { estate } from "./answers/scenarios.ts";
import { median, profileFractions } from "./measure.ts";
import { modelOf } from "./sites.ts";

/** One profile has only a few hundred samples, so the result is the median of this many pairs. */
const PAIRS = 7;

/**
 * Returns the time of attribution for one loss of power with `large` hosts, relative to `small` hosts.
 * The two take turns, because the speed of a shared core drifts.
 */
export async function siteLossAttributionRatio(large: number, small: number): Promise<number> {
  const [timeLarge, timeSmall] = [large, small].map(attributionTimer);
  const ratios: number[] = [];
  while (ratios.length < PAIRS) ratios.push((await timeLarge()) / (await timeSmall()));
  return median(ratios);
}

/** Returns a function that measures the milliseconds of attribution for one such loss. */
function attributionTimer(hosts: number): () => Promise<number> {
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
  return async () => {
    const [share] = await profileFractions(work, [/outage-attribution\.js/]);
    return (share * elapsed) / count;
  };
}
