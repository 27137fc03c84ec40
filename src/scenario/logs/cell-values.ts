/** Interprets the objects and lists in a log's cells, whether they are JSON values or serialized as text. */
import { objectOrEmpty, trimmedTextOrEmpty } from "../../text/json/values.ts";

/** Returns a JSON value as text. An object that refers to another record is shown as that record's name. */
export function cellTextOf(value: unknown): string {
  if (typeof value === "string") return value.trim();
  if (typeof value === "boolean") return String(value);
  if (Array.isArray(value)) return value.map(itemTextOf).join("\n");
  return itemTextOf(value);
}

const SERVICENOW_TIME = /^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d$/;

function itemTextOf(item: unknown): string {
  if (typeof item !== "object" || item === null) return trimmedTextOrEmpty(item);
  const { display_value, value } = objectOrEmpty(item);
  // Use `value`, which is always in UTC. ServiceNow writes `display_value` in the user's time format and
  // zone.
  if (display_value !== undefined && SERVICENOW_TIME.test(trimmedTextOrEmpty(value))) return `${value}Z`;
  return referencedRecordName(item) ?? JSON.stringify(Object.values(item).map(trimmedTextOrEmpty));
}

const NAME_KEYS =
  "name summary display_value displayName display_name hostname host label title value id".split(" ");

/** Returns the name of the record that `item` refers to, or undefined if it has no field for a name. */
export function referencedRecordName(item: unknown): string | undefined {
  if (typeof item !== "object" || item === null) return trimmedTextOrEmpty(item);
  const fields = objectOrEmpty(item);
  const names = NAME_KEYS.filter((key) => key in fields).map((key) => trimmedTextOrEmpty(fields[key]));
  if (names.length === 0) return Object.keys(item).length === 0 ? "" : undefined;
  return names.find((name) => name !== "") ?? "";
}

/** Returns whether `text` is an object or a list that a script wrote into a cell. */
export function isSerializedObjectOrList(text: string): boolean {
  if (/^(System\.[\w.`]+(\[.*)?|\[object \w+\])$/.test(text)) return true;
  return /^(@?\{|\[(?![\da-f]*:)|\(['"]|\w+\([[{])/i.test(text) && /[\]})]$/.test(text);
}

const PYTHON_TOKEN = /"(?:[^"\\]|\\.)*"|u?'((?:[^'\\]|\\.)*)'|\b(?:None|True|False)\b/g;
const SERIALIZED_MAX = 20_000;

/** Parses an object or a list in JSON or Python notation. Returns undefined for any other text. */
export function parseJsonOrPythonLiteral(text: string): unknown {
  if (text.length > SERIALIZED_MAX) return undefined;
  const json = text.replaceAll(PYTHON_TOKEN, (token, single: string | undefined) => {
    if (single !== undefined) return JSON.stringify(single.replaceAll(/\\(['\\])/g, "$1"));
    return token[0] === '"' ? token : token === "None" ? "null" : token.toLowerCase();
  });
  try {
    return JSON.parse(json);
  } catch {
    return undefined;
  }
}
