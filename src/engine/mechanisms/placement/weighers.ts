/**
 * Placement by OpenStack Nova's weighers (nova/weights.py, nova/scheduler/weights/{ram,cpu,affinity}.py).
 * Each weigher scores every candidate host. The scores are normalized to 0..1 across the candidates and
 * summed, with all multipliers at their default of 1 (nova/conf/scheduler.py). The highest sum wins, and ties
 * go to the first host (`host_subset_size` 1, no shuffling).
 *
 * - Free memory and free vCPUs are normalized from 0 to the maximum, because both weighers set `minval` to 0.
 *   Free vCPUs are cores * overcommitment - vCPUs. Measured in reserved cores, the overcommitment factor is
 *   equal on all hosts and cancels out.
 * - Soft rules are normalized from the minimum to the maximum. An anti-affinity or spread rule scores minus
 *   the number of other members at the host's place, and a pin scores 1 on its allowed hosts. Nova allows one
 *   such rule per instance, whereas several are summed here.
 *
 * For speed, only hosts that might win or that determine a scale are weighed: those with the most free memory
 * and CPU, and the emptiest host for each soft-rule score. Each is found by a search of the capacity indexes.
 * All hosts are weighed when that shortcut does not apply, such as under a spread rule in a small cluster or
 * under several soft rules.
 */
import { NONE } from "../../../kernel/none.ts";
import {
  type CapacityIndex,
  type CapacityScorer,
  EXCLUDED,
  fitsInto,
  type HostFilter,
  HostSearch,
} from "../../state/capacity-index.ts";
import type { DisjointIndexes } from "../../state/free-capacity.ts";
import { hostsOf } from "../../state/rules.ts";
import type { Context } from "../context.ts";

/** Free CPU is rounded to this many units per core, so that rounding errors in sums do not break ties. */
const PER_CORE = 1e6;
const ROUNDING = 1e-12;

export class Weighers {
  private readonly context: Context;
  private readonly search = new HostSearch();
  // These fields describe the current search: its instance, its candidate hosts, and their maximum free
  // capacity.
  private instance = NONE;
  private indexes: DisjointIndexes = [];
  private accepts: HostFilter = () => true;
  private mostMemory = 0;
  private mostCpu = 0;
  private readonly ruleWeights: number[] = [];
  private readonly byCapacity: CapacityScorer = (cpu, memory) =>
    scaled(countedMemory(memory), 0, this.mostMemory) + scaled(countedCpu(cpu), 0, this.mostCpu);
  private readonly isAlone: HostFilter = (host) => this.byRules(host) === 0 && this.accepts(host);

  constructor(context: Context) {
    this.context = context;
  }

  /**
   * Chooses the host with the best scheduler score for `instance`, or returns -1 if none qualifies. The
   * candidates are the hosts in the search trees `indexes` that have enough free capacity and pass the filter
   * `accepts`.
   */
  best(instance: number, indexes: DisjointIndexes, accepts: HostFilter): number {
    const { rules } = this.context.state;
    this.instance = instance;
    this.indexes = indexes;
    this.accepts = accepts;
    const maxOthers = this.mostOthers();
    const position = maxOthers === 0 ? NONE : this.onlySoftRule();
    const isListed = position !== NONE && rules.byCount[rules.ofInstance.items[position]] !== undefined;
    if (maxOthers === Infinity && !isListed) return this.bestOfAll();
    const largest = this.find(byMemory);
    if (largest === NONE) return NONE;
    this.mostMemory = countedMemory(this.freeMemory(largest));
    this.mostCpu = countedCpu(this.freeCpu(this.find(countedCpu)));
    if (maxOthers === 0) return this.find(this.byCapacity);
    if (isListed) return this.bestOf(this.bestByOthers(position));
    const alone = this.find(this.byCapacity, this.isAlone);
    // The variable `alone` is the emptiest host with no instance that a soft anti-affinity rule wants to keep
    // apart from the one being placed. A host with such an instance scores at most 2 for capacity and pays a
    // penalty of at least 1 / maxOthers. No such host can win if the capacity score of `alone` exceeds 2 - 1
    // / maxOthers.
    if (alone !== NONE && this.capacityWeight(alone) > 2 - 1 / maxOthers + ROUNDING) return alone;
    const shared = position === NONE ? undefined : this.hostsWithOthers(position);
    if (shared === undefined) return this.bestOfAll();
    return this.bestOf([alone, ...shared].filter((host) => host !== NONE && this.isCandidate(host)));
  }

