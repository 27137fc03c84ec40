/** The data that the views of a sweep show, read from a results folder or built from a finished sweep. */

import { SWEEP_MANIFEST_SCHEMA, type SweepManifest, sweepManifest } from "../../analysis/sweep/manifest.ts";
import type { SweepOutcome } from "../../analysis/sweep/outcome.ts";
import type { SensitivityRow } from "../../analysis/sweep/sensitivity.ts";
import { sloColumnName } from "../../analysis/sweep/slo-columns.ts";
import { designVariantName, sweepCauseRows } from "../../analysis/sweep/study-rows.ts";
import { asWrittenColumnName, sweepRows } from "../../analysis/sweep/tables.ts";
import { sweepWarnings } from "../../analysis/sweep/warnings.ts";
import { kindOfStoredSlo, type StoredSloKind } from "../../compat/storage/stored-phrases.ts";
import type { SloVerdict } from "../../metrics/definitions/service/objective.ts";
import type { Slo, SloMeasure } from "../../metrics/definitions/service/thresholds.ts";
import type { ServiceRootCauseRow } from "../../metrics/estimates/causes.ts";
import { readEarlierResult, type StoredRequest } from "../../runner/checkpoints/request.ts";
import { readStoredScenario, type StoredScenario } from "../../runner/stored/stored-run.ts";
import { verifiedResultFilePath } from "../../storage/folder/checksums.ts";
import { PROVENANCE_SCHEMA, requireSupportedProvenance } from "../../storage/provenance.ts";
import { readJson } from "../../storage/read-json.ts";
import { readRows } from "../../storage/read-rows.ts";
import { damagedFileError } from "../../storage/results-error.ts";
import { RUN_MANIFEST_FILE, SWEEP_FILE } from "../../storage/run-folder.ts";
import { openTable } from "../../storage/table-migrations.ts";
import type { CellValue } from "../../storage/write-rows.ts";
import type { ColumnDefinition, ColumnType } from "../../tables/table.ts";
import { CAUSES_TABLE, SENSITIVITY_TABLE } from "../../tables/tables.ts";
import type { Estimate } from "../../text/format/format.ts";

export interface SweepReportData {
  readonly run: SweepManifest;
  /** The designs that have at least one replication, in order of their numbers. */
  readonly designs: readonly DesignResult[];
  readonly sensitivities: readonly SensitivityRow[];
  /** The currency of the costs; empty if there are none. */
  readonly currency: string;
}

export interface DesignResult {
  readonly number: number;
  /**
   * The value of each sweep parameter as written; undefined if neither the design nor the scenario sets it.
   */
  readonly values: readonly (string | undefined)[];
  readonly cost: number | undefined;
  readonly replications: number;
  /** The results of `run.services`, followed by those of services that only some designs have. */
  readonly services: readonly DesignServiceResult[];
}

export interface DesignServiceResult {
  readonly name: string;
  readonly availability: Estimate;
  /** The expected downtime, in seconds per year. */
  readonly downtime: Estimate;
  /** The expected degraded time, in seconds per year. Undefined if there was none. */
  readonly degraded: Estimate | undefined;
  /**
   * The 95th percentile of the recovery time, in seconds. Undefined if no service in any design of the sweep
   * has simulated data loss, an RTO or an RPO.
   */
  readonly recoveryTime?: Estimate;
  /** The chance of losing data in a year. Undefined if data loss is not simulated for the service. */
  readonly lossChance?: Estimate;
  /** The mean data loss, in seconds. Undefined if there was none. */
  readonly meanLoss?: Estimate;
  /**
   * The root cause with the most downtime. Undefined if there was no downtime, or if the sweep comes from a
   * quorate release that stored no causes.
   */
  readonly mainCause?: string;
  /** The SLO for mean availability, if the service has one. */
  readonly target: number | undefined;
  /** The verdict on all SLOs of the service, if it has any. */
  readonly verdict: SloVerdict | undefined;
  /** The details of each SLO. Empty if all SLOs of the sweep are targets for long-run availability. */
  readonly slos: readonly DesignSlo[];
}

