/** What of all that happens gets a row in the timeline. */
import { describe, expect, it } from "vitest";
import {
  TIMELINE_EVENTS,
  Timeline,
  timelineDictionaries,
} from "../../../../src/engine/observers/timeline.ts";
import { Parts } from "../../../../src/model/parts.ts";
import { TIMELINE } from "../../../../src/tables/tables.ts";
import { modelOf, vms, vsphere } from "../../../behaviour/timelines/story.ts";
import { TinySimulation } from "../mechanisms/tiny-model.ts";

const MODEL = modelOf({
  horizon: "1d",
  clusters: {
    prod: vsphere({ hosts: { host: { count: 3 } }, storage: "vsan", instances: { vm: vms(3) } }),
  },
  services: { api: { quorum: { etcd: "vm" } } },
});

describe("what is told once", () => {
  /** "event duration" of the rows after some calls. */
  function rowsAfter(call: (timeline: Timeline) => void): string[] {
    const { context, engine } = new TinySimulation(MODEL);
    const timeline = new Timeline(context);
    engine.seal();
    call(timeline);
    const { rows, columns } = timeline.take();
    const column = (name: string) => columns[TIMELINE.columns.findIndex((c) => c.name === name)];
    return Array.from(
      { length: rows },
      (_, row) => `${TIMELINE_EVENTS[column("event")[row]]} ${column("duration_s")[row]}`,
    );
  }

  it("is what is up again and was never down, or is up already", () => {
    const { firstQuorum, firstService } = new Parts(MODEL);
    expect(
      rowsAfter((timeline) => {
        timeline.partChanged(firstService, true);
        timeline.partChanged(firstService, false);
        timeline.partChanged(firstService, true);
        timeline.partChanged(firstService, true);
        timeline.partChanged(firstQuorum, true);
      }),
    ).toEqual(["service down NaN", "service up 0"]);
  });

  it("is that no host takes an instance, until it has started or is lost anew", () => {
    expect(
      rowsAfter((timeline) => {
        timeline.instanceStranded(0);
        timeline.instanceStranded(0);
        timeline.instanceStarting(0);
        timeline.instanceStranded(0);
        timeline.instanceStranded(1);
      }),
    ).toEqual([
      "instance stranded NaN",
      "instance starting NaN",
      "instance stranded NaN",
      "instance stranded NaN",
    ]);
  });
});

it("events and details have names of their own", () => {
  for (const names of [TIMELINE_EVENTS, timelineDictionaries(MODEL).details]) {
    expect(new Set(names).size).toBe(names.length);
  }
});
