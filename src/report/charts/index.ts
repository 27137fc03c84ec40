/**
 * The charts of a report.
 *
 * A chart is HTML text, the same bytes for the same input: an element of class `chart` that holds two drawings of it as SVG,
 * one for wide and one for narrow pages, of which `THEME` shows the one that fits. It has no script, no inline style and
 * no reference to anything outside. Its colours and its font are the page's (see theme.ts).
 * A name may hold what it likes, markup among it. Without anything to draw (no rows, no curves, an empty window) it is undefined.
 */
export type { ChartWords, Range, StepCurve, StepPoint } from "./chart.ts";
export { drawIntervals, type IntervalChart, type IntervalRow } from "./interval-chart.ts";
export { drawShares, type ShareRow, type SharesChart } from "./shares-chart.ts";
export { drawSurvival, type SurvivalChart } from "./survival-chart.ts";
export { drawYears, type YearsChart, type YearsOfVariant } from "./years-chart.ts";
