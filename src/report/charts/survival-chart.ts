/** A chart of the share of outages that last longer than a given duration, with confidence bands. */
import type { ChartText, StepCurve } from "./chart.ts";
import { drawStepCurves } from "./step-curves.ts";

export interface SurvivalChart extends ChartText {
  readonly curves: readonly StepCurve[];
  /** The title of the y axis, such as "share of outages that last longer". */
  readonly axis: string;
}

/** Draws the curves over a logarithmic axis. Returns undefined if none has a positive duration. */
export function drawSurvival(chart: SurvivalChart): string | undefined {
  return drawStepCurves(chart, { curves: chart.curves, axis: "duration", shares: chart.axis });
}
