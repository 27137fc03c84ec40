/**
 * Tests rollouts of a bad patch, and operator errors during rollouts. By default, five hosts without
 * instances are patched one at a time, for an hour each, starting on day 10. Every timer is fixed.
 */
import { describe, expect, it } from "vitest";
import { type Fragment, vms, vsphere } from "./scenario-builders.ts";
import { DAY, TestTimeline } from "./test-timeline.ts";

const HOUR = 3600;

function rollouts(patches: Fragment, more: Fragment = {}, hosts: Fragment = {}): TestTimeline {
  return new TestTimeline({
    horizon: "25d",
    clusters: {
      prod: {
        platform: "plain",
        hosts: { host: { count: 5, ...hosts } },
        policies: { maintenance: { pauseWhenDegraded: false } },
      },
    },
    changes: { patches: { to: "prod", every: "10d", first: "10d", takes: "1h", ...patches } },
    services: { four: { needs: "4 of prod" } },
    ...more,
  });
}

const patch = (more: Fragment = {}): Fragment => ({
  failures: { bug: { chance: "100%", after: "30m", noticed: "never", repair: "90m", ...more } },
});

const FIRST_ROLLOUT = [10 * DAY, 12 * DAY] as const;
const firstRolloutEvents = (timeline: TestTimeline, matching = /incident|maintenance|-\d\d down|back|four/) =>
  timeline.since(FIRST_ROLLOUT[0], matching, FIRST_ROLLOUT[1]);

describe("a bad patch", () => {
  it("fails each host some time after it returns, in one incident per rollout", () => {
    const timeline = rollouts(patch()).run();
    expect(firstRolloutEvents(timeline).slice(0, 12)).toEqual([
      "0 incident of host-01",
      "0 maintenance of host-01",
      "3600 host-01 back",
      "3600 incident of prod",
      "3600 incident of host-02",
      "3600 maintenance of host-02",
      // The first host fails while the second is in maintenance, so two hosts are out.
      "5400 host-01 down",
      "5400 four down",
      "7200 host-02 back",
      "7200 four up",
      "7200 incident of host-03",
      "7200 maintenance of host-03",
    ]);
    const { incidents, outages } = timeline.tables();
    const bad = incidents.filter(({ cause }) => cause === "patches bug");
    expect(bad.map(({ start_s, part, hosts_lost }) => [start_s, part, hosts_lost])).toEqual([
      [10 * DAY + HOUR, "prod", 5],
      [20 * DAY + HOUR, "prod", 5],
    ]);
    // The patch is the cause if a host fails while another is in maintenance. Maintenance is the cause if it
    // starts while another host is failed.
    expect(new Set(outages.map(({ cause }) => cause))).toEqual(new Set(["patches bug", "maintenance"]));
  });

  it("stops the rollout once the first failure is noticed, and the other hosts are rolled back", () => {
    // Host 1 fails at 1:30. When that is noticed at 1:50, host 2 is in maintenance, and it returns with the
    // old version.
    const timeline = rollouts(patch({ noticed: "20m" })).run();
    expect(firstRolloutEvents(timeline)).toEqual([
      "0 incident of host-01",
      "0 maintenance of host-01",
      "3600 host-01 back",
      "3600 incident of prod",
      "3600 incident of host-02",
      "3600 maintenance of host-02",
      "5400 host-01 down",
      "5400 four down",
      "7200 host-02 back",
      "7200 four up",
      "10800 host-01 back",
    ]);
    expect(timeline.tables().activity.maintenance_hosts).toBe(4);
  });

  it("spares patched hosts that have not failed by the time it is noticed", () => {
    // Hosts 1 to 4 are patched when host 1 fails at 4:10; host 4 would fail at 7:10.
    const timeline = rollouts(patch({ after: "190m", noticed: "100m" })).run();
    expect(firstRolloutEvents(timeline, /-\d\d down|maintenance/)).toEqual([
      "0 maintenance of host-01",
      "3600 maintenance of host-02",
      "7200 maintenance of host-03",
      "10800 maintenance of host-04",
      "14400 maintenance of host-05",
      "15000 host-01 down",
      "18600 host-02 down",
    ]);
  });

  it("is removed by the host's next maintenance", () => {
    // With `late`, the failure is due 10 s before the host's next maintenance ends. With `early`, it is due a
    // minute before that maintenance starts.
    const late = rollouts(patch({ after: "863990s" })).run();
    expect(late.times(/-\d\d down/)).toEqual([]);
    expect(late.times(/host-01 back/)).toEqual([10 * DAY + HOUR, 20 * DAY + HOUR]);
    const early = rollouts(patch({ after: `${10 * DAY - HOUR - 60}s` })).run();
    expect(early.times(/-\d\d down/)[0]).toBe(20 * DAY - 60);
  });

  it("comes only with rollouts, not with scripted maintenance", () => {
    const script = [{ at: "12d", maintain: "prod/host-01" }];
    const timeline = rollouts(patch(), { script, horizon: "15d" }).run();
    expect(timeline.times(/maintenance of host-01/)).toEqual([10 * DAY, 12 * DAY]);
    expect(timeline.times(/host-01 down/)).toEqual([10 * DAY + 1.5 * HOUR]);
  });

  it("opens no incident if it harms no host or its chance is 0", () => {
    expect(firstRolloutEvents(rollouts(patch({ after: "never" })).run(), /down|incident of prod/)).toEqual(
      [],
    );
    expect(firstRolloutEvents(rollouts(patch({ chance: "0%" })).run(), /down|incident of prod/)).toEqual([]);
  });

  it("also stops drains in progress, so those hosts stay in service", () => {
    const timeline = new TestTimeline({
      horizon: "15d",
      clusters: {
        prod: vsphere({
          hosts: { host: { count: 3 } },
          instances: { vm: vms(3, { memory: "16GiB", start: "60s" }) },
          policies: { migration: { overhead: "1h" }, maintenance: { pauseWhenDegraded: false } },
        }),
      },
      changes: {
        patches: {
          to: "prod",
          every: "10d",
          first: "10d",
          takes: "1h",
          failures: { bug: { chance: "100%", after: "10m", noticed: "20m", repair: "1h" } },
        },
      },
      services: { all: { needs: "prod" } },
    }).run();
    // The first host is drained after a one-hour migration. The second drain starts when the first host
    // returns, and would last until 3:00.
    const events = timeline
      .since(10 * DAY, /maintenance|host-.* down|back|all/)
      .map((line) => line.replace(/\.\d+/, ""));
    expect(events).toEqual([
      "0 maintenance of host-01",
      "3614 all down",
      "7214 host-01 back",
      "7214 all up",
      "7214 maintenance of host-02",
      "7814 host-01 down",
      "7814 all down",
      "11414 host-01 back",
      "11414 all up",
    ]);
    expect([...timeline.simulation.context.state.draining]).toEqual([0, 0, 0]);
  });
});

