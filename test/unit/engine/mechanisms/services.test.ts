/** Tests services, which are Boolean functions of component availability made of k-of-n terms. */
import { describe, expect, it } from "vitest";
import {
  crashing,
  type Fragment,
  failure,
  vms,
  vsphere,
} from "../../../behaviour/timelines/scenario-builders.ts";
import { DAY, TestTimeline } from "../../../behaviour/timelines/test-timeline.ts";

const T = 10 * DAY;

/** Three plain hosts that are down for an hour each, starting half an hour apart. */
const HOSTS = {
  a: crashing(1, "864000s", "1h"),
  b: crashing(1, "865800s", "1h"),
  c: crashing(1, "867600s", "1h"),
};

function run(services: Fragment, more: Fragment = {}): TestTimeline {
  return new TestTimeline({
    horizon: "11d",
    clusters: { prod: { platform: "plain", hosts: HOSTS } },
    services,
    ...more,
  }).run();
}

describe("a service", () => {
  it("is up while at least k of n components are up, for k = 3, 2 and 1", () => {
    const needs = (atLeast: number) => ({ needs: `${atLeast} of prod` });
    const timeline = run({ all: needs(3), two: needs(2), one: needs(1) });
    // Host a is down from 0 to 3600 s, b from 1800 to 5400 s, and c from 3600 to 7200 s. At 3600 s, c fails
    // before a returns.
    expect(timeline.since(T, /all/)).toEqual(["0 all down", "7200 all up"]);
    expect(timeline.since(T, /two/)).toEqual(["1800 two down", "5400 two up"]);
    expect(timeline.since(T, /one/)).toEqual(["3600 one down", "3600 one up"]);
    // An outage of zero length is not counted.
    expect(timeline.tables().replications.map(({ outages, downtime_s }) => [outages, downtime_s])).toEqual([
      [1, 7200],
      [1, 3600],
      [0, 0],
    ]);
  });

  it("needs all of its terms, whether they refer to hosts or domains", () => {
    const domains = { dns: { kind: "network", failures: { fault: failure("866000s", "30s") } } };
    const api = { needs: ["2 of prod", "dns"] };
    const timeline = run({ api }, { domains });
    expect(timeline.since(T, /api/)).toEqual(["1800 api down", "5400 api up"]);
    const alone = run({ api: { needs: ["1 of prod", "dns"] } }, { domains });
    expect(alone.since(T, /api/)).toEqual(["2000 api down", "2030 api up", "3600 api down", "3600 api up"]);
  });

  it("can depend on other services, and follows them at the same instant", () => {
    const timeline = run({
      a: { needs: "prod/a" },
      b: { needs: "prod/b" },
      c: { needs: "prod/c" },
      most: { needs: "2 of a + b + c" },
      chain: { needs: "most" },
    });
    expect(timeline.since(T, /most|chain/)).toEqual([
      "1800 most down",
      "1800 chain down",
      "5400 most up",
      "5400 chain up",
    ]);
  });

  it("may name one component in several terms", () => {
    const timeline = run({ api: { needs: ["prod/a", "2 of prod"] } });
    expect(timeline.since(T, /api/)).toEqual(["0 api down", "5400 api up"]);
  });

  it("converts a percentage to a count, so 80 % of 5 hosts is 4", () => {
    const five = { a: crashing(1, "10d", "1h"), b: crashing(1, "864060s", "1h"), c: { count: 3 } };
    const timeline = new TestTimeline({
      horizon: "11d",
      clusters: { prod: { platform: "plain", hosts: five } },
      services: { capacity: { needs: "80% of prod" } },
    }).run();
    expect(timeline.since(T, /capacity/)).toEqual(["60 capacity down", "3600 capacity up"]);
  });

  it("that never comes up is down from time 0", () => {
    const cluster = vsphere({
      hosts: { host: { count: 2 } },
      instances: { vm: vms(3, { memory: "40GiB", reserved: { memory: "40GiB" } }) },
    });
    const timeline = new TestTimeline({
      horizon: "1d",
      clusters: { prod: cluster },
      services: { all: { needs: "vm" }, two: { needs: "2 of vm" } },
    }).run();
    expect(timeline.since(0, /all|two/)).toEqual(["0 two up", "0 all down"]);
    expect(timeline.tables().outages).toMatchObject([
      { start_s: 0, duration_s: DAY, censored: 1, cause: "not yet started", part: "prod" },
    ]);
  });
});
