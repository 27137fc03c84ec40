/** The points of a sweep: their models, and what can be wrong with them. */
import type { Model } from "../../model/model.ts";
import { compileAsRead, parseScenario, type Resolved, ScenarioError } from "../../scenario/index.ts";
import { parsePath, pathText, valueAt } from "../../scenario/paths.ts";
import { suggestion } from "../../text/nearest.ts";
import { UsageError } from "../../usage-error.ts";
import { type Candidate, candidateOf } from "./candidates.ts";
import { type Design, overridesOfPoint, pointText } from "./design.ts";
import { isRange, type Parameter, quantityOf, type Value } from "./parameter.ts";

/** Messages about points that are told; the others are counted. */
const MESSAGES_MAX = 5;

/** UsageError when the scenario has nothing that a path could lead through; the last key may be new. */
export function checkPaths(parameters: readonly Parameter[], { raw }: Resolved): void {
  for (const text of parameters.flatMap(({ paths }) => paths)) {
    const path = parsePath(text);
    for (let depth = 1; depth < path.length; depth++) {
      const parent = valueAt(raw, path.slice(0, depth - 1));
      const at = depth === 1 ? "the scenario" : pathText(path.slice(0, depth - 1));
      if (typeof parent !== "object" || parent === null)
        throw new UsageError(`--set ${text}: ${at} is a single value and has no keys; shorten the path`);
      if (valueAt(parent, [path[depth - 1]]) !== undefined) continue;
      // `explain` lists a cluster's policies, but a scenario cannot set them.
      const isCluster = path[0] === "clusters" && depth === 3;
      const names = Object.keys(parent).filter((name) => !(isCluster && name === "policies"));
      throw new UsageError(
        `--set ${text}: ${at} has no key ${JSON.stringify(path[depth - 1])}; ${suggestion(path[depth - 1], names)}`,
      );
    }
  }
}

/** What the scenario itself has at the first path of each parameter; undefined where that is no single value. */
export function valuesAsIs(parameters: readonly Parameter[], { raw }: Resolved): (Value | undefined)[] {
  return parameters.map(({ name }) => {
    const found = valueAt(raw, parsePath(name));
    const isScalar = typeof found === "string" || typeof found === "number" || typeof found === "boolean";
    return isScalar ? { text: String(found), raw: [found], quantity: quantityOf(found) } : undefined;
  });
}

/** Without the values that the scenario has already, which a change from it cannot be measured by. UsageError when none is left. */
export function changesOnly(
  parameters: readonly Parameter[],
  asIs: readonly (Value | undefined)[],
): Parameter[] {
  return parameters.map((parameter, i) => {
    const { name, values } = parameter;
    if (isRange(values)) return parameter;
    const others = values.filter(({ raw }) => raw.length > 1 || raw[0] !== asIs[i]?.raw[0]);
    if (others.length > 0) return { ...parameter, values: others };
    throw new UsageError(
      `--set ${name}: ${asIs[i]?.text} is already the baseline value; specify a different value`,
    );
  });
}

/** The model of each point, made anew each time, as all of them may be too large to keep. */
export function modelsOf(
  base: Resolved,
  parameters: readonly Parameter[],
  { points }: Design,
): (point: number) => Model {
  const { source, files, overrides, variant } = base;
  return (point) => {
    const changes = { ...overrides, ...overridesOfPoint(parameters, points[point]) };
    return compileAsRead(parseScenario(source.text, source.fileName, changes, files, variant));
  };
}

/** Makes every point once. One UsageError for all that are wrong: which values, and why. */
export function checkPoints(
  parameters: readonly Parameter[],
  { points }: Design,
  modelOf: (point: number) => Model,
): Candidate[] {
  const messages = new Map<string, number[]>();
  const candidates = points.flatMap((_, number) => {
    try {
      return [candidateOf(modelOf(number))];
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      const message = error.problems
        .map(({ path, message }) => `  ${path === "" ? "" : `${path}: `}${message}`)
        .join("\n");
      messages.set(message, [...(messages.get(message) ?? []), number]);
      return [];
    }
  });
  if (messages.size === 0) return candidates;
  const told = [...messages].slice(0, MESSAGES_MAX).map(([message, [first, ...others]]) => {
    const subject = others.length === 0 ? "is" : `and ${others.length} more are`;
    return `design ${first} (${pointText(parameters, points[first])}) ${subject} invalid:\n${message}`;
  });
  if (messages.size > MESSAGES_MAX) told.push(`... and ${messages.size - MESSAGES_MAX} more problems`);
  throw new UsageError(told.join("\n"));
}

/** Costs are beside each other, so they are in one currency and over one period; and there is a service to report. */
export function checkCandidates(candidates: readonly Candidate[], services: readonly string[]): void {
  if (services.length === 0)
    throw new UsageError(
      "the designs have no service in common to compare; keep at least one service in every design",
    );
  const costs = candidates.flatMap(({ cost }) => cost ?? []);
  for (const { currency, period } of costs) {
    if (currency !== costs[0].currency)
      throw new UsageError(
        `the designs have costs in both ${costs[0].currency} and ${currency}; use one currency`,
      );
    if (period !== costs[0].period)
      throw new UsageError("the designs have different cost periods; do not vary cost.period");
  }
}

/** No number of replications shows that there is no downtime at all. */
export function checkObjectives(candidates: readonly Candidate[]): void {
  for (const { services } of candidates) {
    const absolute = services.find(({ objective }) => objective === 1);
    if (absolute === undefined) continue;
    throw new UsageError(
      `--select: the SLO of ${JSON.stringify(absolute.name)} is 100%, which no simulation can confirm; set a lower objective, such as 99.999%`,
    );
  }
}
