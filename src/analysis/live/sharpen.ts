/** The answer of `quorate run`, told while it sharpens: the same histories, stages and intervals, without tables. */
import type { ReplicationRunner } from "../../../workers/task.ts";
import { ExperimentRecord, recordedModel } from "../../metrics/accumulators/record.ts";
import {
  unavailabilitiesByLuck,
  unavailabilitiesOf,
} from "../../metrics/definitions/service/unavailability.ts";
import type { Model } from "../../model/model.ts";
import { doubtOf } from "../../model/unknowns.ts";
import { simulatedBy } from "../../runner/method.ts";
import { replanned } from "../../runner/pilot.ts";
import { planOf } from "../../runner/plan.ts";
import { replicate } from "../../runner/pool/replicate.ts";
import type { Interval } from "../../statistics/interval.ts";

export interface Answer {
  /** By service: the share of the time in which it is down, at 95 % confidence. */
  readonly unavailabilities: readonly Interval[];
  readonly replications: number;
  readonly isFinal: boolean;
}

const CONFIDENCE = 0.95;

/** Intervals from fewer histories promise too much; one with branches tells what thousands of plain ones do. */
const LEAST = { forced: 5, plain: 20 };

/** Tells ever better answers, and the final one last. Rejects as the runner does. */
export async function sharpen(
  runner: ReplicationRunner,
  model: Model,
  seed: string,
  tell: (answer: Answer) => void,
): Promise<void> {
  const [simulated] = (await simulatedBy([runner], [model], { seed })) ?? [];
  const least = simulated.runner.plan === undefined ? LEAST.plain : LEAST.forced;
  const record = new ExperimentRecord(recordedModel(model), doubtOf(seed, model));
  const answer = (isFinal: boolean): Answer => ({
    unavailabilities: unavailabilitiesOf(record, CONFIDENCE),
    replications: record.replications,
    isFinal,
  });
  let plan = await planOf(simulated, model, { seed, confidence: CONFIDENCE });
  while (plan !== undefined && record.replications < plan.replications) {
    const first = record.replications;
    await replicate(simulated.runner, { seed, first, count: plan.replications - first }, ({ batches }) => {
      record.add(batches);
      if (record.replications >= least) tell(answer(false));
    });
    plan = replanned(plan, unavailabilitiesByLuck(record, CONFIDENCE));
  }
  tell(answer(true));
}
