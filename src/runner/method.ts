/** How histories are simulated: with branches in which what is rare is made to fail, or plain where these do not help. */
import type { ReplicationRunner } from "../../workers/task.ts";
import { type BranchPlan, scaled, sharedPlan } from "../engine/rare-events/plan.ts";
import { sourceClasses } from "../engine/rare-events/source-classes.ts";
import { ExperimentRecord, recordedModel } from "../metrics/accumulators/record.ts";
import type { ServiceRecord } from "../metrics/accumulators/service-record.ts";
import type { Model } from "../model/model.ts";
import { momentsOf, variance } from "../statistics/moments.ts";
import { type Learned, learnBranches, withBranches } from "./pool/branches.ts";
import type { Progress } from "./pool/progress.ts";

export type Method = "forced" | "plain";

/** How the histories of a model are simulated. */
export interface Simulated {
  /** Has a plan if branches leave them. */
  readonly runner: ReplicationRunner;
  /** Events of a replication, if some were simulated; those, if they were simulated like this. */
  readonly events?: number;
  readonly pilot?: ExperimentRecord;
  /** Why there are no branches although they were wanted. */
  readonly plainBecause?: string;
}

export const NOTHING_BY_CHANCE = "the scenario has no random failures, so importance sampling was not used";
const SEEN_OFTEN = "outages are frequent enough that importance sampling was not needed";
const MOSTLY_BROKEN = "a failure is in progress most of the time, so importance sampling was not used";

/** Outages in a history from which on they are not rare. */
const OFTEN = 0.3;

interface MethodOptions {
  readonly method?: Method;
  readonly seed: string;
  readonly signal?: AbortSignal;
  /** Told with the place of the model that it is about. */
  readonly onProgress?: (progress: Progress, model: number) => void;
}

/**
 * Finds out for several models at once, so that in all the same failures are made to happen. Undefined when it was stopped before
 * that was known.
 */
export async function simulatedBy(
  runners: readonly ReplicationRunner[],
  models: readonly Model[],
  { method = "forced", seed, signal, onProgress }: MethodOptions,
): Promise<Simulated[] | undefined> {
  const plain = (plainBecause?: string) => runners.map((runner) => ({ runner, plainBecause }));
  if (method === "plain") return plain();
  const sources = models.map(sourceClasses);
  if (sources.every(({ length }) => length === 0)) return plain(NOTHING_BY_CHANCE);
  const all: Learned[] = [];
  const shared = (model: number): BranchPlan =>
    sharedPlan(
      all.map(({ plan }) => plan),
      sources[model],
      models[model].horizon,
    );
  for (const [i, model] of models.entries()) {
    const started = performance.now();
    const learned = await learnBranches(runners[i], model, seed, {
      signal,
      ...(i > 0 && { known: { plan: shared(i), part: all[0].part } }),
      onProgress: (done, of) =>
        onProgress?.({ phase: "learn", done, of, elapsed: (performance.now() - started) / 1000 }, i),
    });
    if (learned === undefined) return undefined;
    all.push(learned);
  }
  const pilots = all.map(({ last }, i) => {
    const record = new ExperimentRecord(recordedModel(models[i]));
    for (const { batches } of last) record.add(batches);
    return record;
  });
  const isBroken = (learned: Learned, i: number) => learned.isMostlyBroken && !isAnyRare(pilots[i]);
  const because = all.every(isBroken) ? MOSTLY_BROKEN : SEEN_OFTEN;
  if (all.every((learned, i) => isBroken(learned, i) || isPlainAsGood(pilots[i], learned)))
    return plain(because).map((one, i) => ({ ...one, events: all[i].ordinaryEvents }));
  const part = models.some(({ unknowns }) => unknowns) ? partInWorlds(pilots) : 1;
  return all.map(({ events, ordinaryEvents }, i) => ({
    runner: withBranches(runners[i], scaled(shared(i), part)),
    pilot: pilots[i],
    events: events - (1 - part) * (events - ordinaryEvents),
  }));
}

/** Relative variance of a replication with which a world is known well enough; and the least part of the branches that it gets. */
const IN_A_WORLD = 0.02;
const PART_LEAST = 1 / 8;

/** To play all worlds takes many replications, so each may tell less. */
function partInWorlds(pilots: readonly ExperimentRecord[]): number {
  const variances = pilots.flatMap(({ services }) => services.map(relativeVariance)).filter(Number.isFinite);
  return Math.min(1, Math.max(PART_LEAST, ...variances.map((own) => own / IN_A_WORLD)));
}

function isAnyRare({ services }: ExperimentRecord): boolean {
  return services.some(({ outageCounts }) => momentsOf(outageCounts.values()).mean < OFTEN);
}

/** Whether plain histories would know the service that takes most events to know as well with as many. */
function isPlainAsGood({ services }: ExperimentRecord, { events, ordinaryEvents }: Learned): boolean {
  const known = services.filter(({ downtimeShares }) => momentsOf(downtimeShares.values()).mean > 0);
  if (known.length === 0) return false;
  const most = (needed: (service: ServiceRecord) => number) => Math.max(...known.map(needed));
  return most(plainVariance) * ordinaryEvents <= most(relativeVariance) * events;
}

/** Variance of a replication's downtime over its squared mean. */
export function relativeVariance({ downtimeShares }: ServiceRecord): number {
  const moments = momentsOf(downtimeShares.values());
  return variance(moments) / moments.mean ** 2;
}

/** Variance of a plain history's downtime over its squared mean, where outages come independently of each other. */
export function plainVariance({ outages, downtimeShares, observed, replications }: ServiceRecord): number {
  const weights = outages.weights.values();
  const squares = outages.durations
    .values()
    .reduce((sum, duration, i) => sum + weights[i] * duration ** 2, 0);
  return squares / replications / (momentsOf(downtimeShares.values()).mean * observed) ** 2;
}
