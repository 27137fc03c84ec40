/**
 * Finds the placements in which one failure breaks a small group, and which are rarer at first than they may
 * become. The rules must allow them, a modeled event must lead to them, and the platform must not repair
 * them.
 */

import { NONE } from "../../../kernel/none.ts";
import type { PlacementRule } from "../../../model/rules.ts";
import { momentsOf, variance } from "../../../statistics/moments.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import type { HostFailure, HostFailures } from "./host-failures.ts";
import { InitialBreaches } from "./initial-breaches.ts";
import { LastingMoves, mostOnHosts } from "./lasting-moves.ts";
import type { PlacedGroup, PlacedGroups } from "./placed-groups.ts";
import { COMMON_PLACEMENT_PROBABILITY } from "./unlucky-placements.ts";

/** A group that tolerates more losses is not broken by a few moves. The probe for drift covers it. */
const TOLERANCE_MAX = 2;
/**
 * The initial placements are as bad as random ones if this many have a breach, and their mean reaches this
 * share of the random one. Schedulers balance hosts, so random placements can have twice as many breaches.
 */
const INITIAL_EVIDENCE = { placements: 3, share: 0.5, standardErrors: 2 };

export interface Move {
  readonly instance: number;
  readonly host: number;
}

/** The placements in which one failure of a class breaks a group. */
export interface WorstPlacements {
  /** One source of that class, and the moves after which it breaks the group. */
  readonly failure: HostFailure;
  readonly moves: readonly Move[];
  /** The instances that can move. */
  readonly instances: readonly number[];
  /** The number of sources that break the group, as a mean if those instances are on random hosts. */
  readonly expected: number;
  /** The most that do so in one placement, and the fewest that do so in an initial one. */
  readonly most: number;
  readonly already: number;
  /** Whether a member is lost through its disk, or another part that does not move with it. */
  readonly isCrossed: boolean;
  /** Whether no rule hinders the moves, so that load balancing makes them as readily as any others. */
  readonly isFree: boolean;
  /** The classes of the failures that take down hosts of these instances, and so may move them. */
  readonly movedBy: readonly number[];
  /** Whether so many initial placements have such a source that any run samples its harm. */
  readonly isCommon: boolean;
  /** The number of sources in the class. */
  readonly places: number;
}

/** A member of a group, and the instance beneath it that can move, or -1. */
interface Member {
  readonly instance: number;
  /** The sources that take the member down on any host. */
  readonly fixed: ReadonlySet<number>;
}

/** The members of a group, with the instances that can move within one cluster. */
interface Layer {
  readonly members: readonly Member[];
  readonly tolerance: number;
  readonly hostsOf: ReadonlyMap<number, ReadonlySet<number>>;
  readonly rules: readonly PlacementRule[];
}

/** An instance that takes `members` members with it if it is on a host of a failure, which has `chance`. */
interface Candidate {
  readonly instance: number;
  readonly members: number;
  readonly chance: number;
}

/** The way in which one failure can come to break a group. */
interface Breach {
  readonly failure: HostFailure;
  readonly chosen: readonly number[];
  readonly chance: number;
  readonly isCrossed: boolean;
}

export class WorstPlacementFinder {
  private readonly placed: PlacedGroups;
  private readonly failures: HostFailures;
  private readonly moves: LastingMoves;
  private readonly initial: InitialBreaches;

  constructor(placed: PlacedGroups, failures: HostFailures) {
    this.placed = placed;
    this.failures = failures;
    this.moves = new LastingMoves(placed.simulation.context, failures);
    this.initial = new InitialBreaches(
      placed.simulation.context.model,
      placed.groups.filter(isExamined).map(({ requirement }) => requirement.dependency),
    );
  }