  private find(
    weigh: CapacityScorer,
    accepts = this.accepts,
    indexes = this.indexes,
    least = EXCLUDED,
  ): number {
    const { reservedCpu, reservedMemory } = this.context.state.groupOf(this.instance);
    return this.search.best(indexes, reservedCpu, reservedMemory, accepts, weigh, least);
  }

  /**
   * If the instance being placed has exactly one soft (non-mandatory) placement rule, returns that rule's
   * position in `rules.ofInstance`. Otherwise returns -1.
   */
  private onlySoftRule(): number {
    const { model, state } = this.context;
    const { start, items } = state.rules.ofInstance;
    let only = NONE;
    for (let position = start[this.instance]; position < start[this.instance + 1]; position++) {
      if (model.rules[items[position]].must) continue;
      if (only !== NONE) return NONE;
      only = position;
    }
    return only;
  }

  /**
   * Returns the hosts that the instances under a placement rule occupy: each instance's current host and
   * migration target (-1 for none). The rule is `rules.ofInstance.items[position]`. Returns undefined if the
   * rule applies to units larger than a host, such as racks.
   */
  private hostsWithOthers(position: number): number[] | undefined {
    const { model, state } = this.context;
    const rule = model.rules[state.rules.ofInstance.items[position]];
    if (rule.places !== hostsOf(model, rule).length) return undefined;
    return rule.instances.flatMap((member) => [state.hostOf[member], state.targetOf[member]]);
  }

  /**
   * Shortlists hosts for an instance with exactly one soft placement rule, so that not every host has to be
   * scored. `position` is the index of that instance and rule in `rules.ofInstance`. The rule scores a host
   * by its peer count: how many of the rule's other instances share the host or its failure domain. The first
   * entry is the eligible host with the highest peer count, because scores are normalized by that count. Then
   * comes the emptiest host for each peer count, unless it cannot score highest.
   */
  private bestByOthers(position: number): number[] {
    const { rules, freeCapacity } = this.context.state;
    const numbers = rules.possibleOtherCounts(position);
    const hosts: number[] = [];
    const takesAny = (index: CapacityIndex) => {
      hosts[0] = this.find(byMemory, this.accepts, [index]);
      return hosts[0] !== NONE;
    };
    const most =
      numbers.findLast((others) => freeCapacity.isAnyWithOthers(position, others, others + 1, takesAny)) ?? 0;
    for (const others of numbers.filter((count) => count <= most)) {
      const hasSameCount = (host: number) => rules.othersAt(position, host) === others && this.accepts(host);
      const first = hosts.at(1);
      const least =
        first === undefined
          ? EXCLUDED
          : this.capacityWeight(first) + scaled(others, rules.othersAt(position, first), most) - ROUNDING;
      const host = this.find(
        this.byCapacity,
        hasSameCount,
        freeCapacity.withOthers(position, others, others + 1),
        least,
      );
      if (host !== NONE) hosts.push(host);
    }
    return hosts;
  }

  private isCandidate(host: number): boolean {
    const { state } = this.context;
    const { reservedCpu, reservedMemory } = state.groupOf(this.instance);
    const hasCapacity =
      fitsInto(this.freeCpu(host), reservedCpu) && fitsInto(this.freeMemory(host), reservedMemory);
    return hasCapacity && state.isOpen(host) && this.accepts(host);
  }

