/**
 * Tests cascading failures: a room that loses cooling, a feed that trips when it takes over, and firmware
 * that reaches hosts one by one. Timers are fixed, or else only the order of events is asserted.
 */
import { describe, expect, it } from "vitest";
import { fixed, uniform } from "../../../src/kernel/distributions.ts";
import { addCommonCause, crashing, type Fragment, failure } from "./scenario-builders.ts";
import { DAY, TestTimeline } from "./test-timeline.ts";

const MINUTE = 60;

/** Returns a failure mode that strikes `after` a delay when the component named by `when` goes down. */
function triggeredBy(when: string, after: string, repair = "1h", chance = "100%"): Fragment {
  return { chance, when, after, repair };
}

/** Returns a timeline, not yet run, of plain hosts and a service that needs one of them. */
function room(hosts: Fragment, domains: Fragment = {}, more: Fragment = {}): TestTimeline {
  return new TestTimeline({
    horizon: "12d",
    domains,
    clusters: { prod: { platform: "plain", hosts } },
    services: { one: { needs: "1 of prod" } },
    ...more,
  });
}

/** Runs a scenario in which the cooling fails after 10 days, and three hosts overheat `after` a delay. */
function cooling(repair: string, after = "5m", more: Fragment = {}): TestTimeline {
  const domains = { cooling: { failures: { fault: failure("10d", repair) } } };
  return room({ host: { count: 3, failures: { heat: triggeredBy("cooling", after) } } }, domains, more).run();
}

const HOSTS = /-\d\d (down|back)$/;

describe("a cooling failure", () => {
  it("takes the hosts down once they overheat, within the same incident", () => {
    const timeline = cooling("1h");
    expect(timeline.since(10 * DAY, /incident| down| back/)).toEqual([
      "0 incident of cooling",
      "300 host-01 down",
      "300 host-02 down",
      "300 host-03 down",
      "300 one down",
      "3900 host-01 back",
      "3900 host-02 back",
      "3900 host-03 back",
    ]);
    expect(
      new Set(timeline.happened.filter(({ what }) => / down/.test(what)).map((x) => x.incident)),
    ).toEqual(new Set([0]));
    const { incidents, outages, parts } = timeline.tables();
    expect(incidents.map(({ cause, hosts_lost, recovery_s }) => [cause, hosts_lost, recovery_s])).toEqual([
      ["cooling fault", 3, 3900],
    ]);
    // The cooling itself is repaired five minutes before the hosts are.
    expect(parts.map(({ part, failed_s }) => [part, failed_s])).toContainEqual(["cooling", 3600]);
    expect(outages.map(({ start_s, cause }) => [start_s, cause])).toEqual([
      [10 * DAY + 300, "cooling fault"],
    ]);
  });

  it("spares the hosts if it is repaired in time", () => {
    const timeline = cooling("4m");
    expect(timeline.since(0, HOSTS)).toEqual([]);
  });

  it("spares the hosts that have not overheated by the time it is repaired", () => {
    const longOutage = cooling("1h", "1m..10m");
    const times = longOutage.times(/host-.* down/).map((time) => time - 10 * DAY);
    expect(times).toHaveLength(3);
    for (const time of times) {
      expect(time).toBeGreaterThan(MINUTE);
      expect(time).toBeLessThan(10 * MINUTE);
    }
    const middle = (times[0] + times[1]) / 2;
    const shortOutage = cooling(`${middle}s`, "1m..10m");
    expect(shortOutage.times(/host-.* down/).map((time) => time - 10 * DAY)).toEqual([times[0]]);
  });

  it("does not hit a host that is already down", () => {
    // Host a-01 is under repair when it would overheat.
    const heat = triggeredBy("cooling", "5m");
    const hosts = {
      a: { count: 1, failures: { heat, crash: failure(`${10 * DAY - 60}s`, "2h") } },
      b: { count: 1, failures: { heat } },
    };
    const timeline = room(hosts, { cooling: { failures: { fault: failure("10d", "1h") } } }).run();
    expect(timeline.since(10 * DAY - 60, HOSTS)).toEqual([
      "0 a-01 down",
      "360 b-01 down",
      "3960 b-01 back",
      "7200 a-01 back",
    ]);
  });
});

describe("with two triggers", () => {
  it("the first hit to reach a host counts, and joins the incident of its trigger", () => {
    const domains = {
      a: { kind: "cooling", failures: { fault: failure("10d", "10m") } },
      b: { kind: "cooling", failures: { fault: failure("864120s", "10m") } },
    };
    const failures = { fast: triggeredBy("b", "1m"), slow: triggeredBy("a", "5m") };
    const timeline = room({ host: { count: 3, failures } }, domains).run();
    // The slow hit from a would come at 300 s. The fast hit from b, which fails 120 s later, comes at 180 s
    // and belongs to b's incident.
    expect(timeline.since(10 * DAY, /host-01 down/)).toEqual(["180 host-01 down"]);
    expect(timeline.happened.find(({ what }) => what === "host-01 down")?.incident).toBe(1);
  });

  it("a delayed hit is canceled only once both triggers are back", () => {
    // The first trigger returns 10 min after the first failure, and the second after 12 min.
    const racks = { a: crashing(1, "10d", "10m"), b: crashing(1, "864120s", "10m") };
    const down = (after: string) =>
      new TestTimeline({
        horizon: "12d",
        clusters: {
          racks: { platform: "plain", hosts: racks },
          prod: {
            platform: "plain",
            hosts: { host: { count: 1, failures: { heat: triggeredBy("racks", after) } } },
          },
        },
        services: { one: { needs: "prod" } },
      })
        .run()
        .since(10 * DAY, /host-01 down/);
    expect(down("11m")).toEqual(["660 host-01 down"]);
    expect(down("13m")).toEqual([]);
  });
});

