/**
 * Samples the initial placements that the engine draws for replications. The seed is constant, so that the
 * warnings about a scenario do not change from run to run.
 */

import { entryIn } from "../../kernel/entry-in.ts";
import type { Model } from "../../model/model.ts";
import type { PlacementRefusal } from "../../model/placement-refusals.ts";
import { replicatedDataSetsOf } from "../../model/structure/data-sets.ts";
import type { Placement } from "../../model/structure/graph/placement.ts";
import { sumBy } from "../../statistics/sum.ts";
import { DEFAULT_PLACEMENT_OPTIONS } from "../mechanisms/placement/options.ts";
import { Simulation } from "../simulation.ts";

/** The host of each instance at the start of a replication, or -1 for an instance that fits nowhere. */
export type SampledPlacement = Int32Array;

const SEED = "placements";
/**
 * The maximum number of placements in a sample. A sample of this size estimates a probability with a standard
 * error of at most 1.1 percentage points.
 */
const SAMPLE_MAX = 2000;
const SAMPLE_MIN = 8;
/**
 * The work budget that limits the sample size for large models: the total number of components placed and
 * examined, summed over all placements in the sample.
 */
const WORK_MAX = 150_000;
/**
 * The number of node scores that count as one component in the work budget `WORK_MAX`. The Kubernetes
 * scheduler computes a score for every node for every pod.
 */
const SCORES_PER_COMPONENT = 50;

/** The sample size for checks that rarely depend on the placement, such as whether instances fit. */
export const SMALL_PLACEMENT_SAMPLE_SIZE = 32;

const SIZE_LIMITS: readonly PlacementRefusal[] = ["too few threads", "too little memory", "disk full"];

const SAMPLES = new WeakMap<Model, SampledPlacement[]>();

/**
 * Returns up to `limit` sampled initial placements. A large model gets fewer, and a scenario that fixes the
 * placement gets one. `work` is the number of components that the caller examines per placement, and counts
 * toward `WORK_MAX`.
 */
export function sampledPlacements(model: Model, limit = SAMPLE_MAX, work = 0): readonly SampledPlacement[] {
  const size = placementSampleSize(model, limit, work);
  const sample = entryIn(SAMPLES, model, () => (model.instances.length === 0 ? [new Int32Array(0)] : []));
  let simulation: Simulation | undefined;
  while (sample.length < size && !(sample.length === 1 && isAsSpecified(model, sample[0]))) {
    simulation ??= new Simulation(model);
    sample.push(Int32Array.from(simulation.place(SEED, sample.length)));
  }
  return sample.slice(0, size);
}

/** Applies `examine` to up to `limit` sampled placements, in which the replicas of volumes are placed too. */
export function mapSampledPlacements<T>(
  model: Model,
  limit: number,
  examine: (placement: Placement) => T,
): T[] {
  if (!replicatedDataSetsOf(model).isStriped.includes(0))
    return sampledPlacements(model, limit).map((hostOf) => examine({ hostOf }));
  const simulation = new Simulation(model);
  return Array.from({ length: placementSampleSize(model, limit) }, (_, replication) =>
    examine(simulation.placeWithReplicas(SEED, replication)),
  );
}

/**
 * Returns a function that explains why an instance fits on no host. That function examines the first of the
 * sampled `placements` in which the instance has no host, and returns undefined if admission control refused
 * the instance.
 */
export function createPlacementFailureExplainer(
  model: Model,
  placements: readonly SampledPlacement[],
): (instance: number) => PlacementRefusal | undefined {
  let simulation: Simulation | undefined;
  let current: number | undefined;
  return (instance) => {
    simulation ??= new Simulation(model);
    const replication = placements.findIndex((hostOf) => hostOf[instance] < 0);
    if (replication !== current) simulation.place(SEED, replication);
    current = replication;
    const refusals = simulation.mechanisms.placement.refusalsOf(instance, DEFAULT_PLACEMENT_OPTIONS);
    // If some hosts are merely full and others are too small for the VM, the size limit is reported, because
    // the user is less likely to expect it.
    const ofSize = refusals.findLast((refusal) => SIZE_LIMITS.includes(refusal));
    return ofSize ?? refusals.at(-1);
  };
}

/**
 * Returns how many placements `sampledPlacements` returns for these arguments, assuming that the scenario
 * does not fix the placement.
 */
export function placementSampleSize(model: Model, limit = SAMPLE_MAX, work = 0): number {
  const scoring = sumBy(model.clusters, ({ kubernetes, hosts, instances }) =>
    kubernetes ? hosts.length * instances.length : 0,
  );
  const each = model.hosts.length + model.instances.length + scoring / SCORES_PER_COMPONENT + work;
  return Math.min(limit, Math.max(SAMPLE_MIN, Math.floor(WORK_MAX / each)));
}

/** Keeps the placements that another thread has sampled for `model`, so that they are not sampled again. */
export function cacheSampledPlacements(model: Model, sample: readonly SampledPlacement[]): void {
  if (sample.length > (SAMPLES.get(model)?.length ?? 0)) SAMPLES.set(model, [...sample]);
}

/** Returns whether the initial placement differs between replications. */
export function isInitialPlacementRandom(model: Model): boolean {
  const [first, ...others] = sampledPlacements(model, SMALL_PLACEMENT_SAMPLE_SIZE);
  return others.some((placement) => placement.some((host, instance) => host !== first[instance]));
}

/** Returns whether every instance is on the one host that the scenario names for it. */
function isAsSpecified({ instances }: Model, placement: SampledPlacement): boolean {
  return instances.every(({ beginsOn }, i) => beginsOn?.length === 1 && beginsOn[0] === placement[i]);
}