export interface DesignSlo extends Pick<Slo, "words" | "measure" | "limit"> {
  readonly kind: StoredSloKind;
  /** The estimated value of the SLO's `measure`, as a share that can be compared with `limit`. */
  readonly value: Estimate | undefined;
  readonly windowBreach: Estimate | undefined;
  readonly yearBreach: Estimate | undefined;
  readonly verdict: SloVerdict;
}

/** A sweep with the inputs that are needed to reproduce it. */
export interface StoredSweep extends SweepReportData {
  readonly scenario: StoredScenario;
  /** The options of the sweep. Undefined for quorate 0.1.0, which did not store them. */
  readonly request: StoredRequest | undefined;
}

type SweepRow = Readonly<Record<string, CellValue>>;

const VERDICT_NAMES: readonly SloVerdict[] = ["met", "missed", "undecided"];
const MEASURES: readonly SloMeasure[] = ["downtime", "windows", "years", "degraded"];

/** Matches the names of the optional columns of the sweep table, which the views use if they are present. */
const OPTIONAL_COLUMN =
  /^(slo_\d+|degraded_per_year_s|outage_duration_p95_s|chance_of_data_loss|data_loss_mean_s)(_[a-z_]+)?$/;

/**
 * The types of the sweep table's required columns, apart from the sweep parameters. Every quorate release
 * writes these columns.
 */
const COLUMN_TYPES: Readonly<Record<string, ColumnType>> = {
  point: "uint32",
  service: "name",
  replications: "uint32",
  availability: "float64",
  availability_lower: "float64",
  availability_upper: "float64",
  downtime_per_year_s: "float64",
  downtime_per_year_s_lower: "float64",
  downtime_per_year_s_upper: "float64",
  objective: "float64",
  verdict: "name",
  cost_period: "float64",
};

export function sweepReportDataOf(outcome: SweepOutcome): SweepReportData {
  const run = sweepManifest(outcome);
  const designs = designsOf(
    run,
    sweepRows(outcome.sweep.parameters, outcome.points),
    sweepCauseRows(outcome.points),
  );
  return { run, designs, sensitivities: outcome.sensitivities, currency: run.cost?.currency ?? "" };
}

/** Reads a sweep without compiling its scenario. Rejects with a ResultsError for missing or bad files. */
export async function readSweep(folder: string): Promise<StoredSweep> {
  const runFile = verifiedResultFilePath(folder, RUN_MANIFEST_FILE);
  requireSupportedProvenance(readJson(runFile, PROVENANCE_SCHEMA), runFile);
  const run = readJson(runFile, SWEEP_MANIFEST_SCHEMA);
  const path = verifiedResultFilePath(folder, SWEEP_FILE);
  const { rows, currency } = await readDesignRows(path, run);
  const causes =
    CAUSES_TABLE.file in run.tables
      ? await readRows(verifiedResultFilePath(folder, CAUSES_TABLE.file), CAUSES_TABLE)
      : [];
  const designs = designsOf(run, rows, causes);
  const isComplete = ({ services }: DesignResult): boolean =>
    run.services.every((name, i) => services[i]?.name === name);
  const isEmpty = designs.length === 0 && run.overloaded?.length !== run.design.points;
  if (isEmpty || !designs.every(isComplete))
    throw damagedFileError(path, `its rows do not match the services in ${RUN_MANIFEST_FILE}`);
  return {
    run: { ...run, diagnostics: run.diagnostics ?? sweepWarnings(run, designs, []) },
    designs,
    sensitivities: await readRows(verifiedResultFilePath(folder, SENSITIVITY_TABLE.file), SENSITIVITY_TABLE),
    currency,
    scenario: readStoredScenario(folder, run.scenario.sha256),
    request: readEarlierResult(folder)?.request,
  };
}

/**
 * Reads the rows and the currency of the sweep table. For each parameter, it prefers the column with the
 * value as the user wrote it, such as `4h`.
 */
