/**
 * Derives the sequences whose harm comes from one event. A run can miss that harm if the victims are random,
 * if it needs a rare placement, or if the event cannot be forced.
 */

import { entryIn } from "../../../kernel/entry-in.ts";
import { NONE } from "../../../kernel/none.ts";
import type { Model } from "../../../model/model.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { YEAR } from "../../../text/units.ts";
import { FailedBoots } from "./failed-boots.ts";
import { HostFailures } from "./host-failures.ts";
import { enoughToExceed } from "./member-losses.ts";
import type { OverlapFinder } from "./overlapping-failures.ts";
import { type PlacedGroup, type PlacedGroups, unplacedGroup } from "./placed-groups.ts";
import { remedyFor } from "./placement-remedy.ts";
import { type ChanceOfLoss, RandomVictimEvents } from "./random-victims.ts";
import { RarePlacementFinder } from "./rare-placements.ts";
import { type DrilledLoss, RestartDrills } from "./restart-drills.ts";
import {
  type GroupSequence,
  type StepBuilder,
  samplingKeyOf,
  scaledSequence,
  sumOfSequences,
} from "./sequence-steps.ts";
import type { TimedSource, TimedSources } from "./timed-sources.ts";
import { WorstPlacementFinder, type WorstPlacements } from "./worst-placements.ts";

/** An event whose cautious downtime is below this many seconds a year keeps it, without a drill. */
const DRILLED_DOWNTIME_MIN = 0.001;

export class SingleEventFinder {
  private readonly model: Model;
  private readonly placed: PlacedGroups;
  private readonly drills: RestartDrills;
  private readonly timed: TimedSources;
  private readonly builder: StepBuilder;
  private readonly randomVictims: RandomVictimEvents;
  private readonly rarePlacements: RarePlacementFinder;
  private readonly worstPlacements: WorstPlacementFinder;
  private readonly failedBoots: FailedBoots;
  private readonly overlaps: OverlapFinder;
  private readonly supplyLosses = new Map<PlacedGroup, GroupSequence[]>();

  constructor(
    model: Model,
    placed: PlacedGroups,
    timed: TimedSources,
    builder: StepBuilder,
    overlaps: OverlapFinder,
  ) {
    this.overlaps = overlaps;
    const hostFailures = new HostFailures(placed, timed);
    this.rarePlacements = new RarePlacementFinder(placed, hostFailures);
    this.worstPlacements = new WorstPlacementFinder(placed, hostFailures);
    this.failedBoots = new FailedBoots(placed);
    this.model = model;
    this.placed = placed;
    this.drills = new RestartDrills(placed);
    this.timed = timed;
    this.builder = builder;
    this.randomVictims = new RandomVictimEvents(model, placed);
  }

  /** Returns a group for each service, whose only member is lost with any of its single points of failure. */
  singlePoints(): PlacedGroup[] {
    const { simulation, sourcesTakingDown } = this.placed;
    return this.model.services.map(({ name }, service) => {
      const node = simulation.context.parts.firstService + service;
      const victims = new Map(sourcesTakingDown(node).map((source) => [source, [0]]));
      return { ...unplacedGroup(name, [node], 0), services: [service], victims };
    });
  }

  sequencesOf(group: PlacedGroup): GroupSequence[] {
    const missable = this.randomVictims.chancesOfLosing(group).filter(({ source, followsItsSource }) => {
      const failure = this.timed.of(source);
      return failure !== undefined && !(followsItsSource && this.timed.isForced(failure.sourceClass));
    });
    const sequences = [...missable, ...this.unforcedLosses(group)]
      .flatMap((loss) => this.sequenceOf(group, loss).map((each) => this.withLength(each, group, loss)))
      .concat(this.throughFailedBoots(group), this.throughPlacements(group));
    return groupByKey(
      sequences.filter(({ downtime }) => downtime > 0),
      samplingKeyOf,
    ).map(([, alike]) => alike.reduce((all, each) => sumOfSequences(all, each, this.model.horizon)));
  }

  /** Returns the sequence of a loss with its cautious downtime, or nothing if its source never fails. */
  private sequenceOf(group: PlacedGroup, loss: ChanceOfLoss): GroupSequence[] {
    const { horizon, warmUp, causes } = this.model;
    const { source, cause, chance, aim, length, lasts, processes } = loss;
    const failure = this.timed.of(source);
    if (failure === undefined || chance === 0) return [];
    const { sourceClass, rate } = failure;
    this.builder.clear();
    const step = this.builder.stepOf(
      sourceClass,
      this.placed.levels[source],
      chance * (horizon - warmUp),
      rate,
    );
    return [
      {
        kind: processes[0] === source && length === 1 ? "unforced-failure" : "random-victims",
        group: group.name,
        cause: causes[cause],
        shownBy: [failure.cause],
        length,
        steps: [{ ...step, aim }],
        classes: [sourceClass],
        downtime: step.failures * lasts,
      },
    ];
  }

  /** Gives each event of `sequence` the length of the outage that the failures of `loss` cause. */
  private withLength(sequence: GroupSequence, group: PlacedGroup, loss: DrilledLoss): GroupSequence {
    const { lasts } = loss;
    const { failures } = sequence.steps[sequence.steps.length - 1];
    const perYear = (YEAR * failures * lasts) / (this.model.horizon - this.model.warmUp);
    const length = perYear > DRILLED_DOWNTIME_MIN ? this.drills.outageLengthOf(group, loss) : lasts;
    return { ...sequence, downtime: failures * length };
  }

