/**
 * Tests the rules of Kubernetes that the recordings in test/validation/kubernetes do not cover: nodes that are
 * VMs, planned work, node replacement and attribution. Each expected time follows from the default timers.
 */
import { describe, expect, it } from "vitest";
import { Simulation } from "../../../src/engine/simulation.ts";
import { allComponentNames, causeNames } from "../../../src/model/parts.ts";
import { ScenarioError } from "../../../src/scenario/index.ts";
import { durations, modelFor, simulate, totals } from "../../support/simulate.ts";

const HOUR = 3600;

interface Site {
  /** The keys of the Kubernetes cluster, besides its hosts and workloads. */
  readonly cluster?: string;
  readonly platform?: string;
  readonly outer?: string;
  readonly workers?: string;
  readonly needs?: string;
  readonly rest?: string;
}

/** Returns a scenario with three nodes on OpenStack VMs that boot in 60 s, which nothing evacuates. */
const nested = (workloads: string, script: string, site: Site = {}) => `
horizon: 12h
only: script
domains: {tor: {count: 4, kind: switch}}
clusters:
  cloud:
    ${site.outer ?? "platform: openstack\n    recovery: {none: {autostart: true}}\n    management: nova"}
    hosts: {compute: {count: 4, in: tor}}
    instances: {worker: {count: 3, start: 60s, failures: none, apart: host, ${site.workers ?? "in: {compute-01: 1, compute-02: 1, compute-03: 1}"}}}
  control: {platform: plain, hosts: {server: 1}}
  k8s:
    platform: ${site.platform ?? "kubernetes"}
    hosts: {node: {instances: cloud/worker}}
    instances: {${workloads}}
    ${site.cluster ?? ""}
services: {shop: {needs: ${site.needs ?? "all of app"}}, nova: {needs: control}}
script: [${script}]
${site.rest ?? ""}`;

const run = (text: string, replications = 20) =>
  simulate(text, replications, { checked: true, hostOrder: "random" });

/** Expects one outage per replication. It may be 0.1 s longer, which is the period of the volume controller. */
function expectOutagesWithin(text: string, least: number, most: number): void {
  const outages = durations(run(text));
  expect(outages).toHaveLength(20);
  expect(Math.min(...outages)).toBeGreaterThanOrEqual(least - 1e-6);
  expect(Math.max(...outages)).toBeLessThanOrEqual(most + 0.101);
}

const ON_NODE_1 = "in: {node-01: 1}";
const DATABASE = `app: {kind: StatefulSet, storage: shared, ${ON_NODE_1}}`;
const HOST_DIES = "{at: 1h, fail: compute-01, for: 4h}";

describe("when the hypervisor of a node dies for four hours", () => {
  it("a Deployment is back after the grace period, the toleration and its start", () => {
    expectOutagesWithin(nested(`app: {${ON_NODE_1}}`, HOST_DIES), 40 + 300 + 20, 55 + 300 + 20);
  });

  it("the grace period, the toleration and the start time each move the outage by their change", () => {
    const workload = `app: {tolerationSeconds: 60, start: 45s, ${ON_NODE_1}}`;
    const platform = "{kubernetes: {node-monitor-grace-period: 20s}}";
    expectOutagesWithin(nested(workload, HOST_DIES, { platform }), 10 + 60 + 45, 25 + 60 + 45);
  });

  it("a pod that tolerates the taint forever waits for its node", () => {
    const back = 4 * HOUR + 60 + 20;
    expectOutagesWithin(nested(`app: {tolerationSeconds: never, ${ON_NODE_1}}`, HOST_DIES), back, back);
  });

  it("a StatefulSet waits for its node, and may then have to move its volume", () => {
    expectOutagesWithin(nested(DATABASE, HOST_DIES), 4 * HOUR + 60 + 20, 4 * HOUR + 60 + 10 + 20);
  });

  it("a ReadWriteMany volume does not hold a Deployment back", () => {
    const workload = `app: {storage: shared, accessMode: ReadWriteMany, ${ON_NODE_1}}`;
    expectOutagesWithin(nested(workload, HOST_DIES), 360, 375);
  });

  it("a local volume keeps even a Deployment on its node", () => {
    const back = 4 * HOUR + 60 + 20;
    expectOutagesWithin(nested(`app: {storage: local, ${ON_NODE_1}}`, HOST_DIES), back, back);
  });

  it("responders release a StatefulSet with the out-of-service taint, unless Nova holds its volume", () => {
    const cluster = "recovery: {people: {takes: 30m}}";
    const direct = `app: {kind: StatefulSet, storage: shared, needsToAttach: none, ${ON_NODE_1}}`;
    expectOutagesWithin(nested(direct, HOST_DIES, { cluster }), 1800 + 10 + 20, 1800 + 20 + 10 + 20);
    expectOutagesWithin(nested(DATABASE, HOST_DIES, { cluster }), 4 * HOUR + 10 + 20, 4 * HOUR + 10 + 20);
  });

  it("vSphere HA brings the node back before any pod is evicted", () => {
    const outer = "platform: vsphere\n    management: none";
    expectOutagesWithin(nested(DATABASE, HOST_DIES, { outer }), 60 + 20 + 25, 60 + 20 + 90);
  });

  it("a terminating pod on the dead node still blocks its zone for required anti-affinity", () => {
    const text = nested("app: {count: 2, apart: zone, in: {node-01: 1, node-03: 1}}", HOST_DIES).replace(
      "instances: cloud/worker}",
      "instances: cloud/worker, labels: {zone: {a: 2, b: 1}}}",
    );
    expectOutagesWithin(text, 4 * HOUR + 60 + 20, 4 * HOUR + 60 + 20);
  });
});

