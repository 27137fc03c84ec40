/** The data that the views of a sweep show, read from a results folder or built from a finished sweep. */

import type { SensitivityRow } from "../../analysis/sweep/conclusions/sensitivity.ts";
import { SHARE_MEASURES } from "../../analysis/sweep/conclusions/sensitivity.ts";
import { sweepWarnings } from "../../analysis/sweep/conclusions/warnings.ts";
import type { SweepOutcome } from "../../analysis/sweep/outcome.ts";
import {
  SWEEP_MANIFEST_SCHEMA,
  type SweepManifest,
  sweepManifest,
} from "../../analysis/sweep/output/manifest.ts";
import { sloColumnName } from "../../analysis/sweep/output/slo-columns.ts";
import { sweepCauseRows, sweepMetricRows } from "../../analysis/sweep/output/study-rows.ts";
import { asWrittenColumnName, sweepRows } from "../../analysis/sweep/output/tables.ts";
import { designVariantName } from "../../analysis/sweep/parameters/names.ts";
import type { SloVerdict } from "../../metrics/definitions/service/objective.ts";
import type { SloMeasure } from "../../metrics/definitions/service/thresholds.ts";
import type { ServiceRootCauseRow } from "../../metrics/estimates/causes.ts";
import { MetricLookup, type MetricRow } from "../../metrics/estimates/metric-rows.ts";
import { isMetricOfTotal } from "../../metrics/estimates/totals.ts";
import { readEarlierResult, type StoredRequest } from "../../runner/checkpoints/request.ts";
import { readStoredScenario, type StoredScenario } from "../../runner/stored/stored-run.ts";
import { isAgreed } from "../../statistics/qualifiers.ts";
import { verifiedResultFilePath } from "../../storage/folder/checksums.ts";
import { openTable } from "../../storage/migrations/tables.ts";
import { PROVENANCE_SCHEMA, requireSupportedProvenance } from "../../storage/provenance.ts";
import { readJson } from "../../storage/read-json.ts";
import { readRows } from "../../storage/read-rows.ts";
import { damagedFileError } from "../../storage/results-error.ts";
import { RUN_MANIFEST_FILE, SWEEP_FILE } from "../../storage/run-folder.ts";
import { kindOfStoredSlo } from "../../storage/stored-phrases.ts";
import type { CellValue } from "../../storage/write-rows.ts";
import type { ColumnDefinition, ColumnType } from "../../tables/table.ts";
import { CAUSES_TABLE, METRICS_TABLE, SENSITIVITY_TABLE } from "../../tables/tables.ts";
import type { Estimate } from "../../text/format/format.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { YEAR } from "../../text/units.ts";
import { type DesignSlo, overPeriod, type ServiceFigures } from "./design-service.ts";
import { isStoredDrill, recommendationOfStoredSweep } from "./older-sweep.ts";

export interface SweepReportData {
  readonly run: SweepManifest;
  /** The designs that have at least one replication, in order of their numbers. */
  readonly designs: readonly DesignResult[];
  readonly sensitivities: readonly SensitivityRow[];
  /** The currency of the costs; empty if there are none. */
  readonly currency: string;
  /**
   * The rows of metrics.arrow. They are not read for a sweep with more than `DETAILED_DESIGNS_MAX` designs.
   */
  readonly metrics?: readonly MetricRow[];
  /** The rows of the totals, if the sweep has a set of services but no `metrics`. */
  readonly totals?: readonly MetricRow[];
  /** The titles that stand for the names of scenarios. Only the report has room for them. */
  readonly titles?: ReadonlyMap<string | undefined, string>;
}

const DETAILED_DESIGNS_MAX = 200;

export interface DesignResult {
  readonly number: number;
  /**
   * The value of each sweep parameter as written; undefined if neither the design nor the scenario sets it.
   */
  readonly values: readonly (string | undefined)[];
  readonly cost: number | undefined;
  /** The cost including downtime, if that has a price. */
  readonly totalCost?: Estimate;
  readonly replications: number;
  /** The results of `run.services`, followed by those of services that only some designs have. */
  readonly services: readonly DesignServiceResult[];
}

