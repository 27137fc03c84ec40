/** Converts values to the notation of the 0.1.0 scenario format. */
import { isMap } from "../../../scenario/paths.ts";

/** Converts to 0.1.0 notation: for example, `10m..15m` becomes `{uniform: {min: 10m, max: 15m}}`. */
export function toLegacyNotation(value: unknown): unknown {
  if (typeof value === "string") {
    const range = /^(?:(\S+)\.\.|up to )(\S+)$/.exec(value);
    return range === null ? value : { uniform: { min: range[1] ?? "0s", max: range[2] } };
  }
  if (!isMap(value)) return value;
  if ("p90" in value || "p95" in value) return { lognormal: value };
  if (typeof value.exponential === "string") return { exponential: { mean: value.exponential } };
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, toLegacyNotation(inner)]));
}

const FAMILIES = ["uniform", "lognormal", "exponential", "weibull", "gamma"];

/** Formats a value in 0.1.0 notation on one line, such as `uniform min 10s, max 15s`. */
export function legacyNotationText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(legacyNotationText).join(", ")}]`;
  if (!isMap(value)) return String(value);
  const family = FAMILIES.find((name) => isMap(value[name]));
  return family === undefined ? `{${pairs(value)}}` : `${family} ${pairs(value[family] as object)}`;
}

function pairs(map: object): string {
  return Object.entries(map)
    .map(([key, value]) => `${key} ${legacyNotationText(value)}`)
    .join(", ");
}
