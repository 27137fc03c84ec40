/** Finds a replication with an outage to display, since most simulated years of a reliable site have none. */
import type { Model } from "../../model/model.ts";
import { startSamplePathSimulation } from "../../runner/replay/sample-path.ts";

/**
 * The limits that keep the search for a replication with an outage to a second or two. The search is skipped
 * if a scenario has more hosts than the limit `hosts`, because every replication of such a large site has
 * component failures to watch.
 */
const SEARCH_LIMITS = { replications: 20, events: 300_000, hosts: 100 };
const SLICES = 50;
/** The minimum downtime that counts, in seconds. Less than this is usually caused by leader elections. */
const DOWNTIME_MIN = 30;

/**
 * Returns the number of the first replication of `seed` in which a service has significant downtime, or
 * undefined if none is found within the search limits.
 */
export function firstReplicationWithOutage(model: Model, seed: string): number | undefined {
  if (model.hosts.length > SEARCH_LIMITS.hosts) return undefined;
  let events = 0;
  for (let replication = 0; replication < SEARCH_LIMITS.replications; replication++) {
    const simulation = startSamplePathSimulation(model, { seed, replication }, {});
    for (let slice = 1; slice <= SLICES; slice++) {
      events += simulation.advance(model.horizon * (slice / SLICES));
      if (
        simulation
          .runningTotals()
          .subarray(0, model.services.length)
          .some((down) => down >= DOWNTIME_MIN)
      )
        return replication;
      if (events > SEARCH_LIMITS.events) return undefined;
    }
  }
  return undefined;
}
