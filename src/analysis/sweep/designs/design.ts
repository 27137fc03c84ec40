/**
 * Generates the designs of a sweep, which are the combinations of parameter values to simulate, in
 * order.
 */
import { latinHypercube } from "../../../statistics/sensitivity/latin-hypercube.ts";
import { morrisDesign, morrisPointsPerTrajectory } from "../../../statistics/sensitivity/morris.ts";
import { sobolDesign, sobolPointsPerSample } from "../../../statistics/sensitivity/sobol.ts";
import {
  isParameterRange,
  type ParameterValue,
  parameterValueAtFraction,
  rangeEndsOrListedValues,
  type SweepParameter,
} from "../parameters/parameter.ts";

/**
 * The method by which a sweep chooses its designs:
 * - `grid`: every combination of the values.
 * - `table`: the points that the user has listed.
 * - `latin`: `size` points of a Latin hypercube.
 * - `morris`: `size` Morris trajectories.
 * - `sobol`: `size` base samples for Sobol indices.
 * - `one-at-a-time`: the baseline, and then each value of one parameter at a time.
 */
export type DesignGenerationMethod =
  | { readonly kind: "grid" | "table" | "one-at-a-time" }
  | { readonly kind: "latin" | "morris" | "sobol"; readonly size: number };

/**
 * The value of each parameter at one design. An undefined entry leaves the scenario's value unchanged.
 */
export type DesignValues = readonly (ParameterValue | undefined)[];

/**
 * The combinations of parameter values that a sweep simulates. A sampling method may generate the same
 * combination more than once, so each of its `rows` refers to one of the distinct `points`.
 */
export interface DesignMatrix {
  readonly method: DesignGenerationMethod;
  /** The distinct designs. */
  readonly points: readonly DesignValues[];
  /**
   * For each combination of parameter values that the method generates, the index of its design in
   * `points`. Repeated combinations share a design.
   */
  readonly rows: readonly number[];
  /**
   * For each row of the sweep's sampling method, one coordinate per parameter, from 0 (the low end of the
   * parameter's range) to 1 (the high end). Empty for grid, table and one-at-a-time designs.
   */
  readonly positions: readonly Float64Array[];
}

/**
 * Returns the number of combinations of parameter values that `method` generates. Combinations can repeat, so
 * this is an upper bound on the number of distinct designs.
 */
export function designMatrixRowCount(
  method: DesignGenerationMethod,
  parameters: readonly SweepParameter[],
  listed: readonly DesignValues[] = [],
): number {
  const sizes = parameters.map((parameter) => rangeEndsOrListedValues(parameter).length);
  switch (method.kind) {
    case "table":
      return listed.length;
    case "grid":
      return sizes.reduce((product, size) => product * size, 1);
    case "one-at-a-time":
      return sizes.reduce((sum, size) => sum + size, 1);
    case "latin":
      return method.size;
    case "morris":
      return method.size * morrisPointsPerTrajectory(parameters.length);
    case "sobol":
      return method.size * sobolPointsPerSample(parameters.length);
  }
}

/**
 * Generates the design matrix for `method`. `uniform` must return random numbers in [0, 1). Throws a
 * RangeError if a grid has a continuous range instead of a list of values.
 */
export function createDesignMatrix(
  method: DesignGenerationMethod,
  parameters: readonly SweepParameter[],
  uniform: () => number,
  listed: readonly DesignValues[] = [],
): DesignMatrix {
  switch (method.kind) {
    case "table":
      return distinct(method, listed, []);
    case "grid":
      return distinct(method, grid(parameters), []);
    case "one-at-a-time":
      return distinct(method, oneAtATime(parameters), []);
    case "latin":
      return sampled(method, parameters, latinHypercube(method.size, parameters.length, uniform));
    case "morris":
      return sampled(method, parameters, morrisDesign(method.size, parameters.length, uniform));
    case "sobol":
      return sampled(method, parameters, sobolDesign(method.size, parameters.length, uniform));
  }
}

/** Returns every combination of the parameter values, with the first parameter varying slowest. */
function grid(parameters: readonly SweepParameter[]): DesignValues[] {
  let points: DesignValues[] = [[]];
  for (const { name, values } of parameters) {
    if (isParameterRange(values))
      throw new RangeError(`${name} is a range, but a grid needs a list of values`);
    points = points.flatMap((point) => values.map((value) => [...point, value]));
  }
  return points;
}

function oneAtATime(parameters: readonly SweepParameter[]): DesignValues[] {
  const base: DesignValues = parameters.map(() => undefined);
  const changed = parameters.flatMap((parameter, i) =>
    rangeEndsOrListedValues(parameter).map((value) => base.with(i, value)),
  );
  return [base, ...changed];
}

function sampled(
  method: DesignGenerationMethod,
  parameters: readonly SweepParameter[],
  positions: Float64Array[],
): DesignMatrix {
  const rows = positions.map((at) =>
    parameters.map((parameter, i) => parameterValueAtFraction(parameter, at[i])),
  );
  return distinct(method, rows, positions);
}

/**
 * Builds a design matrix in which rows with equal values share one design, so that each point is
 * simulated only once.
 */
function distinct(
  method: DesignGenerationMethod,
  rowValues: readonly DesignValues[],
  positions: readonly Float64Array[],
): DesignMatrix {
  const numbers = new Map<string, number>();
  const points: DesignValues[] = [];
  const rows = rowValues.map((point) => {
    const key = JSON.stringify(point.map((value) => value?.raw ?? []));
    const known = numbers.get(key);
    if (known !== undefined) return known;
    numbers.set(key, points.length);
    return points.push(point) - 1;
  });
  return { method, points, rows, positions };
}

/** Returns the scenario overrides for a design, as a map from path to value. */
export function overridesOfDesign(
  parameters: readonly SweepParameter[],
  point: DesignValues,
): Record<string, unknown> {
  const pairs = parameters.flatMap(({ paths }, i) => {
    const value = point[i];
    return value === undefined ? [] : paths.map((path, at) => [path, value.raw[at]]);
  });
  return Object.fromEntries(pairs);
}

/**
 * Formats the changes at a design, as in `clusters.prod.hosts.esx.count=8, mtbf=1y`. Returns "baseline"
 * if there are none.
 */
export function designChangesText(parameters: readonly SweepParameter[], point: DesignValues): string {
  const changes = parameters.flatMap(({ name }, i) => {
    const value = point[i];
    return value === undefined ? [] : [`${name}=${value.text}`];
  });
  return changes.length === 0 ? "baseline" : changes.join(", ");
}
