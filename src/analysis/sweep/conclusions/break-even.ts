/**
 * Interpolates where one choice takes over from another between two values of a failure rate. A position runs
 * from 0 at the first rate to 1 at the second.
 *
 * An outage that needs k failures at once grows with the k-th power of their rate. A figure that grows faster
 * than the rate is therefore interpolated as a power of it. One that grows more slowly has a constant part
 * from other causes, and is interpolated linearly.
 */
import { exp, log } from "../../../statistics/numerics/elementary.ts";
import { YEAR } from "../../../text/units.ts";
import type { SweptDesign } from "./swept-design.ts";

/** The designs of one choice at the two values. */
export type ChoiceLine = readonly [SweptDesign, SweptDesign];

/** Returns the figure by which designs are ranked, or Infinity for a design that cannot be chosen. */
export type ScoreOf = (design: SweptDesign) => number;

type Ends = readonly [number, number];
type Span = readonly [from: number, to: number];
type Curve = (position: number) => number;

/** Between rates that differ by more than this factor, the power matters. */
const NEAR_RATE_RATIO = 2;
const BISECTIONS = 60;

/**
 * Returns the position at which `next` becomes the best choice in place of `first`. Returns undefined if the
 * estimates do not place that between the two `rates`, or if one of the `others` is better there.
 */
export function breakEvenPosition(
  first: ChoiceLine,
  next: ChoiceLine,
  others: readonly ChoiceLine[],
  scoreOf: ScoreOf,
  rates: Ends,
): number | undefined {
  if (![first, next].every((line) => hasKnownPowers(line, rates))) return undefined;
  const [ofFirst, ofNext] = [first, next].map((line) => spanWithinSlos(line, rates));
  if (!ofFirst || !ofNext || ![...first, ...next].map(scoreOf).every(Number.isFinite)) return undefined;
  const scoreAt = (line: ChoiceLine, position: number): number => scoreOf(designAt(line, rates, position));
  const [betterFrom] = negativeSpan((at) => scoreAt(next, at) - scoreAt(first, at)) ?? [1];
  const position = Math.min(ofFirst[1], Math.max(ofNext[0], betterFrom));
  const includes = (span?: Span): boolean => span !== undefined && span[0] <= position && position <= span[1];
  const best = Math.max(scoreAt(first, position), scoreAt(next, position));
  const isBeaten = others.some(
    (other) =>
      other.map(scoreOf).every(Number.isFinite) &&
      includes(spanWithinSlos(other, rates)) &&
      scoreAt(other, position) < best,
  );
  return position > 0 && position < 1 && includes(ofNext) && !isBeaten ? position : undefined;
}

/** A downtime that is 0 at only one end could follow any power. */
function hasKnownPowers([from, to]: ChoiceLine, rates: Ends): boolean {
  if (Math.max(...rates) <= NEAR_RATE_RATIO * Math.min(...rates)) return true;
  return from.services.every(
    ({ downtime }, i) => downtime.estimate > 0 === to.services[i].downtime.estimate > 0,
  );
}

function interpolate([from, to]: Ends, rates: Ends, position: number): number {
  const power = Math.min(from, to, ...rates) > 0 ? log(to / from) / log(rates[1] / rates[0]) : 1;
  if (!(power > 1)) return from + position * (to - from);
  return from * exp(power * log(1 + position * (rates[1] / rates[0] - 1)));
}

/** Returns the first design of `line` with the estimates that it would have at `position`. */
function designAt([from, to]: ChoiceLine, rates: Ends, position: number): SweptDesign {
  const services = from.services.map((service, i) => {
    const estimate = interpolate(
      [service.downtime.estimate, to.services[i].downtime.estimate],
      rates,
      position,
    );
    return { ...service, downtime: { ...service.downtime, estimate } };
  });
  const cost =
    from.cost === undefined ? undefined : from.cost + position * ((to.cost ?? from.cost) - from.cost);
  const outageCostOf = ({ totalCost, cost = 0 }: SweptDesign): number => (totalCost?.estimate ?? cost) - cost;
  const total = (cost ?? 0) + interpolate([outageCostOf(from), outageCostOf(to)], rates, position);
  return { ...from, services, cost, totalCost: from.totalCost && { ...from.totalCost, estimate: total } };
}

/** Returns the positions at which `curve` is below zero, assuming that it changes its sign at most once. */
function negativeSpan(curve: Curve): Span | undefined {
  const [startsBelow, endsBelow] = [curve(0) < 0, curve(1) < 0];
  if (startsBelow === endsBelow) return startsBelow ? [0, 1] : undefined;
  let [low, high] = [0, 1];
  for (let step = 0; step < BISECTIONS; step++) {
    const middle = (low + high) / 2;
    if (curve(middle) < 0 === startsBelow) low = middle;
    else high = middle;
  }
  return startsBelow ? [0, high] : [high, 1];
}

/** Returns undefined if the SLOs are met nowhere, or if the mean downtime does not explain a verdict. */
function spanWithinSlos(line: ChoiceLine, rates: Ends): Span | undefined {
  let [from, to] = [0, 1];
  for (const service of line[0].services.keys()) {
    const [start, end] = line.map(({ services }) => services[service]);
    const isMet = [start, end].map(({ verdict = "met" }) => verdict === "met");
    if (isMet.every(Boolean)) continue;
    const budget = (1 - (start.target ?? 0)) * YEAR;
    const excess: Curve = (at) =>
      interpolate([start.downtime.estimate, end.downtime.estimate], rates, at) - budget;
    const span = negativeSpan(excess);
    if (span === undefined || isMet.some((met, at) => excess(at) < 0 !== met)) return undefined;
    [from, to] = [Math.max(from, span[0]), Math.min(to, span[1])];
  }
  return [from, to];
}
