/** Distinguishes the values that an import wrote from those that the user supplied. */
import { asMap, type KeyPath, valueAt } from "../paths.ts";
import type { ResolvedScenario } from "./load.ts";
import type { ScenarioSource } from "./problems.ts";

export interface EstateValueLookup {
  /** Returns the value at `path` in the imported estate file, ignoring overlays, variants and overrides. */
  at(path: KeyPath): unknown;
  /** Returns whether an overlay, a variant or an override gives the value at `path`. */
  isSupplied(path: KeyPath): boolean;
}

/**
 * Returns a lookup of the values in the scenario's imported estate, which is identified as the file that
 * defines the import's `gaps`. Returns undefined if the scenario has no gaps.
 */
export function estateValueLookup({ source, written }: ResolvedScenario): EstateValueLookup | undefined {
  const [first] = Object.keys(asMap(written.gaps));
  if (first === undefined) return undefined;
  const fileAt = (path: KeyPath): ScenarioSource => source.includedAt?.(path) ?? source;
  const estate = fileAt(["gaps", first, "text"]);
  const data = estate.data ?? estate.document.toJS();
  return {
    at: (path) => valueAt(data, path),
    isSupplied: (path) => {
      const value = valueAt(written, path) ?? undefined;
      if (value === undefined) return false;
      return (
        fileAt(path).fileName !== estate.fileName ||
        JSON.stringify(value) !== JSON.stringify(valueAt(data, path))
      );
    },
  };
}
