/** A history worth watching: most years of a good site have no outage. */
import type { Model } from "../../model/model.ts";
import { begin } from "./history.ts";

/** How far it is looked for: a second or two. Larger sites have enough to see in any history. */
const MOST = { histories: 20, events: 300_000, hosts: 100 };
const SLICES = 50;
/** Less downtime is that of elections, s. */
const LEAST = 30;

/** Number of the first replication of a seed in which a service is down; undefined if none is found soon. */
export function firstWithOutage(model: Model, seed: string): number | undefined {
  if (model.hosts.length > MOST.hosts) return undefined;
  let events = 0;
  for (let replication = 0; replication < MOST.histories; replication++) {
    const simulation = begin(model, { seed, replication }, {});
    for (let slice = 1; slice <= SLICES; slice++) {
      events += simulation.advance(model.horizon * (slice / SLICES));
      if (
        simulation
          .counted()
          .subarray(0, model.services.length)
          .some((down) => down >= LEAST)
      )
        return replication;
      if (events > MOST.events) return undefined;
    }
  }
  return undefined;
}
