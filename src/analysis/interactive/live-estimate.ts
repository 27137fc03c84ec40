/** Evaluates a scenario as `quorate run` does, but reports intermediate results and writes no tables. */

import type { ReplicationRunner } from "../../../workers/task.ts";
import {
  prescanOutagesOfStructure,
  scaleOutagesToModelRates,
} from "../../engine/rare-events/evidence/outage-prescan.ts";
import { estimateRun } from "../../metrics/estimates/estimate.ts";
import type { Result } from "../../metrics/estimates/result.ts";
import { hasRandomFaults } from "../../model/injection/without-random-faults.ts";
import type { Model } from "../../model/model.ts";
import { Evaluation, plannedStagesOf, simulateUntilRuleStops } from "../../runner/evaluation/evaluation.ts";
import { manifestOfEvaluation, runAccumulatorFor } from "../../runner/evaluation/run-result.ts";
import { chooseSampling, type SamplingSetup } from "../../runner/method.ts";
import type { RunnerOptions } from "../../runner/options.ts";
import { withFileRunDefaults } from "../../runner/run-defaults.ts";
import { initialRunSize } from "../../runner/sizing/initial-size.ts";
import type { RunScenario } from "../../runner/stored/described-scenario.ts";
import type { ResolvedScenario } from "../../scenario/load/load.ts";

const CONFIDENCE = 0.95;

/**
 * The minimum number of replications before a result is reported, because intervals from fewer are
 * overconfident. `forced` applies with importance sampling, where each replication sees many more outages,
 * and `plain` applies without it.
 */
const REPORTED_REPLICATIONS_MIN = { forced: 5, plain: 20 };
/** A result takes long to compute, so the next one waits until there are this many times the replications. */
const REPORT_GROWTH = 2;

/** Nothing shows the timing of such a run. */
const NO_TIMING: Result["run"]["timing"] = {
  workers: 0,
  wall_s: 0,
  pilot_s: 0,
  events: 0,
  events_per_s: 0,
  simulated_years: 0,
};

/**
 * Calls `onResult` with increasingly precise results, and returns the final one. Rejects if `runner` fails to
 * simulate a replication.
 */
export async function refineLiveResult(
  runner: ReplicationRunner,
  design: { readonly scenario: RunScenario; readonly model: Model; readonly resolved: ResolvedScenario },
  seed: string,
  onResult: (result: Result) => void,
): Promise<Result> {
  const { model } = design;
  const options = {
    seed,
    confidence: CONFIDENCE,
    version: "",
    workers: runner.workers,
    ...withFileRunDefaults({}, [design]),
  };
  const sampling = await samplingOf(runner, model, options);
  const runSize = await initialRunSize(sampling, model, options);
  const evaluation = new Evaluation(sampling, runAccumulatorFor(model, sampling, seed), seed, runSize);
  const result = (): Result => {
    const estimates = estimateRun(evaluation.accumulator, CONFIDENCE);
    const circumstances = { compared: [], tables: {}, timing: NO_TIMING };
    return { run: manifestOfEvaluation(evaluation, design, options, estimates, circumstances), ...estimates };
  };
  let next = REPORTED_REPLICATIONS_MIN[sampling.runner.plan === undefined ? "plain" : "forced"];
  const onBatch = (): void => {
    const { replications, runSize: planned } = evaluation;
    // The warnings of a complete stage need the decision on whether to extend it.
    if (replications < next || replications === planned?.replications) return;
    next = REPORT_GROWTH * replications;
    onResult(result());
  };
  await simulateUntilRuleStops(plannedStagesOf([evaluation], options.confidence), { ...options, onBatch });
  return result();
}

async function samplingOf(
  runner: ReplicationRunner,
  model: Model,
  options: Pick<RunnerOptions, "seed" | "method">,
): Promise<SamplingSetup> {
  const [sampling] = (await chooseSampling([runner], [model], options)) ?? [];
  if (sampling.runner.plan !== undefined) return sampling;
  const outages = hasRandomFaults(model) ? prescanOutagesOfStructure(model) : [];
  return { ...sampling, prescanned: scaleOutagesToModelRates(model, outages) };
}
