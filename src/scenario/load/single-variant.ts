/** Loads one variant of a scenario, for commands that work on a single design. */

import { UsageError } from "../../usage-error.ts";
import { parseScenario } from "./files.ts";
import type { ResolvedScenario } from "./load.ts";

/**
 * Returns the named `variant`, or the baseline if it is undefined. Throws a UsageError that lists the
 * variants if the name is unknown.
 */
export function parseVariant(
  text: string,
  file: string,
  variant: string | undefined,
  overrides: Readonly<Record<string, unknown>> = {},
): ResolvedScenario {
  const baseline = parseScenario(text, file, overrides);
  if (variant === undefined) return baseline;
  if (!baseline.variants.includes(variant)) {
    const known =
      baseline.variants.length === 0
        ? "it defines no variants"
        : `its variants are ${baseline.variants.join(", ")}`;
    throw new UsageError(`${file} has no variant ${JSON.stringify(variant)}; ${known}`);
  }
  return parseScenario(text, file, overrides, baseline.files, variant);
}
