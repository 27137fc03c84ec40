/** Each function returns the output of `--json` with the fields that 0.1.0 printed beside the current ones. */
export { withLevelNames, withLevels } from "./field-data.ts";
export { withLegacyFitFields } from "./fit.ts";
export { withMethods, withSettings } from "./platforms.ts";
