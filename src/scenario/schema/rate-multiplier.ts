/**
 * Scales the rates of default or field-data failure modes by a multiplier, such as `3x` for old machines or
 * `0.5x`.
 */
import { type DefaultTree, type DefaultValue, isSourcedDefault } from "../../catalog/sourced-default.ts";
import { parseNumberWithUnit } from "../../text/units.ts";
import { mapValues } from "../paths.ts";

/**
 * Returns the positive factor in a multiplier such as `3x`, or undefined if `written` is not a multiplier.
 */
export function parseMultiplier(written: unknown): number | undefined {
  const [, times] = /^([\d.]+)\s*x$/.exec(String(written)) ?? [];
  return Number(times) > 0 ? Number(times) : undefined;
}

/**
 * Maps each scenario key that can specify a failure rate to a function that multiplies that rate by `times`.
 * For example, doubling the rate halves an `mtbf`.
 */
const SCALERS: Readonly<Record<string, (value: DefaultValue, times: number) => DefaultValue>> = {
  mtbf: scaleDurations,
  lifetime: scaleDurations,
  afr: scaleAfr,
  fit: (value, times) => Number(value) * times,
  chance: (value, times) => `${digits(Math.min(100, 100 * shareOf(value) * times))}%`,
};

/** The scenario keys that can specify a failure rate. */
export const FAILURE_RATE_KEYS = Object.keys(SCALERS);

export function isFailureRateKey(key: string): boolean {
  return Object.hasOwn(SCALERS, key);
}

/**
 * Returns the default settings of one failure mode, with its failure rate multiplied by the factor `times`.
 */
export function withScaledFailureRate(failure: DefaultTree, times: number): DefaultTree {
  return mapValues(failure, (entry, key) =>
    isFailureRateKey(key) && isSourcedDefault(entry)
      ? {
          ...entry,
          value: SCALERS[key](entry.value, times),
          source: `${times} times the rate of: ${entry.source}`,
        }
      : entry,
  );
}

/** Divides every duration in `value` by `times`, which preserves the shape of a distribution. */
function scaleDurations(value: DefaultValue, times: number): DefaultValue {
  if (typeof value === "string")
    return value.replaceAll(/[\d.]+/g, (number) => digits(Number(number) / times));
  if (typeof value !== "object") return value;
  if (Array.isArray(value)) return value.map((item) => scaleDurations(item, times));
  return mapValues(value as Readonly<Record<string, DefaultValue>>, (item) => scaleDurations(item, times));
}

/**
 * Scales the annualized failure rate `value` by multiplying its hazard rate by `times`:
 * result = 1 - (1 - value)^times
 * Tripling 8% gives 22.1% and not 24%, because some components fail more than once.
 */
function scaleAfr(value: DefaultValue, times: number): DefaultValue {
  if (Array.isArray(value)) return value.map((item) => scaleAfr(item, times));
  return `${digits(100 * (1 - (1 - shareOf(value)) ** times))}%`;
}

function shareOf(value: DefaultValue): number {
  const parsed = parseNumberWithUnit(String(value), "percentage");
  return "value" in parsed ? parsed.value : Number.NaN;
}

function digits(value: number): string {
  return String(Number(value.toPrecision(6)));
}
