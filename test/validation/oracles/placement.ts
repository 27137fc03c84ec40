/**
 * Computes which hosts can take an instance and how Nova's weighers rank them. Every answer is computed from
 * plain lists of what is on each host, without any cached state.
 */

/** The resources that an instance reserves, and the zero-based indices of its host and NUMA node. */
export interface Placed {
  readonly host: number;
  readonly node: number;
  readonly isBound: boolean;
  readonly usesHugePages: boolean;
  readonly cores: number;
  readonly memory: number;
}

export interface Machine {
  readonly cores: number;
  readonly memory: number;
  readonly nodes: number;
  readonly hugePages: number;
}

/**
 * Returns whether the host with index `host` has free capacity for `newcomer`, without moving the `placed`
 * instances.
 */
export function hasFreeCapacity(
  machine: Machine,
  host: number,
  placed: readonly Placed[],
  newcomer: Omit<Placed, "host" | "node">,
): boolean {
  const here = placed.filter((other) => other.host === host);
  const sum = (instances: readonly Placed[], amountOf: (instance: Placed) => number) =>
    instances.reduce((total, instance) => total + amountOf(instance), 0);
  const isHuge = (instance: { readonly usesHugePages: boolean }) =>
    machine.hugePages > 0 && instance.usesHugePages;
  const all = [...here, { ...newcomer, host, node: -1 }];
  const huge = all.filter(isHuge);
  const ordinary = all.filter((instance) => !isHuge(instance));
  const holdsAll =
    sum(all, ({ cores }) => cores) <= machine.cores &&
    sum(huge, ({ memory }) => memory) <= machine.hugePages &&
    sum(ordinary, ({ memory }) => memory) <= machine.memory - machine.hugePages;
  if (!holdsAll || !newcomer.isBound) return holdsAll;
  const stock = isHuge(newcomer) ? machine.hugePages : machine.memory - machine.hugePages;
  for (let node = 0; node < machine.nodes; node++) {
    const there = here.filter((other) => other.isBound && other.node === node);
    const samePageSize = there.filter((other) => isHuge(other) === isHuge(newcomer));
    const holdsCores = sum(there, ({ cores }) => cores) + newcomer.cores <= machine.cores / machine.nodes;
    const holdsMemory = sum(samePageSize, ({ memory }) => memory) + newcomer.memory <= stock / machine.nodes;
    if (holdsCores && holdsMemory) return true;
  }
  return false;
}

/** The inputs of Nova's memory, CPU and server group weighers for one host. */
export interface Candidate {
  readonly freeMemory: number;
  readonly freeCpu: number;
  /**
   * The number of other members of the instance's soft server group on this host, negated for anti-affinity.
   */
  readonly group: number;
}

/**
 * Scales `values` so that `minimum` becomes 0 and the largest value becomes 1, like normalize() in
 * nova/weights.py.
 */
export function normalized(values: readonly number[], minimum = Math.min(...values)): number[] {
  const maximum = Math.max(...values);
  if (minimum === maximum) return values.map(() => 0);
  return values.map((value) => (value - minimum) / (maximum - minimum));
}

/**
 * Returns each candidate's total weight, with all multipliers at 1. The host with the largest total wins, and
 * ties go to the first.
 */
export function sumsOf(candidates: readonly Candidate[]): number[] {
  // RAMWeigher and CPUWeigher have minval 0, the affinity weighers have none.
  const memory = normalized(
    candidates.map(({ freeMemory }) => freeMemory),
    0,
  );
  const cpu = normalized(
    candidates.map(({ freeCpu }) => freeCpu),
    0,
  );
  const group = normalized(candidates.map((candidate) => candidate.group));
  return candidates.map((_, i) => memory[i] + cpu[i] + group[i]);
}
