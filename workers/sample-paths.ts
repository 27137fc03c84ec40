/**
 * Finds and simulates a reproducible sample path, which is either a replication or one of its
 * importance-sampling branches. In every model passed to this module, the uncertain parameters already have
 * the values that the replication drew.
 */
import { type BranchPath, beginBranchReplay } from "../src/engine/rare-events/branching/branch-path.ts";
import type { BranchPlan } from "../src/engine/rare-events/branching/branch-plan.ts";
import { BranchingSimulation } from "../src/engine/rare-events/branching/branching-simulation.ts";
import { cellCount, cellsPerLevel } from "../src/engine/rare-events/branching/cells.ts";
import { strataOf } from "../src/engine/rare-events/branching/strata.ts";
import { Simulation, type SimulationOptions } from "../src/engine/simulation.ts";
import type { Model } from "../src/model/model.ts";
import { failureSourceNames } from "../src/model/source-numbers.ts";
import { type ColumnBatch, joinedBatches } from "../src/tables/table.ts";

/** The number of time slices in a replay. Events are handed to the caller after each slice. */
const SLICES = 1000;
/** The maximum number of timeline rows that a recording keeps, which take about 40 MB. */
const RECORDED_ROWS_MAX = 1_000_000;

export interface SamplePath {
  readonly seed: string;
  readonly replication: number;
  /**
   * The extra failures that importance sampling injected into the replication to produce this history. If
   * undefined, the replication is replayed without any.
   */
  readonly branch?: BranchPath & {
    /**
     * The names of the failures that importance sampling injected, in order. Unlike indexes, names allow the
     * same failures to be injected into an edited model that still defines them.
     */
    readonly sources: readonly string[];
  };
}

/** Identifies a sample path by its replication and branch numbers, as they appear in the result tables. */
export interface SamplePathRequest {
  readonly model: Model;
  readonly seed: string;
  readonly replication: number;
  /** The number of the branch, or undefined for the replication itself. */
  readonly branch: number | undefined;
  readonly plan: BranchPlan | undefined;
  /**
   * The model that the run's simulation was built from, if it differs from `model`. In that case, the run
   * reweighted the simulation to the failure lifetimes of `model`.
   */
  readonly reweighted?: Model;
}

/**
 * The number of events simulated for a sample path, and the rows that the path produced for the result
 * tables.
 */
export interface SamplePathResult {
  readonly events: number;
  readonly batches: readonly ColumnBatch[];
}

export interface RecordedSamplePath {
  readonly path: SamplePath;
  /** The results and all events of the path. Undefined if there are too many events to keep. */
  readonly rows?: SamplePathResult & { readonly timeline: ColumnBatch };
}

/**
 * Returns the path that `request` identifies, or undefined if there is no such branch. `branching` can supply
 * an existing simulation of the model.
 */
export function findSamplePath(
  { model, seed, replication, branch: number, plan, reweighted }: SamplePathRequest,
  branching = (): BranchingSimulation => new BranchingSimulation(reweighted ?? model),
): SamplePath | undefined {
  if (number === undefined) return { seed, replication };
  if (plan === undefined) return undefined;
  const simulation = branching();
  if (reweighted !== undefined) simulation.reweight(model.processes.map(({ lifetime }) => lifetime));
  // Give up if the stored plan has rates for a different number of failure classes. Another version of the
  // simulator may have grouped the failures differently.
  const strata = strataOf(model, simulation.classes.length);
  if (![cellCount(strata), cellsPerLevel(strata)].includes(plan.frequencies.length)) return undefined;
  const branch = simulation.findBranchPath(number, seed, replication, plan);
  // Discard the rows and statistics that the search produced, because later tasks reuse this simulation.
  simulation.take();
  simulation.takePilotStatistics();
  if (branch === undefined) return undefined;
  const names = failureSourceNames(model);
  return {
    seed,
    replication,
    branch: { ...branch, sources: branch.branchPoints.map(({ source }) => names[source]) },
  };
}

/**
 * Returns the time in seconds at which a sample path ends. That is normally the simulation horizon. A path on
 * which importance sampling injected failures has its own end, usually when the system has recovered.
 */
export function samplePathEndTime({ horizon }: Model, { branch }: SamplePath): number {
  return branch?.end ?? horizon;
}

/** Returns a simulation at the start of a sample path. */
export function beginSamplePath(
  model: Model,
  { seed, replication, branch }: SamplePath,
  options: SimulationOptions,
): Simulation {
  if (branch !== undefined) {
    const names = failureSourceNames(model);
    const branchPoints = branch.branchPoints
      .map((branchPoint, i) => ({ ...branchPoint, source: names.indexOf(branch.sources[i]) }))
      .filter(({ source }) => source >= 0);
    return beginBranchReplay(model, seed, replication, { ...branch, branchPoints }, options);
  }
  const simulation = new Simulation(model, options);
  simulation.begin(seed, replication);
  return simulation;
}

/**
 * Simulates `path` in equal steps of time, and passes the events of each step to `onEvents`. Stops early if
 * `onEvents` returns false.
 */
export function simulateSamplePath(
  model: Model,
  path: SamplePath,
  onEvents: (batch: ColumnBatch) => boolean,
): SamplePathResult {
  const simulation = beginSamplePath(model, path, { timeline: true, warmUpIncidents: true });
  const end = samplePathEndTime(model, path);
  const { start } = simulation.context.engine;
  let events = 0;
  for (let slice = 1; slice <= SLICES; slice++) {
    events += simulation.advance(slice === SLICES ? end : start + (end - start) * (slice / SLICES));
    if (!onEvents(simulation.takeTimeline())) break;
  }
  simulation.end(events);
  return { events, batches: simulation.take() };
}

/** Simulates `path` once, and keeps its events unless there are more than `limit`. */
export function recordSamplePath(
  model: Model,
  path: SamplePath,
  limit = RECORDED_ROWS_MAX,
): RecordedSamplePath {
  const slices: ColumnBatch[] = [];
  let count = 0;
  const simulated = simulateSamplePath(model, path, (batch) => {
    if (batch.rows > 0 || slices.length === 0) slices.push(batch);
    count += batch.rows;
    return count <= limit;
  });
  return count > limit ? { path } : { path, rows: { ...simulated, timeline: joinedBatches(slices) } };
}
