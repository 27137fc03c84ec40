/**
 * What every platform built on KubeVirt goes through, told against the clocks of its sources:
 * - not ready some time after the death (the platform's grace period, leases every 10 s, looked at every 5 s);
 * - unhealthy after 300 s of that (medik8s/node-healthcheck-operator, nodehealthcheck_types.go), if 51 % are healthy;
 * - surely off 180 s later (self-node-remediation, internal/reboot/calculator.go: 60 + 30 + 60 + 30 s) or 10 to 60 s
 *   later (a power cycle by IPMI, assumption);
 * - the old pods go within 20 s (kubernetes, pkg/controller/podgc), a new VM runs 10 to 20 s later (harvester issue 4049),
 *   and its guest is up another 60 s later (the start time of these stories).
 */
import { describe, expect, it } from "vitest";
import type { History } from "../timelines/history.ts";
import { alike, crashing, failure, type Part, vms } from "../timelines/story.ts";
import { expectStory, type Story, T, tellOn } from "./platform-story.ts";

const FENCE_AGENT = "fence-agent";
/** From the restart until the guest is up, s. */
const UP = [10 + 60, 20 + 60] as const;
const DYING = { a: crashing(1, "10d", "2h"), b: { count: 2 } };

interface Telling extends Story {
  readonly controllers?: Part;
  /** What the service of that name is. */
  readonly management?: Part;
}

/** Three controllers carry etcd; unless told otherwise all instances are on the other hosts. */
export function tell(
  platform: string,
  {
    hosts,
    controllers,
    instances = { vm: vms(2) },
    management = { quorum: { etcd: "controller" } },
    services,
    ...story
  }: Telling,
): History {
  return tellOn(platform, {
    hosts: { controller: { count: 3, ...controllers }, ...hosts },
    instances: alike({ in: Object.keys(hosts) }, instances),
    management: "management",
    services: { management, ...services },
    ...story,
  });
}

