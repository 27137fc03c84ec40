/** The flags and help text of `--variant`, for commands that work on a single variant of a scenario. */
export const VARIANT_OPTION = [
  "--variant <name>",
  "use this variant of the scenario instead of the baseline",
] as const;
