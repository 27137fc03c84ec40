/**
 * Computes the disaster-recovery table: for the loss of each site, link, witness and array, the recovery time
 * and data loss of each service, and whether it needs responders.
 */
import type { DisasterRecoverySetup, DisasterReplicationOutcomes } from "../../../workers/recovery-task.ts";
import type { RecoveryOutcome } from "../../engine/failure-tests/disaster-test.ts";
import { DISASTER_CASES } from "../../model/injection/disaster-cases.ts";
import type { Disaster } from "../../model/injection/disasters.ts";
import type { Model } from "../../model/model.ts";
import type { RecoveryObjective, Service } from "../../model/services.ts";
import { runConcurrentlyInOrder } from "../../runner/pool/in-order.ts";
import { type Progress, secondsSince } from "../../runner/pool/progress.ts";
import type { WorkerPoolOptions } from "../../runner/pool/worker-pool.ts";
import type { DISASTER_RECOVERIES_TABLE } from "../../tables/schemas/recoveries.ts";
import type { RowOf } from "../../tables/table.ts";
import { ContingencyError, DisasterRecoveryWorkerPool } from "./pool.ts";

/**
 * The maximum number of replications. The worst of 100 replications exceeds the 97th percentile with 95 %
 * confidence.
 */
const REPLICATIONS_MAX = 100;
const REPLICATIONS_MIN = 8;
/**
 * The work budget, measured as the number of simulated disasters times the number of hosts, instances and
 * services.
 */
const WORK_MAX = 60_000;
/** The rounding error in the difference of two simulated times, in seconds. */
const TOLERANCE = 1e-6;

/**
 * A row of the disaster-recovery table. Its times are Infinity if the service does not recover, and NaN if
 * they are not simulated.
 */
export type DisasterRecoveryRow = Omit<RowOf<typeof DISASTER_RECOVERIES_TABLE>, "variant">;

export interface DisasterRecoveryTable {
  readonly replications: number;
  /** Whether each replication simulates the loss at a different time of the week. */
  readonly isSpread: boolean;
  readonly services: readonly Service[];
  /** The rows, ordered by their `loss`, `case` and `service` columns. */
  readonly rows: readonly DisasterRecoveryRow[];
}

/** Simulates the losses of `setup` on worker threads. After an abort, the table has fewer replications. */
export async function simulateDisasterRecoveryTable(
  setup: DisasterRecoverySetup,
  options: WorkerPoolOptions & { readonly onProgress?: (progress: Progress) => void },
): Promise<DisasterRecoveryTable> {
  const { signal, workers, onProgress } = options;
  const start = performance.now();
  const planned = replicationsFor(setup.model, setup.disasters);
  const results: DisasterReplicationOutcomes[] = [];
  await using pool = new DisasterRecoveryWorkerPool(setup, options);
  let started = 0;
  const next = () => (signal?.aborted || started === planned ? undefined : started++);
  const run = (replication: number) =>
    pool.run(replication).catch((error: unknown) => {
      // An abort closes the pool, which rejects the running tasks. Those rejections are not errors.
      if (signal?.aborted && !(error instanceof ContingencyError)) return undefined;
      throw error;
    });
  for await (const result of runConcurrentlyInOrder(next, run, 2 * workers)) {
    if (result === undefined) break;
    results.push(result);
    onProgress?.({ phase: "run", done: results.length, of: planned, elapsed: secondsSince(start) });
  }
  return summarizeRecoveries(setup, results);
}

function replicationsFor({ hosts, instances, services }: Model, disasters: readonly Disaster[]): number {
  const work = disasters.length * (hosts.length + instances.length + services.length);
  return Math.min(REPLICATIONS_MAX, Math.max(REPLICATIONS_MIN, Math.floor(WORK_MAX / work)));
}

/**
 * Builds the disaster-recovery table from `results`. A service gets no rows if it is already down before the
 * loss in every replication.
 */
export function summarizeRecoveries(
  { model: { services }, disasters, isSpread }: DisasterRecoverySetup,
  results: readonly DisasterReplicationOutcomes[],
): DisasterRecoveryTable {
  const rows = disasters.flatMap(({ name, kind }, disaster) =>
    DISASTER_CASES.flatMap((each) =>
      services.flatMap((service, index): DisasterRecoveryRow[] => {
        const outcomes = results.flatMap(
          ({ wasUp, disasters }) => (wasUp[index] && disasters[disaster][each]?.[index]) || [],
        );
        if (outcomes.length === 0) return [];
        return [{ loss: name, kind, case: each, service: service.name, ...figuresOf(outcomes, service) }];
      }),
    ),
  );
  return { replications: results.length, isSpread, services, rows };
}

function figuresOf(
  outcomes: readonly RecoveryOutcome[],
  service: Service,
): Omit<DisasterRecoveryRow, "loss" | "kind" | "case" | "service"> {
  const shareOf = (test: (outcome: RecoveryOutcome) => boolean) =>
    outcomes.filter(test).length / outcomes.length;
  const positive = (values: number[]) => values.filter((value) => value > TOLERANCE).sort((a, b) => a - b);
  const above = (values: readonly number[], kind: RecoveryObjective["kind"]) => {
    const limit = strictestRecoveryObjective(service, kind);
    const breaches = values.filter((value) => value > limit + TOLERANCE);
    return limit === Infinity ? Number.NaN : breaches.length / outcomes.length;
  };
  // The upper median is an observed value rather than an average of two, so it stays well defined even if
  // half of the outages never end.
  const median = (sorted: readonly number[]) => sorted[sorted.length >> 1] ?? 0;
  const ofData = (value: number) => (service.hasData ? value : Number.NaN);
  const outages = positive(outcomes.map(({ outage }) => outage));
  const losses = positive(outcomes.map(({ dataLoss }) => dataLoss));
  return {
    replications: outcomes.length,
    outage_share: outages.length / outcomes.length,
    unrecovered_share: shareOf(({ outage }) => outage === Infinity),
    recovery_median_s: median(outages),
    recovery_max_s: outages.at(-1) ?? 0,
    data_loss_share: ofData(losses.length / outcomes.length),
    data_loss_median_s: ofData(median(losses)),
    data_loss_max_s: ofData(losses.at(-1) ?? 0),
    people_share: shareOf(({ needsPeople }) => needsPeople),
    rto_breach_share: above(outages, "rto"),
    rpo_breach_share: ofData(above(losses, "rpo")),
  };
}

/** Returns the lowest RTO or RPO of a service in seconds, or Infinity if it has none. */
export function strictestRecoveryObjective(
  { recovery = [] }: Service,
  kind: RecoveryObjective["kind"],
): number {
  return Math.min(...recovery.flatMap((each) => (each.kind === kind ? each.limit : [])));
}
