/** Restores the inputs of a command from its stored request. */
import { join } from "node:path";
import type { RegressionGateRequest, StoredRequest } from "../../runner/checkpoints/request.ts";
import { parseScenario, type ResolvedScenario } from "../../scenario/index.ts";
import { SCENARIO_FILE } from "../../storage/run-folder.ts";
import { DEFAULT_GATE_DOWNTIME_TOLERANCE } from "../gate.ts";
import { type CompiledInputScenario, compileForRun, withMetricsOnly } from "../input/scenarios.ts";
import { type ResumableArguments, type RunArguments, specifiesRunSize } from "../options/run.ts";
import { printNote } from "../running/print-error.ts";

/** The options of `resume`. If `failOn` is absent, the original command's value applies. */
export type ResumeArguments = Omit<ResumableArguments, "failOn"> & Partial<ResumableArguments>;

/** The options and scenarios of a stored command, rebuilt so that `resume` can run it again. */
export interface RestoredCommand {
  readonly options: RunArguments;
  readonly parsed: readonly ResolvedScenario[];
  /**
   * Compiles the scenarios on demand. A sweep never calls this, because its base scenarios may be invalid as
   * long as its designs are valid.
   */
  readonly compiled: () => Promise<CompiledInputScenario[]>;
  readonly gate: RegressionGateRequest | undefined;
}

/**
 * Rebuilds the options and scenarios of the command that `request` records. If `given` has `--replications`
 * or `--precision`, that option replaces the stored run size.
 */
export function restoreCommand(
  folder: string,
  request: StoredRequest,
  given: ResumeArguments,
): RestoredCommand {
  const { seed, method, confidence, migrations, replications: size, scenarios } = request;
  const file = join(folder, SCENARIO_FILE);
  const parsed = scenarios.map(({ text, changes, name, files, variant }) =>
    parseScenario(text, file, { ...changes, name }, files, variant),
  );
  const compile = async (resolved: ResolvedScenario, i: number): Promise<CompiledInputScenario> =>
    withMetricsOnly(await compileForRun(file, resolved, scenarios[i].file), request.metrics_only);
  const asBefore =
    typeof size === "object"
      ? { precision: size.precision, maxReplications: size.maximum }
      : { replications: size };
  return {
    options: {
      ...given,
      ...(!specifiesRunSize(given) && asBefore),
      failOn: given.failOn ?? request.fail_on ?? "missed",
      seed,
      method,
      confidence,
      tables: migrations ? ["migrations"] : [],
      resumes: true,
    },
    parsed,
    compiled: () => Promise.all(parsed.map(compile)),
    gate: request.gate ?? unmarkedGate(request),
  };
}

/**
 * Recognizes a request for `compare --against` that release 0.4.0 stored as a plain comparison of one file,
 * under the names "before" and "after". Returns it as a gate request, or undefined for any other request.
 */
function unmarkedGate({
  quorate,
  scenarios: [before, after, third],
}: StoredRequest): RegressionGateRequest | undefined {
  const { file = SCENARIO_FILE, variant } = before;
  if (quorate !== "0.4.0" || before.name !== "before" || after?.name !== "after" || third) return undefined;
  if (after.file !== file || after.variant !== variant) return undefined;
  printNote("quorate 0.4.0 did not store the options of this gate, so the default tolerance applies.");
  return { file, against: "its earlier version", tolerate_s: DEFAULT_GATE_DOWNTIME_TOLERANCE };
}
