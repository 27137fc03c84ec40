/** The functions that add the fields of release 0.1.0 to the current output of `--json`. */
export { withLegacyLevels, withLevelNames } from "./field-data.ts";
export { withLegacyRecoveryMethods, withSettings } from "./platforms.ts";