/** `notReady`: from the death of a node until it is not ready, s. */
export function tellStories(platform: string, notReady: readonly [number, number]): void {
  const unhealthy = [notReady[0] + 300, notReady[1] + 300] as const;
  /** From the death to the power cycle, to the restart elsewhere, and until the guest is up. */
  const fenced = [unhealthy[0] + 10, unhealthy[1] + 60] as const;
  const restart = [fenced[0], fenced[1] + 20] as const;
  const runs = [restart[0] + UP[0], restart[1] + UP[1]] as const;

  describe("a host dies", () => {
    it("and without fencing its VM is down until it is back, in two hours", () => {
      expectStory(tell(platform, { hosts: DYING, recovery: "none" }), /a-01|vm/, [
        [0, 0, "incident of a-01"],
        [0, 0, "a-01 down"],
        [0, 0, "vm-1 unavailable"],
        [0, 0, "vm-1 lost"],
        [7200, 7200, "a-01 back"],
        [7200, 7200, "vm-1 starts on a-01"],
        [7260, 7260, "vm-1 runs"],
        [7260, 7260, "vm-1 available"],
      ]);
    });

    it("and with a fence agent its VM runs elsewhere after some seven minutes", () => {
      expectStory(tell(platform, { hosts: DYING, recovery: FENCE_AGENT }), /a-01|vm/, [
        [0, 0, "incident of a-01"],
        [0, 0, "a-01 down"],
        [0, 0, "vm-1 unavailable"],
        [0, 0, "vm-1 lost"],
        [...restart, "a-01 declared dead"],
        [...restart, "vm-1 starts on b-02"],
        [...runs, "vm-1 runs"],
        [...runs, "vm-1 available"],
        [7200, 7200, "a-01 back"],
      ]);
    });

    it("and is found unhealthy at any time between the shortest and the longest its clocks can take", () => {
      const policies = { recovery: { fencing: "0s", preparation: "0s" } };
      const verdicts = Array.from({ length: 40 }, (_, seed) => {
        const story = { hosts: DYING, recovery: FENCE_AGENT, policies, seed: `seed ${seed}` };
        const history = tell(platform, story);
        return history.times(/declared/)[0] - T;
      });
      // None of 40 falls into the first or last two of fifteen seconds in 1 of 150 cases.
      expect(Math.min(...verdicts)).toBeGreaterThanOrEqual(unhealthy[0]);
      expect(Math.min(...verdicts)).toBeLessThan(unhealthy[0] + 2);
      expect(Math.max(...verdicts)).toBeGreaterThan(unhealthy[1] - 2);
      expect(Math.max(...verdicts)).toBeLessThanOrEqual(unhealthy[1]);
    });

    it("and with self remediation after some ten", () => {
      const history = tell(platform, { hosts: DYING, recovery: "self-remediation" });
      expectStory(history, /vm-1 (starts|runs)/, [
        [unhealthy[0] + 180, unhealthy[1] + 180 + 20, "vm-1 starts on b-02"],
        [unhealthy[0] + 180 + UP[0], unhealthy[1] + 200 + UP[1], "vm-1 runs"],
      ]);
    });

    it("and an operator who marks it out of service is as fast as he is", () => {
      const history = tell(platform, {
        hosts: DYING,
        recovery: "people",
        policies: { recovery: { operator: "1h" } },
      });
      expectStory(history, /vm-1 (starts|runs)/, [
        [3600 + notReady[0], 3600 + notReady[1] + 20, "vm-1 starts on b-02"],
        [3600 + notReady[0] + UP[0], 3620 + notReady[1] + UP[1], "vm-1 runs"],
      ]);
    });

    it("and comes back before it is given up: the VM is started where it was", () => {
      const hosts = { a: crashing(1, "10d", "5m"), b: { count: 2 } };
      expectStory(tell(platform, { hosts, recovery: FENCE_AGENT }), /vm-1 (starts|runs)|declared/, [
        [300, 300, "vm-1 starts on a-01"],
        [360, 360, "vm-1 runs"],
      ]);
    });

    it("and a VM that must be apart from those on all other hosts waits for it", () => {
      const history = tell(platform, {
        hosts: DYING,
        instances: { vm: vms(3, { apart: "host" }) },
        recovery: FENCE_AGENT,
      });
      expectStory(history, /vm-1 (stranded|starts|runs)/, [
        [...restart, "vm-1 stranded"],
        [7200, 7200, "vm-1 starts on a-01"],
        [7200 + UP[0], 7200 + UP[1], "vm-1 runs"],
      ]);
    });
  });

  describe("a host is cut off but runs", () => {
    const domains = { switch: { failures: { cut: failure("10d", "1h") } } };
    const hosts = { a: { in: "switch" }, b: { count: 2 } };

    it("and without fencing its VM runs on, until the cable is mended and the kubelet hears that it is to stop", () => {
      // Shut down within 30 s (kubevirt, types.go DefaultGracePeriodSeconds).
      const starts = [3600, 3600 + 30] as const;
      expectStory(tell(platform, { domains, hosts }), /vm-1|declared|a-01 down/, [
        [0, 0, "vm-1 unavailable"],
        [3600, 3600, "vm-1 available"],
        [3600, 3600, "vm-1 unavailable"],
        [3600, 3600, "vm-1 lost"],
        [...starts, "vm-1 starts on a-01"],
        [starts[0] + UP[0], starts[1] + UP[1], "vm-1 runs"],
        [starts[0] + UP[0], starts[1] + UP[1], "vm-1 available"],
      ]);
    });

    it("and with a fence agent it is reset before its VM is started elsewhere", () => {
      const history = tell(platform, { domains, hosts, recovery: FENCE_AGENT });
      expectStory(history, /vm-1 |declared|a-01 (down|back)/, [
        [0, 0, "vm-1 unavailable"],
        [...fenced, "a-01 down"],
        [...fenced, "vm-1 lost"],
        [...restart, "a-01 declared dead"],
        [...restart, "vm-1 starts on b-02"],
        [...runs, "vm-1 runs"],
        [...runs, "vm-1 available"],
        // Ten minutes to boot.
        [fenced[0] + 600, fenced[1] + 600, "a-01 back"],
      ]);
      const [down, declared] = history.times(/a-01 (down|declared)/);
      expect(declared).toBeGreaterThanOrEqual(down);
    });

    it("for less time than it takes to notice: nothing happens", () => {
      const blip = { switch: { failures: { cut: failure("10d", "5m") } } };
      expectStory(
        tell(platform, { domains: blip, hosts, recovery: FENCE_AGENT }),
        /vm-1|declared|a-01 down/,
        [
          [0, 0, "vm-1 unavailable"],
          [300, 300, "vm-1 available"],
        ],
      );
    });
  });

  describe("a rack is lost", () => {
    /** One controller and two of `healthy` + 2 hosts for VMs. */
    const racked = (healthy: number) => ({
      domains: { rack: { failures: { outage: failure("10d", "3h") } } },
      hosts: { a: { count: 2, in: "rack" }, b: { count: healthy }, c: { in: "rack" } },
      recovery: FENCE_AGENT,
      instances: { vm: vms(2) },
    });

    it("and with most hosts healthy its VMs are restarted in the others", () => {
      expectStory(tell(platform, racked(4)), /management|vm-\d (starts|runs)/, [
        [...restart, "vm-1 starts on b-01"],
        [...restart, "vm-2 starts on b-02"],
        [...runs, "vm-1 runs"],
        [...runs, "vm-2 runs"],
      ]);
    });

    it("and with less than 51 % healthy no host is given up before the rack is back, but people can", () => {
      // Three controllers and one other host of eight are healthy; the hosts of the rack boot for 10 min.
      const { hosts, ...rest } = racked(1);
      const story = { ...rest, hosts: { ...hosts, c: { count: 2, in: "rack" } } };
      const by = (operator: string) => tell(platform, { ...story, policies: { recovery: { operator } } });
      const [first] = by("1h").times(/vm-\d starts on b/);
      expect(first - T).toBeGreaterThanOrEqual(3600 + restart[0]);
      expect(first - T).toBeLessThanOrEqual(3600 + restart[1]);
      const history = by("never");
      expectStory(history, /declared|vm-\d (starts|runs)/, [
        [11400, 11400, "vm-1 starts on a-01"],
        [11400, 11400, "vm-2 starts on a-02"],
        [11460, 11460, "vm-1 runs"],
        [11460, 11460, "vm-2 runs"],
      ]);
    });
  });

  describe("the control plane is away when a host dies", () => {
    /** The controllers fail ten seconds before the story begins. */
    const away = {
      domains: { room: { failures: { outage: failure("863990s", "1h") } } },
      controllers: { in: "room", start: "0s" },
    };
    const BACK = 3600 - 10;

    it("nothing is restarted until it is back and has waited anew, though all other VMs run on", () => {
      const history = tell(platform, { hosts: DYING, recovery: FENCE_AGENT, ...away });
      // An election of etcd (1 to 3 s), then a standby controller takes over within 2 to 17 s (leader-elect-lease-duration).
      expectStory(history, /management|vm/, [
        [0, 0, "vm-1 unavailable"],
        [0, 0, "vm-1 lost"],
        [BACK, BACK + 3, "management up"],
        [BACK + 2 + restart[0], BACK + 20 + restart[1], "vm-1 starts on b-02"],
        [BACK + 2 + runs[0], BACK + 20 + runs[1], "vm-1 runs"],
        [BACK + 2 + runs[0], BACK + 20 + runs[1], "vm-1 available"],
      ]);
    });

    it("the host returns first: its VM waits for the control plane all the same", () => {
      const hosts = { a: crashing(1, "10d", "10m"), b: { count: 2 } };
      expectStory(tell(platform, { hosts, ...away }), /management|a-01 back|vm-1 (starts|runs)/, [
        [600, 600, "a-01 back"],
        [BACK, BACK + 3, "management up"],
        [BACK + 2, BACK + 20, "vm-1 starts on a-01"],
        [BACK + 2 + 60, BACK + 20 + UP[1], "vm-1 runs"],
      ]);
    });
  });

  describe("the storage is lost", () => {
    const stored = {
      domains: { array: { failures: { outage: failure("10d", "30m") } } },
      storage: "array",
      recovery: FENCE_AGENT,
    };

    it("its VMs hang and go on within 180 s of its return; none is restarted", () => {
      expectStory(tell(platform, { ...stored, hosts: { a: { count: 3 } } }), /vm|declared/, [
        [0, 0, "vm-1 unavailable"],
        [0, 0, "vm-2 unavailable"],
        [1800, 1980, expect.stringMatching(/vm-. available/)],
        [1800, 1980, expect.stringMatching(/vm-. available/)],
      ]);
    });

    it("and a host dies meanwhile: its VM is started once volumes can be mounted again", () => {
      const hosts = { a: crashing(1, "864010s", "2h"), b: { count: 2 } };
      const history = tell(platform, { ...stored, hosts });
      // A new VM is made and fails every five minutes.
      expectStory(history, /vm-1 (starts|runs)/, [
        [1800, 1800 + 300, "vm-1 starts on b-02"],
        [1800 + UP[0], 2100 + UP[1], "vm-1 runs"],
      ]);
      expect(history.since(T, /vm-1 not powered/).length).toBeGreaterThanOrEqual(8);
    });
  });

  describe("a second host dies", () => {
    it("while the VM starts on it: all clocks run again, and it comes up on the third", () => {
      // A guest that starts for ten minutes has been restarted on b within 435 s, and is not up before 960 s.
      const history = tell(platform, {
        hosts: {
          a: { ...crashing(1, "10d", "2h"), cpu: 64, memory: "256GiB" },
          b: { ...crashing(1, "864450s", "2h"), cpu: 32, memory: "128GiB" },
          c: { count: 2 },
        },
        instances: { vm: vms(1, { start: "10m" }) },
        recovery: FENCE_AGENT,
      });
      expectStory(history, /vm-1 (lost|starts|runs)|declared/, [
        [0, 0, "vm-1 lost"],
        [...restart, "a-01 declared dead"],
        [...restart, "vm-1 starts on b-01"],
        [450, 450, "vm-1 lost"],
        [450 + restart[0], 450 + restart[1], "b-01 declared dead"],
        [450 + restart[0], 450 + restart[1], "vm-1 starts on c-01"],
        [450 + restart[0] + 610, 450 + restart[1] + 620, "vm-1 runs"],
      ]);
    });

    it("and a guest that was restarted in time is not touched", () => {
      const history = tell(platform, {
        hosts: { a: crashing(1, "10d", "2h"), b: {}, c: crashing(1, "864900s", "2h") },
        instances: { vm: vms(1) },
        recovery: FENCE_AGENT,
      });
      expectStory(history, /vm-1 (lost|starts|runs)|declared/, [
        [0, 0, "vm-1 lost"],
        [...restart, "a-01 declared dead"],
        [...restart, "vm-1 starts on b-01"],
        [...runs, "vm-1 runs"],
        [900 + restart[0], 900 + restart[1], "c-01 declared dead"],
      ]);
    });
  });
}