  /** Both a pod and the VM of its node can move. Each cluster is examined while the others stand still. */
  of(group: PlacedGroup): WorstPlacements[] {
    const { model, parts, state } = this.placed.simulation.context;
    if (!isExamined(group)) return [];
    const movable = group.requirement.members.map((member) =>
      this.placed
        .supportOf(member)
        .map((node) => node - parts.firstInstance)
        .filter((instance) => model.instances[instance] !== undefined && this.moves.canMove(instance)),
    );
    return [...new Set(movable.flat().map((instance) => state.clusterOf(instance)))].flatMap((cluster) => {
      const carriers = movable.map((all) => all.find((each) => state.clusterOf(each) === cluster) ?? NONE);
      const layer = this.layerOf(group, carriers);
      const byClass = this.failures.of(cluster);
      const movedBy = byClass.map(([{ sourceClass }]) => sourceClass);
      return byClass.flatMap((alike) => {
        const worst = this.ofClass(group, layer, alike);
        return worst === undefined ? [] : { ...worst, movedBy };
      });
    });
  }

  private layerOf({ requirement: { members, tolerance } }: PlacedGroup, carriers: readonly number[]): Layer {
    const instances = [...new Set(carriers)].filter((instance) => instance !== NONE);
    return {
      members: carriers.map((instance, i) => ({
        instance,
        fixed: new Set(this.placed.sourcesTakingDown(members[i], instance)),
      })),
      tolerance,
      hostsOf: new Map(instances.map((instance) => [instance, this.moves.hostsOf(instance)])),
      rules: [...new Set(instances.flatMap((instance) => this.moves.rulesOf(instance)))],
    };
  }

  private ofClass(
    group: PlacedGroup,
    layer: Layer,
    alike: readonly HostFailure[],
  ): Omit<WorstPlacements, "movedBy"> | undefined {
    const { members, tolerance, rules } = layer;
    const { hosts, clusters } = this.placed.simulation.context.model;
    // No move changes the effect of a failure that takes down all hosts of the cluster.
    const partial = alike.filter(
      (failure) => new Set(failure.hosts).size < clusters[hosts[failure.hosts[0]].cluster].hosts.length,
    );
    const breaches = partial.flatMap((failure) => this.breachBy(failure, layer) ?? []);
    if (breaches.length === 0) return undefined;
    const initial = this.initial.countsOf(
      group.requirement.dependency,
      alike.map(({ source }) => source),
    );
    const already = Math.min(...initial);
    const isCrossed = breaches.some((breach) => breach.isCrossed);
    // A crossed member depends on two places: that of its host, and that of its disk.
    const exposures = (isCrossed ? 2 : 1) * members.length;
    const most = Math.min(breaches.length, Math.floor(exposures / (tolerance + 1)) - already);
    const expected = Math.min(
      most,
      sumBy(breaches, ({ chance }) => chance),
    );
    if (most <= 0 || (!isCrossed && areLikeRandom(initial, expected))) return undefined;
    const [first] = breaches.toSorted((a, b) => b.chance - a.chance);
    return {
      failure: first.failure,
      moves: this.movesFor(first, layer),
      instances: [...layer.hostsOf.keys()],
      expected,
      most,
      already,
      isCrossed,
      isFree: !isCrossed && rules.every((rule) => mostOnHosts(rule, first.failure.hosts) > tolerance),
      isCommon:
        initial.filter((count) => count > already).length >= COMMON_PLACEMENT_PROBABILITY * initial.length,
      places: alike.length,
    };
  }

