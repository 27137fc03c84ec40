/** Simulates a study: a list of designs, a rule for sharing plans, and a stopping rule. */
import {
  type Evaluation,
  type EvaluationControls,
  forEachDesign,
  type NextStage,
  plannedStagesOf,
  type Stage,
  simulateUntilRuleStops,
} from "./evaluation.ts";

export interface Study<Run extends Evaluation, Outcome> {
  /** The numbers of the designs, in groups that stop together. A finished group keeps only its outcome. */
  readonly groups: readonly (readonly number[])[];
  /** Prepares a design by the study's rule for sharing plans. Resolves to undefined if it is interrupted. */
  readonly evaluationOf: (design: number) => Promise<Run | undefined>;
  readonly stoppingRule: StoppingRule<Run>;
  readonly finish: (group: DesignGroup<Run>) => Promise<Outcome>;
  /** Receives the `count` of further replications of a design, whose stage ends at `planned`. */
  readonly onBatch?: (design: number, count: number, planned: number, evaluation: Evaluation) => void;
}

export type StoppingRule<Run extends Evaluation> = (group: DesignGroup<Run>) => NextStage;

/** Some designs that stop together. A design is prepared only once the stopping rule opens it. */
export class DesignGroup<Run extends Evaluation> {
  readonly designs: readonly number[];
  /** The evaluations of the designs that have been opened. */
  readonly evaluations = new Map<number, Run>();
  readonly #evaluationOf: Study<Run, unknown>["evaluationOf"];

  constructor(designs: readonly number[], evaluationOf: Study<Run, unknown>["evaluationOf"]) {
    this.designs = designs;
    this.#evaluationOf = evaluationOf;
  }

  async open(design: number): Promise<Run | undefined> {
    const evaluation = this.evaluations.get(design) ?? (await this.#evaluationOf(design));
    if (evaluation !== undefined) this.evaluations.set(design, evaluation);
    return evaluation;
  }
}

/** Returns the outcome of each group that has started. The first starts even after an interruption. */
export function simulateStudy<Run extends Evaluation, Outcome>(
  study: Study<Run, Outcome>,
  controls: Omit<EvaluationControls, "onBatch">,
): Promise<Outcome[]> {
  return forEachDesign(study.groups, controls, async (designs) => {
    const group = new DesignGroup(designs, study.evaluationOf);
    const nextOfRule = study.stoppingRule(group);
    let stage: Stage = new Map();
    const next = async (): Promise<Stage> => {
      stage = await nextOfRule();
      return stage;
    };
    const onBatch = (count: number, evaluation: Evaluation): void => {
      const design = designs.find((each) => group.evaluations.get(each) === evaluation) as number;
      study.onBatch?.(design, count, stage.get(evaluation) ?? 0, evaluation);
    };
    await simulateUntilRuleStops(next, { ...controls, onBatch });
    return study.finish(group);
  });
}

/**
 * The stopping rule under which all designs of a group get the largest size that any of them plans.
 * `earlierOf` returns the replications that a design has in the result that is being resumed.
 */
export function toPlannedSize<Run extends Evaluation>(
  confidence: number,
  earlierOf: (design: number) => number | undefined,
): StoppingRule<Run> {
  return (group) => {
    let next: NextStage | undefined;
    return async () => {
      if (next === undefined) {
        for (const design of group.designs) await group.open(design);
        const earlier = Math.max(...group.designs.map((design) => earlierOf(design) ?? 0));
        next = plannedStagesOf([...group.evaluations.values()], confidence, earlier);
      }
      return next();
    };
  };
}
