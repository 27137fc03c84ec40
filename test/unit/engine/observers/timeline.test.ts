/** Tests which events get a row in the timeline table. */
import { describe, expect, it } from "vitest";
import { timelineDictionaries } from "../../../../src/engine/timeline/names.ts";
import { TIMELINE_EVENTS } from "../../../../src/engine/timeline/table.ts";
import { TimelineRecorder } from "../../../../src/engine/timeline/timeline.ts";
import { ComponentNumbering } from "../../../../src/model/parts.ts";
import { TIMELINE_TABLE } from "../../../../src/tables/tables.ts";
import { modelOf, vms, vsphere } from "../../../behaviour/timelines/scenario-builders.ts";
import { TinySimulation } from "../mechanisms/tiny-model.ts";

const MODEL = modelOf({
  horizon: "1d",
  clusters: {
    prod: vsphere({ hosts: { host: { count: 3 } }, storage: "vsan", instances: { vm: vms(3) } }),
  },
  services: { api: { quorum: { etcd: "vm" } } },
});

describe("the timeline omits", () => {
  /** Returns each row that `call` produces, as "<event> <duration>". */
  function rowsAfter(call: (timeline: TimelineRecorder) => void): string[] {
    const { context, engine } = new TinySimulation(MODEL);
    const timeline = new TimelineRecorder(context);
    engine.seal();
    call(timeline);
    const { rows, columns } = timeline.take();
    const column = (name: string) => columns[TIMELINE_TABLE.columns.findIndex((c) => c.name === name)];
    return Array.from(
      { length: rows },
      (_, row) => `${TIMELINE_EVENTS[column("event")[row]]} ${column("duration_s")[row]}`,
    );
  }

  it("an up event for a component that was never down or is already up", () => {
    const { firstQuorum, firstService } = new ComponentNumbering(MODEL);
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

  it("repeated stranded events for an instance until it has started", () => {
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

it("all event names and all detail names are unique", () => {
  for (const names of [TIMELINE_EVENTS, timelineDictionaries(MODEL).details]) {
    expect(new Set(names).size).toBe(names.length);
  }
});
