/** The chart of what decides between designs whose downtimes tie. */

import { formatCount } from "../../../text/format/format.ts";
import { joined } from "../../../text/format/joined.ts";
import { DURATION_UNIT_SCALE, formatRoughValue } from "../../../text/format/rough.ts";
import { drawDowntimeVersusCost } from "../../charts/index.ts";
import { type Figure, figure, numericColumn, type TableColumn, table } from "../../document/document.ts";
import type { DesignResult, SweepReportData } from "../../read/sweep.ts";
import { perPeriod } from "../period.ts";
import { designLabel } from "./names.ts";
import { figureText, type ShownFigure, shownFiguresOf } from "./trade-offs.ts";

const DESIGNS_MAX = 40;
/** The figures that rise with the migrations, and so are no benefit of them. */
const COSTS_OF_MOVES = ["migrations_per_year", "migration_interruption_per_year", "elections_per_year"];

function nounOf({ metric, subject, heading }: ShownFigure): string {
  if (metric === "degraded_per_year") return `degraded time of ${subject}`;
  return metric === "migrations_per_year" ? "live migrations" : heading;
}

/** Plots the first figure in which the tied designs differ, against their migrations if those differ too. */
export function tradeFigure(data: SweepReportData): Figure | undefined {
  const [tradeOff] = data.run.trade_offs ?? [];
  if (tradeOff === undefined || tradeOff.designs.length > DESIGNS_MAX) return undefined;
  const axisTitleOf = (each: ShownFigure): string =>
    each.metric.endsWith("_per_year") ? `${nounOf(each)} ${perPeriod(data)}` : nounOf(each);
  const figures = shownFiguresOf(data, tradeOff);
  const vertical = figures.find(({ metric }) => !COSTS_OF_MOVES.includes(metric)) ?? figures.at(0);
  if (vertical === undefined) return undefined;
  const moves = figures.find((each) => each !== vertical && each.metric === "migrations_per_year");
  const shown = moves ? [vertical, moves] : [vertical];
  const amountOf = (of: ShownFigure | undefined, design: DesignResult): number =>
    of?.of(design)?.estimate ?? 0;
  const designs = data.designs
    .filter(({ number }) => tradeOff.designs.includes(number))
    // A design without the change has no interval to plot.
    .filter((design) => vertical.metric !== "update_interval" || amountOf(vertical, design) > 0)
    .sort((a, b) => amountOf(moves, a) - amountOf(moves, b));
  const points = designs.map((design, i) => {
    const { estimate = 0, lower = 0, upper = Infinity } = vertical.of(design) ?? {};
    const amounts = shown.map((each) => `${axisTitleOf(each)}: ${figureText(each, design)}`);
    return {
      mark: designLabel(data, design),
      label: `Design ${designLabel(data, design)} has ${joined(amounts)}.`,
      cost: moves ? amountOf(moves, design) : i,
      downtime: estimate,
      range: estimate > 0 && Number.isFinite(upper - lower) ? ([lower, upper] as const) : undefined,
      isOnPath:
        moves !== undefined && designs.slice(0, i).every((fewer) => amountOf(vertical, fewer) > estimate),
    };
  });
  const name = axisTitleOf(vertical);
  const against = moves
    ? "against live migrations; the line joins the designs in which more migrations lower it"
    : "in the designs that tie";
  const title = `${name[0].toUpperCase()}${name.slice(1)} ${against}`;
  const format = (value: number): string => formatRoughValue(value, vertical.scale);
  const chart = {
    id: "trade-off",
    title,
    description: points.map(({ label }) => label).join(" "),
    points,
    hasNames: true,
    vertical: { label: name, format: vertical.scale === DURATION_UNIT_SCALE ? undefined : format },
    ...(moves
      ? { axis: axisTitleOf(moves), format: formatCount }
      : { axis: "design", categories: designs.length, format: (i: number) => String(designs[i].number) }),
  };
  return figure(
    title,
    () => drawDowntimeVersusCost(chart),
    table(title, designs, [
      ["design", (design) => designLabel(data, design)],
      ...shown.map(
        (each): TableColumn<DesignResult> => [
          numericColumn(axisTitleOf(each)),
          (design) => figureText(each, design),
        ],
      ),
    ]),
  );
}