describe("a tripped power feed", () => {
  const feeds = (chance: string) =>
    room(
      { host: { count: 3, in: "feed" } },
      {
        feed: { count: 3, failures: { overload: triggeredBy("feed", "10s", "1h", chance) } },
        grid: { kind: "zone", failures: { fault: failure("10d", "2h") } },
      },
      {
        engine: addCommonCause({
          name: "surge",
          hits: /^feed-1 overload/,
          trigger: { owner: "domain", subjects: [3] },
        }),
      },
    ).run();

  it("trips all feeds that are still up, in one incident", () => {
    const timeline = feeds("100%");
    expect(timeline.since(10 * DAY, /incident| down$/)).toEqual([
      "0 incident of grid",
      "0 host-01 down",
      "10 host-02 down",
      "10 host-03 down",
      "10 one down",
    ]);
    expect(timeline.tables().incidents.map(({ hosts_lost }) => hosts_lost)).toEqual([3]);
  });

  it("trips no other feed if the chance is 0", () => {
    expect(feeds("0%").since(10 * DAY, / down$/)).toEqual(["0 host-01 down"]);
  });
});

describe("a cascade does not hit", () => {
  it("a domain that is already down, which returns after its own repair", () => {
    const overload = triggeredBy("grid", "0s", "5h");
    const domains = {
      grid: { kind: "zone", failures: { fault: failure("10d", "1h") } },
      a: { kind: "feed", failures: { overload, fault: failure(`${10 * DAY - 60}s`, "2h") } },
      b: { kind: "feed", failures: { overload } },
    };
    const timeline = room({ a: { count: 1, needs: "a" }, b: { count: 1, needs: "b" } }, domains).run();
    expect(timeline.since(10 * DAY - 60, HOSTS)).toEqual([
      "0 a-01 down",
      "60 b-01 down",
      "7200 a-01 back",
      "18060 b-01 back",
    ]);
  });

  it("domains that go down at the same instant as the trigger", () => {
    const domains = {
      grid: { kind: "zone", failures: { fault: failure("10d", "1h") } },
      feed: { count: 3, in: "grid", failures: { trip: triggeredBy("feed", "0s", "5h") } },
    };
    const timeline = room({ host: { count: 3, in: "feed" } }, domains).run();
    expect(timeline.since(10 * DAY, / back$/)).toEqual([1, 2, 3].map((n) => `3600 host-0${n} back`));
  });
});

describe("a host as a trigger", () => {
  const hosts = (when: string) => {
    const overload = triggeredBy(when, "30s");
    return {
      a: { count: 1, failures: { overload, crash: failure("10d", "1h") } },
      b: { count: 2, failures: { overload } },
    };
  };

  it("takes other hosts down when it fails", () => {
    const timeline = room(hosts("prod")).run();
    expect(timeline.since(10 * DAY, / down$| back$/)).toEqual([
      "0 a-01 down",
      "30 b-01 down",
      "30 b-02 down",
      "30 one down",
      // These failures are triggers too, but all hosts are down by then.
      "3600 a-01 back",
      "3630 b-01 back",
      "3630 b-02 back",
    ]);
  });

  it("has no effect if `when` names another group", () => {
    const timeline = room(hosts("prod/b")).run();
    expect(timeline.since(10 * DAY, / down$/)).toEqual(["0 a-01 down"]);
  });

  it("has no effect when it goes down for maintenance", () => {
    const timeline = new TestTimeline({
      horizon: "12d",
      clusters: {
        prod: {
          platform: "plain",
          hosts: { host: { count: 2, failures: { overload: triggeredBy("prod", "30s") } } },
        },
      },
      changes: { patches: { to: "prod", every: "10d", first: "10d", takes: "1h" } },
      services: { all: { needs: "prod" } },
    }).run();
    expect(timeline.since(0, /^host.* down/)).toEqual([]);
    expect(timeline.times(/maintenance of/)).toEqual([10 * DAY, 10 * DAY + 3600]);
  });
});

describe("bad firmware on a batch of hosts", () => {
  it("fails each host after a separate delay, in one incident", () => {
    const timeline = room(
      { host: { count: 3, failures: { heat: failure("never", "1h") } } },
      {},
      {
        engine: addCommonCause({
          name: "firmware",
          interval: fixed(5 * DAY),
          hits: /heat/,
          spread: uniform(0, 2 * DAY),
        }),
      },
    ).run();
    const times = timeline.times(/^host-.* down/);
    expect(times).toHaveLength(6);
    for (const time of times.slice(0, 3)) {
      expect(time).toBeGreaterThan(5 * DAY);
      expect(time).toBeLessThan(7 * DAY);
    }
    expect(new Set(times).size).toBe(6);
    const { incidents } = timeline.tables();
    expect(incidents.map(({ cause, hosts_lost }) => [cause, hosts_lost])).toEqual([
      ["firmware", 3],
      ["firmware", 3],
    ]);
  });
});
