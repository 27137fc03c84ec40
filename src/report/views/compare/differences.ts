/** The paired differences between designs: a chart against the baseline, and a table of all pairs. */

import {
  COMPARED_DATA_LOSS_METRICS,
  COMPARED_PLATFORM_METRICS,
  COMPARED_SERVICE_METRICS,
  COMPARED_SLO_WINDOW_METRICS,
} from "../../../analysis/study/differences/compared-metrics.ts";
import type { Difference } from "../../../analysis/study/differences/difference.ts";
import { formatRareChanceDifference } from "../../../text/format/chance.ts";
import {
  formatCount,
  formatDurationChange,
  formatExactPercent,
  formatNumberChange,
  formatWholePercent,
} from "../../../text/format/format.ts";
import { formatRoughInterval, joinEstimateAndInterval, PERCENT_SCALE } from "../../../text/format/rough.ts";
import { drawIntervalChart, type IntervalRow } from "../../charts/index.ts";
import {
  type Figure,
  figure,
  groupedTable,
  numericColumn,
  quietLine,
  type Section,
  section,
  text,
} from "../../document/document.ts";
import { withConfidenceLevel } from "../services.ts";
import { DIFFERENCE_VERDICT_WORDING } from "./change.ts";
import { conclusionsOfRuns } from "./conclusion.ts";
import { type ComparedRuns, differencesInMetric, leadingMetric } from "./design-pairs.ts";

const CHART_VERDICTS = {
  better: "good",
  worse: "bad",
  undecided: "undecided",
  alike: undefined,
  negligible: undefined,
} as const;

/**
 * Charts each design's change in downtime from the baseline. The chart uses either total or infrastructure
 * downtime, whichever `leadingMetric` chooses for the first of `services`. It omits services for which
 * `leadingMetric` chooses differently.
 */
export function differencesFigure(
  differences: readonly Difference[],
  services: readonly string[],
): Figure | false {
  const leading = leadingMetric(differences, services[0]);
  const changes = services.flatMap((name) => {
    const metric = leadingMetric(differences, name);
    const pairs = metric === leading ? differencesInMetric(differences, name, metric) : [];
    return pairs.filter(({ than }) => than === pairs[0].than);
  });
  if (changes.length === 0) return false;
  const baselines = [...new Set(changes.map(({ than }) => than))];
  const title = `Change in ${leading === "downtime_per_year" ? "" : "infrastructure "}downtime per year against the baseline${baselines.length === 1 ? `, ${baselines[0]}` : ""}`;
  const rows = changes.map((change): IntervalRow => {
    const { estimate: value, interval: detail } = changeText(change);
    const label = baselines.length === 1 ? change.variant : pairName(change);
    const marks = change.verdict === "alike" ? { estimate: 0, lower: 0, upper: 0 } : change;
    return {
      ...marks,
      label,
      group: change.service,
      value,
      detail,
      reference: 0,
      verdict: CHART_VERDICTS[change.verdict],
    };
  });
  const description = changes
    .map(
      (change) => `${change.service}, ${pairName(change)}: ${joinEstimateAndInterval(changeText(change))}.`,
    )
    .join(" ");
  const axis = `${withConfidenceLevel("change", changes[0])}; left is better`;
  const chart = { id: "differences-chart", title, description, rows, axis, reference: "no change" };
  return figure(title, () => drawIntervalChart({ ...chart, scale: "duration" }));
}

function changeText(change: Difference): { readonly estimate: string; readonly interval: string } {
  if (change.verdict === "alike") return DIFFERENCE_VERDICT_WORDING.alike;
  if (change.metric === "chance_of_data_loss") return formatRareChanceDifference(change);
  if (change.unit === "1") return formatRoughInterval(change, PERCENT_SCALE, "+");
  return change.unit === "s/year" ? formatDurationChange(change) : formatNumberChange(change);
}

function pairName({ variant, than }: Difference): string {
  return `${variant} vs ${than}`;
}

/** With more designs than this, the table compares each only with the baseline. */
const ALL_PAIRS_MAX = 5;

export function differencesSection({ runs, differences }: ComparedRuns): Section | undefined {
  if (differences.length === 0) return undefined;
  const [{ than: baseline, confidence }] = differences;
  const hasAllPairs = runs.length <= ALL_PAIRS_MAX;
  const services = new Set(differences.map(({ service }) => service));
  const groups = [...services].flatMap((service) =>
    Object.entries({
      ...COMPARED_SERVICE_METRICS,
      ...COMPARED_SLO_WINDOW_METRICS,
      ...COMPARED_DATA_LOSS_METRICS,
      ...COMPARED_PLATFORM_METRICS,
    }).map(([metric, { label }]) => ({
      title: `${service}: ${label}`,
      rows: differencesInMetric(differences, service, metric as Difference["metric"]).filter(
        ({ than }) => hasAllPairs || than === baseline,
      ),
    })),
  );
  return section(
    { id: "differences", title: "Differences", summary: "Each pair of designs", fold: "screen" },
    text(
      ...conclusionsOfRuns(runs, differences).flatMap(({ service, infrastructure, degraded, sentences }) => [
        infrastructure && `${service}, infrastructure only: ${infrastructure.sentences.join(" ")}`,
        `${service}${infrastructure ? ", all causes" : ""}: ${sentences.join(" ")}`,
        degraded && `${service}, degraded time: ${degraded.sentences.join(" ")}`,
      ]),
    ),
    groupedTable("Differences between designs", groups, [
      ["pair", pairName],
      [numericColumn(withConfidenceLevel("difference", { confidence })), changeText],
      ["verdict", ({ verdict }) => DIFFERENCE_VERDICT_WORDING[verdict]],
      [
        numericColumn("variance reduction"),
        ({ variance_saved: share }) => !Number.isNaN(share) && formatWholePercent(share),
      ],
      [
        numericColumn("replications needed"),
        ({ replications_needed: count }) =>
          Number.isFinite(count) && formatCount(Number(count.toPrecision(2))),
      ],
    ]),
    text(
      quietLine(
        `All designs use common random numbers, so a component with the same name fails at the same times in each. That reduces the variance of a difference. The intervals of one service and metric hold jointly with ${formatExactPercent(confidence)} confidence.`,
      ),
      !hasAllPairs && quietLine(`Each design is compared with ${baseline}. differences.arrow has all pairs.`),
    ),
  );
}
