/**
 * Finds the uncertain parameters in a scenario, such as `{unknown: 5y..20y}`, and replaces each with a
 * concrete value before the schema is read. Any number can therefore be uncertain without support from the
 * schema types. An uncertain percentage that is used as a map key is written `unknown 5%..20%: rack`.
 */

import { entryIn } from "../../kernel/entry-in.ts";
import { locateDiagnostic, type ScenarioSource } from "../load/problems.ts";
import { formatKeyPath, isMap, type KeyPath, type RawMap } from "../paths.ts";
import { type Diagnostic, InvalidValueError } from "../schema/config-node.ts";
import { parseUncertainRange, type UncertainRange } from "./range.ts";

export interface UncertainRangeAtPath extends UncertainRange {
  readonly path: KeyPath;
  readonly text: string;
  /** The name of the uncertain parameter. Ranges with the same name are sampled at the same quantile. */
  readonly input: string;
}

/** Returns the quantile, from 0 to 1, at which to sample the uncertain parameter named `input`. */
export type QuantileChooser = (input: string) => number;

const AS_KEY = /^unknown\s+(.*\.\..*)$/;

/**
 * The scenario keys whose children are user-chosen names, so `unknown` can be an ordinary name under them.
 * Elsewhere, the key `unknown` marks an uncertain parameter, as in `{unknown: 5y..20y}`.
 */
const BY_NAME = [
  "failures",
  "domains",
  "hosts",
  "instances",
  "people",
  "services",
  "quorum",
  "in",
  "prefer",
  "cost",
];

/**
 * Replaces each uncertain parameter in the scenario `written`, such as `{unknown: 5y..20y}`, with its value
 * at the quantile that `levelOf` returns. Returns the new scenario, the parameters found, and any problems
 * with them.
 */
export function substituteUncertainParameters(
  written: RawMap,
  source: ScenarioSource,
  levelOf: QuantileChooser,
) {
  const ranges: UncertainRangeAtPath[] = [];
  const diagnostics: Diagnostic[] = [];
  const inputs = new Map<string, string>();
  const numberFor = (text: unknown, path: KeyPath, name: KeyPath, place: KeyPath) => {
    try {
      if (isChosen(path))
        throw new InvalidValueError(
          "this setting cannot be uncertain; specify one value, or try several with quorate sweep",
        );
      // Identify the parameter by its position in the file, so that all YAML aliases of one range count as a
      // single parameter.
      const { file, line, column } = locateDiagnostic(source, { path: place, message: "" });
      const spot = `${file}:${line}:${column} ${text}`;
      const input = entryIn(inputs, spot, () => formatKeyPath(name));
      const range = { ...parseUncertainRange(text, path), path, text: String(text), input };
      ranges.push(range);
      return valueAtQuantile(range, levelOf(input));
    } catch (error) {
      if (!(error instanceof InvalidValueError)) throw error;
      diagnostics.push({ path, message: error.message });
      return text;
    }
  };
  const filled = (value: unknown, path: KeyPath): unknown => {
    if (Array.isArray(value)) return value.map((item, i) => filled(item, [...path, i]));
    if (!isMap(value)) return value;
    if (isRange(value, path)) return numberFor(value.unknown, path, inputAt(path), [...path, "unknown"]);
    const entries = Object.entries(value).map(([key, inner], i) => {
      const [, text] = AS_KEY.exec(key) ?? [];
      const childPath = [...path, key];
      return [
        text === undefined ? key : numberFor(text, childPath, i === 0 ? path : [...path, i], childPath),
        filled(inner, childPath),
      ];
    });
    return Object.fromEntries(entries);
  };
  return { numbers: filled(written, []) as RawMap, ranges, findings: diagnostics };
}

/**
 * Returns the value of a range at the quantile `level`, in scenario syntax and with `digits` significant
 * digits.
 */
export function valueAtQuantile({ at, unit }: UncertainRange, level: number, digits = 6): string | number {
  const number = Number(at(level).toPrecision(digits));
  return unit === "" ? number : `${number}${unit}`;
}

function isRange(value: RawMap, path: KeyPath): boolean {
  const { unknown, ...others } = value;
  if (unknown === undefined || isMap(unknown) || Object.keys(others).length > 0 || path.length === 0)
    return false;
  return /^\s*\d.*\.\./.test(String(unknown)) || !BY_NAME.includes(String(path.at(-1)));
}

function isChosen([top, , key]: KeyPath): boolean {
  return ["horizon", "warmUp", "title"].includes(String(top)) || (top === "services" && key === "objective");
}

/**
 * Returns the key path that identifies the uncertain parameter at `path`. A distribution's keys, such as
 * `repair.median` and `repair.p95`, all map to their parent, `repair`. Their ranges are thus sampled at the
 * same quantile, and all durations become longer or shorter together.
 */
function inputAt(path: KeyPath): KeyPath {
  return /^(median|mean|p90|p95|exponential)$/.test(String(path.at(-1))) ? path.slice(0, -1) : path;
}
