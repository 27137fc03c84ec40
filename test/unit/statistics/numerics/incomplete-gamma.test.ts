import { expect, test } from "vitest";
import { logRegularizedUpperGamma } from "../../../../src/statistics/numerics/incomplete-gamma.ts";
import { logGamma } from "../../../../src/statistics/numerics/special-functions.ts";

/** Values of log Q(shape, x), computed by mpmath with 40 digits. */
const VALUES: readonly (readonly [shape: number, x: number, log: number])[] = [
  [0.05, 0.001, -1.2989402160759926],
  [0.05, 3, -7.241962479052868],
  [0.3, 1000, -1005.9319257475905],
  [0.5, 0.1, -0.4235463234759657],
  [0.5, 20, -22.093833084219643],
  [1, 1, -1],
  // These two points lie on either side of the switch from the series to the continued fraction.
  [2.5, 3.4, -1.4441585113446271],
  [2.5, 3.6, -1.578976994359509],
  [2.5, 400, -391.2937383993712],
  [50, 30, -0.0005190261333113415],
  [50, 80, -8.94196362956907],
  [1000, 900, -0.0005500535174143448],
  [1000, 1100, -6.850125014436265],
  [1000, 3000, -906.4545069900745],
];

test.each(VALUES)("logRegularizedUpperGamma matches mpmath for shape %d at x = %d", (shape, x, log) => {
  const relative = logRegularizedUpperGamma(shape, Math.log(x), logGamma(shape)) / log;
  expect(Math.abs(relative - 1)).toBeLessThan(1e-11);
});

test("logRegularizedUpperGamma is 0 at x = 0 and -Infinity at infinite x", () => {
  expect(logRegularizedUpperGamma(2, -Infinity, 0)).toBe(0);
  expect(logRegularizedUpperGamma(2, Infinity, 0)).toBe(-Infinity);
});
