/** Helpers for reading a 0.1.0 scenario as untyped YAML data. */
import { parseNumberWithUnit, type UnitDimension } from "../../text/units.ts";

/** A map from a 0.1.0 scenario file, as untyped YAML data. */
export type OldYamlMap = { readonly [key: string]: unknown };

export function isMap(value: unknown): value is OldYamlMap {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Returns `value` if it is a map, and otherwise an empty map. */
export function asMapOrEmpty(value: unknown): OldYamlMap {
  return isMap(value) ? value : {};
}

/**
 * Returns the entries of a map of maps. Anything that is not a map, at either level, counts as an empty map.
 */
export function entriesOfNestedMaps(value: unknown): [string, OldYamlMap][] {
  return Object.entries(asMapOrEmpty(value)).map(([name, child]) => [name, asMapOrEmpty(child)]);
}

/** Returns a copy of `value` without its undefined properties. */
export function withoutUndefinedValues(value: Record<string, unknown>): Record<string, unknown> {
  return Object.fromEntries(Object.entries(value).filter(([, child]) => child !== undefined));
}

/** Returns undefined if `values` is empty, its only element if it has one, and otherwise the whole list. */
export function unwrapSingleElement<T>(values: readonly T[]): T | readonly T[] | undefined {
  return values.length === 0 ? undefined : values.length === 1 ? values[0] : values;
}

/** Returns the union of the keys of two maps. */
export function unionOfKeys(first: unknown, second: unknown): string[] {
  return Object.keys({ ...asMapOrEmpty(first), ...asMapOrEmpty(second) });
}

/** Returns whether two values have the same JSON text. The order of keys therefore matters. */
export function hasSameJson(first: unknown, second: unknown): boolean {
  return JSON.stringify(first) === JSON.stringify(second);
}

const HERTZ: Readonly<Record<string, number>> = { "": 1, k: 1e3, M: 1e6, G: 1e9 };

/** Parses a clock rate such as `2.5GHz` into hertz, or returns undefined. Only 0.1.0 has this unit. */
export function hertzOf(written: unknown): number | undefined {
  const [, number, prefix] = /^([\d.]+(?:[eE][+-]?\d+)?)\s*([kMG]?)Hz$/.exec(String(written).trim()) ?? [];
  const hertz = Number(number) * HERTZ[prefix];
  return Number.isFinite(hertz) ? hertz : undefined;
}

/** Returns the SI value of a quantity that the grammar has already accepted. */
export function siValueOf(written: unknown, dimension: UnitDimension): number {
  const parsed = parseNumberWithUnit(String(written), dimension);
  return "value" in parsed ? parsed.value : Number.NaN;
}

/** Rounds `value` to 12 significant digits to remove floating-point noise. */
export function withoutFloatNoise(value: number): number {
  return Number(value.toPrecision(12));
}

/** Formats a fraction as a percentage in scenario syntax, such as `12.5%`. */
export function percentageText(share: number): string {
  return `${withoutFloatNoise(100 * share)}%`;
}

/**
 * Returns the host groups of a 0.1.0 cluster, each merged with the settings that all groups share. Hosts
 * without groups form one group named `host`.
 */
export function hostGroupsOf<T extends { readonly groups?: unknown }>(
  hosts: T,
): [string, Omit<T, "groups">][] {
  const { groups, ...common } = hosts;
  return isMap(groups)
    ? entriesOfNestedMaps(groups).map(([name, group]) => [name, { ...common, ...group }])
    : [["host", common]];
}
