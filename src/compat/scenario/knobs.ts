/** The fields of the live page for a scenario of 0.1.0, which is changed by its old paths. */
import { parsePath, pathText, valueAt } from "../../scenario/paths.ts";
import { PLATFORMS } from "./defaults.ts";
import type { Legacy } from "./open.ts";
import { oldPathOf } from "./positions.ts";

interface Field {
  readonly path: string;
  readonly value: string;
  readonly choices?: readonly string[];
}

/** Those fields of the translation that stand for a single value of the file, or for its method of recovery. */
export function withOldPaths<T extends Field>(
  fields: readonly T[],
  { written, expansion, translation, settings }: Legacy,
): T[] {
  const found = fields.flatMap((field): T[] => {
    const path = expansion.writtenAt(oldPathOf(parsePath(field.path), expansion.expanded, translation));
    const value = valueAt(written, path);
    if (path.at(-1) === "method") {
      const { methods } = PLATFORMS[settings.clusters[path[1]].platform];
      return methods.length === 1
        ? []
        : [{ ...field, path: pathText(path), value: String(value ?? ""), choices: ["", ...methods] }];
    }
    const isSingle = field.choices === undefined && (typeof value === "string" || typeof value === "number");
    return isSingle ? [{ ...field, path: pathText(path), value: String(value) }] : [];
  });
  // Groups of hosts that inherit a value, and tenants, share its path.
  return found.filter(({ path }, i) => found.findIndex((other) => other.path === path) === i);
}
