/**
 * Logarithm, exponential and cosine built only from + - * /, so that they give identical bits on every
 * platform. The `Math` versions do not: Chromium and Node 20 differ in the last bit of one logarithm in ten,
 * and a simulated sample path depends on every bit.
 *
 * `log` and `exp` follow e_log.c and e_exp.c of fdlibm 5.3, with errors below one unit in the last place.
 * Copyright (C) 1993, 2004 by Sun Microsystems, Inc. Permission to use, copy, modify, and distribute this
 * software is freely granted, provided that this notice is preserved.
 */

/**
 * A scratch double whose two 32-bit words are accessed through `HALVES`. The high word holds the sign, the
 * exponent and the first 20 bits of the fraction.
 */
const DOUBLE = Float64Array.of(1);
const HALVES = new Int32Array(DOUBLE.buffer);
const HIGH = HALVES[0] === 0 ? 1 : 0;

/**
 * The leading bits of log(2), chosen so that multiplying by any exponent is exact. `LN2_LOW` is the
 * remainder.
 */
const LN2_HIGH = 0.6931471803691238;
const LN2_LOW = 1.9082149292705877e-10;
const SMALLEST_NORMAL = 2.2250738585072014e-308;

/** Returns the natural logarithm of `x`. The result is -Infinity for 0 and NaN for negative values. */
export function log(x: number): number {
  if (!(x >= SMALLEST_NORMAL && x < Infinity)) return logAtEdge(x);
  // Reduce the argument to x = 2^k (1 + f), with 1 + f between sqrt(1/2) and sqrt(2).
  DOUBLE[0] = x;
  const high = HALVES[HIGH];
  const fraction = high & 0xfffff;
  const carry = (fraction + 0x95f64) & 0x100000;
  HALVES[HIGH] = fraction | (carry ^ 0x3ff00000);
  const k = (high >> 20) - 1023 + (carry >> 20);
  const f = DOUBLE[0] - 1;
  const s = f / (2 + f);
  const z = s * s;
  const w = z * z;
  const odd =
    z * (0.6666666666666735 + w * (0.2857142874366239 + w * (0.1818357216161805 + w * 0.14798198605116586)));
  const even = w * (0.3999999999940942 + w * (0.22222198432149784 + w * 0.15313837699209373));
  const half = 0.5 * f * f;
  return k * LN2_HIGH - (half - (s * (half + (odd + even)) + k * LN2_LOW) - f);
}

function logAtEdge(x: number): number {
  return x > 0 && x < 1 ? log(x * twoTo(54)) - 54 * Math.LN2 : Math.log(x);
}

/** Returns e^x. The result is 0 on underflow and Infinity on overflow. */
export function exp(x: number): number {
  if (!(x > -746 && x < 710)) return Math.exp(x);
  // Reduce the argument to x = k log(2) + r, with |r| at most half of log(2).
  const k = Math.floor(Math.LOG2E * x + 0.5) | 0;
  const high = x - k * LN2_HIGH;
  const low = k * LN2_LOW;
  const r = high - low;
  const t = r * r;
  const tail = 0.00006613756321437934 + t * (-0.0000016533902205465252 + t * 4.1381367970572385e-8);
  const c = r - t * (0.16666666666666602 + t * (-0.0027777777777015593 + t * tail));
  // Scale in two steps, because 2^k itself may not be representable as a double.
  return (1 - (low - (r * c) / (2 - c) - high)) * twoTo(k >> 1) * twoTo(k - (k >> 1));
}

const EXPONENT_MAX = 540;
const POWERS = new Float64Array(2 * EXPONENT_MAX + 1);
for (let k = 0, power = 1; k <= EXPONENT_MAX; k++, power *= 2) {
  POWERS[EXPONENT_MAX + k] = power;
  POWERS[EXPONENT_MAX - k] = 1 / power;
}

function twoTo(k: number): number {
  return POWERS[EXPONENT_MAX + k];
}

/**
 * Returns log(1 + x) for finite `x`, accurately even if `x` is tiny. Source: D. Goldberg, ACM Computing
 * Surveys 23 (1991), theorem 4.
 */
export function log1p(x: number): number {
  const sum = 1 + x;
  return sum === 1 ? x : log(sum) * (x / (sum - 1));
}

/**
 * Returns e^x - 1, accurately even if `x` is tiny. Source: N. J. Higham, "Accuracy and Stability of Numerical
 * Algorithms", section 1.14.1.
 */
export function expm1(x: number): number {
  const power = exp(x);
  if (power === 1) return x;
  return Math.abs(x) > 1 ? power - 1 : (power - 1) * (x / log(power));
}

/**
 * Returns cos(2 pi `turns`) by its Taylor series, with an error below 2e-15. It is meant for building lookup
 * tables.
 */
export function cosineOfTurns(turns: number): number {
  const x = 2 * Math.PI * (turns - Math.round(turns));
  let sum = 1;
  for (let n = 30; n > 0; n -= 2) sum = 1 - (sum * x * x) / (n * (n - 1));
  return sum;
}
