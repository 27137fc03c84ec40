/**
 * Tests how failures propagate through the dependency graph of failure domains, for every kind of membership.
 */
import { describe, expect, it } from "vitest";
import { type Fragment, failure } from "../../../../behaviour/timelines/scenario-builders.ts";
import { DAY, TestTimeline } from "../../../../behaviour/timelines/test-timeline.ts";
import { ciTest } from "../../../../support/cases.ts";
import { zScore } from "../../../../support/simulate.ts";

const T = 10 * DAY;

function fails(kind: string, repair: string, more: Fragment = {}, lifetime = "10d"): Fragment {
  return { kind, failures: { fault: failure(lifetime, repair) }, ...more };
}

function run(domains: Fragment, hosts: Fragment, services: Fragment = {}): TestTimeline {
  return new TestTimeline({
    horizon: "11d",
    domains,
    clusters: { prod: { platform: "plain", hosts } },
    services,
  }).run();
}

describe("failure domains", () => {
  it("take down the hosts of nested domains once, and bring them all back together", () => {
    const domains = { site: fails("site", "1h"), room: { in: "site" }, rack: { count: 2, in: "room" } };
    const services = { racks: { needs: "rack" } };
    const timeline = run(domains, { host: { count: 4, in: ["rack", "room", "site"] } }, services);
    const hosts = [1, 2, 3, 4];
    expect(timeline.since(T, /host.*(down|back)/)).toEqual([
      ...hosts.map((n) => `0 host-0${n} down`),
      ...hosts.map((n) => `3600 host-0${n} back`),
    ]);
    expect(timeline.since(T, /racks/)).toEqual(["0 racks down", "3600 racks up"]);
    expect(timeline.tables().incidents).toMatchObject([{ hosts_lost: 4, recovery_s: 3600 }]);
  });

  it("with a `count` receive hosts in contiguous blocks", () => {
    const domains = { rack: fails("rack", "1h", { count: 2 }), spare: { kind: "rack" } };
    const timeline = new TestTimeline({
      horizon: "1d",
      domains,
      clusters: { prod: { platform: "plain", hosts: { host: { count: 5, in: "rack" } } } },
    });
    expect(timeline.model.hosts.map(({ requirements }) => requirements[0].domains)).toEqual([
      [0],
      [0],
      [0],
      [1],
      [1],
    ]);
  });

  it("can be redundant, so a host that needs two of three feeds survives the loss of one", () => {
    const domains = {
      a: fails("feed", "3h"),
      b: fails("feed", "1h", {}, "864600s"),
      c: fails("feed", "1h", {}, "100d"),
    };
    const timeline = run(domains, { host: { count: 1, needs: "2 of a + b + c" } });
    expect(timeline.since(T, /host/)).toEqual(["600 host-01 down", "4200 host-01 back"]);
  });

  it("can be redundant for a dependent domain as well as for a host", () => {
    const domains = {
      north: fails("feed", "1h"),
      south: fails("feed", "1h", {}, "864600s"),
      rack: { needs: "1 of north + south" },
    };
    const timeline = run(domains, { host: { count: 2, in: "rack" } });
    expect(timeline.since(T, /down|back/)).toEqual([
      "600 host-01 down",
      "600 host-02 down",
      "3600 host-01 back",
      "3600 host-02 back",
    ]);
  });

  it("with overlapping failures come back when the last one is repaired", () => {
    const feed = { kind: "feed", failures: { one: failure("10d", "2h"), two: failure("864600s", "1h") } };
    const timeline = run({ feed }, { host: { count: 1, needs: "feed" } });
    expect(timeline.since(T, /host/)).toEqual(["0 host-01 down", "7200 host-01 back"]);
  });

  it("keep a host down that needs two of them until both are back", () => {
    const domains = { feed: fails("feed", "1h"), cooling: fails("room", "2h", {}, "864600s") };
    const timeline = run(domains, { host: { count: 1, needs: ["feed", "cooling"] } });
    expect(timeline.since(T, /host/)).toEqual(["0 host-01 down", "7800 host-01 back"]);
  });

  it("take down hosts of both clusters if two clusters share them", () => {
    const timeline = new TestTimeline({
      horizon: "11d",
      domains: { site: fails("site", "1h") },
      clusters: {
        a: { platform: "plain", hosts: { x: { count: 1, needs: "site" } } },
        b: { platform: "plain", hosts: { y: { count: 1, needs: "site" } } },
      },
    }).run();
    expect(timeline.since(T, /down/)).toEqual(["0 x-01 down", "0 y-01 down"]);
    expect(timeline.tables().incidents).toMatchObject([{ hosts_lost: 2, recovery_s: 3600 }]);
  });

  it("with different effects on one host start and end each effect independently", () => {
    const domains = {
      san: fails("array", "1h"),
      tor: fails("switch", "1h", {}, "864600s"),
      mgmt: fails("management", "1h", {}, "865200s"),
      link: { kind: "network", failures: { fault: failure("865800s", "1h", { effect: "partitioned" }) } },
    };
    const timeline = new TestTimeline({
      horizon: "11d",
      domains,
      clusters: {
        prod: { platform: "plain", hosts: { host: { count: 1, needs: ["san", "tor", "mgmt", "link"] } } },
      },
    });
    const { state } = timeline.simulation.context;
    const flags = () => [
      state.stalled[0],
      state.cutOff[0],
      state.isolated[0],
      state.partitioned[0],
      state.hostAvailable[0],
    ];
    timeline.runUntil(T + 1);
    const seen = [flags()];
    for (const at of [601, 1201, 1801, 3601, 4201, 4801, 5401]) {
      timeline.simulation.advance(T + at);
      seen.push(flags());
    }
    expect(seen).toEqual([
      [1, 0, 0, 0, 1],
      [1, 1, 1, 0, 0],
      [1, 1, 2, 0, 0],
      [1, 1, 2, 1, 0],
      [0, 1, 2, 1, 0],
      [0, 0, 1, 1, 0],
      [0, 0, 0, 1, 0],
      [0, 0, 0, 0, 1],
    ]);
  });

  it("with a ride-through time affect a host only from the end of that time until their repair", () => {
    const feed = (repair: string) => ({ feed: fails("feed", repair, { lasts: "10m" }) });
    expect(run(feed("9m"), { host: { count: 1, needs: "feed" } }).since(T, /host/)).toEqual([]);
    expect(run(feed("11m"), { host: { count: 1, needs: "feed" } }).since(T, /host/)).toEqual([
      "600 host-01 down",
      "660 host-01 back",
    ]);
  });

  it("provide the full ride-through time again in a later failure, after recharging", () => {
    const feed = { kind: "feed", lasts: "10m", recharge: 1, failures: { fault: failure("1h", "15m") } };
    const timeline = run({ feed }, { host: { count: 1, needs: "feed" } });
    expect(timeline.since(0, /host/, 9000)).toEqual([
      `${3600 + 600} host-01 down`,
      `${3600 + 900} host-01 back`,
      `${8100 + 600} host-01 down`,
    ]);
  });

  it("attribute a delayed effect to the incident of the loss", () => {
    const timeline = run(
      { feed: fails("feed", "1h", { lasts: "10m" }), other: fails("rack", "1m", {}, "864300s") },
      { a: { count: 1, needs: "feed" }, b: { count: 1, needs: "other" } },
    );
    expect(timeline.tables().incidents).toMatchObject([
      { part: "feed", hosts_lost: 1, recovery_s: 3600 },
      { part: "other", hosts_lost: 1, recovery_s: 60 },
    ]);
  });

  it("do not contribute to outages during their ride-through time", () => {
    const hosts = { a: { count: 1, needs: "feed", failures: { crash: failure("864300s", "10m") } } };
    const services = { line: { needs: "prod" } };
    const timeline = run({ feed: fails("feed", "1h", { lasts: "30m" }) }, hosts, services);
    expect(timeline.tables().outages).toMatchObject([
      { start_s: T + 300, duration_s: 600, part: "a-01", contributing: 1 },
      { start_s: T + 1800, duration_s: 1800, part: "feed", contributing: 1 },
    ]);
  });

  it("can shed load, so a host that needs both cooling units fails soon after one is lost, and others long after both", () => {
    const domains = {
      cooling: fails("cooling", "1h"),
      spare: fails("cooling", "1h", {}, "864900s"),
      "small-battery": { lasts: "2m" },
      "large-battery": { lasts: "10m" },
    };
    const timeline = run(domains, {
      batch: { count: 1, needs: "2 of cooling + spare + small-battery" },
      vital: { count: 1, needs: "1 of cooling + spare + large-battery" },
    });
    expect(timeline.since(T, /batch|vital/)).toEqual([
      "120 batch-01 down",
      `${900 + 600} vital-01 down`,
      "3600 vital-01 back",
      `${900 + 3600} batch-01 back`,
    ]);
  });

  it("add up ride-through times along a chain of domains", () => {
    const domains = { feed: fails("feed", "1h", { lasts: "10m" }), rack: { in: "feed", lasts: "1m" } };
    expect(run(domains, { host: { count: 1, in: "rack" } }).since(T, /host/)).toEqual([
      "660 host-01 down",
      "3600 host-01 back",
    ]);
  });

  ciTest("draw their ride-through times independently", () => {
    // Both feeds fail together, and each has a separate battery with a mean of one hour. The first battery is
    // therefore empty after a mean of 30 min.
    const lasts = { exponential: "1h" };
    const domains = { one: fails("feed", "5d", { lasts }), two: fails("feed", "5d", { lasts }) };
    const timeline = new TestTimeline({
      horizon: "13d",
      domains,
      clusters: { prod: { platform: "plain", hosts: { host: { count: 1, needs: ["one", "two"] } } } },
    });
    const until = Array.from({ length: 400 }, (_, i) => {
      timeline.happened.length = 0;
      return timeline.run(`seed ${i}`).times(/host-01 down/)[0] - T;
    });
    expect(Math.abs(zScore(until, 1800))).toBeLessThan(3.5);
  });

  it("that return within their ride-through time have no effect on the host", () => {
    const domains = { feed: fails("feed", "1h", { lasts: "1000d" }) };
    expect(run(domains, { host: { count: 1, needs: "feed" } }).since(T, /host/)).toEqual([]);
  });

  it("with the same effect on a host end it when the last of them returns", () => {
    const domains = { one: fails("switch", "2h"), two: fails("switch", "1h", {}, "864600s") };
    const timeline = new TestTimeline({
      horizon: "11d",
      domains,
      clusters: { prod: { platform: "plain", hosts: { host: { count: 1, needs: ["one", "two"] } } } },
      services: { host: { needs: "prod" } },
    }).run();
    expect(timeline.since(T, /host (down|up)/)).toEqual(["0 host down", "7200 host up"]);
  });
});
