/** Option of the commands that look at one design. */
export const VARIANT_OPTION = [
  "--variant <name>",
  "use this variant of the scenario instead of the baseline",
] as const;
