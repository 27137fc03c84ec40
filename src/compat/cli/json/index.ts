/** The functions that add the fields of release 0.1.0 to the current output of `--json`. */
export { withLegacyDataSetFields, withLegacyDataSetSummaryFields } from "./field-data.ts";
export { withLegacyPlatformFields, withLegacyRecoveryMethods } from "./platforms.ts";
