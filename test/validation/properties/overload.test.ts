/**
 * Runs overloaded sites with frequent failures. Whenever time passes, every instance and service must be in
 * the state that a direct calculation from the placement gives.
 */
import { expect, test } from "vitest";
import type { Mechanisms } from "../../../src/engine/mechanisms/all.ts";
import type { MechanismContext } from "../../../src/engine/mechanisms/context.ts";
import { createIsUp } from "../../../src/engine/mechanisms/is-up.ts";
import { Simulation } from "../../../src/engine/simulation.ts";
import { INSTANCE_RUNNING } from "../../../src/engine/state/phases.ts";
import { modelFor, rowsOf } from "../../support/simulate.ts";
import { simulateBranches } from "../../support/simulate-branches.ts";

const site = (platform: string, keys = "") => `
horizon: 30d
domains:
  rack: {count: 2, failures: {outage: {mtbf: 15d, mttr: 5h}}}
clusters:
  prod:
    platform: ${platform}
    management: none
    spare: 0
    overcommit: {cpu: 16, memory: 4}
    demand: 30%..70%
    ${keys}
    hosts:
      host:
        count: 4
        cpu: 12
        memory: 64GiB
        in: rack
        failures:
          from: none
          crash: {mtbf: 5d, mttr: 15h}
          throttled: {mtbf: 20d, mttr: 3h, effect: {slow: {cpu: 30%}}}
    instances:
      node: {count: 5, cpu: 8, memory: 24GiB, start: 60s}
      db: {count: 3, cpu: 8, memory: 32GiB, start: 60s, spread: host}
  apps:
    platform: kubernetes
    hosts: {node: {instances: prod/node}}
    instances: {web: {count: 5, cpu: 1, memory: 1GiB}}
changes:
  patches: {to: prod, every: 7d, first: 2d, takes: 2h}
services:
  data: {quorum: {etcd: db}}
  shop: {needs: [3 of web, data]}`;

/** Returns the fraction that each running instance on `host` lacks, if all have equal shares per unit. */
function lacksOn(
  { model, state }: MechanismContext,
  { demand }: Mechanisms,
  host: number,
): Map<number, number> {
  const running = state.instancesOn(host).filter((instance) => state.phase[instance] === INSTANCE_RUNNING);
  const { cores, memory, cluster } = model.hosts[host];
  const lackOf = (capacity: number, size: "cpu" | "memory", asked: (instance: number) => number) => {
    const granted = (instance: number, level: number) =>
      Math.min(asked(instance), level * state.groupOf(instance)[size]);
    let [low, high] = [0, 1];
    for (let step = 0; step < 50; step++) {
      const middle = (low + high) / 2;
      if (running.reduce((sum, instance) => sum + granted(instance, middle), 0) <= capacity) low = middle;
      else high = middle;
    }
    return (instance: number) => 1 - granted(instance, low) / asked(instance);
  };
  const cpu = lackOf(cores * state.cpuShare[host], "cpu", (i) => demand.forecast.ofInstance(i, cluster));
  const ram = lackOf(memory, "memory", (i) => 0.6 * state.groupOf(i).memory);
  return new Map(running.map((instance) => [instance, Math.max(cpu(instance) || 0, ram(instance))]));
}

/** Returns the numbers of components that are degraded, starved, and in another state than they should be. */
function audit(context: MechanismContext, mechanisms: Mechanisms) {
  const { model, state, parts } = context;
  const isUp = createIsUp(context, mechanisms.dependencies, mechanisms.quorums, mechanisms.services);
  const lacks = new Map(model.clusters[0].hosts.flatMap((host) => [...lacksOn(context, mechanisms, host)]));
  const isHealthy = (part: number): boolean => {
    if (!isUp(part)) return false;
    if (part >= parts.firstService)
      return model.services[part - parts.firstService].terms.every(
        (term) => term.parts.filter((member) => isHealthy(parts.of(member))).length >= term.need,
      );
    if (part >= parts.firstQuorum) {
      const { members } = model.quorums[part - parts.firstQuorum];
      const degraded = members.filter((member) => isUp(parts.of(member)) && !isHealthy(parts.of(member)));
      return degraded.length <= mechanisms.quorums.spareVotes(part - parts.firstQuorum);
    }
    if (part >= parts.firstDomain) return true;
    if (part >= parts.firstInstance) {
      const instance = part - parts.firstInstance;
      return (lacks.get(instance) ?? 0) <= 0.1 + 1e-9 && isHealthy(state.hostOf[instance]);
    }
    const { nestedIn } = model.hosts[part];
    return nestedIn === undefined || isHealthy(parts.firstInstance + nestedIn);
  };
  const counts = { degraded: 0, starved: 0, wrong: 0 };
  for (let part = 0; part < parts.count; part++) {
    const isDegraded = mechanisms.degradation.isDegraded(part);
    if (isDegraded && part >= parts.firstService) counts.degraded++;
    if (isDegraded !== (isUp(part) && !isHealthy(part))) counts.wrong++;
  }
  for (const [instance, lack] of lacks) {
    counts.starved += state.starved[instance];
    if (state.starved[instance] !== Number(lack > 0.5 + 1e-9)) counts.wrong++;
  }
  return counts;
}

function check(text: string): void {
  const model = modelFor(text, {});
  const simulation = new Simulation(model, { checked: true, timeline: true, conditions: true });
  const total = { degraded: 0, starved: 0, wrong: 0 };
  simulation.begin("audit", 0);
  for (let time = 433; time < model.horizon; time += 1801) {
    simulation.advance(time);
    const counts = audit(simulation.context, simulation.mechanisms);
    for (const key of ["degraded", "starved", "wrong"] as const) total[key] += counts[key];
  }
  expect(total.wrong).toBe(0);
  expect(Math.min(total.degraded, total.starved)).toBeGreaterThan(10);
}

test("degraded and starved components match a direct calculation on vSphere", () => check(site("vsphere")));

test.each([
  ["vsphere", "rebalancing: none"],
  ["vsphere", "migration: none"],
  ["openstack", "recovery: masakari"],
  ["kubevirt", "recovery: self-remediation"],
  ["proxmox", ""],
  ["proxmox", "overload: {response: 10m}"],
])("they match it on %s with '%s'", (platform, keys) => check(site(platform, keys)));

test("in branches, every outage has a cause, and the degraded time of the causes adds up", () => {
  const { outages, degraded, replications } = simulateBranches(site("vsphere", "rebalancing: none"), 4);
  const sum = (values: Iterable<number>) => [...values].reduce((a, b) => a + b, 0);
  expect(sum(degraded.degraded_s) / sum(replications.degraded_s)).toBeCloseTo(1, 9);
  expect(Math.min(...degraded.cause, ...outages.cause)).toBeGreaterThanOrEqual(0);
  expect(sum(outages.capacity_s)).toBeGreaterThan(0);
});

test("a snapshot in the middle of an overload continues to the same results", () => {
  const model = modelFor(site("vsphere"), {});
  const simulation = new Simulation(model, { migrations: true });
  const finish = () => {
    simulation.advance(model.horizon);
    simulation.end(0);
    return rowsOf(simulation).degraded;
  };
  simulation.begin("snapshot", 0);
  const { degradation } = simulation.mechanisms;
  for (let time = 0; !degradation.isDegraded(simulation.context.parts.firstService); time += 600)
    simulation.advance(time);
  const snapshot = simulation.snapshot();
  const first = finish();
  simulation.restore(snapshot);
  expect(finish()).toEqual(first);
  expect(first.degraded_s.length).toBeGreaterThan(1);
});
