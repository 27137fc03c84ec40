/** Derives the sequences in which a rare, long repair keeps a crew from the members of a group. */
import { mean } from "../../../kernel/distributions.ts";
import type { Model } from "../../../model/model.ts";
import { exp } from "../../../statistics/numerics/elementary.ts";
import { sumBy } from "../../../statistics/sum.ts";
import { type CongestedCrew, congestedCrewsOf } from "../branching/sectors/crew-waits.ts";
import type { PlacedGroup, PlacedGroups } from "./placed-groups.ts";
import type { GroupSequence, StepBuilder } from "./sequence-steps.ts";
import type { TimedSources } from "./timed-sources.ts";

export class ResponderWaitFinder {
  private readonly model: Model;
  private readonly placed: PlacedGroups;
  private readonly timed: TimedSources;
  private readonly builder: StepBuilder;
  private readonly crews: readonly CongestedCrew[];

  constructor(model: Model, placed: PlacedGroups, timed: TimedSources, builder: StepBuilder) {
    this.model = model;
    this.placed = placed;
    this.timed = timed;
    this.builder = builder;
    this.crews = congestedCrewsOf(model);
  }

  /** To be cautious, a group that loses too many members meanwhile is down for all of the long repair. */
  sequencesOf({ name, victims, requirement }: PlacedGroup): GroupSequence[] {
    const { horizon, warmUp, causes, processes } = this.model;
    return this.crews.flatMap(({ queue, blocks }) => {
      const waiting = queue.flatMap((source) => (victims.has(source) && this.timed.of(source)) || []);
      const lossRate = sumBy(waiting, ({ rate }) => rate);
      return blocks.flatMap(({ work, seconds, chance }): GroupSequence[] => {
        const failure = this.timed.of(work.source);
        if (failure === undefined || lossRate === 0) return [];
        const { share = 1 } = work;
        const lasts = Math.min(seconds, horizon);
        const harmful = share * chance * chanceOfMoreThan(requirement.tolerance, lossRate * lasts);
        const level = this.placed.levels[work.source];
        this.builder.clear();
        const step = this.builder.stepOf(
          failure.sourceClass,
          level,
          harmful * (horizon - warmUp),
          work.rate / share,
        );
        // A branch draws half of its repairs in proportion to their length.
        const aim = share < 1 ? (1 + work.takes / mean(processes[work.source].repair)) / 2 : 1;
        return [
          {
            kind: "responder-wait",
            group: name,
            cause: causes[failure.cause],
            shownBy: [...new Set(waiting.map(({ cause }) => cause))],
            length: requirement.tolerance + 2,
            steps: [{ ...step, aim }],
            classes: [failure.sourceClass],
            downtime: step.failures * lasts,
          },
        ];
      });
    });
  }
}

/** Returns the chance that a Poisson count with the mean `expected` exceeds `count`. */
function chanceOfMoreThan(count: number, expected: number): number {
  let term = exp(-expected);
  let atMost = term;
  for (let k = 1; k <= count; k++) {
    term *= expected / k;
    atMost += term;
  }
  // For a small mean, the next term is accurate where the complement is lost to rounding.
  return Math.max(1 - atMost > 1e-9 ? 1 - atMost : 0, (term * expected) / (count + 1));
}
