/**
 * Derives the likeliest sequences of overlapping failures that break a redundant group, and bounds all others
 * together. To be cautious, it assumes that a member stays down until the repair, unless a
 * rebuild is guaranteed to replace it.
 */
import { entryIn } from "../../../kernel/entry-in.ts";
import { NONE } from "../../../kernel/none.ts";
import type { Model } from "../../../model/model.ts";
import type { ReplicatedDataSets } from "../../../model/structure/data-sets.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { relevanceOf, rolesOfMembers, SUPPORTING } from "../branching/relevance/levels.ts";
import type { Requirement } from "../branching/relevance/requirements.ts";
import {
  chanceOfBreaking,
  chanceOfBreakingDespiteRebuilds,
  type Threat,
  unavailabilityOf,
} from "./overlap-chance.ts";
import type { PlacedGroup, PlacedGroups } from "./placed-groups.ts";
import { type RebuildGuarantee, rebuildGuaranteeOf } from "./rebuild-guarantees.ts";
import { meanBackfillOf } from "./repair-times.ts";
import {
  type GroupSequence,
  type SequenceStep,
  type StepBuilder,
  samplingKeyOf,
  scaledSequence,
} from "./sequence-steps.ts";
import type { TimedSource, TimedSources } from "./timed-sources.ts";

/**
 * A sequence has at most `length` failures, and begins with one of the group's `classes` least available
 * classes. It is among the likeliest if it has more than `share` of the downtime of the group's sequences.
 */
const LIKELIEST_SEQUENCES = { length: 6, classes: 6, share: 0.02 };

interface Overlap extends GroupSequence {
  /** The sum of the repair rates of all its failures, per second. */
  readonly repairRate: number;
}

/** A way to take down one member of an outer group, by breaking `group` with the failures in `byClass`. */
interface MemberLoss {
  readonly group: PlacedGroup;
  readonly byClass: readonly Threat[][];
  readonly downtime: number;
}

export class OverlapFinder {
  private readonly model: Model;
  private readonly timed: TimedSources;
  private readonly builder: StepBuilder;
  private readonly groups: ReadonlyMap<Requirement, PlacedGroup>;
  private readonly losses = new Map<Requirement, MemberLoss>();
  private readonly guarantees: ReadonlyMap<Requirement, RebuildGuarantee | undefined>;
  private readonly sets: ReplicatedDataSets;
  private readonly levels: Int32Array;
  /** For each source, the number of small groups that it weakens. Their members then share the branches. */
  private readonly groupsHit: Int32Array;

  constructor(model: Model, placed: PlacedGroups, timed: TimedSources, builder: StepBuilder) {
    const { groups, levels } = placed;
    this.model = model;
    this.timed = timed;
    this.builder = builder;
    this.groups = new Map(groups.map((group) => [group.requirement, group]));
    this.guarantees = new Map(
      groups.map((group) => [group.requirement, rebuildGuaranteeOf(model, placed, timed, group)]),
    );
    this.sets = placed.sets;
    this.levels = levels;
    this.groupsHit = new Int32Array(levels.length);
    for (const { victims, requirement } of groups)
      if (requirement.isSmall) for (const source of victims.keys()) this.groupsHit[source]++;
  }

  /** Returns the likeliest sequences that break `group`, and at most one for the rest of its overlaps. */
  sequencesOf(group: PlacedGroup): GroupSequence[] {
    const byClass = this.threatsTo(group);
    if (byClass.length === 0) return [this.throughInnerGroups(group) ?? []].flat();
    const listed = this.likeliestOf(group, byClass);
    const rest = this.downtimeOfAllOverlaps(group, byClass) - sumBy(listed, ({ downtime }) => downtime);
    if (!(rest > 0)) return listed;
    if (listed.length === 0) return [this.ofHigherOrder(group, byClass[0], rest)];
    const largest = listed.reduce((most, each) => (each.downtime > most.downtime ? each : most));
    return [...listed, { ...scaledSequence(largest, rest / largest.downtime), kind: "remainder" }];
  }

  /** Returns the time per replication for which any overlap of the threats breaks `group`. */
  private downtimeOfAllOverlaps(group: PlacedGroup, byClass: readonly Threat[][]): number {
    const { tolerance } = group.requirement;
    const guarantee = this.guarantees.get(group.requirement);
    const chance =
      guarantee === undefined
        ? chanceOfBreaking(byClass.flat(), tolerance)
        : chanceOfBreakingDespiteRebuilds(byClass.flat(), tolerance, guarantee);
    const stranded = Math.min(1, (tolerance + 1) * (group.shareOfEachHost ?? 1));
    return stranded * chance * (this.model.horizon - this.model.warmUp);
  }

