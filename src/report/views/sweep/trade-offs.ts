/** What the designs of a sweep gain and cost besides their downtime. */

import type { TradeOff } from "../../../analysis/study/decision/decide.ts";
import type { DesignFigure } from "../../../analysis/study/decision/evidence.ts";
import type { TradedFigure } from "../../../analysis/study/decision/respects.ts";
import { designVariantName } from "../../../analysis/sweep/parameters/names.ts";
import type { Estimate } from "../../../text/format/estimate.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { formatRoughEstimate, type UnitScale } from "../../../text/format/rough.ts";
import { type Blocks, numericColumn, type TableColumn, table, text } from "../../document/document.ts";
import type { DesignResult, SweepReportData } from "../../read/sweep.ts";
import { inPeriod, perPeriod } from "../period.ts";
import { tradeSentence } from "../study/decision.ts";
import { TRADE_WORDINGS } from "../study/figures.ts";
import { alternativesText } from "./choice.ts";
import { designColumns } from "./designs.ts";
import { conditionsText, constantParameters } from "./names.ts";
import { conditionIndexes } from "./ranking.ts";

const OF_SERVICES = ["downtime_per_year", "degraded_per_year", "chance_of_data_loss"];

/** A traded figure that the stored metrics of each design have. */
export interface ShownFigure extends TradedFigure {
  readonly heading: string;
  readonly scale: UnitScale;
  readonly of: (design: DesignResult) => Estimate | undefined;
}

/** Returns the figures of a trade-off that can be shown. Of several services, it takes the most harmed. */
export function shownFiguresOf(data: SweepReportData, { figures }: TradeOff): ShownFigure[] {
  const { metrics = [], designs } = data;
  const byVariant = new Map(groupByKey(metrics, ({ variant }) => variant));
  const find = (design: DesignResult, { metric, subject }: DesignFigure): Estimate | undefined => {
    const name = metric === "update_interval" ? `${metric}/${subject}` : metric;
    const row = byVariant
      .get(designVariantName(design))
      ?.find((each) => each.metric === name && (!OF_SERVICES.includes(metric) || each.subject === subject));
    return row && metric.endsWith("_per_year") ? inPeriod(data, row) : row;
  };
  const mostOf = (figure: DesignFigure): number =>
    Math.max(...designs.map((each) => find(each, figure)?.estimate ?? 0));
  const columns = groupByKey(metrics.length === 0 ? [] : figures, ({ metric, subject }) =>
    OF_SERVICES.includes(metric) ? metric : `${metric} ${subject}`,
  );
  return columns.flatMap(([, same]) => {
    const figure = same.reduce((a, b) => (mostOf(b) > mostOf(a) ? b : a));
    const { heading, scale } = TRADE_WORDINGS[figure.metric];
    return scale
      ? { ...figure, scale, heading: heading(figure.subject), of: (design) => find(design, figure) }
      : [];
  });
}

export function figureText({ metric, scale, of }: ShownFigure, design: DesignResult): string {
  const value = of(design);
  if (value?.estimate) return formatRoughEstimate(value, scale);
  return metric === "update_interval" ? "never" : "0";
}

/** Shows the figures that differ between tied designs, for `cases` cases and `rows` designs of each. */
export function tradeOffBlocks(data: SweepReportData, cases: number, rows: number): Blocks {
  const decisions = data.run.recommendation?.cases ?? [];
  return (data.run.trade_offs ?? []).slice(0, cases).map((tradeOff) => {
    const figures = shownFiguresOf(data, tradeOff);
    const tied = data.designs.filter(({ number }) => tradeOff.designs.includes(number));
    const { best = null, trade = [] } =
      decisions.find(({ designs }) => designs.includes(tied[0].number)) ?? {};
    const leaders = [best, ...figures.map(({ lowest: [first] }) => first)];
    const kept = [...new Set([...leaders, ...tradeOff.designs])]
      .filter((number) => number !== null)
      .slice(0, rows);
    const conditions = conditionsText(data, tied[0]);
    return [
      figures.length > 0 &&
        table(
          `What else differs, ${perPeriod(data)}${conditions && `, with ${conditions}`}`,
          tied.filter(({ number }) => kept.includes(number)),
          [
            ...designColumns(data, [...conditionIndexes(data), ...constantParameters(data)]),
            ...figures.map(
              (figure): TableColumn<DesignResult> => [
                numericColumn(figure.heading),
                (design) => figureText(figure, design),
              ],
            ),
          ],
          { hasTitle: true },
        ),
      // With one case, the first sentence of the sweep has named the trade.
      decisions.length > 1 &&
        trade.length > 0 &&
        text(tradeSentence(trade, (numbers) => alternativesText(data, numbers))),
    ];
  });
}
