/**
 * Defines the warning that all outputs receive, and formats it as the one line of text that they all print.
 */
import type { WarningCode } from "./catalog.ts";

export interface Warning {
  /** The identifier of the kind of warning. Codes are stable, whereas messages may be reworded. */
  readonly code: WarningCode;
  /** The names of the components, groups and services concerned. */
  readonly parts: readonly string[];
  /** The values behind the message. Quantities are in SI units, and their keys end in the unit. */
  readonly figures: Readonly<Record<string, number | string>>;
  /** The position of the setting in the scenario file, if the warning is about a setting. */
  readonly location?: WarningLocation;
  readonly message: string;
}

/** A position in a scenario file, counted from 1, and the path of the setting there. */
export interface WarningLocation {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly path: string;
}

/** Returns `file:line:column path: message`, or the message alone if the warning has no location. */
export function warningLine({ location, message }: Warning): string {
  if (location === undefined) return message;
  const { file, line, column, path } = location;
  return `${file}:${line}:${column} ${path}: ${message}`;
}
