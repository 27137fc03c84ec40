/**
 * This module helps to read parsed JSON whose structure is unknown. Its functions return an empty value
 * instead of throwing when a value has the wrong type.
 */

export type JsonFields = Readonly<Record<string, unknown>>;

/** Returns `value` if it is a JSON object, and otherwise an empty object. */
export function objectOrEmpty(value: unknown): JsonFields {
  return typeof value === "object" && value !== null && !Array.isArray(value) ? (value as JsonFields) : {};
}

/** Returns `value` if it is an array, and otherwise an empty array. */
export function arrayOrEmpty(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

/** Returns a string or number as trimmed text, and an empty string for any other value. */
export function trimmedTextOrEmpty(value: unknown): string {
  return typeof value === "string" || typeof value === "number" ? String(value).trim() : "";
}
