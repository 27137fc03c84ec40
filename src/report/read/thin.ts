import type { SurvivalChartPoint } from "../charts/index.ts";

/**
 * The number of equal steps into which `downsampleSurvivalCurve` divides each axis. The x axis is
 * logarithmic.
 */
const STEPS = 140;

/**
 * Thins a survival curve, sorted by `x`, to at most about 2 × `STEPS` points. It keeps the first point, the
 * last, and each point that is at least one step away from the previously kept point on either axis.
 */
export function downsampleSurvivalCurve(points: readonly SurvivalChartPoint[]): SurvivalChartPoint[] {
  const positive = points.filter(({ x }) => x > 0);
  if (positive.length === 0) return [...points];
  const first = positive[0];
  const last = positive[positive.length - 1];
  const xStep = Math.log(last.x / first.x) / STEPS;
  const shareStep = 1 / STEPS;
  const kept: SurvivalChartPoint[] = [];
  for (const point of points) {
    const before = kept.at(-1);
    const isEnd = before === undefined || point === last || !(before.x > 0);
    if (isEnd || before.share - point.share >= shareStep || Math.log(point.x / before.x) >= xStep) {
      kept.push(point);
    }
  }
  return kept;
}
