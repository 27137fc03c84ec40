/**
 * What follows when something goes down: the room without cooling, the feed that takes over and trips, firmware that
 * reaches one host after the other. Every clock is fixed, or its order is all that is asserted.
 */
import { describe, expect, it } from "vitest";
import { fixed, uniform } from "../../../src/kernel/distributions.ts";
import { DAY, History } from "./history.ts";
import { crashing, failure, type Part, strikes } from "./story.ts";

const MINUTE = 60;

/** A failure that something else sets off after a while. */
function setOff(when: string, after: string, repair = "1h", chance = "100%"): Part {
  return { chance, when, after, repair };
}

/** Bare hosts, of which one is needed. */
function room(hosts: Part, domains: Part = {}, more: Part = {}): History {
  return new History({
    horizon: "12d",
    domains,
    clusters: { prod: { platform: "plain", hosts } },
    services: { one: { needs: "1 of prod" } },
    ...more,
  });
}

/** It fails after 10 days; three hosts are too hot some minutes later. */
function cooling(repair: string, after = "5m", more: Part = {}): History {
  const domains = { cooling: { failures: { fault: failure("10d", repair) } } };
  return room({ host: { count: 3, failures: { heat: setOff("cooling", after) } } }, domains, more).run();
}

const HOSTS = /-\d\d (down|back)$/;

describe("cooling fails", () => {
  it("takes the hosts after the time it takes them to overheat, in the incident of the cooling", () => {
    const history = cooling("1h");
    expect(history.since(10 * DAY, /incident| down| back/)).toEqual([
      "0 incident of cooling",
      "300 host-01 down",
      "300 host-02 down",
      "300 host-03 down",
      "300 one down",
      "3900 host-01 back",
      "3900 host-02 back",
      "3900 host-03 back",
    ]);
    expect(new Set(history.happened.filter(({ what }) => / down/.test(what)).map((x) => x.incident))).toEqual(
      new Set([0]),
    );
    const { incidents, outages, parts } = history.tables();
    expect(incidents.map(({ cause, hosts_lost, recovery_s }) => [cause, hosts_lost, recovery_s])).toEqual([
      ["cooling fault", 3, 3900],
    ]);
    // Itself it has been well again for five minutes when the hosts are.
    expect(parts.map(({ part, failed_s }) => [part, failed_s])).toContainEqual(["cooling", 3600]);
    expect(outages.map(({ start_s, cause }) => [start_s, cause])).toEqual([
      [10 * DAY + 300, "cooling fault"],
    ]);
  });

  it("spares them when it is back in time", () => {
    const history = cooling("4m");
    expect(history.since(0, HOSTS)).toEqual([]);
  });

  it("spares those that the heat has not reached yet", () => {
    const all = cooling("1h", "1m..10m");
    const times = all.times(/host-.* down/).map((time) => time - 10 * DAY);
    expect(times).toHaveLength(3);
    for (const time of times) {
      expect(time).toBeGreaterThan(MINUTE);
      expect(time).toBeLessThan(10 * MINUTE);
    }
    const middle = (times[0] + times[1]) / 2;
    const some = cooling(`${middle}s`, "1m..10m");
    expect(some.times(/host-.* down/).map((time) => time - 10 * DAY)).toEqual([times[0]]);
  });

  it("leaves alone what is down already", () => {
    // host-01 of group a is being repaired when the heat comes.
    const heat = setOff("cooling", "5m");
    const hosts = {
      a: { count: 1, failures: { heat, crash: failure(`${10 * DAY - 60}s`, "2h") } },
      b: { count: 1, failures: { heat } },
    };
    const history = room(hosts, { cooling: { failures: { fault: failure("10d", "1h") } } }).run();
    expect(history.since(10 * DAY - 60, HOSTS)).toEqual([
      "0 a-01 down",
      "360 b-01 down",
      "3960 b-01 back",
      "7200 a-01 back",
    ]);
  });
});

