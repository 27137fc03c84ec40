/**
 * Tests quorum groups event by event. The election timeout is 100 s, so that elections are easy to see, and
 * settling takes 10 s. The first member starts as the leader. The means of the random waits are checked in
 * test/validation/closed-forms.
 */
import { describe, expect, it } from "vitest";
import { type Fragment, failure, vms, vsphere } from "../../../behaviour/timelines/scenario-builders.ts";
import { DAY, TestTimeline } from "../../../behaviour/timelines/test-timeline.ts";
import { ciTest } from "../../../support/cases.ts";

const T = 10 * DAY;
const TIMEOUT = 100;
const SETTLE = 10;
const SEEDS = Array.from({ length: 30 }, (_, seed) => `seed ${seed}`);
const TIMERS = { electionTimeout: "100s", heartbeat: "10s", settle: "10s", voteWindow: "0s" };
const DISKS = { replacement: "2h", restore: "5h" };

/**
 * Returns a timeline, not yet run, of a quorum of plain hosts m1, m2 and so on. `failures` lists each
 * member's failures as [seconds after `T`, repair time in seconds].
 */
function group(
  failures: readonly (readonly [at: number, repair: number][])[],
  more: Fragment = {},
  host: Fragment = {},
): TestTimeline {
  const hosts = Object.fromEntries(
    failures.map((memberFailures, i) => [
      `m${i + 1}`,
      {
        count: 1,
        failures: Object.fromEntries(
          memberFailures.map(([at, repair], n) => [`f${n}`, failure(`${T + at}s`, `${repair}s`, host)]),
        ),
      },
    ]),
  );
  return new TestTimeline({
    horizon: "12d",
    people: { admins: { count: 9, response: "0s" } },
    clusters: { prod: { platform: "plain", hosts } },
    policies: { quorum: { ...TIMERS, ...DISKS, ...more } },
    services: { api: { quorum: { etcd: "prod" } } },
  });
}

const HOUR = 3600;
const NEVER: [number, number][] = [];

/** Returns the API's outages for each seed, as [start, end] in seconds after `T`. */
function outages(make: () => TestTimeline): [number, number][][] {
  const timeline = make();
  return SEEDS.map((seed) => {
    timeline.happened.length = 0;
    timeline.run(seed);
    const down = timeline.times(/api down/);
    const up = timeline.times(/api up/).filter((time) => time > 0);
    return down.map((time, i) => [time - T, (up[i] ?? Number.POSITIVE_INFINITY) - T]);
  });
}

/**
 * Asserts that every seed has exactly the `expected` outages, each with the given start and with an end
 * between `from` and `to`.
 */
function expectOutages(
  found: [number, number][][],
  expected: readonly [start: number, from: number, to: number][],
): void {
  for (const seedOutages of found) {
    expect(seedOutages.map(([start]) => start)).toEqual(expected.map(([start]) => start));
    seedOutages.forEach(([, end], i) => {
      expect(end).toBeGreaterThanOrEqual(expected[i][1]);
      expect(end).toBeLessThanOrEqual(expected[i][2]);
    });
  }
  // The wait is random, so the ends must spread over the interval instead of staying at one bound.
  expected.forEach(([, from, to], i) => {
    if (from === to) return;
    const ends = found.map((seedOutages) => seedOutages[i][1]);
    expect(Math.max(...ends) - Math.min(...ends)).toBeGreaterThan((to - from) / 3);
  });
}