  /** Describes the `downtime` of a group that no short sequence breaks, by the last of many `threats`. */
  private ofHigherOrder(group: PlacedGroup, threats: readonly Threat[], downtime: number): GroupSequence {
    const { name, requirement, rolesOfOwner, shareOfEachHost } = group;
    const [{ sourceClass, cause, victims }] = threats;
    const length = Math.ceil((requirement.tolerance + 1) / victims.length);
    const isCapacity = shareOfEachHost !== undefined;
    const failures = (downtime * (isCapacity ? 1 : length)) / this.timed.durationOf(sourceClass);
    const rate = sumBy(threats, (threat) => threat.rate);
    const level = relevanceOf(rolesOfMembers(requirement, rolesOfOwner, requirement.tolerance));
    this.builder.clear();
    for (let failure = 1; failure < length; failure++) this.builder.addFailure(sourceClass);
    const step = this.builder.stepOf(sourceClass, level, failures / rate, rate);
    return {
      kind: isCapacity ? "spare-capacity" : "sequence",
      group: name,
      cause: this.model.causes[cause],
      shownBy: [cause],
      length,
      // No relevance marks the failure that uses up the spare capacity, so no cell counts it.
      steps: [isCapacity ? { ...step, cell: NONE } : step],
      downtime,
      classes: [sourceClass],
    };
  }

  /** Returns the threats to `group` by class, starting with the least available class. */
  private threatsTo(group: PlacedGroup): Threat[][] {
    // A single point of failure needs no overlap, and is forced like any first failure.
    const threats = [...group.victims].flatMap(([source, victims]) => {
      const failure = this.timed.of(source);
      return failure === undefined || victims.length > Math.max(1, group.requirement.tolerance)
        ? []
        : { ...failure, victims, lasts: this.durationOf(failure, group) };
    });
    return groupByKey(threats, ({ sourceClass }) => sourceClass)
      .map(([sourceClass, alike]) => {
        const clustering = this.timed.clusteringOf(sourceClass, Math.max(2, group.requirement.tolerance + 1));
        return alike.map((threat) => ({ ...threat, rate: clustering * threat.rate }));
      })
      .sort((a, b) => unavailabilityOf(b) - unavailabilityOf(a));
  }

  /** A host of a striped datastore that returns late, or without its disks, must first copy its data. */
  private durationOf(
    { source, sourceClass }: TimedSource,
    { requirement: { dataSet } }: PlacedGroup,
  ): number {
    const lasts = this.timed.durationOf(sourceClass);
    if (dataSet === NONE || this.sets.isStriped[dataSet] === 0) return lasts;
    return lasts + meanBackfillOf(this.sets, dataSet, this.timed.processes[source], lasts);
  }

  /** Tries each class for the first failure with each class for the others, and keeps the likeliest. */
  private likeliestOf(group: PlacedGroup, byClass: readonly Threat[][]): GroupSequence[] {
    const leading = byClass.slice(0, LIKELIEST_SEQUENCES.classes);
    const tried = leading.flatMap((first) =>
      leading.flatMap((later) => this.follow(group, first, [later, ...byClass]) ?? []),
    );
    const distinct = groupByKey(tried.concat(this.throughInnerGroups(group) ?? []), samplingKeyOf).map(
      ([, [sequence]]) => sequence,
    );
    const total = sumBy(distinct, ({ downtime }) => downtime);
    return distinct.filter(({ downtime }) => downtime > LIKELIEST_SEQUENCES.share * total);
  }

  /** Breaks `outer` by its least available members, if any of those is lost through a group of its own. */
  private throughInnerGroups(outer: PlacedGroup): Overlap | undefined {
    const { requirement, rolesOfOwner } = outer;
    if (outer.inner.every(({ length }) => length === 0)) return undefined;
    const byDowntime = (a: MemberLoss, b: MemberLoss): number => b.downtime - a.downtime;
    const likeliest = outer.inner.map((_, member) => this.lossesOf(outer, member).sort(byDowntime)[0]);
    const chosen = [...new Set(likeliest)].sort(byDowntime).slice(0, requirement.tolerance + 1);
    if (chosen.length <= requirement.tolerance || chosen.some(({ downtime }) => downtime === 0))
      return undefined;
    if (chosen.every(({ group }) => group.requirement.tolerance === 0)) return undefined;
    const observed = this.model.horizon - this.model.warmUp;
    let sequence: Overlap | undefined;
    for (const [lost, { group, byClass }] of chosen.entries()) {
      const roles = group.rolesOfOwner | rolesOfMembers(requirement, rolesOfOwner, lost);
      sequence = this.follow({ ...group, rolesOfOwner: roles }, byClass[0], byClass, sequence);
      if (sequence === undefined) return undefined;
    }
    // The steps follow one order of the failures, but the downtime covers all orders.
    const downtime = chosen.reduce((seconds, loss) => (seconds * loss.downtime) / observed, observed);
    return sequence && { ...sequence, group: outer.name, downtime };
  }