  private throughFailedBoots(group: PlacedGroup): GroupSequence[] {
    return this.failedBoots.chancesOfLosing(group).flatMap((loss) => {
      const { cut, chance, cause, length } = loss;
      if (chance === 0) return [];
      const sequences =
        typeof cut === "number"
          ? this.sequenceOf(group, { ...loss, source: cut, aim: 1 })
          : this.lossesOfSupply(cut).map(
              (each): GroupSequence => ({
                ...scaledSequence(each, chance),
                kind: "random-victims",
                group: group.name,
                cause: this.model.causes[cause],
                length,
              }),
            );
      return sequences.map((each) => this.withLength(each, group, loss));
    });
  }

  /** Where instances can move, the entry for the worst placement also covers a rare initial one. */
  private throughPlacements(group: PlacedGroup): GroupSequence[] {
    const worst = this.worstPlacements.of(group);
    const rare = this.rarePlacements
      .of(group)
      .filter(({ failure }) => !worst.some((each) => each.failure.sourceClass === failure.sourceClass));
    return [
      ...worst.filter(({ isCommon }) => !isCommon).map((each) => this.throughWorstPlacement(group, each)),
      ...rare.map(({ failure, probability }) =>
        this.withSharedLength(this.placementSequence(group, failure, probability), group),
      ),
    ];
  }

  private throughWorstPlacement(group: PlacedGroup, worst: WorstPlacements): GroupSequence {
    const { model } = this;
    const { failure, moves, expected, most, already, instances } = worst;
    const failures = failure.rate * (model.horizon - model.warmUp);
    const sequence: GroupSequence = {
      ...this.placementSequence(group, failure, expected),
      kind: "worst-placement",
      failuresPerPlacement: most * failures,
      sources: { failures, harmful: already },
      remedy: remedyFor(model, worst),
      ...(worst.isFree && { reachedBy: worst.movedBy }),
    };
    // A pod cannot migrate, and a common cause is no single process.
    const isPod = model.groups[model.instances[instances[0]].group].workload !== undefined;
    if (isPod || failure.source >= model.processes.length)
      return this.withSharedLength(sequence, group, isPod);
    const lasts = this.timed.durationOf(failure.sourceClass);
    return this.withLength(sequence, group, { processes: [failure.source], lasts, moves });
  }

  /** Describes the placements in which a mean of `sources` sources like `failure` break `group`. */
  private placementSequence({ name }: PlacedGroup, failure: TimedSource, sources: number): GroupSequence {
    const { horizon, warmUp, causes } = this.model;
    const { sourceClass, rate, cause } = failure;
    const failuresPerPlacement = rate * (horizon - warmUp);
    const failures = sources * failuresPerPlacement;
    return {
      kind: "unlucky-placement",
      group: name,
      cause: causes[cause],
      shownBy: [cause],
      length: 1,
      steps: [{ cell: NONE, failures, exposure: 0, mayBeBackground: false }],
      classes: [sourceClass],
      downtime: failures * this.timed.durationOf(sourceClass),
      failuresPerPlacement,
    };
  }

  /**
   * The drill fails one component of the class for each member, which has the effect of a shared one. With
   * `sparesPlaces`, it fails only one, and the hosts of further members: two lost racks could stop
   * Kubernetes.
   */
  private withSharedLength(sequence: GroupSequence, group: PlacedGroup, sparesPlaces = false): GroupSequence {
    const { model, timed } = this;
    const { victims, requirement } = group;
    const [sourceClass] = sequence.classes;
    const sources = [...victims.keys()].filter((source) => source < model.processes.length);
    const alike = sources.filter((source) => timed.of(source)?.sourceClass === sourceClass);
    const ofHosts = sparesPlaces ? sources.filter((source) => model.processes[source].owner === "host") : [];
    const choices = [...alike.slice(0, 1), ...ofHosts, ...alike.slice(1)];
    const processes = enoughToExceed(choices, victims, requirement.tolerance);
    const breaks = new Set(processes.flatMap((each) => victims.get(each) ?? [])).size > requirement.tolerance;
    return breaks
      ? this.withLength(sequence, group, { processes, lasts: timed.durationOf(sourceClass) })
      : sequence;
  }

  /** Returns all ways to lose a redundant supply of power, such as a generator that does not start. */
  private lossesOfSupply(supply: PlacedGroup): GroupSequence[] {
    return entryIn(this.supplyLosses, supply, () => {
      const cascades = this.randomVictims
        .chancesOfLosing(supply)
        .filter((loss) => loss.lasts > 0 && this.drills.interrupts(supply, loss))
        .flatMap((loss) => this.sequenceOf(supply, loss));
      return [...this.overlaps.sequencesOf(supply), ...cascades];
    });
  }

  /**
   * Returns the unforced failures that break `group` on their own. The probes measure a class with a single
   * member, but in a larger class they would seldom pick the member that matters.
   */
  private unforcedLosses({ victims, requirement }: PlacedGroup): ChanceOfLoss[] {
    return [...victims].flatMap(([source, lost]) => {
      const failure = this.timed.of(source);
      if (failure === undefined || lost.length <= requirement.tolerance) return [];
      const { sourceClass, cause } = failure;
      if (source >= this.model.processes.length || !this.timed.isUnforcedAmongSeveral(sourceClass)) return [];
      const lasts = this.timed.durationOf(sourceClass);
      return { source, cause, chance: 1, aim: 1, length: 1, lasts, processes: [source] };
    });
  }
}