it("pods that exceed the capacity stay pending, and those of the lowest priority are the ones", () => {
  const text = nested("batch: {count: 3, cpu: 3, priority: low}, app: {count: 3, cpu: 3}", "");
  const simulated = run(text, 1);
  expect(durations(simulated)).toEqual([]);
  expect(simulated.activity.stranded_instance_s[0]).toBe(3 * 12 * HOUR);
});

describe("a MachineHealthCheck", () => {
  const check = (settings = "") => `recovery: {health-check: {provisioning: 10m, ${settings}}}`;
  const ALL_NODES = "app: {count: 3, apart: host}";
  const BROKEN_VM = "{at: 1h, fail: cloud/worker-1, for: 4h}";

  it.each([
    ["whose VM is broken", BROKEN_VM],
    ["whose hypervisor is dead", HOST_DIES],
  ])("replaces a node %s", (_, script) => {
    const after = 8 * 60 + 600 + 60 + 20;
    expectOutagesWithin(nested(ALL_NODES, script, { cluster: check("after: 8m") }), 40 + after, 55 + after);
  });

  it("waits for the management plane of the platform", () => {
    const script = `${BROKEN_VM}, {at: 1h, fail: nova, for: 2h}`;
    const back = 2 * HOUR + 600 + 60 + 20;
    expectOutagesWithin(nested(ALL_NODES, script, { cluster: check() }), back, back);
  });

  it("replaces nothing while more machines are unhealthy than maxUnhealthy", () => {
    const script = "{at: 1h, fail: [compute-01, compute-02], for: 4h}";
    const back = 4 * HOUR + 60 + 20;
    const text = (limit: string) => nested(ALL_NODES, script, { cluster: check(`maxUnhealthy: ${limit}`) });
    expectOutagesWithin(text("0"), back, back);
    expectOutagesWithin(text("10%"), back, back);
  });

  it("frees a StatefulSet's volume only by a forced detach after the Node is deleted", () => {
    const rest = 360 + 5 + 5 + 20;
    expectOutagesWithin(nested(DATABASE, HOST_DIES, { cluster: check() }), 340 + 40 + rest, 355 + 80 + rest);
  });

  it("attributes the outage through every layer, and its time to the wait for the volume", () => {
    const text = nested(DATABASE, "{at: 1h, fail: tor-1, for: 4h}", { cluster: check() });
    const model = modelFor(text, {});
    const { chains, outages } = run(text, 1);
    expect([...chains.part].map((part) => allComponentNames(model)[part]).sort()).toEqual(
      ["cloud/compute-01", "cloud/worker-1", "k8s/app-1", "k8s/node-01", "shop", "tor-1"].sort(),
    );
    expect(causeNames(model)[outages.cause[0]]).toBe("script tor-1");
    expect(outages.storage_s[0]).toBeCloseTo(360 + 5 + 5, 6);
  });
});