describe("two that can set it off", () => {
  it("are two events: the first to reach a host counts", () => {
    const domains = {
      a: { kind: "cooling", failures: { fault: failure("10d", "10m") } },
      b: { kind: "cooling", failures: { fault: failure("864120s", "10m") } },
    };
    const failures = { fast: setOff("b", "1m"), slow: setOff("a", "5m") };
    const history = room({ host: { count: 3, failures } }, domains).run();
    // Slow from a would be at 300 s, fast from b (120 s later) is at 180 s, in the incident of b.
    expect(history.since(10 * DAY, /host-01 down/)).toEqual(["180 host-01 down"]);
    expect(history.happened.find(({ what }) => what === "host-01 down")?.incident).toBe(1);
  });

  it("must both be back before anything is spared", () => {
    // One is back after 10 min, the other after 12.
    const racks = { a: crashing(1, "10d", "10m"), b: crashing(1, "864120s", "10m") };
    const down = (after: string) =>
      new History({
        horizon: "12d",
        clusters: {
          racks: { platform: "plain", hosts: racks },
          prod: {
            platform: "plain",
            hosts: { host: { count: 1, failures: { heat: setOff("racks", after) } } },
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

describe("a feed that takes over trips", () => {
  const feeds = (chance: string) =>
    room(
      { host: { count: 3, in: "feed" } },
      {
        feed: { count: 3, failures: { overload: setOff("feed", "10s", "1h", chance) } },
        grid: { kind: "zone", failures: { fault: failure("10d", "2h") } },
      },
      {
        engine: strikes({
          name: "surge",
          hits: /^feed-1 overload/,
          trigger: { owner: "domain", subjects: [3] },
        }),
      },
    ).run();

  it("and the next, each of those that are still up; one incident", () => {
    const history = feeds("100%");
    expect(history.since(10 * DAY, /incident| down$/)).toEqual([
      "0 incident of grid",
      "0 host-01 down",
      "10 host-02 down",
      "10 host-03 down",
      "10 one down",
    ]);
    expect(history.tables().incidents.map(({ hosts_lost }) => hosts_lost)).toEqual([3]);
  });

  it("or not", () => {
    expect(feeds("0%").since(10 * DAY, / down$/)).toEqual(["0 host-01 down"]);
  });
});

describe("a domain that is down already", () => {
  it("is not hit: it comes back when its own repair is done", () => {
    const overload = setOff("grid", "0s", "5h");
    const domains = {
      grid: { kind: "zone", failures: { fault: failure("10d", "1h") } },
      a: { kind: "feed", failures: { overload, fault: failure(`${10 * DAY - 60}s`, "2h") } },
      b: { kind: "feed", failures: { overload } },
    };
    const history = room({ a: { count: 1, needs: "a" }, b: { count: 1, needs: "b" } }, domains).run();
    expect(history.since(10 * DAY - 60, HOSTS)).toEqual([
      "0 a-01 down",
      "60 b-01 down",
      "7200 a-01 back",
      "18060 b-01 back",
    ]);
  });

  it("is not hit by what goes down at the same instant", () => {
    const domains = {
      grid: { kind: "zone", failures: { fault: failure("10d", "1h") } },
      feed: { count: 3, in: "grid", failures: { trip: setOff("feed", "0s", "5h") } },
    };
    const history = room({ host: { count: 3, in: "feed" } }, domains).run();
    expect(history.since(10 * DAY, / back$/)).toEqual([1, 2, 3].map((n) => `3600 host-0${n} back`));
  });
});

describe("a host that goes down", () => {
  const hosts = (when: string) => {
    const overload = setOff(when, "30s");
    return {
      a: { count: 1, failures: { overload, crash: failure("10d", "1h") } },
      b: { count: 2, failures: { overload } },
    };
  };

  it("takes others along", () => {
    const history = room(hosts("prod")).run();
    expect(history.since(10 * DAY, / down$| back$/)).toEqual([
      "0 a-01 down",
      "30 b-01 down",
      "30 b-02 down",
      "30 one down",
      // Those hit others too, but all are down by then.
      "3600 a-01 back",
      "3630 b-01 back",
      "3630 b-02 back",
    ]);
  });

  it("of another group does not", () => {
    const history = room(hosts("prod/b")).run();
    expect(history.since(10 * DAY, / down$/)).toEqual(["0 a-01 down"]);
  });

  it("does so when it fails, not when it is taken out for maintenance", () => {
    const history = new History({
      horizon: "12d",
      clusters: {
        prod: {
          platform: "plain",
          hosts: { host: { count: 2, failures: { overload: setOff("prod", "30s") } } },
        },
      },
      changes: { patches: { to: "prod", every: "10d", first: "10d", takes: "1h" } },
      services: { all: { needs: "prod" } },
    }).run();
    expect(history.since(0, /^host.* down/)).toEqual([]);
    expect(history.times(/maintenance of/)).toEqual([10 * DAY, 10 * DAY + 3600]);
  });
});

describe("firmware that reaches a batch", () => {
  it("fails each after a time of its own, in one incident", () => {
    const history = room(
      { host: { count: 3, failures: { heat: failure("never", "1h") } } },
      {},
      {
        engine: strikes({
          name: "firmware",
          interval: fixed(5 * DAY),
          hits: /heat/,
          spread: uniform(0, 2 * DAY),
        }),
      },
    ).run();
    const times = history.times(/^host-.* down/);
    expect(times).toHaveLength(6);
    for (const time of times.slice(0, 3)) {
      expect(time).toBeGreaterThan(5 * DAY);
      expect(time).toBeLessThan(7 * DAY);
    }
    expect(new Set(times).size).toBe(6);
    const { incidents } = history.tables();
    expect(incidents.map(({ cause, hosts_lost }) => [cause, hosts_lost])).toEqual([
      ["firmware", 3],
      ["firmware", 3],
    ]);
  });
});
