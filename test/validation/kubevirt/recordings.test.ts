/** Compares the simulation and `whatif` with recordings of KubeVirt's controllers. */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { whatif } from "../../../src/api/whatif.ts";
import { MIGRATION_COMPLETED } from "../../../src/engine/mechanisms/migration/outcomes.ts";
import { Simulation } from "../../../src/engine/simulation.ts";
import { compile, parseScenario } from "../../../src/scenario/index.ts";
import { editing, expectAnswer } from "../../behaviour/whatif/support.ts";
import { useExports } from "../kubernetes/exports.ts";

const read = (file) => readFileSync(new URL(file, import.meta.url), "utf8");
const RECORDINGS = Object.entries(parse(read("recordings.yaml")));
const having = (key) => RECORDINGS.filter(([, recording]) => key in recording);
const filesOf = useExports("../kubevirt/exports.json.gz");
const BEGIN = 600;
const PLAIN = { start: "0s", failures: { from: "none" } };
const withKeys = (groups, keys) =>
  Object.fromEntries(Object.entries(groups).map(([name, group]) => [name, { ...keys, ...group }]));

function modelOf({ hosts, instances, cluster, response, ...others }) {
  const kv = {
    ...{ platform: { kubevirt: { bandwidthPerMigration: "128Mi" } }, management: "none", ...cluster },
    hosts: withKeys(hosts, { count: 1, reserved: { cpu: 0, memory: "0B" }, ...PLAIN }),
    instances: withKeys(instances, { dirtyRate: "0B/s", ...PLAIN }),
  };
  const services = { first: { needs: Object.keys(instances)[0] } };
  const scenario = {
    only: "script",
    people: response && { ops: { count: 5, response } },
    clusters: { kv },
    services,
    ...others,
  };
  return compile(parseScenario(JSON.stringify(scenario), "recording.yaml"));
}

/** Returns the facts of `recorded` for the first replication of `scenario`. */
function simulate(scenario) {
  const model = modelOf(scenario);
  const groupOf = ({ name }) => name.split("/")[1].replace(/-\d+$/, "");
  const [down, since, drained, migrated] = [{}, new Map(), {}, {}];
  const extension = ({ engine, parts }) => ({
    listeners: [
      {
        partChanged(part, up) {
          const vm = model.instances[part - parts.firstInstance];
          if (vm === undefined || engine.queue.now === 0) return;
          if (!up) since.set(groupOf(vm), engine.queue.now);
          else endOutage(groupOf(vm), engine.queue.now);
        },
        hostTakenOut(host) {
          drained[groupOf(model.hosts[host])] = engine.queue.now - BEGIN;
        },
        migrationEnded(instance, _source, _target, _reason, outcome) {
          if (outcome === MIGRATION_COMPLETED) migrated[instance] = engine.queue.now - BEGIN;
        },
      },
    ],
  });
  function endOutage(vm, time) {
    down[vm] = (down[vm] ?? 0) + time - since.get(vm);
    since.delete(vm);
  }
  const simulation = new Simulation(model, { checked: true, extension });
  simulation.begin("1", 0);
  simulation.advance(model.horizon);
  const off = [...since.keys()];
  for (const vm of off) endOutage(vm, model.horizon);
  return { down, off, drained, migrated };
}

function expectNear(actual, recorded, share) {
  expect(Math.abs(actual - recorded), `${actual} s, recorded ${recorded} s`).toBeLessThanOrEqual(
    30 + share * recorded,
  );
}

test.each(having("scenario"))(
  "the simulation of %s agrees",
  (_, { scenario, recorded, interchangeable = [] }) => {
    const simulated = simulate(scenario);
    const kindOf = (vm) => (interchangeable.includes(vm) ? interchangeable[0] : vm);
    const downtimesOf = ({ down }) =>
      Object.keys(scenario.instances)
        .sort((a, b) => kindOf(a).localeCompare(kindOf(b)) || (down[a] ?? 0) - (down[b] ?? 0))
        .map((vm) => down[vm] ?? 0);
    const downtimes = downtimesOf(simulated);
    for (const [i, seconds] of downtimesOf(recorded).entries()) expectNear(downtimes[i], seconds, 0.1);
    expect(simulated.off.map(kindOf).sort()).toEqual(recorded.off.map(kindOf).sort());
    expect(Object.keys(simulated.migrated)).toHaveLength(recorded.migrated.length);
    const lastOf = (times) => Math.max(0, ...Object.values(times));
    expectNear(lastOf(simulated.migrated), lastOf(recorded.migrated), 0.2);
    if (recorded.drained === undefined) return;
    expect(Object.keys(simulated.drained).sort()).toEqual(Object.keys(recorded.drained).sort());
    expectNear(lastOf(simulated.drained), lastOf(recorded.drained), 0.2);
  },
);

