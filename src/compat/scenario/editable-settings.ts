/**
 * Adapts the settings that `quorate play` offers for editing to a scenario in the 0.1.0 format, whose keys
 * have different paths.
 */
import { formatKeyPath, parseKeyPath, valueAt } from "../../scenario/paths.ts";
import { OLD_PLATFORM_DEFAULTS } from "./defaults.ts";
import type { LegacyScenario } from "./open.ts";
import { oldPathOf } from "./positions.ts";

interface Field {
  readonly path: string;
  readonly value: string;
  readonly choices?: readonly string[];
}

/**
 * Adapts the settings that a user can edit interactively to a scenario file in the 0.1.0 format. Each
 * setting's path is replaced with its path in that file. A setting is kept only if the file gives it a single
 * string or number. The recovery method is kept even if the file omits it, because it is picked from a list
 * of the platform's methods.
 */
export function withLegacySettingPaths<T extends Field>(
  fields: readonly T[],
  { written, expansion, translation, settings }: LegacyScenario,
): T[] {
  const found = fields.flatMap((field): T[] => {
    const path = expansion.writtenAt(oldPathOf(parseKeyPath(field.path), expansion.expanded, translation));
    const value = valueAt(written, path);
    if (path.at(-1) === "method") {
      const { methods } = OLD_PLATFORM_DEFAULTS[settings.clusters[path[1]].platform];
      return methods.length === 1
        ? []
        : [{ ...field, path: formatKeyPath(path), value: String(value ?? ""), choices: ["", ...methods] }];
    }
    const isSingle = field.choices === undefined && (typeof value === "string" || typeof value === "number");
    return isSingle ? [{ ...field, path: formatKeyPath(path), value: String(value) }] : [];
  });
  // Remove duplicate paths: host groups that inherit a value share its path, and so do the tenants of a
  // hosted control plane.
  return found.filter(({ path }, i) => found.findIndex((other) => other.path === path) === i);
}
