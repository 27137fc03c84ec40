/** How well the downtime of each service is to be known, how many replications that takes, and what was reached. */

import type { ServiceEstimates } from "../metrics/estimates/result.ts";
import type { Estimate } from "../text/format/format.ts";
import { toWarning } from "../warnings/catalog.ts";
import type { Warning } from "../warnings/warning.ts";

/** What decides how many replications are run. Precision: half the width of the interval of the mean downtime over it. */
export interface PrecisionGoal {
  /** Of all services: 0.05 for ±5 %. */
  readonly precision: number;
  /** Replaces `precision`: one for each service, undefined for a service that does not affect the size of the run. */
  readonly byService?: readonly (number | undefined)[];
  /** Most replications to run; a quarter of it is the most a pilot may take. */
  readonly maximum: number;
  /** Most to simulate, in events of a small site, if that is less: the precision is then reached as nearly as these allow. */
  readonly events?: number;
}

/** Unless somebody says how many or how exactly: some ten seconds on two cores as a rule, half a minute at most. */
export const KNOWN_WELL = { precision: 0.05, maximum: 20_000, events: 20_000_000 } satisfies PrecisionGoal;

/** The services that a goal applies to, by their index among `count` services, each with its precision. */
export function serviceGoals(
  { precision: common, byService }: PrecisionGoal,
  count: number,
): { index: number; precision: number }[] {
  const precisions = byService ?? Array.from({ length: count }, () => common);
  return precisions.flatMap((precision, index) => (precision === undefined ? [] : { index, precision }));
}

/** What a service asks for, and what that takes by what was seen last. */
export interface ServicePlan {
  readonly service: string;
  readonly precision: number;
  /** Undefined when it is more than the most allowed, or when it failed too rarely to tell. */
  readonly replications?: number;
}

export interface Plan {
  /** What decided it; absent when a number was given. */
  readonly goal?: PrecisionGoal;
  /** The most that any of the services needs. */
  readonly replications: number;
  readonly pilotReplications: number;
  /** It goes on by so many at a time; by one unless given. */
  readonly step?: number;
  /** Those that ask for a precision. */
  readonly services: readonly ServicePlan[];
}

/** The one that needs the most replications, the first of several; undefined when none asks for a precision. */
export function decidingService({ services }: Plan): ServicePlan | undefined {
  const needOf = ({ replications = Number.POSITIVE_INFINITY }: ServicePlan) => replications;
  return services.toSorted((a, b) => (needOf(a) === needOf(b) ? 0 : needOf(b) - needOf(a)))[0];
}

/** Undefined when nothing is known, as without any downtime. */
export function precisionReached({ metrics }: ServiceEstimates): number | undefined {
  return precisionOf(metrics.downtime_per_year_luck ?? metrics.downtime_per_year);
}

/** Half the width of an interval over its estimate; undefined where that is no number. */
export function precisionOf({ estimate, lower, upper }: Estimate): number | undefined {
  const reached = (upper - lower) / 2 / estimate;
  return Number.isFinite(reached) ? reached : undefined;
}

/** Warns about each service that did not reach a precision which the user requested. */
export function precisionWarnings(
  { goal, services, replications }: Plan,
  estimates: readonly ServiceEstimates[],
): Warning[] {
  if (goal?.events !== undefined) return [];
  return services.flatMap(({ service: name, precision }) => {
    const service = estimates.find((one) => one.name === name);
    const reached = service && precisionReached(service);
    if (reached !== undefined && reached <= precision) return [];
    const figures = { precision, reached, maximum: goal?.maximum ?? replications };
    return [toWarning({ code: "precision-not-reached", parts: [name], figures })];
  });
}

/** `±4.6 %` */
export function formatPrecision(precision: number): string {
  return `±${Number((100 * precision).toPrecision(2))} %`;
}
