/**
 * The fraction of an interval by which a golden-section step moves. Brent's method takes such a step where
 * parabolic interpolation fails.
 */
const GOLDEN = (3 - Math.sqrt(5)) / 2;
const EXPANSIONS_MAX = 60;
const STEPS_MAX = 100;
/**
 * A parabola is trusted to approximate the function only if the values at both ends of the bracket are within
 * this amount of the value at its middle point.
 */
const NEAR = 1;
/** The relative rounding error assumed for a function value that is a sum of many terms. */
const ROUNDING = 1e-14;

export interface ArgumentAndValue {
  readonly at: number;
  readonly value: number;
}

/**
 * Returns the maximum of a unimodal function of one variable by Brent's method (R. P. Brent, "Algorithms for
 * Minimization without Derivatives", 1973, chapter 5). It brackets the peak from `start` with growing steps
 * that begin at `step`, and narrows the bracket by parabolic interpolation, or by golden sections where that
 * fails. It stops when the parabola predicts a gain below `precision`. `f` may return -Infinity or NaN away
 * from `start`.
 */
export function maximizeBrent(
  f: (x: number) => number,
  start: number,
  step: number,
  precision: number,
): ArgumentAndValue {
  const evaluate = (at: number): ArgumentAndValue => {
    const value = f(at);
    return { at, value: Number.isNaN(value) ? -Infinity : value };
  };
  let middle = evaluate(start);
  let low = evaluate(start - step);
  let high = evaluate(start + step);
  for (let i = 0; i < EXPANSIONS_MAX && low.value > middle.value; i++) {
    high = middle;
    middle = low;
    low = evaluate(middle.at - 2 * (high.at - middle.at));
  }
  for (let i = 0; i < EXPANSIONS_MAX && high.value > middle.value; i++) {
    low = middle;
    middle = high;
    high = evaluate(middle.at + 2 * (middle.at - low.at));
  }
  for (let i = 0; i < STEPS_MAX; i++) {
    const top = parabola(low, middle, high);
    const isFlat = top !== undefined && top.gain < precision + ROUNDING * Math.abs(middle.value);
    // A parabola through distant points is unreliable, so stop only after at least one step, and only when
    // all three bracket points are near the peak.
    const isNear = middle.value - Math.min(low.value, high.value) < NEAR;
    if (isFlat && isNear && i > 0) break;
    const isParabola = top !== undefined && !isFlat && (isNear || i % 2 === 0);
    const tried = evaluate(isParabola ? top.at : goldenSection(low, middle, high));
    if (tried.value > middle.value) {
      if (tried.at < middle.at) high = middle;
      else low = middle;
      middle = tried;
    } else if (tried.at < middle.at) low = tried;
    else high = tried;
  }
  return middle;
}

/**
 * Returns the vertex of the parabola through three points and its height above the middle point, or undefined
 * if the vertex is not well inside the bracket.
 */
function parabola(
  low: ArgumentAndValue,
  middle: ArgumentAndValue,
  high: ArgumentAndValue,
): { at: number; gain: number } | undefined {
  const left = middle.at - low.at;
  const right = high.at - middle.at;
  const fallLeft = (middle.value - low.value) * right;
  const fallRight = (middle.value - high.value) * left;
  const fall = fallLeft + fallRight;
  const shift = (fallLeft * right - fallRight * left) / (2 * fall);
  const isUsable = Number.isFinite(shift) && shift > -0.9 * left && shift < 0.9 * right;
  if (!isUsable) return undefined;
  return { at: middle.at + shift, gain: (shift * shift * fall) / (left * right * (left + right)) };
}

function goldenSection(low: ArgumentAndValue, middle: ArgumentAndValue, high: ArgumentAndValue): number {
  const left = middle.at - low.at;
  const right = high.at - middle.at;
  return left > right ? middle.at - GOLDEN * left : middle.at + GOLDEN * right;
}
