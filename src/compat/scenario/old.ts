/** The parts of a 0.1.0 scenario that translation looks at, as YAML gives them. */
import { type Dimension, parseUnit } from "../../text/units.ts";

export type Old = { readonly [key: string]: unknown };

export function isMap(value: unknown): value is Old {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** A map, empty if there is none. */
export function mapOf(value: unknown): Old {
  return isMap(value) ? value : {};
}

export function entriesOf(value: unknown): [string, Old][] {
  return Object.entries(mapOf(value)).map(([name, child]) => [name, mapOf(child)]);
}

/** Without what is undefined. */
export function compact(value: Record<string, unknown>): Record<string, unknown> {
  return Object.fromEntries(Object.entries(value).filter(([, child]) => child !== undefined));
}

/** One alone, several in a list, nothing where there are none. */
export function few<T>(values: readonly T[]): T | readonly T[] | undefined {
  return values.length === 0 ? undefined : values.length === 1 ? values[0] : values;
}

/** The keys of two maps, each once. */
export function keysOf(one: unknown, other: unknown): string[] {
  return Object.keys({ ...mapOf(one), ...mapOf(other) });
}

export function isSame(one: unknown, other: unknown): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}

const HERTZ: Readonly<Record<string, number>> = { "": 1, k: 1e3, M: 1e6, G: 1e9 };

/** A clock rate such as `2.5GHz` in Hz, or undefined for anything else. The current language has no such unit. */
export function hertzOf(written: unknown): number | undefined {
  const [, number, prefix] = /^([\d.]+(?:[eE][+-]?\d+)?)\s*([kMG]?)Hz$/.exec(String(written).trim()) ?? [];
  const hertz = Number(number) * HERTZ[prefix];
  return Number.isFinite(hertz) ? hertz : undefined;
}

/** The SI value of a number with a unit that the grammar has accepted. */
export function amountOf(written: unknown, dimension: Dimension): number {
  const parsed = parseUnit(String(written), dimension);
  return "value" in parsed ? parsed.value : Number.NaN;
}

/** Without the noise of floating-point arithmetic. */
export function rounded(value: number): number {
  return Number(value.toPrecision(12));
}

/** A fraction as a scenario writes it. */
export function percent(share: number): string {
  return `${rounded(100 * share)}%`;
}

/** The groups of a cluster's hosts, each with the common keys. Hosts without groups are called `host`. */
export function hostGroupsOf<T extends { readonly groups?: unknown }>(
  hosts: T,
): [string, Omit<T, "groups">][] {
  const { groups, ...common } = hosts;
  return isMap(groups)
    ? entriesOf(groups).map(([name, own]) => [name, { ...common, ...own }])
    : [["host", common]];
}
