/**
 * Consistency checks of the cluster state that must hold after every event. They take time linear in the
 * number of hosts and instances, so only tests run them.
 */
import type { Engine } from "../../kernel/engine.ts";
import type { Model } from "../../model/model.ts";
import { type NumaNodes, numaNodeCapacityOf } from "./numa.ts";
import { HOST_UP, INSTANCE_LOST, INSTANCE_OFF, INSTANCE_RUNNING, INSTANCE_STARTING } from "./phases.ts";
import type { ClusterState } from "./state.ts";

/** The rounding error allowed in sums of reservations, relative to a host's capacity. */
const ROUNDING = 1e-9;

/**
 * Checks the state of all hosts and instances, and throws an Error that describes the first violated
 * invariant.
 */
export function checkInvariants({
  model,
  state,
  engine,
}: {
  model: Model;
  state: ClusterState;
  engine: Engine;
}): void {
  const hosts = model.hosts.length;
  const cpu = Float64Array.from(state.heldCpu);
  const memory = Float64Array.from(state.heldMemory);
  const count = new Int32Array(hosts);
  for (let instance = 0; instance < model.instances.length; instance++) {
    const { name } = model.instances[instance];
    const group = state.groupOf(instance);
    const host = state.hostOf[instance];
    const target = state.targetOf[instance];
    if (state.phase[instance] >= INSTANCE_STARTING) {
      check(host >= 0, `${name} runs nowhere`);
      check(state.hostPhase[host] === HOST_UP, `${name} runs on ${model.hosts[host].name}, which is not up`);
    } else check(state.available[instance] === 0, `${name} is available but does not run`);
    if (target >= 0) {
      check(state.phase[instance] === INSTANCE_RUNNING, `${name} is being migrated but does not run`);
      check(target !== host, `${name} is being migrated to where it is`);
    }
    for (const place of [host, target]) {
      if (place < 0) continue;
      check(model.hosts[place].cluster === group.cluster, `${name} is on a host of another cluster`);
      cpu[place] += group.reservedCpu;
      memory[place] += group.reservedMemory;
    }
    if (host >= 0) count[host]++;
  }
  for (let host = 0; host < hosts; host++) {
    const { name, cores, memory: bytes, nestedIn } = model.hosts[host];
    check(
      near(state.reservedCpu[host], cpu[host], cores),
      `CPU reserved on ${name} is not the sum of what is on it`,
    );
    check(near(state.reservedMemory[host], memory[host], bytes), `memory reserved on ${name} is not the sum`);
    check(cpu[host] <= cores * (1 + ROUNDING), `${name} has more CPU reserved than it has`);
    check(memory[host] <= bytes * (1 + ROUNDING), `${name} has more memory reserved than it has`);
    if (nestedIn !== undefined && state.hostPhase[host] === HOST_UP) {
      check(state.phase[nestedIn] === INSTANCE_RUNNING, `${name} is up but is an instance that does not run`);
    }
    if (nestedIn !== undefined && state.hostAvailable[host] === 1) {
      check(state.available[nestedIn] === 1, `${name} can be reached but is an instance that cannot`);
    }
    check(state.countOn[host] === count[host], `the instances on ${name} are miscounted`);
    for (let instance = state.firstOn[host]; instance >= 0; instance = state.nextOn[instance]) count[host]--;
    check(count[host] === 0, `the list of instances on ${name} is wrong`);
  }
  checkTotals(model, state);
  if (state.numa !== undefined) checkNodes(model, state, state.numa);
  for (const { name, kind, must, instances, allowed } of model.rules) {
    if (kind !== "pin" || !must) continue;
    for (const instance of instances) {
      if (state.phase[instance] < INSTANCE_STARTING) continue;
      const isAllowed = allowed[state.hostOf[instance]] === 1;
      check(isAllowed, `${model.instances[instance].name} runs where the rule ${name} forbids it`);
    }
  }
  check(engine.queue.peekTime() >= engine.queue.now, "an event lies in the past");
}

