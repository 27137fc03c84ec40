/** What src/cli/ calls so that scripts written against 0.1.0 keep working. Every command loads this file, so it imports little. */
export { withLegacyCommands } from "./commands.ts";
export { isOwnMark, markOf } from "./folder-mark.ts";
export { withLegacyDefaults, withLegacySweepDefaults } from "./run-defaults.ts";

/** The functions that add the fields of 0.1.0 to the output of `--json`. */
export function legacyJson(): Promise<typeof import("./json/index.ts")> {
  return import("./json/index.ts");
}