describe("planned work on nodes", () => {
  const THREE = "app: {count: 3, in: {node-01: 3}, start: 30s";
  const needs = "2 of k8s/app";
  const change = (to: string, more = "") => `changes: {upgrade: {to: ${to}, every: 1y, first: 1h, ${more}}}`;

  describe.each(["k8s", "cloud/worker"])("a change to %s", (target) => {
    it("stops all replicas of a node at once without a budget", () => {
      const text = nested(`${THREE}}`, "", { needs, rest: change(target) });
      expect(durations(run(text))).toContain(30);
    });

    it("moves them one by one under a budget, without an outage", () => {
      const workload = `${THREE}, disruptionBudget: {maxUnavailable: 1}}`;
      const simulated = run(nested(workload, "", { needs, rest: change(target) }));
      expect(durations(simulated)).toEqual([]);
      expect(Math.min(...simulated.activity.restarts)).toBeGreaterThanOrEqual(3);
      expect(Math.max(...simulated.activity.drains_blocked)).toBe(0);
    });

    const STUCK = "app: {count: 3, apart: host, disruptionBudget: {minAvailable: 100%}}";

    it("waits forever for a budget that allows nothing, and reports that", () => {
      const simulated = run(nested(STUCK, "", { rest: change(target) }), 1);
      expect(durations(simulated)).toEqual([]);
      expect(simulated.activity.drains_blocked[0]).toBe(1);
      expect(simulated.activity.drain_blocked_s[0]).toBeCloseTo(11 * HOUR - 300, 3);
    });

    const platform = "{kubernetes: {drainTimeout: 10m}}";

    it("skips each node after the drain timeout", () => {
      const simulated = run(nested(STUCK, "", { platform, rest: change(target) }), 1);
      expect(durations(simulated)).toEqual([]);
      expect(simulated.activity.drains_abandoned[0]).toBe(3);
    });

    it("or stops it by force", () => {
      const rest = change(target, "blocked: power-off, takes: 2m");
      const simulated = run(nested(STUCK, "", { platform, rest }), 1);
      const boot = target === "k8s" ? 0 : 60;
      expect(durations(simulated).map(Math.round)).toEqual(Array(3).fill(120 + boot + 20));
    });
  });

  it("host maintenance drains a node before it restarts its VM elsewhere", () => {
    const outer = "platform: kubevirt\n    management: none";
    const text = (budget: string) =>
      nested(`${THREE}${budget}}`, "{at: 1h, maintain: compute-01}", { needs, outer });
    expect(new Set(durations(run(text(""))))).toEqual(new Set([30]));
    const simulated = run(text(", disruptionBudget: {minAvailable: 2}"));
    expect(durations(simulated)).toEqual([]);
    expect(new Set(simulated.activity.restarts)).toEqual(new Set([3 + 1]));
  });
});

describe("a change to a workload", () => {
  const deploy = (more = "") => `changes: {deploy: {to: k8s/app, every: 4h, first: 1h, ${more}}}`;

  it("costs nothing with a surge, and one start per replica without", () => {
    const downtime = (strategy: string) =>
      totals(run(nested(`app: {count: 4, ${strategy}}`, "", { rest: deploy() }), 1), "downtime_s")[0];
    expect(downtime("maxSurge: 1, maxUnavailable: 0")).toBe(0);
    expect(downtime("maxSurge: 0, maxUnavailable: 1")).toBeCloseTo(3 * 4 * 20, 6);
    expect(downtime("strategy: Recreate")).toBeCloseTo(3 * (2 + 20), 6);
  });

  it("reports a rollout that has no room for its surge pod", () => {
    const { activity } = run(nested("app: {count: 3, apart: host}", "", { rest: deploy() }), 1);
    expect(activity.rollout_waiting_s[0]).toBeCloseTo(11 * HOUR - 600, 3);
  });

  it("stops when a bad version has taken down as many replicas as may be unavailable", () => {
    const rest = deploy("failures: {bug: {chance: 100%, noticed: 10m, repair: 5m}}");
    const text = (needs: string) =>
      nested("app: {count: 6, maxSurge: 0, maxUnavailable: 2}", "", { needs, rest })
        .replace("only: script", "")
        .replace("in: tor}", "failures: none}");
    const outagesOf = (needs: string) => durations(run(text(needs), 1)).map(Math.round);
    expect(outagesOf("4 of k8s/app")).toEqual([]);
    expect(outagesOf("5 of k8s/app")).toEqual(
      Array(3)
        .fill([20, 600 + 300])
        .flat(),
    );
  });
});

