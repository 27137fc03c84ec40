/** The entry point for the CLI's 0.1.0 compatibility. Every command loads it, so it imports little. */
export { withLegacyCommands } from "./commands.ts";
export { mayReplaceResults, resultsOriginMarkerText } from "./folder-mark.ts";
export { withLegacyRunDefaults, withLegacySweepDefaults } from "./run-defaults.ts";

/** Lazily loads the functions that add the 0.1.0 fields to the output of `--json`. */
export function loadLegacyJsonModule(): Promise<typeof import("./json/index.ts")> {
  return import("./json/index.ts");
}

/**
 * Lazily loads the function that adds the 0.1.0 fields to `fit --json`. It is separate from
 * `loadLegacyJsonModule` to avoid loading the scenario reader.
 */
export function loadLegacyFitJsonModule(): Promise<typeof import("./json/fit.ts")> {
  return import("./json/fit.ts");
}
