/** Hosts that are slowed: what is left of their network and cores, and leaders that are not heard in time. */
import { describe, expect, it } from "vitest";
import { zScore } from "../../support/simulate.ts";
import { DAY, History } from "./history.ts";
import { alike, failure, type Part, vms, vsphere } from "./story.ts";

const T = 10 * DAY;

function story(domains: Part, cluster: Part & { hosts: Part }, more: Part = {}): History {
  return new History({ horizon: "11d", domains, clusters: { prod: vsphere(cluster) }, ...more });
}

/** Its loss leaves so much to what needs it. */
const slow = (left: Part, lifetime = "10d", repair = "1h", kind = "switch"): Part => ({
  kind,
  failures: { loss: failure(lifetime, repair, { effect: { slow: left } }) },
});

describe("a slowed network", () => {
  it("leaves migrations their share of it, from the moment on it is slow to the moment it is not", () => {
    const history = (share: Part) =>
      story(
        { tor: slow(share, `${T + 20}s`, "100s") },
        {
          hosts: alike(
            { network: "8Gbps", memory: "256GiB" },
            { a: { count: 1, needs: "tor" }, b: { count: 1 } },
          ),
          instances: { vm: vms(1, { memory: "100000000000B", dirtyRate: "0MB/s" }) },
          policies: { migration: { overhead: "0s" } },
        },
        { changes: { patches: { to: "prod", every: "100d", first: "10d", takes: "1h" } } },
      );
    const movedAt = (share: Part) => {
      const told = history(share);
      const { simulation } = told;
      simulation.begin("slow", 0);
      for (let at = T; at < T + 400; at++) {
        simulation.advance(at);
        if (told.hostOf("vm-1") === "b-01") return at - T;
      }
      return -1;
    };
    // 100 GB at 1 GB/s.
    expect(movedAt({ cpu: "50%" })).toBe(100);
    // 20 GB in 20 s, 40 GB in the 100 s at 0.4 GB/s, 40 GB in 40 s.
    expect(movedAt({ network: "40%" })).toBe(160);
  });

  it("leaves all that runs running, and services up", () => {
    const history = story(
      { tor: slow({ network: "10%", cpu: "10%" }) },
      { hosts: { host: { count: 3, needs: "tor" } }, instances: { vm: vms(3) } },
      { services: { api: { needs: "vm" } } },
    ).run();
    expect(history.since(T)).toEqual(["0 incident of tor"]);
    expect(history.tables().incidents).toMatchObject([{ hosts_lost: 0, instances_lost: 0, recovery_s: 0 }]);
  });
});

describe("several reasons to be slow", () => {
  it("count as the worst of them, for network and CPU each, and end one by one", () => {
    const domains = {
      one: slow({ network: "50%", cpu: "30%" }, "10d", "100s"),
      two: slow({ network: "20%" }, `${T + 10}s`, "200s"),
    };
    const throttled = { heat: failure(`${T + 20}s`, "300s", { effect: { slow: { cpu: "60%" } } }) };
    const history = story(domains, {
      hosts: { a: { count: 1, needs: ["one", "two"], failures: throttled } },
    });
    const { simulation } = history;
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
  it("denies what is asked for beyond what is left", () => {
    const history = story(
      { heat: slow({ cpu: "25%" }, "10d", "1h", "cooling") },
      {
        hosts: { host: { count: 1, cpu: 16, needs: "heat" } },
        instances: { vm: vms(4, { cpu: 4, demand: "50%" }) },
      },
    ).run();
    // 8 cores asked for, 4 left for an hour.
    expect(history.tables().activity.unmet_cpu_core_s).toBeCloseTo(4 * 3600, 6);
  });
});

describe("the leader of a quorum on a slowed host", () => {
  /** What is told in each of so many histories. */
  const told = (pause: string, histories = 1) => {
    const history = story(
      { tor: slow({ network: "50%", pause }) },
      { hosts: { host: { count: 3, needs: "tor" } }, instances: { vm: vms(3) } },
      { services: { api: { quorum: { etcd: "vm" } } } },
    );
    return Array.from({ length: histories }, (_, i) => {
      history.happened.length = 0;
      return history.run(`seed ${i}`).since(T, /elects|without/);
    });
  };

  it("stays when its followers wait longer than it is late", () => {
    expect(told("0s")).toEqual([[]]);
    expect(told("800ms")).toEqual([[]]);
  });

  it("is replaced once when it is later than any of them waits", () => {
    const [elections] = told("2s");
    expect(elections).toHaveLength(1);
  });

  it("in between, is replaced as often as the first of two followers has waited enough", () => {
    // The first of two that wait 1 to 2 s, less up to 100 ms since the last heartbeat, has by 1.5 s:
    // the mean over s of 1 - (1 - (0.5 + s))^2 for s uniform in 0..0.1.
    const integral = (x: number) => ((1 - x) * (1 - x) * (1 - x)) / 3;
    const expected = 1 - (integral(0.5) - integral(0.6)) / 0.1;
    const replaced = told("1500ms", 100).map(({ length }) => length);
    expect(Math.abs(zScore(replaced, expected))).toBeLessThan(3.5);
  });
});

describe("what is said of slow hosts", () => {
  const errorOf = (effect: unknown): string => {
    try {
      const loss = failure("10d", "1h", { effect });
      story({ tor: { kind: "switch", failures: { loss } } }, { hosts: { host: { count: 1, needs: "tor" } } });
    } catch (error) {
      return String(error);
    }
    return "";
  };

  it("must say what is left, which is more than nothing", () => {
    expect(errorOf("slow")).toContain("domains.tor.failures.loss.effect");
    expect(errorOf({ slow: { network: "0%" } })).toContain("domains.tor.failures.loss.effect.slow.network");
    expect(errorOf({ slow: { network: "50%" } })).toBe("");
  });
});
