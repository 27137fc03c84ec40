/**
 * Draws a dependency graph with one row per service. Each caller has a vertical line, from which an edge
 * leads to each service that it calls.
 */
import { xmlElement } from "../svg/xml.ts";
import type { ChartAccessibleText } from "./chart.ts";
import {
  type ChartCanvas,
  type ChartDrawing,
  HEADING_FONT,
  responsiveChartHtml,
  TEXT_FONT,
} from "./drawing.ts";
import { drawLabel, SECONDARY_TEXT_STYLE } from "./labels.ts";
import { SERIES_COLOR_COUNT } from "./theme.ts";

export interface DependencyRow {
  readonly label: string;
  readonly isEntry: boolean;
  /**
   * The service's downtime, in any unit, which sets the length of its bar. `value` is the same downtime as
   * text.
   */
  readonly downtime: number;
  readonly value: string;
  readonly calls: readonly { readonly row: number; readonly isOptional: boolean }[];
}

const ROW_HEIGHT = 24;
const LANE_WIDTH_MAX = 18;
const VALUE_WIDTH = 70;
const BAR_WIDTH = 170;
const RADIUS = 4;

/** Draws `rows`, which should list callers first. `heading` names the column of downtimes. */
export function drawDependencyChart(
  text: ChartAccessibleText,
  heading: string,
  rows: readonly DependencyRow[],
): string {
  return responsiveChartHtml(text, (canvas) => drawOn(canvas, heading, rows));
}

function drawOn(
  { width, isNarrow }: ChartCanvas,
  heading: string,
  rows: readonly DependencyRow[],
): ChartDrawing {
  const callers = [...rows.keys()].filter((row) => rows[row].calls.length > 0);
  const step = Math.min(LANE_WIDTH_MAX, width / 3 / (callers.length + 1));
  const x = (row: number): number =>
    6 + step * (callers.includes(row) ? callers.indexOf(row) : callers.length);
  const y = (row: number): number => ROW_HEIGHT * (row + 1.5);
  const color = (row: number): string =>
    callers.includes(row)
      ? `var(--series-${(callers.indexOf(row) % SERIES_COLOR_COUNT) + 1})`
      : "var(--quiet)";
  const edges = callers.flatMap((from) =>
    rows[from].calls.map(({ row, isOptional }) => {
      const right = Math.sign(x(row) - x(from));
      const bend = Math.min(8, step / 2);
      const d = `M${x(from)} ${y(from)}V${y(row) - Math.sign(row - from) * bend}Q${x(from)} ${y(row)} ${x(from) + right * bend} ${y(row)}H${x(row) - right * RADIUS}`;
      const stroke = {
        stroke: color(from),
        "stroke-width": 1.5,
        "stroke-dasharray": isOptional ? "3 3" : undefined,
      };
      return xmlElement("path", { d, fill: "none", ...stroke });
    }),
  );
  const [left, right] = [18 + step * callers.length, isNarrow ? width : width - BAR_WIDTH - 10];
  const most = Math.max(...rows.map(({ downtime }) => downtime)) || 1;
  const nodes = rows.flatMap(({ label, isEntry, downtime, value }, row) => [
    xmlElement("circle", { cx: x(row), cy: y(row), r: RADIUS, fill: color(row) }),
    drawLabel({
      text: label,
      x: left,
      y: y(row),
      font: isEntry ? HEADING_FONT : TEXT_FONT,
      maxWidth: right - VALUE_WIDTH - left,
    }),
    drawLabel({ text: value, x: right, y: y(row), anchor: "end" }),
    isNarrow
      ? ""
      : xmlElement("rect", {
          x: right + 10,
          y: y(row) - 6,
          width: (BAR_WIDTH * downtime) / most,
          height: 12,
          fill: "var(--bar)",
        }),
  ]);
  const title = drawLabel({ text: heading, x: right, y: y(-1), anchor: "end", ...SECONDARY_TEXT_STYLE });
  return { height: ROW_HEIGHT * (rows.length + 1), marks: [title, ...edges, ...nodes] };
}