  /** Returns the ways to lose one member of `outer`: by a single failure, or by any of its inner groups. */
  private lossesOf(outer: PlacedGroup, member: number): MemberLoss[] {
    const alone = {
      ...outer,
      rolesOfOwner: 0,
      requirement: { ...outer.requirement, tolerance: 0 },
      victims: new Map([...outer.victims].filter(([, victims]) => victims.includes(member))),
    };
    return [alone, ...outer.inner[member].flatMap((inner) => this.groups.get(inner) ?? [])].map((group) => {
      return entryIn(this.losses, group.requirement, () => this.lossThrough(group));
    });
  }

  private lossThrough(group: PlacedGroup): MemberLoss {
    const byClass = this.threatsTo(group);
    const sequence = byClass.length > 0 ? this.follow(group, byClass[0], byClass) : undefined;
    return { group, byClass, downtime: sequence?.downtime ?? 0 };
  }

  /**
   * Fails one of `initial`, and then further members, each by the first class in `byClass` that can. Returns
   * undefined if that does not break the group within `LIKELIEST_SEQUENCES.length` failures.
   * `earlier` continues the sequence that the previous call returned.
   */
  private follow(
    { name, requirement, rolesOfOwner, shareOfEachHost }: PlacedGroup,
    initial: readonly Threat[],
    byClass: readonly Threat[][],
    earlier?: Overlap,
  ): Overlap | undefined {
    const { model, builder } = this;
    const lost = new Set<number>();
    const isHarmful = ({ victims }: Threat): boolean => victims.some((victim) => !lost.has(victim));
    const first = initial[0].source;
    const steps: SequenceStep[] = [...(earlier?.steps ?? [])];
    const classes = [...(earlier?.classes ?? [])];
    const shownBy = [...(earlier?.shownBy ?? [])];
    /** The time per replication in which all failures so far overlap. */
    let seconds = earlier?.downtime ?? model.horizon - model.warmUp;
    let repairRate = earlier?.repairRate ?? 0;
    // While only hosts are lost that get rebuilt, the overlap ends with the first of their rebuilds.
    let guarantee = earlier === undefined ? this.guarantees.get(requirement) : undefined;
    let rebuildRate = 0;
    if (earlier === undefined) builder.clear();
    while (lost.size <= requirement.tolerance) {
      const threats =
        lost.size === 0 ? initial : byClass.find((alike) => alike.some(isHarmful))?.filter(isHarmful);
      if (threats === undefined || steps.length === LIKELIEST_SEQUENCES.length) return undefined;
      const [{ source, sourceClass, victims, cause, lasts }] = threats;
      const rate = sumBy(threats, (threat) => threat.rate);
      const before = shareOfEachHost === undefined ? this.levels[source] : builder.usualLevelOf(sourceClass);
      const level = Math.max(before, relevanceOf(rolesOfMembers(requirement, rolesOfOwner, lost.size)));
      const rivals = level > before ? Math.max(1, this.groupsHit[first]) : 1;
      const isLast = new Set([...lost, ...victims]).size > requirement.tolerance;
      repairRate += 1 / lasts;
      if (!threats.every((threat) => guarantee?.lacking.has(threat.source))) guarantee = undefined;
      rebuildRate += 1 / Math.min(lasts, guarantee?.lacking.get(source) ?? lasts);
      if (isLast && shareOfEachHost !== undefined) {
        // The last failure hits the host of the needed instance, which then waits for that host's repair.
        const share = Math.min(1, victims.length * shareOfEachHost);
        const ofInstance = share === 1 ? level : Math.max(level, SUPPORTING);
        steps.push(builder.stepOf(sourceClass, ofInstance, seconds, share * rate));
        seconds *= Math.min(1, share * rate * lasts);
      } else {
        steps.push(builder.stepOf(sourceClass, level, seconds, rate, rivals));
        seconds *= Math.min(1, rate / (guarantee === undefined ? repairRate : rebuildRate));
      }
      classes.push(sourceClass);
      shownBy.push(cause);
      builder.addFailure(sourceClass);
      for (const victim of victims) lost.add(victim);
    }
    return {
      kind: shareOfEachHost === undefined ? "sequence" : "spare-capacity",
      group: name,
      cause: model.causes[shownBy[0]],
      shownBy,
      length: steps.length,
      steps,
      downtime: seconds,
      repairRate,
      classes,
    };
  }
}
