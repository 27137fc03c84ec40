/**
 * Chooses a host for an instance with OpenStack Nova's scoring functions, called weighers (nova/weights.py,
 * nova/scheduler/weights/{ram,cpu,affinity}.py). Each candidate host gets three scores from 0 to 1:
 * - Free memory, divided by the most that any candidate has (Nova's `minval` is 0).
 * - Free CPU, scaled in the same way. Nova multiplies cores by an overcommitment factor, which is equal on
 *   all hosts and so does not change the score.
 * - Soft (preferred) placement rules, scaled so that the worst candidate gets 0 and the best gets 1. An
 *   anti-affinity or spread rule subtracts 1 for each related instance on the host. Larger domains need
 *   availability zones (`PlacementRule.isPinned`). A rule that prefers certain hosts adds 1 on those.
 *   Nova allows one soft rule per instance, whereas several are summed here.
 *
 * The highest sum wins, with all multipliers at their default of 1 (nova/conf/scheduler.py). Nova gives a tie
 * to the first host in its own list (`host_subset_size` 1), whose order a scenario does not know. Here it
 * goes to the host with the larger share of free capacity, and then to a random one.
 *
 * For speed, only a shortlist is scored where possible. It holds the possible winners and the hosts with the
 * extreme values needed for scaling.
 */
import { NONE } from "../../../kernel/none.ts";
import type { PlacementRule } from "../../../model/rules.ts";
import {
  type CapacityIndex,
  type CapacityScorer,
  EXCLUDED_HOST_CAPACITY,
  fitsInto,
  type HostFilter,
  HostSearch,
} from "../../state/capacity-index.ts";
import type { DisjointCapacityIndexes } from "../../state/free-capacity.ts";
import { clusterHostsOfRule } from "../../state/rules.ts";
import type { MechanismContext } from "../context.ts";

/**
 * Free CPU is compared in whole millionths of a core. Two hosts with the same free CPU then get the same
 * score, even if floating-point error makes their values differ slightly.
 */
const PER_CORE = 1e6;
const ROUNDING = 1e-12;

/**
 * Scores hosts as Nova's scheduler does. Its disk, PCI, hypervisor version, metrics and build failure
 * weighers are omitted, because they are equal for all simulated hosts. Its I/O weigher is not modeled
 * either.
 */
export class NovaHostScorer {
  private readonly context: MechanismContext;
  private readonly search: HostSearch;
  private readonly untiedSearch = new HostSearch();
  // These fields describe the current search: its instance, its candidate hosts, and their maximum free
  // capacity.
  private instance = NONE;
  private indexes: DisjointCapacityIndexes = [];
  private accepts: HostFilter = () => true;
  private mostMemory = 0;
  private mostCpu = 0;
  private readonly ruleWeights: number[] = [];
  private readonly byCapacity: CapacityScorer = (cpu, memory) =>
    scaled(countedMemory(memory), 0, this.mostMemory) + scaled(countedCpu(cpu), 0, this.mostCpu);
  private readonly isAlone: HostFilter = (host) => this.byRules(host) === 0 && this.accepts(host);

  constructor(context: MechanismContext) {
    this.context = context;
    this.search = new HostSearch(context.state.ranks);
  }

  /**
   * Chooses the host with the best scheduler score for `instance`, or returns -1 if none qualifies. The
   * candidates are the hosts in the search trees `indexes` that have enough free capacity and pass the filter
   * `accepts`.
   */
  best(instance: number, indexes: DisjointCapacityIndexes, accepts: HostFilter): number {
    const { rules } = this.context.state;
    this.instance = instance;
    this.indexes = indexes;
    this.accepts = accepts;
    const maxOthers = this.mostOthers();
    const position = maxOthers === 0 ? NONE : this.onlySoftRule();
    const isListed = position !== NONE && rules.byCount[rules.ofInstance.items[position]] !== undefined;
    if (maxOthers === Infinity && !isListed) return this.bestOfAll();
    const largest = this.anyWithMost(byMemory);
    if (largest === NONE) return NONE;
    this.mostMemory = countedMemory(this.freeMemory(largest));
    this.mostCpu = countedCpu(this.freeCpu(this.anyWithMost(countedCpu)));
    if (maxOthers === 0) return this.find(this.byCapacity);
    if (isListed) return this.bestOf(this.bestByOthers(position));
    const alone = this.find(this.byCapacity, this.isAlone);
    // Shortcut: `alone` is the emptiest host that violates no soft anti-affinity rule. Return it if no
    // violating host could beat it. A violating host scores at most 2 for capacity (1 for memory, 1 for CPU).
    // No host has more than `maxOthers` violations, so each violation costs at least 1 / maxOthers after
    // scaling. A violating host's total is therefore at most 2 - 1 / maxOthers.
    if (alone !== NONE && this.capacityWeight(alone) > 2 - 1 / maxOthers + ROUNDING) return alone;
    const shared = position === NONE ? undefined : this.hostsWithOthers(position);
    if (shared === undefined) return this.bestOfAll();
    return this.bestOf([alone, ...shared].filter((host) => host !== NONE && this.isCandidate(host)));
  }