describe("a quorum of three", () => {
  it("is unaffected when a follower fails and returns", () => {
    const timeline = group([NEVER, [[0, HOUR]], NEVER]).run();
    expect(timeline.since(T, /etcd|api/)).toEqual([]);
    expect(timeline.tables().activity).toMatchObject({ elections: 0, quorum_losses: 0 });
  });

  it("elects a new leader after one to two election timeouts, and serves after settling", () => {
    expectOutages(
      outages(() => group([[[0, HOUR]], NEVER, NEVER])),
      [[0, TIMEOUT + SETTLE, 2 * TIMEOUT + SETTLE]],
    );
    const timeline = group([[[0, HOUR]], NEVER, NEVER]).run();
    expect(timeline.since(T, /etcd|api/).map((line) => line.replace(/^\S+ /, ""))).toEqual([
      "etcd unavailable",
      "api down",
      "etcd available",
      "api up",
      "etcd elects",
    ]);
    expect(timeline.tables().activity).toMatchObject({ elections: 1, quorum_losses: 0 });
  });

  it("takes a former leader back as a follower, whose next failure causes no outage", () => {
    const found = outages(() =>
      group([
        [
          [0, HOUR],
          [3 * HOUR, HOUR],
        ],
        NEVER,
        NEVER,
      ]),
    );
    expectOutages(found, [[0, TIMEOUT + SETTLE, 2 * TIMEOUT + SETTLE]]);
  });

  it("elects either follower about equally often", () => {
    // Once m1 is back as a follower, the failure of m2 causes an outage only if m2 was elected.
    const follower = group([[[0, HOUR]], [[2 * HOUR, HOUR]], NEVER]);
    const interrupted = SEEDS.filter((seed) => {
      follower.happened.length = 0;
      follower.run(seed);
      return follower.times(/api down/).length === 2;
    }).length;
    // m2 leads in about half of 30 replications. The standard deviation is 2.7, and the bound is z = 4.
    expect(Math.abs(interrupted - 15)).toBeLessThan(11);
  });

  it("stops when two members are down, and resumes within two election timeouts after one returns", () => {
    const found = outages(() => group([NEVER, [[0, HOUR]], [[600, 2 * HOUR]]]));
    expectOutages(found, [[600, HOUR + SETTLE, HOUR + 2 * TIMEOUT + SETTLE]]);
    const timeline = group([NEVER, [[0, HOUR]], [[600, 2 * HOUR]]]).run();
    expect(timeline.tables().activity).toMatchObject({ elections: 1, quorum_losses: 1 });
  });

  it("loses its majority if a second member fails during the election", () => {
    const found = outages(() => group([[[0, HOUR]], [[50, 2 * HOUR]], NEVER]));
    expectOutages(found, [[0, HOUR + SETTLE, HOUR + 2 * TIMEOUT + SETTLE]]);
    const timeline = group([[[0, HOUR]], [[50, 2 * HOUR]], NEVER]).run();
    expect(timeline.tables().activity).toMatchObject({ elections: 1, quorum_losses: 1 });
  });

  it("holds an election of the usual length even if the old leader returns meanwhile", () => {
    const found = outages(() => group([[[0, 80]], NEVER, NEVER]));
    expectOutages(found, [[0, TIMEOUT + SETTLE, 2 * TIMEOUT + SETTLE]]);
  });

  it("has one outage and one election if all members fail and return together", () => {
    const domains = { feed: { failures: { loss: failure("10d", "1h") } } };
    const timeline = new TestTimeline({
      horizon: "11d",
      domains,
      clusters: { prod: { platform: "plain", hosts: { host: { count: 3, needs: "feed" } } } },
      policies: { quorum: TIMERS },
      services: { api: { quorum: { etcd: "prod" } } },
    }).run();
    expect(timeline.times(/api down/)).toEqual([T]);
    expect(timeline.times(/etcd elects/).length).toBe(1);
    expect(timeline.tables().activity).toMatchObject({ elections: 1, quorum_losses: 1 });
  });
});

describe("a quorum of five", () => {
  it("survives the loss of two members, but not of three", () => {
    const found = outages(() => group([NEVER, NEVER, [[0, 5 * HOUR]], [[60, 4 * HOUR]], [[120, HOUR]]]));
    expectOutages(found, [[120, 120 + HOUR + SETTLE, 120 + HOUR + 2 * TIMEOUT + SETTLE]]);
  });

  it("repeats the election if the winner fails before it takes over", () => {
    // The leader m1 fails first. m2 fails 105 s later, before any winner can have settled.
    const found = outages(() => group([[[0, HOUR]], [[105, HOUR]], NEVER, NEVER, NEVER]));
    const ends = found.map((seedOutages) => {
      expect(seedOutages.length).toBe(1);
      return seedOutages[0][1];
    });
    const [first, second] = [
      ends.filter((end) => end <= 2 * TIMEOUT + SETTLE),
      ends.filter((end) => end >= 105 + TIMEOUT + SETTLE),
    ];
    expect(first.length + second.length).toBe(SEEDS.length);
    expect(Math.min(...first)).toBeGreaterThanOrEqual(TIMEOUT + SETTLE);
    expect(Math.max(...second)).toBeLessThanOrEqual(105 + 2 * TIMEOUT + SETTLE);
    // m2 would have won in a quarter of 30 replications. The standard deviation is 2.4, and the bound is z =
    // 3.
    expect(Math.abs(second.length - 7.5)).toBeLessThan(7.2);
  });
});

describe("a quorum with an even number of members", () => {
  it("needs more than half of them: two of two, or three of four", () => {
    const two = group([NEVER, [[0, HOUR]]]).run();
    expect(two.since(T, /without majority/)).toEqual(["0 etcd without majority"]);
    const four = group([NEVER, NEVER, [[0, 2 * HOUR]], [[60, HOUR]]]).run();
    expect(four.since(T, /without majority/)).toEqual(["60 etcd without majority"]);
  });
});

