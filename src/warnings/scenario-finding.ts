import type { KeyPath } from "../scenario/paths.ts";
import type { WarningFinding } from "./catalog.ts";

/** A finding about the setting at `path`. With `atKey`, its location is the key instead of the value. */
export type ScenarioFinding = WarningFinding & { readonly path: KeyPath; readonly atKey?: boolean };
