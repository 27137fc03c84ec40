/** A warning as every output gets it, and the one line of text that they all print for it. */
import type { WarningCode } from "./catalog.ts";

export interface Warning {
  /** Identifies what was found. Codes are stable, whereas messages may be reworded. */
  readonly code: WarningCode;
  /** The names of the components, groups and services concerned. */
  readonly parts: readonly string[];
  /** The values behind the message. Quantities are in SI units, and their keys end in the unit. */
  readonly figures: Readonly<Record<string, number | string>>;
  /** Present if the warning is about a setting of the scenario. */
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