export interface DesignServiceResult extends ServiceFigures {
  /** The downtime of each root cause, largest first. Empty if the release of the sweep stored no causes. */
  readonly causes: readonly { readonly cause: string; readonly downtime: number }[];
  /** "may miss" or "may meet", if assumed values could reverse the verdict. */
  readonly qualifier?: string;
  /** The chance that a year stays within the error budget. */
  readonly goodYearChance?: number;
}

/** A sweep with the inputs that are needed to reproduce it. */
export interface StoredSweep extends SweepReportData {
  readonly scenario: StoredScenario;
  /** The options of the sweep. Undefined for quorate 0.1.0, which did not store them. */
  readonly request: StoredRequest | undefined;
  readonly folder: string;
}

type SweepRow = Readonly<Record<string, CellValue>>;

const VERDICT_NAMES: readonly SloVerdict[] = ["met", "missed", "undecided"];
const MEASURES: readonly SloMeasure[] = ["downtime", "windows", "years", "degraded"];

/** Matches the names of the optional columns of the sweep table, which the views use if they are present. */
const OPTIONAL_COLUMN =
  /^(slo_\d+|cost_in_all|cost_service|drill_s|verdict_qualifier|chance_of_meeting_objective|degraded_per_year_s|outage_duration_p95_s|chance_of_data_loss|data_loss_mean_s)(_[a-z_]+)?$/;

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
    sweepRows(outcome.sweep.parameters, outcome.designs),
    sweepCauseRows(outcome.designs),
  );
  const metrics = designs.length > DETAILED_DESIGNS_MAX ? [] : [...sweepMetricRows(outcome.designs)];
  return {
    run,
    designs: withAgreement(run, designs, metrics),
    sensitivities: sensitivitiesPerPeriod(run, outcome.sensitivities),
    currency: run.cost?.currency ?? "",
    metrics,
    ...(needsTotals(run, designs) && {
      totals: [...sweepMetricRows(outcome.designs).filter(({ metric }) => isMetricOfTotal(metric))],
    }),
  };
}

function needsTotals({ service_sets: sets = [] }: SweepManifest, designs: readonly DesignResult[]): boolean {
  return sets.length > 0 && designs.length > DETAILED_DESIGNS_MAX;
}

/** Marks the services of a drill whose replications all agree. Only metrics.arrow has that fact. */
function withAgreement(
  run: SweepManifest,
  designs: DesignResult[],
  metrics: readonly MetricRow[],
): DesignResult[] {
  if (!run.drill) return designs;
  const byVariant = new Map(groupByKey(metrics, ({ variant }) => variant));
  return designs.map((design) => {
    const lookup = new MetricLookup(byVariant.get(designVariantName(design)) ?? []);
    const services = design.services.map((service) => ({
      ...service,
      spread: isAgreed(lookup.find(service.name, "downtime_per_year")) ? ("none" as const) : undefined,
    }));
    return { ...design, services };
  });
}

/** The rows of sweep.arrow and sensitivity.arrow. */
export interface SweepTableRows {
  readonly points: readonly SweepRow[];
  readonly sensitivity: readonly SensitivityRow[];
}

export function sweepTableRowsOf({ sweep, designs, sensitivities }: SweepOutcome): SweepTableRows {
  return { points: sweepRows(sweep.parameters, designs), sensitivity: sensitivities };
}

export async function readSweepTableRows(folder: string): Promise<SweepTableRows> {
  const path = verifiedResultFilePath(folder, SWEEP_FILE);
  await using source = await openTable(path);
  return {
    points: await readRows(path, {
      name: "sweep",
      file: SWEEP_FILE,
      description: "",
      columns: source.columns.map((column) => ({ ...column, description: "" })),
    }),
    sensitivity: await readRows(verifiedResultFilePath(folder, SENSITIVITY_TABLE.file), SENSITIVITY_TABLE),
  };
}

