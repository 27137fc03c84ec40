/** The output of `quorate compare --against`. */

import type { ServiceMatch } from "../../analysis/gate/matching.ts";
import type { Difference } from "../../analysis/study/differences/difference.ts";
import type { Result } from "../../metrics/estimates/result.ts";
import type { RegressionGateRequest } from "../../runner/checkpoints/request.ts";
import { formatCountWithNoun } from "../../text/format/format.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { DURATION_UNIT_SCALE } from "../../text/format/rough.ts";
import { quoteForShell } from "../../text/shell-word.ts";
import {
  type Blocks,
  type Document,
  list,
  numericColumn,
  quietLine,
  section,
  table,
  text,
  warningToneLine,
} from "../document/document.ts";
import { caveatLines } from "./caveats.ts";
import { baselineDifferenceCell } from "./compare/change.ts";
import { costTable } from "./compare/costs.ts";
import { type ComparedRuns, differencesInMetric, leadingMetric } from "./compare/design-pairs.ts";
import {
  downtimeCellOrUnderOneSecond,
  hasSloBelowDowntimeFloor,
  withExactCellsIfRequested,
} from "./floor.ts";
import { truncateWithCount } from "./import.ts";
import { importGapsLine, importGapsSection } from "./import-gaps.ts";
import {
  briefDowntimeCell,
  omittedServicesLine,
  serviceNameCell,
  servicesInDisplayOrder,
  withConfidenceLevel,
} from "./services.ts";
import { serviceSloVerdictCell } from "./verdict.ts";

interface GateResult extends ComparedRuns {
  readonly match: ServiceMatch;
  readonly expected_changes: readonly Difference[];
  readonly inconclusive: readonly string[];
  readonly changes: readonly string[];
  readonly failures: readonly string[];
}

const ROWS_MAX = 15;

export function regressionGateView(
  request: RegressionGateRequest,
  result: GateResult,
  isFull = false,
): Document {
  const { file, against } = request;
  const { changes, failures, runs, differences, match, expected_changes: expected } = result;
  const title = `${file} ${failures.length > 0 ? "fails" : "passes"} the check against ${against}`;
  const most = isFull ? Infinity : ROWS_MAX;
  const reasons = text(
    ...truncateWithCount(
      failures.map((clause) => `Failed: ${clause}.`),
      most,
      "failures",
    ).map((line) => ({ text: line, tone: "bad" as const })),
  );
  const edits = section({ title: "What changed" }, list(truncateWithCount(changes, most, "changes")));
  if (runs.length === 0) return { title, blocks: [reasons ?? text("The scenario has not changed."), edits] };
  const [after, before] = runs.toReversed();
  const rows = servicesInDisplayOrder(after)
    .map((service) => {
      const pairs = differencesInMetric(expected, service.name, leadingMetric(expected, service.name));
      const size = pairs[0]?.lower > 0 || pairs[0]?.upper < 0 ? Math.abs(pairs[0].estimate) : 0;
      const formerName = match.formerNames.get(service.name) ?? service.name;
      return { service, old: before?.services.find(({ name }) => name === formerName), pairs, size };
    })
    .sort((a, b) => b.size - a.size);
  const effects = table("Downtime per year", rows.slice(0, most), [
    ["service", ({ service }) => serviceNameCell(after, service)],
    [numericColumn("before"), ({ old }) => old && briefDowntimeCell(old)],
    [numericColumn("after"), ({ service }) => briefDowntimeCell(service)],
    [
      numericColumn(withConfidenceLevel("change", after.run)),
      ({ service, pairs }) => {
        const cell = baselineDifferenceCell(pairs, after.run.scenario.name, DURATION_UNIT_SCALE);
        return (
          cell &&
          downtimeCellOrUnderOneSecond(
            pairs[0],
            cell,
            hasSloBelowDowntimeFloor(service) || pairs[0].verdict === "alike",
          )
        );
      },
    ],
    ["SLO before", ({ old }) => old && serviceSloVerdictCell(old)],
    ["SLO after", ({ service }) => serviceSloVerdictCell(service)],
  ]);
  const hasSameCosts =
    new Set(runs.map(({ run: { cost } }) => `${cost?.currency} ${cost?.period_s}`)).size === 1;
  const notes = text(
    omittedServicesLine(rows.length - most, "listed by --full"),
    before &&
      quietLine(
        `Each version ran ${formatCountWithNoun(after.run.replications.finished, "replication")}. The intervals cover sampling error, and hold for all services together.`,
      ),
  );
  return {
    title,
    blocks: withExactCellsIfRequested(
      [
        reasons,
        remarks(request, result, most),
        edits,
        section({ title: "Downtime per year" }, effects, hasSameCosts && costTable(runs, differences), notes),
        section({ title: "Data lost per year" }, lossTable(expected, after, most)),
        text(...caveatLines(after.run.diagnostics)),
        isFull
          ? importGapsSection(after.run.diagnostics)
          : text(importGapsLine(after.run.diagnostics, "--full")),
      ],
      runs,
      isFull,
    ),
  };
}

/**
 * Returns notes on the limits of the `--against` check, such as services that were not compared or whose
 * result is inconclusive.
 */
function remarks(
  { against, is_ahead, accepts_data_loss }: RegressionGateRequest,
  result: GateResult,
  most: number,
): Blocks {
  const { match, runs, inconclusive, failures } = result;
  const listed = (names: readonly string[]): string => formatAbridgedNameList(names, most, " and ");
  return text(
    runs.length === 1 && warningToneLine(`The scenario is not in ${against}, so only its SLOs were checked.`),
    ...truncateWithCount(
      match.renamed.map(({ from, to }) => `${to} is compared with its former name, ${from}.`),
      most,
      "renames",
    ),
    accepts_data_loss && "More data loss does not fail this check, because of --accept-data-loss.",
    match.removed.length > 0 && `Removed, and not compared: ${listed(match.removed)}.`,
    match.added.length > 0 && `New, and checked only against any SLO: ${listed(match.added)}.`,
    inconclusive.length > 0 &&
      warningToneLine(
        `The downtime of ${listed(inconclusive)} may have risen by more than the tolerance. Raise --replications to decide that.`,
      ),
    is_ahead &&
      failures.length > 0 &&
      warningToneLine(
        `${against} has commits that this branch lacks. To judge the branch alone, compare with the output of: git merge-base ${quoteForShell(against)} HEAD`,
      ),
  );
}

function lossTable(expected: readonly Difference[], { run }: Result, most: number): Blocks {
  const rows = expected
    .filter(({ metric, verdict }) => metric === "data_lost_per_year" && verdict !== "alike")
    .sort((a, b) => b.estimate - a.estimate);
  return table("Data lost per year", rows.slice(0, most), [
    ["service", ({ service }) => service],
    [
      numericColumn(withConfidenceLevel("change in lost writes", run)),
      (row) => baselineDifferenceCell([row], row.variant, DURATION_UNIT_SCALE),
    ],
  ]);
}