describe("an operator error", () => {
  const operatorError = (chance = "100%", repair = "90m", more: Fragment = {}): Fragment => ({
    failures: { slip: { chance, when: "patches", repair, ...more } },
  });
  const wrongHost = operatorError("100%", "90m", { hits: "another" });

  it("fails the patched host as it returns, in a separate incident", () => {
    const timeline = rollouts({}, {}, operatorError()).run();
    expect(firstRolloutEvents(timeline).slice(0, 8)).toEqual([
      "0 incident of host-01",
      "0 maintenance of host-01",
      "3600 host-01 back",
      "3600 incident of host-01",
      "3600 host-01 down",
      "3600 incident of host-02",
      "3600 maintenance of host-02",
      "3600 four down",
    ]);
    const errors = timeline.tables().incidents.filter(({ cause }) => cause === "operator error");
    expect(errors).toHaveLength(10);
    expect(errors.every(({ hosts_lost, recovery_s }) => hosts_lost === 1 && recovery_s >= 1.5 * HOUR)).toBe(
      true,
    );
  });

  it("with `hits: another` takes down a different, running host when the work begins", () => {
    const timeline = rollouts({}, {}, wrongHost).run();
    const [worked, lost, service] = firstRolloutEvents(timeline, /maintenance|-\d\d down|four/);
    expect(worked).toBe("0 maintenance of host-01");
    expect(lost).toMatch(/^0 host-0[2-5] down$/);
    expect(service).toBe("0 four down");
    const { incidents, outages } = timeline.tables();
    const errors = incidents.filter(({ cause }) => cause === "operator error");
    // The rollout skips a host that is down when its turn comes, so count the hosts that were patched.
    expect(errors).toHaveLength(timeline.times(/maintenance of/).length);
    expect(`0 ${errors[0].part} down`).toBe(lost);
    expect(outages[0].cause).toBe("operator error");
  });

  it("can take effect after a delay, independently of other errors on the same host", () => {
    const slip = { chance: "100%", when: "patches", repair: "5m" };
    const failures = { cable: slip, fan: { ...slip, after: "30m" } };
    const timeline = rollouts({ atOnce: 5 }, {}, { failures }).run();
    expect(timeline.since(10 * DAY, /host-03 (down|back)/, 11 * DAY)).toEqual([
      "3600 host-03 back",
      "3600 host-03 down",
      "3900 host-03 back",
      "5400 host-03 down",
      "5700 host-03 back",
    ]);
  });

  it("affects the hosts of every group that defines it", () => {
    const hosts = { a: { count: 1, ...operatorError() }, b: { count: 1, ...operatorError() } };
    const clusters = { prod: { platform: "plain", hosts } };
    const timeline = rollouts({}, { clusters, services: { one: { needs: "1 of prod" } } }).run();
    expect(timeline.times(/a-01 down/)).toHaveLength(2);
    expect(timeline.times(/b-01 down/)).toHaveLength(2);
  });

  it("can take down a domain", () => {
    const domains = { tor: { kind: "switch", count: 2, ...operatorError("100%", "10m") } };
    const timeline = rollouts({}, { domains }, { in: "tor" }).run();
    const errors = timeline.tables().incidents.filter(({ cause }) => cause === "operator error");
    expect(errors).toHaveLength(10);
    expect(new Set(errors.map(({ part }) => part))).toEqual(new Set(["tor-1", "tor-2"]));
  });

  it("with `hits: another` does nothing if no other host is up", () => {
    const services = { one: { needs: "prod" } };
    const timeline = rollouts({}, { services }, { count: 1, ...wrongHost }).run();
    expect(timeline.tables().incidents.map(({ cause }) => cause)).toEqual(["maintenance", "maintenance"]);
  });

  it("never happens if its chance is 0", () => {
    const timeline = rollouts({}, {}, operatorError("0%")).run();
    expect(timeline.times(/-\d\d down/)).toEqual([]);
  });
});
