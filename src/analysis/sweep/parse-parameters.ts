/** Parses the values of `--set`, `PATH=V1,V2,...` or `PATH=LOW..HIGH`, into the parameters of a sweep. */
import { isScalar, parseDocument } from "yaml";
import { parsePath, pathText } from "../../scenario/paths.ts";
import { UsageError } from "../../usage-error.ts";
import {
  type Parameter,
  type ParameterRange,
  type Quantity,
  quantityOf,
  type Scalar,
  type Value,
} from "./parameter.ts";

/** The top-level scenario keys that a sweep cannot vary, each with the advice for the error message. */
const NOT_TO_SET: Readonly<Record<string, string>> = {
  name: "remove it, as designs are identified by number",
  title: "remove it, as designs are identified by number",
  replications: "use --replications",
  horizon: "use --horizon",
  variants: "use --variant to sweep one variant",
};

const VALUES_MAX = 1000;

/** Parses the `--set` values. Throws a UsageError if one is malformed or a path is set twice. */
export function parseParameters(texts: readonly string[]): Parameter[] {
  const parameters = texts.map(parseParameter);
  const seen = new Set<string>();
  for (const path of parameters.flatMap(({ paths }) => paths)) {
    if (seen.has(path))
      throw new UsageError(`--set ${path} is specified twice; list all its values in one --set`);
    seen.add(path);
  }
  return parameters;
}

/** Parses the `--set` values of a single design, each of which has one YAML value. */
export function parseSettings(texts: readonly string[]): Record<string, unknown> {
  const settings = new Map<string, unknown>();
  for (const text of texts) {
    const [left] = splitOutsideQuotes(text, "=");
    const value = text.slice(left.length + 1);
    if (value.trim() === "")
      throw new UsageError(
        `--set ${shown(text)}: expected PATH=VALUE, such as clusters.prod.hosts.esx.count=8`,
      );
    const path = parsePathText(left.trim(), { name: "rename the file" });
    if (settings.has(path))
      throw new UsageError(`--set ${path} is specified twice; to try several values, use quorate sweep`);
    settings.set(path, parseYamlValue(path, value));
  }
  return Object.fromEntries(settings);
}

function parseYamlValue(path: string, text: string): unknown {
  const document = parseDocument(text, { prettyErrors: false });
  try {
    if (document.errors.length + document.warnings.length === 0 && document.contents !== null)
      return document.toJS({ maxAliasCount: 0 });
  } catch {
    // An alias gets the same error.
  }
  throw new UsageError(
    `--set ${path}: ${shown(text)} is not a YAML value; quote text that contains special characters`,
  );
}

function parseParameter(text: string): Parameter {
  const [left, ...rest] = splitOutsideQuotes(text, "=");
  if (rest.length === 0) {
    throw new UsageError(
      `--set ${shown(text)}: expected PATH=VALUES, such as clusters.prod.hosts.esx.count=8,12,16`,
    );
  }
  const paths = splitOutsideQuotes(left, "+").map((path) => parsePathText(path.trim()));
  const [name] = paths;
  return { name, paths, values: parseValues(name, paths.length, text.slice(left.length + 1)) };
}

/** Validates a scenario path and returns its canonical spelling, regardless of how it was quoted. */
export function parsePathText(text: string, refused = NOT_TO_SET): string {
  let path: string[];
  try {
    path = parsePath(text);
  } catch (error) {
    throw new UsageError(`--set: ${(error as Error).message}`);
  }
  const [first] = path;
  if (Object.hasOwn(refused, first))
    throw new UsageError(`--set ${text}: ${first} cannot be varied; ${refused[first]}`);
  if (path.includes("__proto__")) throw new UsageError(`--set ${shown(text)}: "__proto__" cannot be set`);
  return pathText(path);
}

