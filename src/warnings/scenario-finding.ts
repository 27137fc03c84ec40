import type { Path } from "../scenario/paths.ts";
import type { Finding } from "./catalog.ts";

/** A finding about the setting at `path`. With `atKey`, its location is the key instead of the value. */
export type ScenarioFinding = Finding & { readonly path: Path; readonly atKey?: boolean };