describe("labels of nodes that are VMs", () => {
  const site = (workload: string, script = "", workers = "in: {esx-01: 2, esx-03: 2}") => `
horizon: 12h
only: script
domains: {site: 2}
clusters:
  prod:
    platform: vsphere
    management: none
    rebalancing: none
    storage: shared
    hosts: {esx: {count: 4, in: site}}
    instances: {worker: {count: 4, start: 60s, failures: none, ${workers}}}
  k8s: {platform: kubernetes, hosts: {node: {instances: prod/worker}}, instances: {app: {count: 2, ${workload}}}}
services: {shop: {needs: 1 of app}}
script: [${script}]`;

  it.each([
    ["apart: host", 1 / 3],
    ["apart: hypervisor", 0],
    ["spread: site", 0],
  ])("with %s, two replicas share a hypervisor with probability %f", (workload, probability) => {
    const simulation = new Simulation(modelFor(site(workload), {}));
    const { hosts } = simulation.context.model;
    const draws = Array.from({ length: 1000 }, (_, replication) => {
      const hostOf = simulation.place("labels", replication);
      const [first, second] = [4, 5].map((pod) => hostOf[hosts[hostOf[pod]].nestedIn as number]);
      return first === second;
    });
    const error = 4 * Math.sqrt((probability * (1 - probability)) / 1000);
    expect(Math.abs(draws.filter(Boolean).length / 1000 - probability)).toBeLessThanOrEqual(error);
  });

  it("a node keeps its site label after HA has restarted its VM in the other site", () => {
    const script = "{at: 1h, fail: site-1, for: 1h}, {at: 3h, update: app}";
    const workload = "apart: site, maxSurge: 0, maxUnavailable: 1";
    const text = site(workload, script).replace("1 of app", "all of app");
    // All four VMs now run in site-2, yet the scheduler still finds two sites for the new pods.
    for (const downtime of totals(run(text), "downtime_s")) expect(downtime).toBeLessThan(300);
  });
});

describe("the node controller of KubeVirt", () => {
  const pods = (hosts: number, failed: string) => `
horizon: 8h
only: script
people: {team: {response: 3h}}
clusters:
  k8s:
    platform: kubevirt
    management: none
    recovery: reschedule
    hosts: {node: ${hosts}}
    instances: {pod: {start: 20s, failures: none, in: {node-01: 1}}}
services: {app: {needs: pod}}
script: [${failed}]`;

  it("evicts from two of three nodes, because a zone needs three NotReady nodes to be unhealthy", () => {
    expectOutagesWithin(pods(3, "{at: 1h, fail: [node-01, node-02]}"), 360, 375 + 10);
  });

  it("leaves a node to responders in a zone that is already unhealthy", () => {
    const script = "{at: 50m, fail: [node-02, node-03, node-04]}, {at: 1h, fail: node-01}";
    expectOutagesWithin(pods(5, script), 3 * HOUR, 3 * HOUR + 600);
  });

  it("starts the whole toleration time when the zone recovers", () => {
    const script = "{at: 50m, fail: [node-02, node-03, node-04], for: 30m}, {at: 1h, fail: node-01}";
    expectOutagesWithin(pods(5, script), 1200 + 10 + 285 + 20, 1200 + 15 + 315 + 20);
  });
});

it.each([
  ["app: {kind: StatefulSet, maxSurge: 1}", "", '"maxSurge" applies only to a Deployment'],
  ["app: {podManagementPolicy: Parallel}", "", "applies only to a StatefulSet"],
  ["app: {maxSurge: 0, maxUnavailable: 0%}", "", "cannot both be 0"],
  ["app: {disruptionBudget: {minAvailable: 1, maxUnavailable: 1}}", "", "exactly one of"],
  ["app: {disruptionBudget: {minAvailable: 120%}}", "", "is not a whole number, or a percentage"],
  ["app: {storage: shared, zonal: true}", "", "the nodes have no zones"],
  ["app: {spread: room}", "", "expected one of: host, hypervisor, switch"],
  ["app: {pinned: true}", "", "unknown key"],
  ["app: {}", "{at: 1h, drain: compute-01}", '"drain" applies only to Kubernetes'],
  ["app: {}", "{at: 1h, update: app, for: 1h}", '"for" does not apply to "update"'],
  ["app: {}", "{at: 1h, delete: node-01, force: true}", '"force" applies only to pods'],
  ["app: {}", "{at: 1h, drain: node-01, fail: node-01}", 'exactly one of "fail" and "drain"'],
])("{%s} with the script [%s] is rejected", (workloads, script, message) => {
  expect(() => modelFor(nested(workloads, script), {})).toThrow(ScenarioError);
  expect(() => modelFor(nested(workloads, script), {})).toThrow(message);
});
