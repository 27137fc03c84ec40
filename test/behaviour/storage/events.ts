/** Reads the timeline of a scenario's replications, for tests of storage behavior. */

import { Simulation } from "../../../src/engine/simulation.ts";
import { timelineDictionaries } from "../../../src/engine/timeline/names.ts";
import type { TimelineEvent } from "../../../src/engine/timeline/table.ts";
import type { ColumnsOf } from "../../../src/tables/table.ts";
import { TIMELINE_TABLE } from "../../../src/tables/tables.ts";
import { modelFor, SEED, type TestSimulationOptions } from "../../support/simulate.ts";

export interface StorageEvent {
  readonly replication: number;
  readonly time: number;
  readonly event: string;
  readonly part: string;
  readonly at: string | undefined;
  readonly detail: string | undefined;
}

/** Returns the events whose names start with `prefix` in the first `replications` of the scenario `text`. */
export function eventsOf(
  text: string,
  prefix: TimelineEvent | "storage host",
  replications = 1,
  { policies, ...options }: TestSimulationOptions = {},
): StorageEvent[] {
  const model = modelFor(text, { policies });
  const names = timelineDictionaries(model);
  const simulation = new Simulation(model, { timeline: true, ...options });
  return Array.from({ length: replications }, (_, replication) => {
    simulation.run(SEED, replication);
    const batch = simulation.takeTimeline();
    const rows = Object.fromEntries(
      TIMELINE_TABLE.columns.map(({ name }, i) => [name, batch.columns[i]]),
    ) as ColumnsOf<typeof TIMELINE_TABLE>;
    return Array.from(rows.event, (event, row) => ({
      replication,
      time: rows.time_s[row],
      event: names.events[event],
      part: names.parts[rows.part[row]],
      at: names.hosts[rows.at[row]],
      detail: names.details[rows.detail[row]],
    })).filter(({ event }) => event.startsWith(prefix));
  }).flat();
}
