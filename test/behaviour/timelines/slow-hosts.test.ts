/**
 * Tests slowed hosts: their reduced network and CPU capacity, and quorum leaders whose heartbeats arrive
 * late.
 */
import { describe, expect, it } from "vitest";
import { ciTest } from "../../support/cases.ts";
import { zScore } from "../../support/simulate.ts";
import { type Fragment, failure, vms, vsphere, withDefaults } from "./scenario-builders.ts";
import { DAY, TestTimeline } from "./test-timeline.ts";

const T = 10 * DAY;

function createTimeline(
  domains: Fragment,
  cluster: Fragment & { hosts: Fragment },
  more: Fragment = {},
): TestTimeline {
  return new TestTimeline({ horizon: "11d", domains, clusters: { prod: vsphere(cluster) }, ...more });
}

/** Returns a domain whose failure leaves dependent hosts the fractions of capacity given in `left`. */
const slow = (left: Fragment, lifetime = "10d", repair = "1h", kind = "switch"): Fragment => ({
  kind,
  failures: { loss: failure(lifetime, repair, { effect: { slow: left } }) },
});

describe("a slowed network", () => {
  it("gives migrations only the remaining bandwidth, for exactly as long as it is slow", () => {
    const timelineWith = (share: Fragment) =>
      createTimeline(
        { tor: slow(share, `${T + 20}s`, "100s") },
        {
          hosts: withDefaults(
            { network: "8Gbps", memory: "256GiB" },
            { a: { count: 1, needs: "tor" }, b: { count: 1 } },
          ),
          instances: { vm: vms(1, { memory: "100000000000B", dirtyRate: "0MB/s" }) },
          policies: { migration: { overhead: "0s" } },
        },
        { changes: { patches: { to: "prod", every: "100d", first: "10d", takes: "1h" } } },
      );
    const movedAt = (share: Fragment) => {
      const timeline = timelineWith(share);
      const { simulation } = timeline;
      simulation.begin("slow", 0);
      for (let at = T; at < T + 400; at++) {
        simulation.advance(at);
        if (timeline.hostOf("vm-1") === "b-01") return at - T;
      }
      return -1;
    };
    // Copying 100 GB at 1 GB/s takes 100 s.
    expect(movedAt({ cpu: "50%" })).toBe(100);
    // The copy sends 20 GB in 20 s, then 40 GB in 100 s at 0.4 GB/s, and then 40 GB in 40 s.
    expect(movedAt({ network: "40%" })).toBe(160);
  });

  it("keeps instances running and services up", () => {
    const timeline = createTimeline(
      { tor: slow({ network: "10%", cpu: "10%" }) },
      { hosts: { host: { count: 3, needs: "tor" } }, instances: { vm: vms(3) } },
      { services: { api: { needs: "vm" } } },
    ).run();
    expect(timeline.since(T)).toEqual(["0 incident of tor"]);
    expect(timeline.tables().incidents).toMatchObject([{ hosts_lost: 0, instances_lost: 0, recovery_s: 0 }]);
  });
});

describe("overlapping slowdowns", () => {
  it("apply the smallest fraction to network and CPU separately, and end independently", () => {
    const domains = {
      one: slow({ network: "50%", cpu: "30%" }, "10d", "100s"),
      two: slow({ network: "20%" }, `${T + 10}s`, "200s"),
    };
    const throttled = { heat: failure(`${T + 20}s`, "300s", { effect: { slow: { cpu: "60%" } } }) };
    const timeline = createTimeline(domains, {
      hosts: { a: { count: 1, needs: ["one", "two"], failures: throttled } },
    });
    const { simulation } = timeline;
    const { networkShare, cpuShare } = simulation.context.state;
    simulation.begin("slow", 0);
    const seen = [1, 11, 21, 101, 211, 321].map((after) => {
      simulation.advance(T + after);
      return [networkShare[0], cpuShare[0]];
    });
    expect(seen).toEqual([
      [0.5, 0.3],
      [0.2, 0.3],
      [0.2, 0.3],
      [0.2, 0.6],
      [1, 0.6],
      [1, 1],
    ]);
  });
});

describe("a slowed CPU", () => {
  it("leaves demand beyond the remaining cores unmet", () => {
    const timeline = createTimeline(
      { heat: slow({ cpu: "25%" }, "10d", "1h", "cooling") },
      {
        hosts: { host: { count: 1, cpu: 16, needs: "heat" } },
        instances: { vm: vms(4, { cpu: 4, demand: "50%" }) },
      },
    ).run();
    // The VMs demand 8 cores, and 4 remain for an hour.
    expect(timeline.tables().activity.unmet_cpu_core_s).toBeCloseTo(4 * 3600, 6);
  });
});

describe("the leader of a quorum on a slowed host", () => {
  /**
   * Returns the election events of each replication, for a leader whose heartbeats are delayed by `pause`.
   */
  const electionsFor = (pause: string, replications = 1) => {
    const timeline = createTimeline(
      { tor: slow({ network: "50%", pause }) },
      { hosts: { host: { count: 1, needs: "tor" }, other: { count: 2 } }, instances: { vm: vms(3) } },
      { services: { api: { quorum: { etcd: "vm" } } } },
    );
    return Array.from({ length: replications }, (_, i) => {
      timeline.happened.length = 0;
      return timeline.run(`seed ${i}`).since(T, /elects|without/);
    });
  };

  it("stays leader if its delay is shorter than every election timeout", () => {
    expect(electionsFor("0s")).toEqual([[]]);
    expect(electionsFor("800ms")).toEqual([[]]);
  });

  it("is replaced once if its delay is longer than every election timeout", () => {
    const [elections] = electionsFor("2s");
    expect(elections).toHaveLength(1);
  });

  ciTest(
    "is replaced, for delays in between, with the probability that the first of two followers times out",
    () => {
      // Each of two followers waits 1 to 2 s, minus the time s since the last heartbeat, which is uniform in
      // 0..0.1 s. The probability that one times out within 1.5 s is the mean over s of 1 - (1 - (0.5 + s))^2.
      const integral = (x: number) => ((1 - x) * (1 - x) * (1 - x)) / 3;
      const expected = 1 - (integral(0.5) - integral(0.6)) / 0.1;
      const replaced = electionsFor("1500ms", 100).map(({ length }) => length);
      expect(Math.abs(zScore(replaced, expected))).toBeLessThan(3.5);
    },
  );
});

describe("the `slow` effect", () => {
  const errorOf = (effect: unknown): string => {
    try {
      const loss = failure("10d", "1h", { effect });
      createTimeline(
        { tor: { kind: "switch", failures: { loss } } },
        { hosts: { host: { count: 1, needs: "tor" } } },
      );
    } catch (error) {
      return String(error);
    }
    return "";
  };

  it("is rejected unless it specifies a remaining fraction above zero", () => {
    expect(errorOf("slow")).toContain("domains.tor.failures.loss.effect");
    expect(errorOf({ slow: { network: "0%" } })).toContain("domains.tor.failures.loss.effect.slow.network");
    expect(errorOf({ slow: { network: "50%" } })).toBe("");
  });
});