  private bestOfAll(): number {
    const hosts: number[] = [];
    this.mostMemory = 0;
    this.mostCpu = 0;
    for (const index of this.indexes) {
      for (let position = 0; position < index.hosts.length; position++) {
        const host = index.hosts[position];
        if (!this.isCandidate(host)) continue;
        hosts.push(host);
        this.mostMemory = Math.max(this.mostMemory, countedMemory(this.freeMemory(host)));
        this.mostCpu = Math.max(this.mostCpu, countedCpu(this.freeCpu(host)));
      }
    }
    return this.bestOf(hosts);
  }

  /**
   * Returns the host in `hosts` with the highest weighted placement score, or -1 if there is none. Scores for
   * soft placement rules are normalized over `hosts`, so the list must include the candidates with the
   * highest and the lowest such score.
   */
  private bestOf(hosts: readonly number[]): number {
    const { ruleWeights } = this;
    let minRuleWeight = Infinity;
    let maxRuleWeight = -Infinity;
    for (let i = 0; i < hosts.length; i++) {
      ruleWeights[i] = this.byRules(hosts[i]);
      minRuleWeight = Math.min(minRuleWeight, ruleWeights[i]);
      maxRuleWeight = Math.max(maxRuleWeight, ruleWeights[i]);
    }
    let best = NONE;
    let highest = -Infinity;
    for (let i = 0; i < hosts.length; i++) {
      const sum = this.capacityWeight(hosts[i]) + scaled(ruleWeights[i], minRuleWeight, maxRuleWeight);
      if (sum < highest || (sum === highest && hosts[i] > best)) continue;
      best = hosts[i];
      highest = sum;
    }
    return best;
  }

  private capacityWeight(host: number): number {
    return this.byCapacity(this.freeCpu(host), this.freeMemory(host));
  }

  private freeCpu(host: number): number {
    return this.context.model.hosts[host].cores - this.context.state.reservedCpu[host];
  }

  private freeMemory(host: number): number {
    return this.context.model.hosts[host].memory - this.context.state.reservedMemory[host];
  }

  /**
   * Scores `host` by the soft placement rules of the instance being placed, before normalization. A rule that
   * prefers the host adds 1, and each anti-affinity conflict subtracts 1.
   */
  private byRules(host: number): number {
    const { instance } = this;
    const { model, state } = this.context;
    const { start, items } = state.rules.ofInstance;
    let sum = 0;
    for (let position = start[instance]; position < start[instance + 1]; position++) {
      const { kind, must, allowed } = model.rules[items[position]];
      if (!must) sum += kind === "pin" ? allowed[host] : -state.rules.othersAt(position, host);
    }
    return sum;
  }

  /**
   * Returns an upper bound on the soft anti-affinity violations of the instance being placed. Each other
   * instance of a rule in the same host or failure domain counts as one. Returns Infinity if the instance has
   * any other kind of soft rule.
   */
  private mostOthers(): number {
    const { instance } = this;
    const { model, state } = this.context;
    const { start, items } = state.rules.ofInstance;
    let sum = 0;
    for (let position = start[instance]; position < start[instance + 1]; position++) {
      const { kind, must } = model.rules[items[position]];
      if (!must) sum += kind === "separate" ? state.rules.mostAtOnePlace(items[position]) : Infinity;
    }
    return sum;
  }
}

const byMemory: CapacityScorer = (_, memory) => countedMemory(memory);

function countedMemory(free: number): number {
  return Math.max(0, Math.round(free));
}

function countedCpu(free: number): number {
  return Math.max(0, Math.round(free * PER_CORE));
}

/**
 * Maps `value` linearly from the range `from`..`to` onto 0..1. Returns 0 for an empty range, so that the
 * weigher has no effect.
 */
function scaled(value: number, from: number, to: number): number {
  return to === from ? 0 : (value - from) / (to - from);
}