test.each(having("whatif"))(
  "whatif agrees with %s",
  async (name, { whatif: question, recorded, mayBeUndecided }) => {
    const { drains, findings } = await whatif(filesOf(name), question);
    expect(drains.map(({ finishes }) => finishes)).toEqual(recorded.finishes);
    expect(drains.some(({ undecided }) => undecided)).toBe(mayBeUndecided === true);
    const harms = findings.filter(({ kind }) => kind !== "blocked" && kind !== "exposed");
    const lasting = harms.filter(({ down_s }) => typeof down_s !== "number");
    for (const [vms, found] of [
      [recorded.interrupted, harms],
      [recorded.stayDown, lasting],
    ]) {
      const namesOf = (some) => some.map(({ subject }) => subject.split("/").at(-1));
      expect(namesOf(found)).toEqual(expect.arrayContaining(vms));
      expect(vms).toEqual(expect.arrayContaining(namesOf(found.filter(({ sometimes }) => !sometimes))));
    }
  },
);

test("the validation page has the score of the recordings", () => {
  expect(read("../../../docs/methods/validation.md")).toContain(
    `${RECORDINGS.length} of ${RECORDINGS.length} agree`,
  );
});

describe("a changed export", () => {
  const without = (kind) => (items) => items.filter((item) => item.kind !== kind);
  const both = (first, second) => (items) => second(first(items));
  const quota = (hard, more) =>
    editing(/^ResourceQuota/, (item) => Object.assign(item, { spec: { hard, ...more }, status: {} }));
  const budget = (spec) =>
    editing(/^PodDisruptionBudget/, (item) =>
      Object.assign(item, { spec: { selector: item.spec.selector, ...spec }, status: {} }),
    );
  const eviction = (evictionStrategy) =>
    editing(/^VirtualMachineInstance /, ({ spec }) => Object.assign(spec, { evictionStrategy }));
  const twoBudgets = (items) => {
    const first = items.find(({ kind }) => kind === "PodDisruptionBudget");
    return [...items, { ...first, metadata: { ...first.metadata, name: "other" } }];
  };
  const firstNode = (edit) => editing(/^Node .*n1$/, ({ metadata }) => edit(metadata));
  const schedulable = firstNode(({ labels }) => Object.assign(labels, { "kubevirt.io/schedulable": "true" }));
  const beating = firstNode(({ annotations }) =>
    Object.assign(annotations, { "kubevirt.io/heartbeat": "2026-12-31T16:07:00Z" }),
  );
  const harvester = firstNode(({ labels }) => Object.assign(labels, { "harvesterhci.io/managed": "true" }));

  // The pod requests 8,468 MiB and 35 MB, so two need 16.61 GiB.
  test.each([
    ["drain-quota", "room for a second pod", quota({ "requests.memory": "16.7Gi" }), "safe"],
    ["drain-quota", "too little room", quota({ memory: "16.5Gi" }), "unsafe", "limit on memory"],
    ["drain-quota", "a limit of one pod", quota({ pods: "1" }), "unsafe", "limit on pods"],
    ["drain-quota", "another scope", quota({ pods: "1" }, { scopes: ["BestEffort"] }), "safe"],
    ["drain-quota", "no pods", without("Pod"), "unknown", "kubectl get po -A"],
    ["drain-quota", "Harvester", harvester, "unknown", "unless Harvester raises it"],
    ["drain-quota", "a VM that restarts", eviction("None"), "unsafe", "so the drain restarts it"],
    ["drain-budget-restart", "a VM that migrates", eviction("LiveMigrate"), "safe"],
    [
      "drain-budget-restart",
      "a minimum of 0",
      budget({ minAvailable: 0 }),
      "unsafe",
      "so the drain restarts it",
    ],
    ["drain-budget-restart", "no status", budget({ minAvailable: 1 }), "unsafe", "allows no disruption"],
    [
      "drain-budget-restart",
      "no pods",
      both(without("Pod"), budget({ minAvailable: 1 })),
      "unsafe",
      "allows no disruption",
    ],
    [
      "drain-budget-restart",
      "maxUnavailable",
      budget({ maxUnavailable: 1 }),
      "unsafe",
      "allows no disruption",
    ],
    [
      "drain-budget-restart",
      "two budgets",
      both(budget({ minAvailable: 0 }), twoBudgets),
      "unsafe",
      "several budgets",
    ],
    ["drain-silent-handler", "only an old heartbeat", schedulable, "unknown", "heartbeat is overdue"],
    ["drain-silent-handler", "only the label", beating, "unknown", "kubevirt.io/schedulable=false"],
    ["drain-silent-handler", "neither", both(schedulable, beating), "safe"],
  ])("of %s with %s", async (name, _, change, verdict, text) => {
    expectAnswer(await whatif(filesOf(name, change), { drain: [`${name}-n1`] }), verdict, text);
  });

  const lowered = editing(/^PriorityClass high/, (item) => Object.assign(item, { value: -1 }));
  const polite = editing(/^PriorityClass high/, (item) => Object.assign(item, { preemptionPolicy: "Never" }));
  test.each([
    ["a class that never preempts", polite, "dead-preemption/gold has nowhere to run"],
    ["a lower class", lowered, "dead-preemption/gold has nowhere to run"],
    ["only the pods", without("PriorityClass"), "is preempted by dead-preemption/gold"],
    [
      "only the name of the class",
      both(without("PriorityClass"), without("Pod")),
      "is preempted by dead-preemption/gold",
    ],
  ])("of dead-preemption with %s", async (_, change, text) => {
    expectAnswer(
      await whatif(filesOf("dead-preemption", change), { fail: ["dead-preemption-n1"] }),
      "unsafe",
      text,
    );
  });
});
