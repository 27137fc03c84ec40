/** Keeps an output from growing with the number of copies in a fleet. */
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import type { Warning } from "../../warnings/warning.ts";

/** The largest set whose members an output lists one by one. */
export const MEMBERS_LISTED_MAX = 10;
/** The fewest warnings about copies that are merged into one. */
const MERGED_MIN = 4;

const COPY_NUMBER = /-\d+\b/g;

/** Returns `rows` with only the first of each large set, whose label says so. */
export function firstOfLargeSets<Row>(
  rows: readonly Row[],
  nameOf: (row: Row) => string,
): (Row & { readonly label: string })[] {
  const sets = Map.groupBy(rows, (row) => nameOf(row).replace(COPY_NUMBER, "-#"));
  return rows.flatMap((row) => {
    const name = nameOf(row);
    const set = sets.get(name.replace(COPY_NUMBER, "-#")) ?? [];
    if (set.length <= MEMBERS_LISTED_MAX) return { ...row, label: name };
    return row === set[0] ? { ...row, label: `${name} (first of ${set.length})` } : [];
  });
}

/** Merges the warnings that differ only in the numbers of their components, and names those in the first. */
export function withCopiesMerged(warnings: readonly Warning[]): Warning[] {
  const groups = Map.groupBy(warnings, ({ code, location, message, parts }) =>
    JSON.stringify([code, location?.path, parts.length, message.replace(COPY_NUMBER, "-#")]),
  );
  const merged = new Map<Warning, Warning | undefined>();
  for (const [first, ...others] of groups.values()) {
    const differing = first.parts.findIndex((part, i) => others.some(({ parts }) => parts[i] !== part));
    if (others.length + 1 < MERGED_MIN || differing < 0) continue;
    const names = formatAbridgedNameList(
      others.map(({ parts }) => parts[differing]),
      2,
      " and ",
    );
    merged.set(first, { ...first, message: `${first.message} The same holds for ${names}.` });
    for (const other of others) merged.set(other, undefined);
  }
  return warnings.flatMap((warning) => (merged.has(warning) ? (merged.get(warning) ?? []) : warning));
}
