/** How many replications a run begins with. */
import { legacyGoal } from "../compat/api/run-defaults.ts";
import { recordedModel } from "../metrics/accumulators/record.ts";
import type { Model } from "../model/model.ts";
import { HALVES } from "../statistics/uncertainty/worlds.ts";
import { HISTORIES } from "./default-replications.ts";
import type { Simulated } from "./method.ts";
import type { RunOptions } from "./options.ts";
import { planReplications, REPLICATIONS_MIN } from "./pilot.ts";
import { KNOWN_WELL, type Plan, type PrecisionGoal } from "./precision.ts";

type PlanOptions = Omit<RunOptions, "workers" | "folder" | "migrations" | "version">;

/** How many replications to run, found by a pilot if need be; undefined when it was stopped before that was known. */
export async function planOf(
  simulated: Simulated,
  model: Model,
  options: PlanOptions,
): Promise<Plan | undefined> {
  const { seed, confidence, batchSize, signal, onProgress } = options;
  const goal = goalOf(simulated, options);
  if (typeof goal === "number") return { replications: goal, pilotReplications: 0, services: [] };
  if (model.unknowns !== undefined) return throughAllWorlds(goal, model);
  const started = performance.now();
  return planReplications(simulated.runner, recordedModel(model), seed, legacyGoal(goal, model), confidence, {
    pilot: simulated.pilot,
    batchSize,
    signal,
    onProgress: (done, of) =>
      onProgress?.({ phase: "pilot", done, of, elapsed: (performance.now() - started) / 1000 }),
  });
}

/** A number of replications, or what decides it: at most so many as the events allow. */
function goalOf(
  { events: ofEach }: Simulated,
  { replications: goal = KNOWN_WELL }: PlanOptions,
): number | PrecisionGoal {
  if (typeof goal === "number" || goal.events === undefined) return goal;
  if (ofEach === undefined) return HISTORIES;
  const most = Math.max(REPLICATIONS_MIN, Math.ceil(goal.events / ofEach));
  return { ...goal, maximum: Math.min(goal.maximum, most) };
}

/** All worlds are played equally often: once at least, whatever that takes, unless a person has set a limit. That is the pilot too. */
function throughAllWorlds(goal: PrecisionGoal, { services }: Model): Plan {
  const maximum =
    goal.events === undefined ? goal.maximum : HALVES * Math.max(1, Math.floor(goal.maximum / HALVES));
  return {
    goal: { ...goal, maximum },
    replications: Math.min(HALVES, maximum),
    pilotReplications: 0,
    step: HALVES,
    services: services.map(({ name }) => ({ service: name, precision: goal.precision })),
  };
}
