/**
 * Decides by brute force whether a few instances fit on a few hosts. Cores and bytes are integers, which
 * keeps sums exact.
 */

export interface Resources {
  readonly cores: number;
  readonly memory: number;
}

export interface Rules {
  /**
   * The anti-affinity sets. No two instances of a set may be in the same place, as defined by `placeOfHost`.
   */
  readonly separate: readonly (readonly number[])[];
  /**
   * The place of each host for anti-affinity: the host itself or its rack. A host with -1 has no place, and
   * no instance under a rule may run on it.
   */
  readonly placeOfHost: readonly number[];
  /** The hosts that each instance may use. An empty list allows any host. */
  readonly allowed: readonly (readonly number[])[];
}

/** Returns rules that restrict nothing, with each host as a separate place. */
export function noRules(hosts: number, instances: number): Rules {
  return {
    separate: [],
    placeOfHost: Array.from({ length: hosts }, (_, h) => h),
    allowed: Array.from({ length: instances }, () => []),
  };
}

/**
 * Returns up to `limit` placements that satisfy the capacities and rules, in lexicographic order. A placement
 * lists the host of each instance.
 */
export function placements(
  hosts: readonly Resources[],
  instances: readonly Resources[],
  rules: Rules,
  limit: number,
): number[][] {
  const found: number[][] = [];
  const free = hosts.map((host) => ({ cores: host.cores, memory: host.memory }));
  const place: number[] = [];
  const visit = () => {
    const i = place.length;
    if (i === instances.length) {
      found.push([...place]);
      return;
    }
    for (let h = 0; h < hosts.length && found.length < limit; h++) {
      const fits = free[h].cores >= instances[i].cores && free[h].memory >= instances[i].memory;
      if (!fits || !permitted(i, h, place, rules)) continue;
      free[h].cores -= instances[i].cores;
      free[h].memory -= instances[i].memory;
      place.push(h);
      visit();
      place.pop();
      free[h].cores += instances[i].cores;
      free[h].memory += instances[i].memory;
    }
  };
  if (limit > 0) visit();
  return found;
}

/**
 * Returns whether the rules allow instance `i` on host `h`, given that the earlier instances are on the hosts
 * in `place`.
 */
function permitted(i: number, h: number, place: readonly number[], rules: Rules): boolean {
  const allowed = rules.allowed[i];
  if (allowed.length > 0 && !allowed.includes(h)) return false;
  const at = rules.placeOfHost[h];
  const others = (set: readonly number[]) => set.filter((j) => j < i).map((j) => rules.placeOfHost[place[j]]);
  for (const set of rules.separate) if (set.includes(i) && (at < 0 || others(set).includes(at))) return false;
  return true;
}

/** Returns a placement of all instances, or null if there is none. */
export function placement(
  hosts: readonly Resources[],
  instances: readonly Resources[],
  rules: Rules,
): number[] | null {
  return placements(hosts, instances, rules, 1)[0] ?? null;
}

/** Returns the largest number of instances that can be placed together, by trying all 2^n subsets. */
export function mostPlaceable(
  hosts: readonly Resources[],
  instances: readonly Resources[],
  rules: Rules,
): number {
  let most = 0;
  for (let choice = 0; choice < 1 << instances.length; choice++) {
    const chosen = instances.map((_, i) => i).filter((i) => ((choice >> i) & 1) === 1);
    if (chosen.length > most && placement(hosts, ...restrictTo(chosen, instances, rules)) !== null)
      most = chosen.length;
  }
  return most;
}

/** Returns the `chosen` instances, and the rules renumbered to refer to positions in that list. */
function restrictTo(
  chosen: readonly number[],
  instances: readonly Resources[],
  rules: Rules,
): [Resources[], Rules] {
  const renumber = (set: readonly number[]) => set.map((i) => chosen.indexOf(i)).filter((i) => i >= 0);
  return [
    chosen.map((i) => instances[i]),
    {
      ...rules,
      separate: rules.separate.map(renumber),
      allowed: chosen.map((i) => rules.allowed[i]),
    },
  ];
}

/**
 * Returns whether all instances can be placed again after the loss of any `failures` hosts, which is what
 * admission control aims to guarantee. Instances on surviving hosts may move too, so a restart that cannot
 * move them may fail where this succeeds.
 */
export function survivesAny(
  hosts: readonly Resources[],
  instances: readonly Resources[],
  rules: Rules,
  failures: number,
): boolean {
  return subsets(hosts.length, failures).every(
    (lost) => placement(withoutHosts(hosts, lost), instances, rules) !== null,
  );
}

/**
 * Returns whether the instances of the `lost` hosts fit into the free capacity of the other hosts without
 * moving anything else. `at` is the host of each instance.
 */
export function restartsFit(
  hosts: readonly Resources[],
  instances: readonly Resources[],
  at: readonly number[],
  rules: Rules,
  lost: readonly number[],
): boolean {
  const alive = hosts.map((_, h) => h).filter((h) => !lost.includes(h));
  const allowed = instances.map((_, i) => {
    if (!lost.includes(at[i])) return [at[i]];
    return rules.allowed[i].length > 0 ? rules.allowed[i].filter((h) => alive.includes(h)) : alive;
  });
  if (allowed.some((set) => set.length === 0)) return false;
  return placement(withoutHosts(hosts, lost), instances, { ...rules, allowed }) !== null;
}

/**
 * Returns `hosts` with negative capacity for the `lost` ones, so that they keep their index but cannot hold
 * even an instance of size 0.
 */
function withoutHosts(hosts: readonly Resources[], lost: readonly number[]): Resources[] {
  return hosts.map((host, h) => (lost.includes(h) ? { cores: -1, memory: -1 } : host));
}

/** Returns all subsets of `size` elements of the numbers 0 to n - 1. */
export function subsets(n: number, size: number): number[][] {
  if (size === 0) return [[]];
  if (n < size) return [];
  const without = subsets(n - 1, size);
  return [...without, ...subsets(n - 1, size - 1).map((set) => [...set, n - 1])];
}
