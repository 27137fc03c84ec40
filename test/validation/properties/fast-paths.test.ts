/** Checks that optimizations do not change results, by running scenarios with and without each fast path. */

import { createHash } from "node:crypto";
import * as fc from "fast-check";
import { afterEach, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { BlockerLists } from "../../../src/engine/attribution/blockers.ts";
import { DirtyComponentSet } from "../../../src/engine/attribution/dirty-parts.ts";
import { FaultTreeWalker } from "../../../src/engine/attribution/fault-tree.ts";
import { DownMemberTracker, MULTI_CAUSE } from "../../../src/engine/attribution/members.ts";
import { OutageAttribution } from "../../../src/engine/attribution/outage-attribution.ts";
import { SoleCauseFinder } from "../../../src/engine/attribution/sole-causes.ts";
import { CpuDemandTracker } from "../../../src/engine/mechanisms/demand/demand.ts";
import { FailedSearches } from "../../../src/engine/mechanisms/placement/failed-searches.ts";
import { HostSelector } from "../../../src/engine/mechanisms/placement/placement.ts";
import { NovaHostScorer } from "../../../src/engine/mechanisms/placement/weighers.ts";
import { HostLoads } from "../../../src/engine/mechanisms/rebalancing/loads.ts";
import { RuleRepairPlanner } from "../../../src/engine/mechanisms/rebalancing/rule-repair.ts";
import { RestartWaitCache, WAIT_REASON_UNKNOWN } from "../../../src/engine/mechanisms/recovery/shortages.ts";
import { RestartQueues } from "../../../src/engine/mechanisms/recovery/waiting-list.ts";
import { StorageReplicaTracker } from "../../../src/engine/mechanisms/storage/replicas.ts";
import { initialBranchPlan } from "../../../src/engine/rare-events/branching/branch-plan.ts";
import { BranchingSimulation } from "../../../src/engine/rare-events/branching/branching-simulation.ts";
import { RelevanceTracker } from "../../../src/engine/rare-events/branching/relevance/tracker.ts";
import { withSettledPlacements } from "../../../src/engine/settling/settling.ts";
import { Simulation } from "../../../src/engine/simulation.ts";
import { FreeCapacityIndexes } from "../../../src/engine/state/free-capacity.ts";
import type { Model } from "../../../src/model/model.ts";
import { withSettling } from "../../../src/model/start/start.ts";
import { compile, loadScenario } from "../../../src/scenario/index.ts";
import { taskRowsForTable } from "../../../src/tables/batch-rows.ts";
import { OUTAGES_TABLE, REPLICATIONS_TABLE } from "../../../src/tables/tables.ts";
import { DesignSimulators } from "../../../workers/simulators.ts";
import { runReplicationTask } from "../../../workers/task.ts";
import { withFailures } from "../../regression/stored-answers/result-digest.ts";
import { cases } from "../../support/cases.ts";
import { modelFor, rowsOf, simulate } from "../../support/simulate.ts";
import { fullSites, largeFullSites } from "./full-sites.ts";
import { type Site, simulationOf, withAllCauses } from "./scenarios.ts";

afterEach(() => {
  vi.restoreAllMocks();
});

const disableEquivalenceClasses = () =>
  vi.spyOn(SoleCauseFinder.prototype, "equivalenceKeyOf").mockImplementation((part) => ~part);

/**
 * Makes the engine retry every waiting instance each time. Returns a function that reports how often the fast
 * path would have been taken.
 */
function disableRetrySkipping(): () => number {
  const { canSkipRest } = RestartWaitCache.prototype;
  let fastPathUses = 0;
  vi.spyOn(RestartWaitCache.prototype, "cachedShortageOf").mockReturnValue(WAIT_REASON_UNKNOWN);
  vi.spyOn(RestartWaitCache.prototype, "canSkipRest").mockImplementation(function (this: RestartWaitCache) {
    if (canSkipRest.call(this)) fastPathUses++;
    return false;
  });
  return () => fastPathUses;
}

function attributionRows(site: Site) {
  const simulation = simulationOf(site);
  if (simulation === undefined) return undefined;
  simulation.run("test", 0);
  const { outages, chains, parts } = rowsOf(simulation);
  return { outages, chains, parts };
}

test("the sole-cause fast path attributes outages exactly as walking the whole fault tree does", async () => {
  let outages = 0;
  await fc.assert(
    fc.property(withAllCauses, (site) => {
      vi.restoreAllMocks();
      const quick = attributionRows(site);
      vi.spyOn(SoleCauseFinder.prototype, "of").mockReturnValue(MULTI_CAUSE);
      disableEquivalenceClasses();
      expect(quick).toEqual(attributionRows(site));
      outages += quick?.outages.outage.length ?? 0;
    }),
    { seed: 20261225, numRuns: cases(8) },
  );
  expect(outages).toBeGreaterThan(50);
});

test("a pilot attributes no outage, and has the statistics of a simulation that does", async () => {
  const sites = await fc.sample(withAllCauses, { seed: 20270108, numRuns: cases(8) });
  let outages = 0;
  for (const model of sites.flatMap((site) => simulationOf(site)?.context.model ?? [])) {
    const simulation = new BranchingSimulation(withSettledPlacements(model));
    const plan = initialBranchPlan(simulation.classes, model);
    const task = { seed: "1", from: 0, to: 1, plan, isTuning: true };
    const attribute = vi.spyOn(OutageAttribution.prototype, "settleAround");
    const quick = new DesignSimulators({ model }).run(task).value;
    expect(attribute).not.toHaveBeenCalled();
    attribute.mockRestore();
    const full = runReplicationTask(() => simulation, task).value;
    const readOf = ({ batches, pilotStatistics }) => {
      const [outage, totals] = [OUTAGES_TABLE, REPLICATIONS_TABLE].map(
        (table) => taskRowsForTable(batches, table).columns,
      );
      return [outage.service, outage.weight, outage.duration_s, totals.degraded_s, pilotStatistics];
    };
    expect(readOf(quick)).toEqual(readOf(full));
    outages += readOf(quick)[0].length;
  }
  expect(outages).toBeGreaterThan(50);
});

test("settling only the services that need a component changes its attribution only by rounding", async () => {
  const tenants = modelFor(
    `
horizon: 100d
domains: {array: {failures: {outage: {mtbf: 10d, repair: 5m..3h}}}}
clusters:
  prod:
    platform: vsphere
    storage: array
    hosts: {host: {count: 6, failures: {crash: {mtbf: 20d, repair: 4h}}}}
    instances: {member: {count: 3, per: api}, web: 6}
services:
  api: {count: 4, quorum: {etcd: member}}
  shop: {needs: [api-1, 50% of web], failures: {bug: {mtbf: 5d, repair: 2h}}}`,
    {},
  );
  const sites = await fc.sample(withAllCauses, { seed: 7, numRuns: cases(8) });
  const models = [tenants, ...sites.flatMap((site) => simulationOf(site)?.context.model ?? [])];
  const columnsOf = (model) => {
    const { outages, chains, parts } = simulate(model, 1);
    return [outages, chains, parts].flatMap((table) => Object.values(table).map((column) => [...column]));
  };
  const quick = models.map(columnsOf);
  vi.spyOn(OutageAttribution.prototype, "settleAround").mockImplementation(function () {
    this.settle();
    this.reasons.invalidateSite();
  });
  const near = (value) => (Number.isFinite(value) ? expect.closeTo(value, 5) : value);
  expect(models.map(columnsOf)).toEqual(quick.map((columns) => columns.map((values) => values.map(near))));
  expect(quick[0][0].length).toBeGreaterThan(50);
});

// At the default threshold, DRS acts in most daytime hours of this site, so fewer hours can be skipped.
test.each([
  [2, 0.7],
  [3, 1],
])(
  "skipping quiet hours at threshold %i gives the same results as evaluating every hour",
  (threshold, share) => {
    const site = withFailures(compile(loadScenario("scenarios/opencenter-vsphere.yaml")), 10);
    const clusters = site.clusters.map((each) => ({
      ...each,
      rebalancing: { ...each.rebalancing, threshold },
    }));
    const model = { ...site, clusters };
    const quick = simulate(model, cases(1));
    vi.spyOn(CpuDemandTracker.prototype, "rest").mockReturnValue();
    const slow = simulate(model, cases(1));
    expect(quick.activity.events[0]).toBeLessThan(share * slow.activity.events[0]);
    expect(quick.migrations).toEqual(slow.migrations);
    expect({ ...quick.activity, events: 0 }).toEqual({ ...slow.activity, events: 0 });
  },
);

test.each([
  ["vsphere", 128],
  ["vsphere", 64],
  ["openstack", 32],
  ["proxmox", 64],
])("on %s with %i cores, resting while placements age changes no result", (platform, cores) => {
  const scenario = `
horizon: 60d
clusters:
  prod:
    platform: ${platform}
    management: none
    hosts: {host: {count: 6, cpu: ${cores}, memory: 512GB, failures: {crash: {mtbf: 60d, repair: 1h..2d}}}}
    instances: {vm: {count: 18, cpu: 6, memory: 16GB, demand: 20%..80%}}
changes: {patches: {to: prod, every: 30d}}
services: {work: {needs: 17 of vm}}
`;
  const model = withSettling(modelFor(scenario, {}), 365 * 86_400);
  const quick = simulate(model, cases(3));
  vi.spyOn(CpuDemandTracker.prototype, "restWhileAging").mockReturnValue(false);
  const slow = simulate(model, cases(3));
  expect(quick.activity.events[0]).toBeLessThan(slow.activity.events[0]);
  expect(quick.migrations).toEqual(slow.migrations);
  expect(quick.outages).toEqual(slow.outages);
  expect({ ...quick.activity, events: 0 }).toEqual({ ...slow.activity, events: 0 });
});

test.each([
  ["vsphere", "array"],
  ["openstack", "{ceph: {crushLocations: false}}"],
  ["kubevirt", "longhorn"],
])(
  "on %s, many instances that lack capacity or volumes are restarted and attributed as if each were handled separately",
  (platform, storage) => {
    const scenario = `
horizon: 20d
domains:
  zone: {count: 3, failures: {outage: {mtbf: 3d, repair: 1h..9h}}}
  ${storage === "array" ? "array: {failures: {outage: {mtbf: 2d, repair: 5m..2h}}}" : ""}
clusters:
  prod:
    platform: ${platform}
    management: none
    storage: ${storage}
    overcommit: {memory: 1}
    hosts: {host: {count: 6, cpu: 64, memory: 150GB, in: zone}}
    instances:
      small: {count: 40, cpu: 1, memory: 4GB}
      large: {count: 12, cpu: 2, memory: 24GB}
      even: {count: 9, cpu: 1, memory: 4GB, spread: {over: zone, strict: true}}
services:
  work: {needs: [90% of small, 80% of large, 7 of even]}
`;
    const quick = simulate(scenario, cases(1));
    const fastPathUses = disableRetrySkipping();
    disableEquivalenceClasses();
    expect(quick).toEqual(simulate(scenario, cases(1)));
    expect(fastPathUses()).toBeGreaterThan(0);
    expect(quick.outages.outage.length).toBeGreaterThan(5);
  },
);

test.each(["drs", "deviation", "overload", "low-utilization"] as const)(
  "the strategy %s makes the same moves whether it searches only the hosts that rules allow or all hosts",
  (strategy) => {
    const scenario = `
horizon: 2d
domains: {rack: {count: 20}}
clusters:
  prod:
    platform: vsphere
    management: none
    hosts: {host: {count: 100, cpu: 16, memory: 128GB, in: rack}}
    instances:
      even: {count: 400, cpu: 4, memory: 16GB, reserved: {cpu: 2}, demand: 40%..90%, spread: {over: rack, strict: true}}
services:
  work: {needs: 90% of even}
script:
  - {at: 1h, fail: host-1, for: 2h}
`;
    const options = { policies: { rebalancing: { strategy, deviation: "3%", above: "60%", below: "30%" } } };
    const quick = simulate(scenario, 1, options);
    vi.spyOn(FreeCapacityIndexes.prototype, "confining").mockReturnValue(undefined);
    expect(quick).toEqual(simulate(scenario, 1, options));
    expect(quick.activity.rebalancing_moves[0]).toBeGreaterThan(0);
  },
);

/**
 * Returns the rows and the timeline of a replication. Each of its steps follows a detour with other random
 * numbers, which is rolled back.
 */
function recordWithDetours(model: Model) {
  const simulation = new Simulation(model, { migrations: true, timeline: true });
  const steps = 10;
  let events = 0;
  simulation.begin("detours", 0);
  for (let step = 1; step <= steps; step++) {
    const time = (model.horizon * step) / steps;
    simulation.withRollback(() => {
      simulation.context.engine.streams.reseedForBranch("detour", step);
      events += simulation.advance(time);
    });
    events += simulation.advance(time);
  }
  simulation.end(events);
  const batches = [...simulation.take(), simulation.takeTimeline()];
  return batches.map(({ table, columns }) => ({
    table,
    columns: columns.map((column) => createHash("sha256").update(column).digest("hex")),
  }));
}

/**
 * Makes the method `name` of a class return the result of `direct`, which gets the object, the arguments and
 * the method's own result. Calls `used` whenever the two results differ.
 */
function override({ prototype }, name: string, used: () => void, direct: (self, ...args) => unknown): void {
  const original = prototype[name];
  prototype[name] = function (...args) {
    const own = original.apply(this, args);
    const result = direct(this, ...args, own);
    if (result !== own) used();
    return result;
  };
  onTestFinished(() => {
    prototype[name] = original;
  });
}

/** Each function turns one shortcut off, and calls `used` whenever that shortcut would have applied. */
const SHORTCUTS: Record<string, (used: () => void) => void> = {
  "parking the VMs that wait": (used) => vi.spyOn(RestartQueues.prototype, "park").mockImplementation(used),
  "remembering failed searches for a host": (used) => override(FailedSearches, "has", used, () => false),
  "preempting only on hosts that the rules allow": (used) =>
    override(
      HostSelector,
      "indexesWithinRules",
      used,
      ({ context: { state } }, instance) => state.freeCapacity.whole[state.clusterOf(instance)],
    ),
  "skipping the repair of a rule that allows no host": (used) =>
    override(RuleRepairPlanner, "allowsNoHost", used, () => false),
  "looking no further at a host or instance with a sole cause": (used) =>
    override(SoleCauseFinder, "of", used, () => MULTI_CAUSE),
  "tracing one VM of those with the same causes": (used) =>
    override(
      DownMemberTracker,
      "nextRepresentative",
      used,
      ({ downParts }, position, skipsGroup, original) =>
        skipsGroup ? downParts.next(position + 1) : original,
    ),
  "ending the test for planned downtime at the first failure": (used) =>
    override(
      FaultTreeWalker,
      "visitUntil",
      () => {},
      (tree, service, onIncident, isDone) => {
        if (isDone()) used();
        tree.walk(service, onIncident, undefined, () => false);
      },
    ),
  "explaining only what has changed": explainEverything,
  "breaking no ties when Nova looks for the most free capacity": (used) =>
    override(NovaHostScorer, "anyWithMost", used, (scorer, weigh) => scorer.find(weigh)),
  "passing over the emptier hosts that a rule excludes": (used) =>
    override(HostLoads, "orderFrom", used, (loads) => loads.order()),
  "counting the lost copies of a failure domain only up to its limit": (used) =>
    override(StorageReplicaTracker, "drawPlacement", used, ({ lastOfSlot }) => {
      for (const [replica, last] of lastOfSlot.entries()) if (last !== replica) used();
      lastOfSlot.set([...lastOfSlot.keys()]);
    }),
};

/** Discards all cached reasons before each attribution. */
function explainEverything(used: () => void): void {
  override(DirtyComponentSet, "takeAll", used, () => true);
}

describe("in full sites, also across rollbacks", async () => {
  const sites = [...(await fullSites(cases(1))), ...(await largeFullSites())];
  let models: Model[];
  let quick: unknown[];
  beforeAll(() => {
    models = sites.map((site) => modelFor(site, {}));
    quick = models.map(recordWithDetours);
  });

  test.each(Object.keys(SHORTCUTS))("%s changes no event and no row", (name) => {
    let uses = 0;
    SHORTCUTS[name](() => void uses++);
    for (const [index, model] of models.entries())
      expect(recordWithDetours(model), sites[index]).toEqual(quick[index]);
    expect(uses).toBeGreaterThan(20);
  });
});

test("in sites with all causes of failure, explaining only what has changed gives the same rows", async () => {
  const sites = await fc.sample(withAllCauses, { seed: 5, numRuns: cases(8) });
  const models = sites.flatMap((site) => simulationOf(site)?.context.model ?? []);
  const quick = models.map(recordWithDetours);
  let uses = 0;
  explainEverything(() => void uses++);
  expect(models.map(recordWithDetours)).toEqual(quick);
  expect(uses).toBeGreaterThan(1000);
});

describe("when a host of a striped datastore is lost", () => {
  const text = (more) => `
only: infrastructure
horizon: 60d
domains: {room: 3, rack: {count: 6, in: room}}
clusters:
  c:
    platform: openstack
    recovery: masakari
    storage: {ceph: {apart: room}}
    hosts: {h: {count: 72, in: rack, failures: {crash: {mtbf: 1y, repair: 12h}}}}
    instances: {cp: {count: 3, apart: host}, app: 150}
services: {api: {quorum: {etcd: cp}}, apps: {needs: 90% of app}}
${more}`;
  const model = modelFor(text("changes: {patching: {to: c, every: 30d}}"), {});

  function recordWithBranches() {
    const simulation = new BranchingSimulation(model);
    simulation.run("1", 0, initialBranchPlan(simulation.classes, model));
    return simulation.take().map(({ table, columns }) => ({
      table,
      columns: columns.map((column) => createHash("sha256").update(column).digest("hex")),
    }));
  }

  test.each([
    ["passing roles straight to fixed members", RelevanceTracker, "hasFixedTargets"],
    ["keeping the blockers of a volume", BlockerLists, "keepsVolumes"],
    ["attributing once for each instant", OutageAttribution, "isSettled"],
  ])("%s changes no row of a replication or its branches", (_, owner, method) => {
    const quick = recordWithBranches();
    let uses = 0;
    override(
      owner,
      method,
      () => void uses++,
      () => false,
    );
    expect(recordWithBranches()).toEqual(quick);
    expect(uses).toBeGreaterThan(20);
  });

  test("a large group that is lost entirely has the roles that following each member gives", () => {
    const rolesInPause = () => {
      let tracker: RelevanceTracker;
      const script = "script: [{at: 1h, fail: h-1, for: 1h}]";
      const paused = modelFor(text(script).replace("only: infrastructure", "only: script"), {});
      const simulation = new Simulation(paused, {
        extension: (context, mechanisms) => {
          tracker = new RelevanceTracker(context, mechanisms);
          return { listeners: [tracker], afterEvent: () => tracker.update() };
        },
      });
      simulation.begin("1", 0);
      tracker.begin();
      simulation.advance(3601);
      const { parts, state } = simulation.context;
      expect(state.available).not.toContain(1);
      return tracker.roles.slice(parts.firstInstance, parts.firstDomain);
    };
    const quick = rolesInPause();
    vi.spyOn(RelevanceTracker.prototype, "isUniform").mockReturnValue(false);
    expect(rolesInPause()).toEqual(quick);
  });
});