describe("at time 0", () => {
  it("a group has a leader and schedules no election", () => {
    const { simulation } = group([NEVER, NEVER, NEVER]).runUntil(0);
    expect(simulation.context.engine.queue.pendingCount).toBe(0);
  });
});

describe("a quorum of one", () => {
  it("serves again once its member has returned and settled", () => {
    expectOutages(
      outages(() => group([[[0, HOUR]]])),
      [[0, HOUR + SETTLE, HOUR + 2 * TIMEOUT + SETTLE]],
    );
  });

  it("keeps its leader however long that is paused", () => {
    const timeline = paused(1, 0, 10_000);
    expect(timeline.times(/api down/)).toEqual([]);
  });
});

describe("a quorum", () => {
  const destroyed = { effect: "destroyed" };

  it("gets no vote from a member with a destroyed disk until it is replaced, even after its host returns", () => {
    // m2 returns after 600 s without its disk. Its replacement takes 2 h, but m3 fails at 1 h, and m2 cannot
    // join without a leader, not even when m1 flaps at 3 h. m3 returns at 6 h, and m1 fails at 9 h.
    const crash = (at: number, hours: number) => failure(`${T + at * HOUR}s`, `${hours}h`);
    const hosts = {
      m1: { count: 1, failures: { flap: failure(`${T + 3 * HOUR}s`, "60s"), crash: crash(9, 1) } },
      m2: { count: 1, failures: { disk: failure("10d", "600s", destroyed) } },
      m3: { count: 1, failures: { crash: crash(1, 5) } },
    };
    const timeline = new TestTimeline({
      horizon: "11d",
      people: { admins: { count: 9, response: "0s" } },
      clusters: { prod: { platform: "plain", hosts } },
      policies: { quorum: { ...TIMERS, ...DISKS } },
      services: { api: { quorum: { etcd: "prod" } } },
    });
    const found = outages(() => timeline);
    expectOutages(
      found.map((seedOutages) => seedOutages.slice(0, 1)),
      [[HOUR, 6 * HOUR + SETTLE, 6 * HOUR + 2 * TIMEOUT + SETTLE]],
    );
    // m2 has joined by then, so losing m1 costs a follower or the leader, but never the majority.
    for (const [, ...later] of found) {
      for (const [start, end] of later) {
        expect(start).toBe(9 * HOUR);
        expect(end).toBeLessThanOrEqual(9 * HOUR + 2 * TIMEOUT + SETTLE);
      }
    }
  });

  it("tolerates another failure once the member with a destroyed disk has been replaced", () => {
    const replaced = new TestTimeline({
      horizon: "11d",
      people: { admins: { response: "0s" } },
      clusters: {
        prod: {
          platform: "plain",
          hosts: {
            m1: { count: 1 },
            m2: { count: 1, failures: { disk: failure("10d", "600s", destroyed) } },
            m3: { count: 1, failures: { crash: failure(`${T + 600 + 2 * HOUR + 1}s`, "5h") } },
          },
        },
      },
      policies: { quorum: { ...TIMERS, ...DISKS } },
      services: { api: { quorum: { etcd: "prod" } } },
    }).run();
    expect(replaced.since(T, /api|etcd/)).toEqual(["7800 etcd replaces a member"]);
  });

  it("is rebuilt without a backup if the disks of a majority are destroyed", () => {
    const found = outages(() => group([NEVER, [[0, 600]], [[HOUR, 600]]], {}, destroyed));
    expectOutages(found, [[HOUR, 6 * HOUR + SETTLE, 6 * HOUR + 2 * TIMEOUT + SETTLE]]);
    const timeline = group([NEVER, [[0, 600]], [[HOUR, 600]]], {}, destroyed).run();
    expect(timeline.tables().activity).toMatchObject({ data_losses: 0, quorum_losses: 1 });
    // After the rebuild all three members have disks, so the majority survives one more failure.
    const later = group(
      [
        NEVER,
        [[0, 600]],
        [
          [HOUR, 600],
          [7 * HOUR, HOUR],
        ],
      ],
      {},
      destroyed,
    ).run();
    expect(later.times(/without majority/).length).toBe(1);
  });

  it("gets the vote of a member with an intact disk as soon as its host returns", () => {
    const timeline = group([NEVER, [[0, 600]], [[601, HOUR]]], {}, { effect: "down" });
    expect(timeline.run().times(/api down/)).toEqual([]);
  });

  it("loses a member's data with its host's disks if its storage is local, but not if it is shared", () => {
    const run = (storage: string) =>
      new TestTimeline({
        horizon: "11d",
        clusters: {
          prod: vsphere({
            hosts: {
              a: { count: 1, failures: { disk: failure("10d", "600s", destroyed) } },
              b: { count: 1, failures: { crash: failure(`${T + HOUR}s`, "600s") } },
              c: { count: 1 },
            },
            instances: { etcd: vms(3, { storage, apart: "host" }) },
            recovery: { ha: { keepApart: true } },
          }),
        },
        policies: { quorum: { ...TIMERS, ...DISKS } },
        services: { api: { quorum: { etcd: "etcd" } } },
      }).run();
    // A shared disk is intact when host a returns. A local disk is still missing when host b fails.
    expect(run("local").times(/without majority/)).toEqual([T + HOUR]);
    expect(run("shared").times(/without majority/)).toEqual([]);
  });
});

