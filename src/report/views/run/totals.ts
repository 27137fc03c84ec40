/** The totals of a run over its priced services and over its sets: their means, bad years and root causes. */
import { PRICED_SERVICES } from "../../../metrics/accumulators/total-accumulator.ts";
import type { Result, TotalResult } from "../../../metrics/estimates/result.ts";
import { causeDisplayName } from "../../../text/format/cause-name.ts";
import type { Estimate } from "../../../text/format/estimate.ts";
import { formatCount, formatWholePercent } from "../../../text/format/format.ts";
import {
  DURATION_UNIT_SCALE,
  formatRoughEstimate,
  formatRoughInterval,
  joinEstimateAndInterval,
  moneyScale,
  type UnitScale,
} from "../../../text/format/rough.ts";
import { HOUR } from "../../../text/units.ts";
import {
  type Blocks,
  type Cell,
  numericColumn,
  type Section,
  section,
  type TableColumn,
  table,
} from "../../document/document.ts";
import { servicesInDisplayOrder, withConfidenceLevel } from "../services.ts";

const CAUSES_MAX = 10;

/** A sum over services is no stretch of time, so it stays in hours rather than days. */
const HOURS: UnitScale = (seconds) =>
  seconds < HOUR ? DURATION_UNIT_SCALE(seconds) : [seconds / HOUR, " h"];

/** A total, as downtime or as cost. */
interface ShownTotal extends TotalResult {
  readonly label: string;
  readonly scale: UnitScale;
}

function asDowntime(total: TotalResult): ShownTotal[] {
  const label = `downtime of all ${formatCount(total.metrics.total_services.estimate)} ${total.name} services`;
  return total.name === PRICED_SERVICES ? [] : [{ ...total, label, scale: HOURS }];
}

function asCost({ run }: Result, total: TotalResult): ShownTotal[] {
  const price = total.metrics.total_price_per_hour?.estimate;
  if (price === undefined || run.cost === undefined) return [];
  const money = moneyScale(run.cost.currency);
  const label = total.name === PRICED_SERVICES ? "cost of all outages" : `outage cost of ${total.name}`;
  return [{ ...total, label, scale: (seconds) => money((seconds * price) / HOUR) }];
}

/** Returns the set that leads the services, or else the total of the priced services, if there is one. */
export function leadingTotalOf(result: Result): TotalResult | undefined {
  const { sets, totals = [] } = result;
  const [first] = servicesInDisplayOrder(result, 1);
  const set = sets.find(({ services }) => services.includes(first));
  const ofSet = totals.find(({ name }) => name === set?.name);
  const priced = totals.find(({ name }) => name === PRICED_SERVICES);
  const countOf = (total: TotalResult | undefined): number | undefined =>
    total?.metrics.total_services.estimate;
  const isAllPriced = ofSet?.metrics.total_price_per_hour !== undefined && countOf(ofSet) === countOf(priced);
  const total = isAllPriced ? ofSet : (priced ?? ofSet);
  return total && total.metrics.total_downtime_per_year.estimate > 0 ? total : undefined;
}

function shownAs(result: Result, total: TotalResult): ShownTotal {
  return [...asDowntime(total), ...asCost(result, total)][0];
}

export function totalText(result: Result, total: TotalResult, downtime: Estimate): string {
  return joinEstimateAndInterval(formatRoughInterval(downtime, shownAs(result, total).scale));
}

function yearText({ scale }: ShownTotal, downtime: Estimate | undefined): string | undefined {
  return downtime && (downtime.estimate > 0 ? formatRoughEstimate(downtime, scale) : "none");
}

