/** The value, gradient and Hessian of a function of two variables, as needed by Newton's method. */
export interface BivariateDerivatives {
  readonly value: number;
  readonly x: number;
  readonly y: number;
  readonly xx: number;
  readonly xy: number;
  readonly yy: number;
}

const STEPS_MAX = 200;
const HALVINGS_MAX = 60;
/**
 * The relative rounding error assumed for a sum of up to a million terms. A smaller change in the function's
 * value cannot be detected.
 */
const ROUNDING = 1e-12;

/**
 * Returns the point that maximizes a smooth function of two variables, by the damped Newton method. Where the
 * function is not concave, the step follows the gradient instead. Each step is halved until the function
 * increases. The iteration stops when the Newton decrement is below `precision` or within the rounding error
 * of the function's value. Returns undefined if it diverges or does not converge.
 */
export function maximizeNewton(
  derivatives: (x: number, y: number) => BivariateDerivatives,
  start: { x: number; y: number },
  precision: number,
): { x: number; y: number } | undefined {
  let { x, y } = start;
  let at = derivatives(x, y);
  if (!Number.isFinite(at.value)) return undefined;
  for (let step = 0; step < STEPS_MAX; step++) {
    const move = ascent(at);
    const decrement = move.x * at.x + move.y * at.y;
    // Give up if `decrement` is negative or NaN. NaN comes from a point at which the function's gradient
    // cannot be evaluated.
    if (!(decrement >= 0)) return undefined;
    if (decrement < precision + ROUNDING * Math.abs(at.value)) return { x: x + move.x, y: y + move.y };
    let length = 1;
    let next = derivatives(x + move.x, y + move.y);
    for (let halving = 0; !(next.value > at.value); halving++) {
      // No halved step has increased the function. Accept the current point if the predicted increase is
      // small enough for rounding to hide it, and otherwise give up.
      if (halving === HALVINGS_MAX) return decrement < Math.abs(at.value) * 1e-9 ? { x, y } : undefined;
      length /= 2;
      next = derivatives(x + length * move.x, y + length * move.y);
    }
    x += length * move.x;
    y += length * move.y;
    at = next;
  }
  return undefined;
}

/** Returns the Newton step if the function is concave here, and otherwise a unit step along the gradient. */
function ascent({ x, y, xx, xy, yy }: BivariateDerivatives): { x: number; y: number } {
  const determinant = xx * yy - xy * xy;
  if (xx < 0 && determinant > 0) {
    return { x: (xy * y - yy * x) / determinant, y: (xy * x - xx * y) / determinant };
  }
  const length = Math.sqrt(x * x + y * y);
  return length === 0 ? { x: 0, y: 0 } : { x: x / length, y: y / length };
}