/**
 * Runs a quorum of `members` instances, in which a migration pauses member `which` for `pause` seconds after
 * one day.
 */
function paused(
  members: number,
  which: number,
  pause: number,
  seed = "story",
  heartbeat = "10s",
): TestTimeline {
  const timeline = new TestTimeline({
    horizon: "2d",
    clusters: {
      prod: vsphere({ hosts: { count: Math.max(2, members) }, instances: { etcd: vms(members) } }),
    },
    policies: { quorum: { ...TIMERS, heartbeat } },
    services: { api: { quorum: { etcd: "etcd" } } },
  }).runUntil(DAY, seed);
  const { simulation } = timeline;
  const { events, state } = simulation.context;
  events.instanceMoved(which, state.hostOf[which], pause);
  simulation.advance(2 * DAY);
  return timeline;
}

describe("a paused member", () => {
  ciTest("stays leader if the pause is shorter than every election timeout", () => {
    // Followers wait at least one election timeout after the last heartbeat, which is at most 10 s old.
    for (const seed of SEEDS) expect(paused(3, 0, TIMEOUT - 10, seed).times(/api down/)).toEqual([]);
  });

  ciTest("is replaced as leader if the pause is longer than every election timeout", () => {
    for (const seed of SEEDS) {
      const timeline = paused(3, 0, 2 * TIMEOUT, seed);
      const [up] = timeline.times(/api up/).filter((time) => time > DAY);
      expect(timeline.times(/api down/)).toEqual([DAY]);
      expect(up - DAY).toBeGreaterThanOrEqual(TIMEOUT + SETTLE);
      expect(up - DAY).toBeLessThanOrEqual(2 * TIMEOUT + SETTLE);
    }
  });

  ciTest(
    "is sometimes replaced as leader for pauses in between, if the first of two followers times out",
    () => {
      // The first of two timeouts, uniform in 100 to 200 s, minus a heartbeat age of 0 to 10 s, is below 125
      // s with a probability of about 0.5.
      const replaced = SEEDS.filter((seed) => paused(3, 0, 125, seed).times(/api down/).length > 0).length;
      expect(replaced).toBeGreaterThan(4);
      expect(replaced).toBeLessThan(26);
    },
  );

  ciTest("is replaced as leader sooner the older its last heartbeat is", () => {
    const replaced = SEEDS.filter((seed) => paused(3, 0, TIMEOUT, seed, "100s").times(/api down/).length > 0);
    expect(replaced.length).toBeGreaterThan(4);
    expect(replaced.length).toBeLessThan(28);
  });

  it("causes no outage if it is a follower", () => {
    expect(paused(3, 1, 10_000).times(/api down/)).toEqual([]);
  });
});

describe("split votes", () => {
  it("repeat the election, each time after one to two election timeouts", () => {
    // If the vote window is as long as the timeout's range, every vote splits until the limit of 100 rounds.
    const [[[start, end]]] = outages(() => group([[[0, 10 * HOUR]], NEVER, NEVER], { voteWindow: "100s" }));
    expect(start).toBe(0);
    // Each of 100 rounds takes the first of two timeouts uniform in 100 to 200 s, with a mean of 133 s and a
    // standard deviation of 24 s.
    expect(Math.abs(end - SETTLE - 100 * 133.3)).toBeLessThan(4 * 24 * 10);
  });

  it("cannot happen to a single candidate", () => {
    expectOutages(
      outages(() => group([[[0, HOUR]]], { voteWindow: "100s" })),
      [[0, HOUR + SETTLE, HOUR + 2 * TIMEOUT + SETTLE]],
    );
  });
});