/** States the leading total. The headline already has the mean cost of all outages. */
export function totalSentence(result: Result): string | undefined {
  const total = leadingTotalOf(result);
  if (total === undefined) return undefined;
  const { metrics, name } = total;
  const shown = shownAs(result, total);
  const years = [
    ["p90", yearText(shown, metrics.total_downtime_worst_year_in_10)],
    ["p99", yearText(shown, metrics.total_downtime_worst_year_in_100)],
  ].flatMap(([quantile, text]) => (text === undefined ? [] : `${text} (${quantile})`));
  const bad = years.join(" or ");
  if (name === PRICED_SERVICES) return years.length > 0 ? `A bad year costs ${bad}.` : undefined;
  const mean = totalText(result, total, metrics.total_downtime_per_year);
  const count = formatCount(metrics.total_services.estimate);
  return `In all, the ${count} ${name} services are down for ${mean} a year${bad && `, and in a bad year for ${bad}`}.`;
}

/**
 * Lists the largest root causes of the leading total, if the causes of single services would mislead. They do
 * for a set, and if the total merges the causes of like components.
 */
export function causesOfFleetTable(result: Result, most: number): Blocks {
  const total = leadingTotalOf(result);
  if (total === undefined) return undefined;
  const single = new Set(result.risks.map(({ cause }) => cause));
  const isMerged = total.each.total_downtime_per_year.some(({ of }) => !single.has(of));
  return total.name !== PRICED_SERVICES || isMerged ? causesTable(result, total, most) : undefined;
}

function causesTable(result: Result, total: TotalResult, most: number): Blocks {
  const causes = total.each.total_downtime_per_year;
  const { estimate: all } = total.metrics.total_downtime_per_year;
  const [leading, ...others] = [...asDowntime(total), ...asCost(result, total)];
  const noun = total.name === PRICED_SERVICES ? "cost" : "downtime";
  return table(`Root causes of the ${leading.label}`, causes.slice(0, most), [
    [
      `${causes.length > most ? "top root causes" : "root cause"} of ${total.name}`,
      ({ of }) => causeDisplayName(of),
    ],
    [
      numericColumn("share"),
      ({ value }): Cell => ({ estimate: formatWholePercent(value.estimate / all), interval: "" }),
    ],
    [
      numericColumn(withConfidenceLevel(`${noun}/year in all`, result.run)),
      ({ value }) => formatRoughInterval(value, leading.scale),
    ],
    [numericColumn("cost/year"), ({ value }) => others[0] && formatRoughEstimate(value, others[0].scale)],
  ]);
}

/** Lists the mean and the bad years of every total, and its largest root causes. */
export function totalsSection(result: Result, prefix = ""): Section | undefined {
  const all = (result.totals ?? []).filter(({ metrics }) => metrics.total_downtime_per_year.estimate > 0);
  const leading = leadingTotalOf(result);
  const isRepeated = ({ name, metrics }: TotalResult): boolean =>
    name === PRICED_SERVICES &&
    leading?.name !== name &&
    leading?.metrics.total_services.estimate === metrics.total_services.estimate;
  const totals = all.filter((total) => !isRepeated(total));
  const year = (title: string, metric: keyof TotalResult["metrics"]): TableColumn<ShownTotal> => [
    numericColumn(title, "per year"),
    (total) => {
      const downtime = total.metrics[metric];
      return downtime && downtime.estimate > 0
        ? formatRoughInterval(downtime, total.scale)
        : yearText(total, downtime);
    },
  ];
  return section(
    { id: `${prefix}totals`, title: "Totals" },
    table(
      "Totals over services",
      totals.flatMap((total) => [...asDowntime(total), ...asCost(result, total)]),
      [
        ["total", ({ label }) => label],
        [
          numericColumn(withConfidenceLevel("mean", result.run), "per year"),
          ({ metrics, scale }) => formatRoughInterval(metrics.total_downtime_per_year, scale),
        ],
        year("median", "total_downtime_median_year"),
        year("p90", "total_downtime_worst_year_in_10"),
        year("p99", "total_downtime_worst_year_in_100"),
      ],
    ),
    totals.map((total) => causesTable(result, total, CAUSES_MAX)),
  );
}