/** Reads a sweep without compiling its scenario. Rejects with a ResultsError for missing or bad files. */
export async function readSweep(folder: string): Promise<StoredSweep> {
  const runFile = verifiedResultFilePath(folder, RUN_MANIFEST_FILE);
  requireSupportedProvenance(readJson(runFile, PROVENANCE_SCHEMA), runFile);
  const stored = readJson(runFile, SWEEP_MANIFEST_SCHEMA);
  const request = readEarlierResult(folder)?.request;
  const run = { ...stored, drill: stored.drill ?? isStoredDrill(folder, request) };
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
  const readMetrics = async (only?: Parameters<typeof readRows>[2]): Promise<MetricRow[]> =>
    METRICS_TABLE.file in run.tables
      ? readRows(verifiedResultFilePath(folder, METRICS_TABLE.file), METRICS_TABLE, only)
      : [];
  const metrics = designs.length <= DETAILED_DESIGNS_MAX ? await readMetrics() : [];
  return {
    folder,
    run: {
      ...run,
      recommendation: recommendationOfStoredSweep(run, designs),
      diagnostics: run.diagnostics ?? sweepWarnings(run, designs, []),
    },
    designs: withAgreement(run, designs, metrics),
    sensitivities: sensitivitiesPerPeriod(
      run,
      await readRows(verifiedResultFilePath(folder, SENSITIVITY_TABLE.file), SENSITIVITY_TABLE),
    ),
    currency,
    metrics,
    ...(needsTotals(run, designs) && { totals: await readMetrics(["metric", isMetricOfTotal]) }),
    scenario: readStoredScenario(folder, run.scenario.sha256),
    request,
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
  await using source = await openTable(path);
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
  { parameters, drill, horizon_s, warm_up_s }: SweepManifest,
  rows: readonly SweepRow[],
  causes: readonly ServiceRootCauseRow[],
): DesignResult[] {
  const causesOf = new Map(groupByKey(causes, ({ variant, service }) => `${variant} ${service}`));
  const designs = new Map<CellValue, DesignResult & { services: DesignServiceResult[] }>();
  for (const row of rows) {
    const design = designs.get(row.point) ?? {
      number: Number(row.point),
      values: parameters.map(({ name }) => (row[asWrittenColumnName(name)] ?? row[name])?.toString()),
      cost: finite(row.cost_period),
      totalCost: optionalEstimate(row, "cost_in_all"),
      replications: Number(row.replications),
      services: [] as DesignServiceResult[],
    };
    const period = drill ? (finite(row.drill_s) ?? horizon_s - warm_up_s) : YEAR;
    design.services.push(
      serviceOf(row, causesOf.get(`${designVariantName(design)} ${row.service}`) ?? [], period, drill),
    );
    designs.set(row.point, design);
  }
  return [...designs.values()];
}

function sensitivitiesPerPeriod(
  run: SweepManifest,
  rows: readonly SensitivityRow[],
): readonly SensitivityRow[] {
  if (!run.drill) return rows;
  const period = run.horizon_s - run.warm_up_s;
  return rows.map((row) =>
    SHARE_MEASURES.includes(row.measure) ? row : { ...row, ...overPeriod(row, period) },
  );
}

function serviceOf(
  row: SweepRow,
  causes: readonly ServiceRootCauseRow[],
  period: number,
  isDrill = false,
): DesignServiceResult {
  const degraded = optionalEstimate(row, "degraded_per_year_s");
  const slos: DesignSlo[] = [];
  for (let slo = sloOf(row, 0); slo !== undefined; slo = sloOf(row, slos.length)) slos.push(slo);
  return {
    name: String(row.service),
    availability: estimateOf(row, "availability"),
    period,
    isDrill,
    downtime: overPeriod(estimateOf(row, "downtime_per_year_s"), period),
    degraded: degraded && overPeriod(degraded, period),
    causes: causes
      .map(({ cause, downtime_s_per_year }) => ({ cause, downtime: (downtime_s_per_year * period) / YEAR }))
      .filter(({ downtime }) => downtime > 0),
    outageCost: optionalEstimate(row, "cost_service_downtime_period"),
    qualifier: row.verdict_qualifier?.toString(),
    goodYearChance: finite(row.chance_of_meeting_objective),
    recovery: {
      p95: optionalEstimate(row, "outage_duration_p95_s"),
      lossChance: optionalEstimate(row, "chance_of_data_loss"),
      meanLoss: optionalEstimate(row, "data_loss_mean_s"),
    },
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