  /** Returns undefined if the rules or the capacity keep `failure` from breaking the group. */
  private breachBy(failure: HostFailure, layer: Layer): Breach | undefined {
    const { source, hosts } = failure;
    const spared = layer.members.filter(({ fixed }) => !fixed.has(source));
    const needed = layer.tolerance + 1 - (layer.members.length - spared.length);
    const candidates = groupByKey(spared, ({ instance }) => instance)
      .map(([instance, carried]): Candidate => {
        const allowed = layer.hostsOf.get(instance);
        const chance = allowed?.size ? hosts.filter((host) => allowed.has(host)).length / allowed.size : 0;
        return { instance, members: carried.length, chance };
      })
      .filter(({ chance }) => chance > 0)
      .sort((a, b) => b.members - a.members);
    const chosen: number[] = [];
    let lost = 0;
    for (const { instance, members } of candidates) {
      if (lost >= needed || !this.mayGather([...chosen, instance], hosts, layer)) continue;
      chosen.push(instance);
      lost += members;
    }
    if (needed <= 0 || lost < needed) return undefined;
    const isCrossed = layer.members.some(({ instance, fixed }) => instance !== NONE && fixed.has(source));
    return { failure, chosen, chance: chanceOfLosing(needed, candidates), isCrossed };
  }

  /** Returns whether `instances` can all stay on `hosts`, if all others that can leave those hosts do. */
  private mayGather(instances: readonly number[], hosts: readonly number[], { rules }: Layer): boolean {
    const { model, state } = this.placed.simulation.context;
    const breaks = (rule: PlacementRule): boolean =>
      this.moves.isKept(rule) &&
      instances.filter((instance) => this.moves.rulesOf(instance).includes(rule)).length >
        mostOnHosts(rule, hosts);
    const groups = instances.map((instance) => state.groupOf(instance));
    return (
      !rules.some(breaks) &&
      sumBy(groups, ({ reservedMemory }) => reservedMemory) <=
        sumBy(hosts, (host) => model.hosts[host].memory) &&
      sumBy(groups, ({ reservedCpu }) => reservedCpu) <= sumBy(hosts, (host) => model.hosts[host].cores)
    );
  }

  /** Moves the chosen instances to hosts of the failure. The others on those hosts take their places. */
  private movesFor({ failure, chosen }: Breach, { hostsOf }: Layer): Move[] {
    const { hostOf } = this.placed.simulation.context.state;
    const isHit = (instance: number): boolean => failure.hosts.includes(hostOf[instance]);
    const leaving = [...hostsOf.keys()].filter((instance) => isHit(instance) && !chosen.includes(instance));
    const taken = chosen.filter(isHit).map((instance) => hostOf[instance]);
    return chosen
      .filter((instance) => !isHit(instance))
      .flatMap((instance, i) => {
        const allowed = failure.hosts.filter((host) => hostsOf.get(instance)?.has(host));
        const host = allowed.find((each) => !taken.includes(each)) ?? allowed[0];
        taken.push(host);
        const mayLeave = hostsOf.get(leaving[i])?.has(hostOf[instance]);
        return [{ instance, host }, ...(mayLeave ? [{ instance: leaving[i], host: hostOf[instance] }] : [])];
      });
  }
}

function isExamined({ requirement: { isDirect, tolerance } }: PlacedGroup): boolean {
  return isDirect && tolerance > 0 && tolerance <= TOLERANCE_MAX;
}

/** `counts` has the breaches of each initial placement, and `expected` is the mean of random ones. */
function areLikeRandom(counts: readonly number[], expected: number): boolean {
  const moments = momentsOf(counts);
  const error = Math.sqrt(variance(moments) / counts.length);
  return (
    counts.filter((count) => count > 0).length >= INITIAL_EVIDENCE.placements &&
    moments.mean + INITIAL_EVIDENCE.standardErrors * error >= INITIAL_EVIDENCE.share * expected
  );
}

/** Returns the chance that the `candidates` on the hosts of a failure carry at least `needed` members. */
function chanceOfLosing(needed: number, candidates: readonly Candidate[]): number {
  const chances = new Float64Array(needed + 1);
  chances[0] = 1;
  for (const { members, chance } of candidates)
    for (let lost = needed - 1; lost >= 0; lost--) {
      chances[Math.min(needed, lost + members)] += chances[lost] * chance;
      chances[lost] *= 1 - chance;
    }
  return chances[needed];
}
