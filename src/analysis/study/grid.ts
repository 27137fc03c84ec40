/** Recognizes designs that form a grid: every combination of their parameters' values occurs once. */
import { parseKeyPath } from "../../scenario/paths.ts";
import { NATIVE_REBALANCER } from "../../scenario/schema/choices.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { assignNumbersToDistinctKeys, unitNormalizedValueKey, type VaryingInput } from "./design-inputs.ts";

/** One dimension of a grid. */
export interface GridParameter {
  /** The inputs that change together. */
  readonly paths: readonly string[];
  /** The distinct values that the input `paths[0]` takes, in scenario syntax. */
  readonly values: readonly string[];
  /** For each design, the index of its value in `values`. */
  readonly levels: readonly number[];
}

/**
 * Returns the parameters of the grid, or undefined unless the designs form a full grid of at least two
 * parameters.
 */
export function fullGridParametersOf(inputs: readonly VaryingInput[]): GridParameter[] | undefined {
  const varying = inputs
    .filter((input) => !isRebalancerOption(input))
    .map(parameterOf)
    .filter(({ values }) => values.length > 1);
  const distinct = groupByKey(varying, ({ levels }) => levels.join()).map(([, same]) => ({
    ...same[0],
    paths: same.flatMap(({ paths }) => paths),
  }));
  const parameters = withoutConsequences(distinct);
  if (parameters.length < 2) return undefined;
  const combinations = parameters.reduce((product, { values }) => product * values.length, 1);
  return combinations === parameters[0].levels.length && kindsOf(parameters) === combinations
    ? parameters
    : undefined;
}

/** Returns whether `input` is a rebalancer setting whose value is the same in every design that has it. */
function isRebalancerOption({ path, values }: VaryingInput): boolean {
  const [section, , key, inner] = parseKeyPath(path);
  const isFixed = new Set(values.filter((value) => value !== undefined)).size === 1;
  return section === "clusters" && key === "rebalancing" && inner !== undefined && isFixed;
}

/**
 * Converts an input to a grid parameter. The rebalancers of all platforms count as one value, so that
 * rebalancing is only on or off.
 */
function parameterOf({ path, values }: VaryingInput): GridParameter {
  const [section, , key, inner] = parseKeyPath(path);
  const isRebalancer = section === "clusters" && key === "rebalancing" && inner === undefined;
  const texts = values.map((value = "none") =>
    isRebalancer && value !== "none" ? NATIVE_REBALANCER : value,
  );
  const levels = assignNumbersToDistinctKeys(texts.map(unitNormalizedValueKey));
  const count = new Set(levels).size;
  return { paths: [path], levels, values: Array.from({ length: count }, (_, i) => texts[levels.indexOf(i)]) };
}

/**
 * Drops each parameter whose value is determined by one other parameter, such as a setting that only one
 * platform has.
 */
function withoutConsequences(parameters: readonly GridParameter[]): GridParameter[] {
  const follows = (input: GridParameter, cause: GridParameter): boolean =>
    input !== cause && kindsOf([input, cause]) === cause.values.length;
  return parameters.filter((input) => !parameters.some((cause) => follows(input, cause)));
}

/** Counts the different combinations of values among the designs. */
function kindsOf(parameters: readonly GridParameter[]): number {
  return new Set(
    parameters[0]?.levels.map((_, design) => parameters.map(({ levels }) => levels[design]).join()),
  ).size;
}
