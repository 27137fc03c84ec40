/**
 * Test functions on [0, 1]^n with known sensitivity indices, and helpers that turn them into simulated
 * outputs.
 */
import { normalQuantile } from "../../../../src/statistics/distributions.ts";
import type { ReplicationGroupMeans } from "../../../../src/statistics/sensitivity/noisy-output.ts";
import { uniforms } from "../random.ts";

export type Model = (x: Float64Array) => number;

/**
 * The function of Ishigami and Homma (1990) with a = 7 and b = 0.1. Its arguments are scaled to [-pi, pi].
 */
export const ishigami: Model = ([u1, u2, u3]) => {
  const [x1, x2, x3] = [u1, u2, u3].map((u) => Math.PI * (2 * u - 1));
  return Math.sin(x1) + 7 * Math.sin(x2) * Math.sin(x2) + 0.1 * x3 * x3 * x3 * x3 * Math.sin(x1);
};
export const ISHIGAMI = { first: [0.3139, 0.4424, 0], total: [0.5576, 0.4424, 0.2437] };

/** Returns Sobol's g-function, which is the product of (|4 x_i - 2| + a_i) / (1 + a_i). */
export function gFunction(a: readonly number[]): Model {
  return (x) => a.reduce((product, ai, i) => product * ((Math.abs(4 * x[i] - 2) + ai) / (1 + ai)), 1);
}

/**
 * Returns the exact Sobol indices of the g-function. The partial variances are V_i = 1 / (3 (1 + a_i)^2), and
 * the total variance is the product of all (1 + V_i), minus 1.
 */
export function gIndices(a: readonly number[]): { first: number[]; total: number[] } {
  const parts = a.map((ai) => 1 / (3 * (1 + ai) * (1 + ai)));
  const product = (values: readonly number[]) =>
    values.reduce((accumulated, part) => accumulated * (1 + part), 1);
  const variance = product(parts) - 1;
  return {
    first: parts.map((part) => part / variance),
    total: parts.map((part, i) => (part * product(parts.filter((_, other) => other !== i))) / variance),
  };
}

export function linear(slopes: readonly number[]): Model {
  return (x) => slopes.reduce((sum, slope, i) => sum + slope * x[i], 0);
}

export const GROUPS = 30;

/** The number of replications in each group, which is the same for all groups. */
export const counts = new Float64Array(GROUPS).fill(4);

/** Returns the group means at each point of `design` without noise, so that all groups are equal. */
export function exactOutputs(model: Model, design: readonly Float64Array[]): ReplicationGroupMeans[] {
  return design.map((x) => new Float64Array(GROUPS).fill(model(x)));
}

/**
 * Returns the group means at each point of `design` with normal noise. `noise.own` is the standard deviation
 * of the noise that is independent for each point and group. `noise.common` is that of the noise that all
 * points share within a group, as with common random numbers.
 */
export function noisyOutputs(
  model: Model,
  design: readonly Float64Array[],
  noise: { readonly own: number; readonly common: number },
  seed: string,
): ReplicationGroupMeans[] {
  const uniform = uniforms(seed);
  const normal = () => normalQuantile(Math.max(uniform(), 1e-15));
  const common = Float64Array.from({ length: GROUPS }, () => noise.common * normal());
  return design.map((x) => common.map((shift) => model(x) + shift + noise.own * normal()));
}