async function readDesignRows(
  path: string,
  run: SweepManifest,
): Promise<{ rows: SweepRow[]; currency: string }> {
  const source = await openTable(path);
  await source.close();
  const units = new Map(source.columns.map(({ name, unit }) => [name, unit]));
  const column = (name: string, type: ColumnType): ColumnDefinition => ({
    name,
    type,
    nullable: true,
    description: "",
  });
  const columns = [
    ...Object.entries(COLUMN_TYPES).map(([name, type]) => column(name, type)),
    ...source.columns
      .filter(({ name }) => OPTIONAL_COLUMN.test(name))
      .map(({ name, type }) => column(name, type)),
    ...run.parameters.map(({ name }) =>
      column(units.has(asWrittenColumnName(name)) ? asWrittenColumnName(name) : name, "name"),
    ),
  ];
  const rows = await readRows(path, { name: "sweep", file: SWEEP_FILE, description: "", columns });
  return { rows, currency: units.get("cost_period") ?? "" };
}

/**
 * Groups the rows of the sweep table into one result per design. `causes` lists the root causes of each
 * design and service, the largest first.
 */
function designsOf(
  { parameters }: SweepManifest,
  rows: readonly SweepRow[],
  causes: readonly ServiceRootCauseRow[],
): DesignResult[] {
  const mainCauses = new Map(
    causes
      .filter(({ downtime_s_per_year }) => downtime_s_per_year > 0)
      .toReversed()
      .map(({ variant, service, cause }) => [`${variant} ${service}`, cause]),
  );
  const designs = new Map<CellValue, DesignResult & { services: DesignServiceResult[] }>();
  for (const row of rows) {
    const design = designs.get(row.point) ?? {
      number: Number(row.point),
      values: parameters.map(({ name }) => (row[asWrittenColumnName(name)] ?? row[name])?.toString()),
      cost: finite(row.cost_period),
      replications: Number(row.replications),
      services: [] as DesignServiceResult[],
    };
    design.services.push({
      ...serviceOf(row),
      mainCause: mainCauses.get(`${designVariantName(design)} ${row.service}`),
    });
    designs.set(row.point, design);
  }
  return [...designs.values()];
}

function serviceOf(row: SweepRow): DesignServiceResult {
  const slos: DesignSlo[] = [];
  for (let slo = sloOf(row, 0); slo !== undefined; slo = sloOf(row, slos.length)) slos.push(slo);
  return {
    name: String(row.service),
    availability: estimateOf(row, "availability"),
    downtime: estimateOf(row, "downtime_per_year_s"),
    degraded: optionalEstimate(row, "degraded_per_year_s"),
    recoveryTime: optionalEstimate(row, "outage_duration_p95_s"),
    lossChance: optionalEstimate(row, "chance_of_data_loss"),
    meanLoss: optionalEstimate(row, "data_loss_mean_s"),
    target: finite(row.objective),
    verdict: VERDICT_NAMES.find((name) => name === row.verdict),
    slos,
  };
}

function sloOf(row: SweepRow, index: number): DesignSlo | undefined {
  const slo = sloColumnName(index);
  const measure = MEASURES.find((name) => name === row[`${slo}_measure`]);
  const verdict = VERDICT_NAMES.find((name) => name === row[`${slo}_verdict`]);
  if (measure === undefined || verdict === undefined) return undefined;
  return {
    words: String(row[slo]),
    kind: kindOfStoredSlo(String(row[slo]), measure),
    measure,
    limit: finite(row[`${slo}_limit`]) ?? 0,
    value: optionalEstimate(row, `${slo}_value`),
    windowBreach: optionalEstimate(row, `${slo}_window_breach`),
    yearBreach: optionalEstimate(row, `${slo}_year_breach`),
    verdict,
  };
}

function estimateOf(row: SweepRow, column: string): Estimate {
  return {
    estimate: finite(row[column]) ?? Number.NaN,
    lower: finite(row[`${column}_lower`]) ?? Number.NEGATIVE_INFINITY,
    upper: finite(row[`${column}_upper`]) ?? Number.POSITIVE_INFINITY,
  };
}

function optionalEstimate(row: SweepRow, column: string): Estimate | undefined {
  return finite(row[column]) === undefined ? undefined : estimateOf(row, column);
}

function finite(value: CellValue): number | undefined {
  return typeof value === "number" && Number.isFinite(value) ? value : undefined;
}