function parseValues(name: string, pathCount: number, text: string): Value[] | ParameterRange {
  const parts = splitOutsideQuotes(text, ",").map((part) => part.trim());
  const range = /^([^"'].*?)\.\.(.+)$/.exec(parts[0]);
  if (range !== null) {
    if (parts.length === 1) return parseRange(name, range[1].trim(), range[2].trim());
    throw new UsageError(
      `--set ${name}: a range cannot be combined with other values; specify either one range or a list`,
    );
  }
  if (parts.length > VALUES_MAX)
    throw new UsageError(
      `--set ${name}: the list has ${parts.length} values, but the limit is ${VALUES_MAX}; list fewer`,
    );
  const values = parts.map((part) => parseValue(name, pathCount, part));
  const repeated = values.find(({ raw }, i) =>
    values.slice(0, i).some((other) => other.raw.every((scalar, at) => scalar === raw[at])),
  );
  if (repeated !== undefined)
    throw new UsageError(`--set ${name}: ${shown(repeated.text)} is listed twice; remove the duplicate`);
  return values;
}

/**
 * Parses one value of a sweep parameter that sets `pathCount` scenario paths: a single scalar for all paths,
 * or one scalar per path, joined by `+`.
 */
export function parseValue(name: string, pathCount: number, text: string): Value {
  const parts = pathCount === 1 ? [text] : splitOutsideQuotes(text, "+").map((part) => part.trim());
  if (parts.length !== 1 && parts.length !== pathCount)
    throw new UsageError(
      `--set ${name}: ${shown(text)} has ${parts.length} values for ${pathCount} paths; specify one value, or one per path`,
    );
  const scalars = parts.map((part) => parseScalar(name, part));
  return {
    text: scalars.map(String).join("+"),
    raw: scalars.length === pathCount ? scalars : new Array<Scalar>(pathCount).fill(scalars[0]),
    quantity: quantityOf(scalars[0]),
  };
}

function parseScalar(name: string, text: string): Scalar {
  const invalid = (why: string) => new UsageError(`--set ${name}: ${shown(text)} ${why}`);
  if (text === "") throw new UsageError(`--set ${name}: a value is missing; list the values as in 8,12,16`);
  const document = parseDocument(text, { prettyErrors: false });
  if (document.errors.length + document.warnings.length > 0 || !isScalar(document.contents))
    throw invalid("is not a single value; quote text that contains special characters");
  const raw: unknown = document.contents.value;
  if (raw !== null && typeof raw !== "string" && typeof raw !== "number" && typeof raw !== "boolean")
    throw invalid("is not a number, string or boolean; quote it to use it as text");
  if (typeof raw === "string" && /\p{Cc}/u.test(raw))
    throw invalid("contains a line break or control character; remove it");
  if (typeof raw === "number" && !Number.isFinite(raw)) throw invalid("is not a finite number");
  return raw;
}

/** Parses the range `LOW..HIGH` or `LOW..HIGH:log`. `rest` is the text after the two dots. */
function parseRange(name: string, lowText: string, rest: string): ParameterRange {
  const isLogarithmic = /:\s*log$/.test(rest);
  const highText = rest.replace(/\s*:\s*log$/, "");
  const [low, high] = [lowText, highText].map((text) => parseEnd(name, text));
  if (low.quantity.unit !== high.quantity.unit) {
    throw new UsageError(
      `--set ${name}: ${lowText} and ${highText} have incompatible units; use the same kind of unit for both ends`,
    );
  }
  if (!(low.quantity.value < high.quantity.value))
    throw new UsageError(
      `--set ${name}: ${lowText} is not less than ${highText}; write the range as LOW..HIGH`,
    );
  if (isLogarithmic && !(low.quantity.value > 0))
    throw new UsageError(
      `--set ${name}: a logarithmic range must start above 0, but this one starts at ${lowText}`,
    );
  // Express both ends of the range in the unit of the low end, so that the user recognizes the values in the
  // output.
  const unitSize = low.unit === "" ? 1 : (quantityOf(`1${low.unit}`)?.value ?? 1);
  return {
    low: low.number,
    high: low.unit === high.unit ? high.number : high.quantity.value / unitSize,
    unit: low.unit,
    isWhole: low.unit === "" && Number.isInteger(low.number) && Number.isInteger(high.number),
    isLogarithmic,
  };
}

interface RangeEnd {
  readonly number: number;
  /** The unit as it was written after the number, or an empty string. */
  readonly unit: string;
  readonly quantity: Quantity;
}

function parseEnd(name: string, text: string): RangeEnd {
  const [, number, unit] = /^([+-]?[\d.]+(?:[eE][+-]?\d+)?)\s*(.*)$/.exec(text) ?? [];
  const quantity = number === undefined ? undefined : quantityOf(unit === "" ? Number(number) : text);
  if (quantity === undefined) {
    throw new UsageError(
      `--set ${name}: ${shown(text)} is not a valid end of a range; write a range as 8..16 or 500h..8000h, or quote text that contains ".."`,
    );
  }
  return { number: Number(number), unit, quantity };
}

/** Splits `text` at each `separator` that is outside single and double quotes. */
function splitOutsideQuotes(text: string, separator: string): string[] {
  const parts = [""];
  let quote = "";
  for (const character of text) {
    if (quote === "" && character === separator) {
      parts.push("");
      continue;
    }
    if (quote === "" && (character === '"' || character === "'")) quote = character;
    else if (character === quote) quote = "";
    parts[parts.length - 1] += character;
  }
  return parts;
}

function shown(text: string): string {
  return JSON.stringify(text.length > 60 ? `${text.slice(0, 57)}...` : text);
}