  /** Returns any host with the highest score. It is faster than `find`, which also breaks ties. */
  private anyWithMost(weigh: CapacityScorer): number {
    const { reservedCpu, reservedMemory } = this.context.state.groupOf(this.instance);
    return this.untiedSearch.best(this.indexes, reservedCpu, reservedMemory, this.accepts, weigh);
  }

  private find(
    weigh: CapacityScorer,
    accepts = this.accepts,
    indexes = this.indexes,
    least = EXCLUDED_HOST_CAPACITY,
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
      if (!isWeighed(model.rules[items[position]])) continue;
      if (only !== NONE) return NONE;
      only = position;
    }
    return only;
  }

  /**
   * Returns the current host and the migration target (-1 for none) of every instance that a placement rule
   * covers. This includes the instance being placed. `position` selects the rule, as returned by
   * `onlySoftRule`. Returns undefined if the rule separates instances by failure domain, such as by rack,
   * rather than by host.
   */
  private hostsWithOthers(position: number): number[] | undefined {
    const { model, state } = this.context;
    const rule = model.rules[state.rules.ofInstance.items[position]];
    if (rule.places !== clusterHostsOfRule(model, rule).length) return undefined;
    return rule.instances.flatMap((member) => [state.hostOf[member], state.targetOf[member]]);
  }

  /**
   * Returns a shortlist of hosts for an instance with exactly one soft placement rule, so that not every host
   * has to be scored. `position` selects the rule, as returned by `onlySoftRule`.
   *
   * The rule penalizes a host for its peers: the related instances on that host or in its failure domain.
   * Among hosts with equally many peers, only the emptiest can win, so the list needs at most one host per
   * peer count. It also includes a host with the most peers, because penalties are divided by that maximum.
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
          ? EXCLUDED_HOST_CAPACITY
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
   * Returns the host in `hosts` with the highest placement score, or -1 if the list is empty. `hosts` may be
   * a shortlist of all eligible hosts. A shortlist must include the hosts that satisfy the soft placement
   * rules best and worst, because those two set the 0..1 scale of the rule score.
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
      if (sum < highest || (sum === highest && !this.winsTie(hosts[i], best))) continue;
      best = hosts[i];
      highest = sum;
    }
    return best;
  }

  private winsTie(host: number, other: number): boolean {
    const { state } = this.context;
    const lead = state.ranks.isRandom ? state.placementScore(host) - state.placementScore(other) : 0;
    return lead === 0 ? host < other : lead > 0;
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
      const rule = model.rules[items[position]];
      if (isWeighed(rule))
        sum += rule.kind === "pin" ? rule.allowed[host] : -state.rules.othersAt(position, host);
    }
    return sum;
  }

  /**
   * Returns an upper bound on the soft anti-affinity violations that the instance being placed could have on
   * any one host. For example, joining two instances that it should avoid counts as two violations. Returns
   * Infinity if the instance has any other kind of soft rule.
   */
  private mostOthers(): number {
    const { instance } = this;
    const { model, state } = this.context;
    const { start, items } = state.rules.ofInstance;
    let sum = 0;
    for (let position = start[instance]; position < start[instance + 1]; position++) {
      const rule = model.rules[items[position]];
      if (isWeighed(rule))
        sum += rule.kind === "separate" ? state.rules.mostAtOnePlace(items[position]) : Infinity;
    }
    return sum;
  }
}

function isWeighed({ must, isPinned }: PlacementRule): boolean {
  return !must && !isPinned;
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
