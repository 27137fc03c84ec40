import type { SloWithVerdict } from "../../../metrics/definitions/service/thresholds.ts";
import {
  hasDataLossOrRecoverySlo,
  type Result,
  type ServiceResult,
} from "../../../metrics/estimates/result.ts";
import type { Interval } from "../../../statistics/interval.ts";
import { complementInterval } from "../../../statistics/nines.ts";
import { formatRareChance } from "../../../text/format/chance.ts";
import { formatRtoOrRpoDuration } from "../../../text/format/objective.ts";
import {
  type Cell,
  groupedTable,
  numericColumn,
  type Section,
  section,
  type TableBlock,
  type TableColumn,
} from "../../document/document.ts";
import type { RunReportData } from "../../read/run-data.ts";
import { areDrills } from "../period.ts";
import {
  durationWithoutInterval,
  RECOVERY_HEADING,
  recoveryAndDataLossCharts,
  scriptRecoveryColumns,
} from "../run/recovery.ts";
import { withConfidenceLevel } from "../services.ts";
import { SLO_VERDICT_CELLS } from "../verdict.ts";
import { DIFFERENCE_VERDICT_WORDING } from "./change.ts";
import { type ComparedRuns, differencesInMetric } from "./variant-pairs.ts";

/** One service in one variant. */
export interface ServiceVariantRow {
  readonly variant: string;
  readonly service: ServiceResult;
}

interface VariantSlos {
  readonly variant: string;
  readonly slos: readonly SloWithVerdict[];
}

const KINDS = ["rto", "rpo"] as const;

/** Returns whether the named service has simulated data loss, an RTO or an RPO in any of `runs`. */
export function anyRunHasDataLossOrRecoverySlo(runs: readonly Result[], name: string): boolean {
  return runs.some(({ services }) =>
    services.some((service) => service.name === name && hasDataLossOrRecoverySlo(service)),
  );
}

export function recoveryColumns(compared: ComparedRuns, isScript: boolean): TableColumn<ServiceVariantRow>[] {
  if (isScript) return scriptRecoveryColumns(({ service }: ServiceVariantRow) => service);
  const [time, loss] = ["recovery time", "data loss"];
  return [
    [
      numericColumn("median", time),
      ({ service }) => durationWithoutInterval(service.metrics.outage_duration_median),
    ],
    [
      numericColumn("p95", time),
      ({ service }) => durationWithoutInterval(service.metrics.outage_duration_p95),
    ],
    [
      numericColumn(withConfidenceLevel("chance in a year", compared.runs[0].run), loss),
      ({ service: { name, metrics } }) =>
        metrics.chance_of_data_loss
          ? formatRareChance(metrics.chance_of_data_loss)
          : hasLossIn(compared.runs, name) && "not simulated",
    ],
    [numericColumn("chance vs\u00a0baseline", loss), (row) => chanceVerdict(compared, row)],
    [numericColumn("mean", loss), ({ service }) => durationWithoutInterval(service.metrics.data_loss_mean)],
  ];
}

function hasLossIn(runs: readonly Result[], name: string): boolean {
  return runs.some(({ services }) =>
    services.some((service) => service.name === name && service.metrics.chance_of_data_loss),
  );
}

/**
 * The tolerance for calling a variant's chance of data loss similar to the baseline's. Both confidence bounds
 * of the difference must satisfy:
 * |bound| < SIMILAR_SHARE * the variant's chance
 */
const SIMILAR_SHARE = 0.1;

const SHORT_VERDICTS = {
  better: "lower",
  worse: "higher",
  undecided: "unclear",
  alike: "identical",
  negligible: "negligible",
} as const;

