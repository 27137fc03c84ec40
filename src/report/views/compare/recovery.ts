import { hasDataLossOrRecoverySlo, type Result } from "../../../metrics/estimates/result.ts";
import {
  type Cell,
  numericColumn,
  type Section,
  section,
  type TableColumn,
} from "../../document/document.ts";
import type { RunReportData } from "../../read/run-data.ts";
import { RECOVERY_HEADING, recoveryAndDataLossCharts } from "../run/recovery.ts";
import { DATA_LOSS_SPAN, recoveryColumns } from "../study/service-columns.ts";
import { DIFFERENCE_VERDICT_WORDING } from "./change.ts";
import { type ComparedRuns, differencesInMetric } from "./design-pairs.ts";
import type { RunRow } from "./design-rows.ts";

/** Returns whether the named service has simulated data loss, an RTO or an RPO in any of `runs`. */
export function anyRunHasDataLossOrRecoverySlo(runs: readonly Result[], name: string): boolean {
  return runs.some(({ services }) =>
    services.some((service) => service.name === name && hasDataLossOrRecoverySlo(service)),
  );
}

export function comparedRecoveryColumns(
  compared: ComparedRuns,
  rows: readonly RunRow[],
): TableColumn<RunRow>[] {
  return recoveryColumns(compared.runs[0].run, rows, [
    [
      numericColumn("chance vs\u00a0baseline", DATA_LOSS_SPAN),
      (row) => !row.figures.isDrill && chanceVerdict(compared, row),
    ],
  ]);
}

/**
 * The tolerance for calling a design's chance of data loss similar to the baseline's. Both confidence bounds
 * of the difference must satisfy:
 * |bound| < SIMILAR_SHARE * the design's chance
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
function chanceVerdict({ runs, differences }: ComparedRuns, { design, service }: RunRow): Cell | undefined {
  const baseline = runs[0].run.scenario.name;
  const pairs = differencesInMetric(differences, service.name, "chance_of_data_loss").filter(
    ({ than }) => than === baseline,
  );
  if (design === baseline && pairs.length > 0) return { estimate: "baseline", interval: "", tone: "quiet" };
  const change = pairs.find((pair) => pair.variant === design);
  const own = service.metrics.chance_of_data_loss?.estimate ?? 0;
  if (change?.verdict !== "alike" && change && Math.max(-change.lower, change.upper) < SIMILAR_SHARE * own)
    return { estimate: "similar", interval: "" };
  return (
    change && { ...DIFFERENCE_VERDICT_WORDING[change.verdict], estimate: SHORT_VERDICTS[change.verdict] }
  );
}

/**
 * Charts the distributions of the named service's recovery time and data loss, with one curve for each
 * design.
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
