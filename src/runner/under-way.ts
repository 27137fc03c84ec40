/** One run from its first replication to its folder. */
import { join } from "node:path";
import { withWholeOutageCounts } from "../compat/storage/old-columns.ts";
import { ExperimentRecord, recordedModel } from "../metrics/accumulators/record.ts";
import { shareOfTime } from "../metrics/definitions/estimators.ts";
import { estimate } from "../metrics/estimates/estimate.ts";
import { inputRows } from "../metrics/estimates/inputs.ts";
import { metricRows } from "../metrics/estimates/metric-rows.ts";
import type { Estimates, Result } from "../metrics/estimates/result.ts";
import { warningsOf } from "../metrics/estimates/warnings.ts";
import type { Model } from "../model/model.ts";
import { doubtOf } from "../model/unknowns.ts";
import { complementInterval } from "../statistics/nines.ts";
import { writeRows } from "../storage/write-rows.ts";
import type { Table } from "../tables/table.ts";
import { CUT_SETS, IMPORTANCE, INPUTS, METRICS, RISKS } from "../tables/tables.ts";
import { YEAR } from "../text/units.ts";
import { finishFolder } from "./finish-folder.ts";
import { runManifest } from "./manifest.ts";
import type { Simulated } from "./method.ts";
import type { RunOptions } from "./options.ts";
import { replicate } from "./pool/replicate.ts";
import { type Plan, precisionWarnings } from "./precision.ts";
import { RunTables, type TableLayout } from "./run-tables.ts";
import type { RunScenario } from "./scenario.ts";

/** A scenario that is ready to run. */
export interface Compiled {
  readonly scenario: RunScenario;
  readonly model: Model;
}

/** What a run came to, and all that its estimates were made from. */
export interface FinishedExperiment {
  readonly result: Result;
  readonly record: ExperimentRecord;
}

/** A run that can begin. */
export interface PlannedRun extends Compiled {
  readonly simulated: Simulated;
  /** Undefined if it was stopped before that was known. */
  readonly plan: Plan | undefined;
  /** How long planning took, s. */
  readonly pilot: number;
  readonly options: RunOptions;
}

/** Whoever begins one finishes or aborts it. */
export class RunUnderWay {
  readonly record: ExperimentRecord;
  plan: Plan | undefined;
  readonly #run: PlannedRun;
  readonly #layout: TableLayout;
  #tables: RunTables | undefined;
  /** Time spent on its replications, s. */
  #seconds = 0;

  constructor(run: PlannedRun) {
    const { scenario, model, options } = run;
    this.#run = run;
    this.plan = run.plan;
    this.record = new ExperimentRecord(recordedModel(model), doubtOf(options.seed, model));
    const hasWholeCounts = model.legacy !== undefined && run.simulated.runner.plan === undefined;
    this.#layout = {
      metadata: tableMetadata(scenario, model, options),
      stored: hasWholeCounts ? withWholeOutageCounts : (table) => table,
    };
    if (options.folder !== undefined)
      this.#tables = new RunTables(options.folder, model, options.migrations, this.#layout);
  }

  /** Runs replications until there are so many, or it is stopped, and writes their tables as they come. */
  async goOnTo(replications: number): Promise<void> {
    const { record } = this;
    const { simulated, options } = this.#run;
    const started = performance.now();
    const elapsed = () => this.#seconds + (performance.now() - started) / 1000;
    const current = () => currentAvailability(record, options.confidence);
    this.plan &&= { ...this.plan, replications };
    await replicate(
      simulated.runner,
      { seed: options.seed, first: record.replications, count: replications - record.replications },
      ({ batches }) => {
        this.#tables?.append(batches);
        record.add(batches);
        options.onProgress?.({
          phase: "run",
          done: record.replications,
          of: replications,
          elapsed: elapsed(),
          current,
        });
      },
      options,
    );
    this.#seconds = elapsed();
  }

  /** Estimates, and completes the folder if any replication is finished. */
  async finish(): Promise<FinishedExperiment> {
    const { record, plan } = this;
    const { scenario, model, simulated, pilot, options } = this.#run;
    const asked = plan?.replications ?? 0;
    const finished = record.replications;
    const folder = finished === 0 ? undefined : options.folder;
    if (finished === 0) this.abort();
    const tables = await this.#tables?.close(finished);
    this.#tables = undefined;
    const estimates = estimate(record, options.confidence);
    const written = folder === undefined ? {} : await writeEstimates(estimates, model, folder, this.#layout);
    const run = runManifest(scenario, model, options, estimates, {
      record,
      isForced: simulated.runner.plan !== undefined,
      plainBecause: simulated.plainBecause,
      plan,
      replications: { asked, finished },
      statisticalWarnings: [
        ...(plan === undefined || finished < asked ? [] : precisionWarnings(plan, estimates.services)),
        ...(finished === 0 ? [] : warningsOf(record)),
      ],
      tables: { ...written, ...tables },
      timing: {
        workers: options.workers,
        wall_s: pilot + this.#seconds,
        pilot_s: pilot,
        events: record.events,
        events_per_s: record.events / Math.max(this.#seconds, 1e-9),
        simulated_years: (finished * model.horizon) / YEAR,
      },
    });
    const result = { run, ...estimates };
    if (folder !== undefined) await finishFolder(folder, result, scenario, model, simulated.runner.plan);
    return { result, record };
  }

  /** Gives up the tables that are not complete. */
  abort(): void {
    this.#tables?.abort();
    this.#tables = undefined;
  }
}

/** Writes the tables that are made from estimates; returns their files with the rows in each. */
async function writeEstimates(
  estimates: Estimates,
  model: Model,
  folder: string,
  { metadata, stored }: TableLayout,
): Promise<Record<string, number>> {
  const { services, risks } = estimates;
  const written: Record<string, number> = {};
  for (const [table, rows] of [
    [METRICS, metricRows(estimates, model)],
    [RISKS, risks],
    ...(model.unknowns ? [[INPUTS, inputRows(model, metadata.seed)] as const] : []),
    [IMPORTANCE, services.flatMap(({ importance }) => importance)],
    [CUT_SETS, services.flatMap(({ cutSets }) => cutSets)],
  ] as const) {
    await writeRows<Table>(join(folder, table.file), stored(table), rows, metadata);
    written[table.file] = rows.length;
  }
  return written;
}

/** The availability so far of the first service with an objective, or of the first one. */
function currentAvailability(record: ExperimentRecord, confidence: number) {
  const { services } = record.model;
  const withObjective = services.findIndex(({ objective }) => !Number.isNaN(objective));
  const index = Math.max(0, withObjective);
  if (services.length === 0 || record.replications === 0) return undefined;
  const unavailability = shareOfTime(record.services[index].downtimeShares.values(), {
    confidence,
    doubt: record.doubt,
  });
  return { service: services[index].name, availability: complementInterval(unavailability) };
}

/** What every table says of itself; the same however it was run. */
function tableMetadata(
  scenario: RunScenario,
  model: Model,
  { seed, version }: RunOptions,
): Record<string, string> {
  return {
    scenario: scenario.name,
    scenario_hash: scenario.sha256,
    seed,
    version,
    horizon_s: String(model.horizon),
    warm_up_s: String(model.warmUp),
  };
}
