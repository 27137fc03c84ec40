/**
 * Loads one design of a stored sweep for a replay. A sweep stores no outages, so the replay simulates them
 * again.
 */

import type { BranchPlan } from "../../engine/rare-events/branching/branch-plan.ts";
import { readEarlierResult } from "../../runner/checkpoints/request.ts";
import { chooseSampling } from "../../runner/method.ts";
import type { Progress } from "../../runner/pool/progress.ts";
import { ReplicationPool } from "../../runner/pool/replication-pool.ts";
import { describeScenarioForRun } from "../../runner/stored/scenario.ts";
import { verifiedResultFilePath } from "../../storage/folder/checksums.ts";
import { runSubfolders } from "../../storage/folder/runs.ts";
import { commandOfStoredResult } from "../../storage/folder/stored-command.ts";
import { engineMismatchNotice } from "../../storage/provenance.ts";
import { readJson } from "../../storage/read-json.ts";
import { RUN_MANIFEST_FILE } from "../../storage/run-folder.ts";
import { quoteForShell } from "../../text/shell-word.ts";
import { UsageError } from "../../usage-error.ts";
import { compileStoredDesign } from "../sweep/designs/stored-design.ts";
import { SWEEP_MANIFEST_SCHEMA } from "../sweep/output/manifest.ts";
import { shortestDistinctPathNames } from "../sweep/parameters/names.ts";
import { yamlValueText } from "../sweep/parameters/parse-parameters.ts";
import { SCENARIO_PARAMETER_NAME } from "../sweep/parameters/scenarios.ts";
import type { ReplaySource } from "./source.ts";

interface DesignChoice {
  readonly design?: number;
  readonly seed?: string;
  readonly variant?: string;
}

/**
 * Returns the replay source for the chosen design of the sweep in `folder`. Throws a UsageError unless the
 * folder holds a finished sweep with that design.
 */
export function replaySourceOfDesign(
  folder: string,
  { design: number, seed, variant }: DesignChoice,
): ReplaySource {
  if (commandOfStoredResult(folder) !== "sweep")
    throw new UsageError(`${folder} is not the results folder of a sweep; omit --design`);
  runSubfolders(folder);
  const request = readEarlierResult(folder)?.request;
  const run = request && readJson(verifiedResultFilePath(folder, RUN_MANIFEST_FILE), SWEEP_MANIFEST_SCHEMA);
  if (request === undefined || run?.designs === undefined)
    throw new UsageError(
      `${folder} does not list the designs of a sweep, as those before 0.7.0 do not; repeat the sweep, for example with quorate resume ${quoteForShell(folder)}`,
    );
  const design = run.designs[number ?? -1];
  if (number === undefined || design === undefined)
    throw new UsageError(
      `${folder} contains a sweep; choose one of its designs with --design, from 0 to ${run.designs.length - 1}`,
    );
  if (variant !== undefined) throw new UsageError("--design already determines the variant; omit --variant");
  if (seed !== undefined && seed !== run.seed)
    throw new UsageError(`${folder} was swept with seed ${run.seed}; omit --seed`);
  const { stored, resolved, model } = compileStoredDesign(folder, request, design);
  const names = shortestDistinctPathNames(Object.keys(design.changes));
  const values = [
    ...(request.scenarios.length > 1 ? [`${SCENARIO_PARAMETER_NAME}=${stored.name}`] : []),
    ...Object.values(design.changes).map((value, i) => `${names[i]}=${yamlValueText(value)}`),
  ];
  return {
    scenario: describeScenarioForRun(resolved, model, stored.file),
    model: { ...model, title: `Design ${number} (${values.join(", ") || "baseline"})` },
    seed: run.seed,
    replications: design.replications || run.replications.per_point,
    run: undefined,
    design: { number, method: request.method, engineNotice: engineMismatchNotice(run) },
  };
}

/** Tunes importance sampling for one service of a design. Returns undefined if plain Monte Carlo suffices. */
export async function tuneSamplingForDesign(
  { model, seed, design }: ReplaySource,
  service: string,
  workers: number,
  onProgress: (progress: Progress) => void,
): Promise<BranchPlan | undefined> {
  await using pool = new ReplicationPool({ workers }, 1);
  const focus = [model.services.findIndex(({ name }) => name === service)];
  // Passing an empty `probed` skips the search for lasting effects, which are harms that outlast a repair.
  // That search only widens confidence intervals, which a replay does not report.
  const options = { method: design?.method, seed, focus, probed: [], onProgress };
  return (await chooseSampling([pool.runner(model)], [model], options))?.[0].runner.plan;
}
