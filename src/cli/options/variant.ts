/** The flags and help text of `--variant`, for commands that work on a single design. */
export const VARIANT_OPTION = [
  "--variant <name>",
  "use this variant of the scenario instead of the baseline",
] as const;
