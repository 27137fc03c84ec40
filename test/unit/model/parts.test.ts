import { describe, expect, it } from "vitest";
import { packLists } from "../../../src/model/lists.ts";
import {
  allComponentNames,
  builtInCauseIndex,
  ComponentNumbering,
  causeNames,
} from "../../../src/model/parts.ts";
import { failure, modelOf, vms, vsphere } from "../../behaviour/timelines/scenario-builders.ts";
import { DAY } from "../../behaviour/timelines/test-timeline.ts";

const model = modelOf({
  horizon: "1d",
  domains: { feed: { count: 2, failures: { loss: failure("10d", "1h") } } },
  clusters: {
    one: vsphere({ hosts: { host: { count: 2, in: "feed" } }, instances: { vm: vms(3) } }),
    two: {
      platform: "plain",
      hosts: {
        bare: {
          failures: {
            crash: { ...failure("10d", "1h"), hits: { shocks: { mtbf: "100d", chance: "100%" } } },
          },
        },
      },
    },
  },
  services: { api: { quorum: { etcd: "vm" } }, web: { needs: "api" } },
});

describe("components", () => {
  it("are numbered kind by kind, in the order of partNames", () => {
    const parts = new ComponentNumbering(model);
    const names = allComponentNames(model);
    const named = (kind: "host" | "instance" | "domain" | "quorum" | "service", index: number) =>
      names[parts.of({ kind, index })];
    expect([
      named("host", 2),
      named("instance", 1),
      named("domain", 1),
      named("quorum", 0),
      named("service", 1),
    ]).toEqual(["two/bare-01", "one/vm-2", "feed-2", "etcd", "web"]);
    expect([names[parts.firstCommonCause], names[parts.firstCluster + 1]]).toEqual([
      "two crash shock",
      "two",
    ]);
    expect(names.length).toBe(parts.firstCluster + 2);
    expect(parts.count).toBe(parts.firstCommonCause);
  });

  it("have unique cause names that include their failure modes and the engine's built-in causes", () => {
    const causes = causeNames(model);
    expect(new Set(causes).size).toBe(causes.length);
    for (const cause of ["maintenance", "rebalancing", "not yet started", "warning"] as const) {
      expect(causes[builtInCauseIndex(model, cause)]).toBe(cause);
    }
    expect(causes[model.processes[0].cause]).toBe("feed loss");
    expect(causes[model.commonCauses[0].cause]).toBe("host crash, shock");
    expect(model.horizon).toBe(DAY);
  });
});

describe("flattened lists", () => {
  it("hold the concatenated items and the offset at which each list starts and ends", () => {
    const { start, items } = packLists([[3, 1], [], [7], []]);
    expect([...start]).toEqual([0, 2, 2, 3, 3]);
    expect([...items]).toEqual([3, 1, 7]);
    expect([...packLists([]).start]).toEqual([0]);
  });
});