/** Says how the chance of losing data differs from the baseline's, if both simulate data loss. */
function chanceVerdict(
  { runs, differences }: ComparedRuns,
  { variant, service }: ServiceVariantRow,
): Cell | undefined {
  const baseline = runs[0].run.scenario.name;
  const pairs = differencesInMetric(differences, service.name, "chance_of_data_loss").filter(
    ({ than }) => than === baseline,
  );
  if (variant === baseline && pairs.length > 0) return { estimate: "baseline", interval: "", tone: "quiet" };
  const change = pairs.find((pair) => pair.variant === variant);
  const own = service.metrics.chance_of_data_loss?.estimate ?? 0;
  if (change?.verdict !== "alike" && change && Math.max(-change.lower, change.upper) < SIMILAR_SHARE * own)
    return { estimate: "similar", interval: "" };
  return (
    change && { ...DIFFERENCE_VERDICT_WORDING[change.verdict], estimate: SHORT_VERDICTS[change.verdict] }
  );
}

/** Returns the RTOs and RPOs of the named service in each of `runs` that has any. */
export function recoverySlosByRun(runs: readonly Result[], name: string): VariantSlos[] {
  return runs.flatMap(({ run, services }) => {
    const { thresholds = [] } = services.find((service) => service.name === name) ?? {};
    const slos = thresholds.filter(({ recovery }) => recovery !== undefined);
    return slos.length === 0 ? [] : { variant: run.scenario.name, slos };
  });
}

/**
 * Builds a table of the verdict on each RTO and RPO in each variant. It also shows the chance of a breach,
 * which determines the verdict.
 */
export function recoverySloTable(
  { runs, differences }: ComparedRuns,
  names: readonly string[],
): TableBlock | undefined {
  const groups = names.flatMap((name) => {
    const variants = recoverySlosByRun(runs, name);
    // A service with several RTOs or RPOs gets several rows. Row i pairs its i-th RTO with its i-th RPO.
    const rows = variants.flatMap(({ variant, slos }) => {
      const [rtos, rpos] = KINDS.map((kind) => slos.filter(({ recovery }) => recovery?.kind === kind));
      const length = Math.max(rtos.length, rpos.length);
      return Array.from({ length }, (_, i) => ({ variant, rto: rtos.at(i), rpo: rpos.at(i) }));
    });
    return rows.length === 0 ? [] : { title: `service ${name}`, rows };
  });
  type Row = (typeof groups)[number]["rows"][number];
  const period = areDrills(runs) ? "" : "/year";
  return groupedTable("Verdicts on the RTOs and RPOs in each variant", groups, [
    [differences.length > 0 ? "variant" : "scenario", ({ variant }) => variant],
    ...KINDS.flatMap((kind): TableColumn<Row>[] => [
      [{ title: "verdict", span: kind.toUpperCase() }, (row) => row[kind] && limitCell(row[kind])],
      [numericColumn(`breach chance${period}`, kind.toUpperCase()), (row) => breachText(row[kind]?.reached)],
    ]),
  ]);
}

function limitCell({ recovery, verdict }: SloWithVerdict): Cell {
  const { estimate, tone } = SLO_VERDICT_CELLS[verdict];
  return { estimate: `${formatRtoOrRpoDuration(recovery?.limit ?? 0)}: ${estimate}`, interval: "", tone };
}

function breachText(complying: Interval | undefined): string | undefined {
  if (complying === undefined) return undefined;
  const breach = complementInterval(complying);
  const { estimate, interval } = formatRareChance(breach);
  return breach.estimate === 0 && interval !== "" ? interval : estimate;
}

/**
 * Charts the distributions of the named service's recovery time and data loss, with one curve for each
 * variant.
 */
export function comparedRecoverySection(
  data: readonly RunReportData[],
  name: string | undefined,
): Section | undefined {
  const curves = data.flatMap(({ result, shown }) =>
    shown
      .filter((service) => service.name === name)
      .map((service) => ({ label: result.run.scenario.name, service })),
  );
  return section(
    { id: "recovery", ...RECOVERY_HEADING, fold: "screen" },
    recoveryAndDataLossCharts("recovery-compared", curves, name),
  );
}