/** Checks that the cached totals of each cluster match the sums over its hosts and instances. */
function checkTotals(model: Model, state: ClusterState): void {
  const { totals } = state;
  model.clusters.forEach(({ name, hosts, instances }, cluster) => {
    const inService = hosts.filter(
      (host) => state.isBare[host] === 0 && state.hostPhase[host] === HOST_UP && state.draining[host] === 0,
    );
    const sumOf = (size: "cores" | "memory") =>
      inService.reduce((sum, host) => sum + model.hosts[host][size], 0);
    const closed = hosts.filter(
      (host) => state.isBare[host] === 0 && state.hasJoined(host) && !state.isOpen(host),
    );
    check(near(totals.cores[cluster], sumOf("cores"), 1 + sumOf("cores")), `cores in service in ${name}`);
    check(near(totals.memory[cluster], sumOf("memory"), 1 + sumOf("memory")), `memory in service in ${name}`);
    check(totals.closed[cluster] === closed.length, `hosts of ${name} that take nothing`);
    const connected = hosts.filter((host) => state.isConnected(host));
    const up = hosts.filter((host) => state.isBare[host] === 0 && state.hostPhase[host] === HOST_UP);
    check(totals.up[cluster] === up.length, `hosts of ${name} that are up`);
    const withStorage = up.filter((host) => state.stalled[host] === 0);
    check(totals.withStorage[cluster] === withStorage.length, `hosts of ${name} that have storage`);
    check(totals.connected[cluster] === connected.length, `hosts of ${name} that are in touch`);
    for (const phase of [INSTANCE_OFF, INSTANCE_LOST, INSTANCE_STARTING, INSTANCE_RUNNING]) {
      const count = instances.reduce((sum, instance) => sum + (state.phase[instance] === phase ? 1 : 0), 0);
      check(totals.ofCluster(cluster, phase) === count, `instances of ${name} in phase ${phase}`);
    }
  });
}

/**
 * Checks that each NUMA-bound instance occupies one node on its host and on its migration target, and that no
 * node or huge-page pool is overcommitted.
 */
function checkNodes(model: Model, state: ClusterState, numa: NumaNodes): void {
  const cpu = new Float64Array(numa.cpu.length);
  const memory = new Float64Array(numa.cpu.length);
  const hugePages = new Float64Array(numa.cpu.length);
  const ordinary = new Float64Array(model.hosts.length);
  for (let instance = 0; instance < model.instances.length; instance++) {
    const { name } = model.instances[instance];
    const group = state.groupOf(instance);
    const places: [number, number][] = [
      [state.hostOf[instance], numa.nodeOf[instance]],
      [state.targetOf[instance], numa.targetNodeOf[instance]],
    ];
    for (const [host, node] of places) {
      check(node >= 0 === (group.numaBound && host >= 0), `${name} is in a NUMA node it should not be in`);
      if (host < 0) continue;
      const usesHugePages = group.hugePages && model.hosts[host].hugePages > 0;
      if (!usesHugePages) ordinary[host] += group.reservedMemory;
      if (node < 0) continue;
      const at = numa.first[host] + node;
      check(node < model.hosts[host].numaNodes, `${name} is in a NUMA node its host does not have`);
      cpu[at] += group.reservedCpu;
      if (usesHugePages) hugePages[at] += group.reservedMemory;
      else memory[at] += group.reservedMemory;
    }
  }
  model.hosts.forEach((host, index) => {
    const { name, cores, memory: bytes, numaNodes } = host;
    const size = numaNodeCapacityOf(host);
    const ordinaryBytes = (bytes - host.hugePages) * (1 + ROUNDING);
    check(ordinary[index] <= ordinaryBytes, `${name} has more memory reserved than is not huge pages`);
    for (let node = 0; node < numaNodes; node++) {
      const at = numa.first[index] + node;
      const what = `NUMA node ${node} of ${name}`;
      check(near(numa.cpu[at], cpu[at], cores), `CPU reserved on ${what} is not the sum of what is on it`);
      check(near(numa.memory[at], memory[at], bytes), `memory reserved on ${what} is not the sum`);
      check(near(numa.hugePages[at], hugePages[at], bytes), `huge pages reserved on ${what} are not the sum`);
      check(cpu[at] <= size.cores + cores * ROUNDING, `${what} has more CPU reserved than it has`);
      check(memory[at] <= size.memory + bytes * ROUNDING, `${what} has more memory reserved than it has`);
      check(
        hugePages[at] <= size.hugePages + bytes * ROUNDING,
        `${what} has more huge pages reserved than it has`,
      );
    }
  });
}

function near(a: number, b: number, scale: number): boolean {
  return Math.abs(a - b) <= ROUNDING * scale;
}

function check(holds: boolean, message: string): void {
  if (!holds) throw new Error(`invariant broken: ${message}`);
}
