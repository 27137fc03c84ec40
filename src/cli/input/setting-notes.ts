/** Finds the paths of `--set` that are valid, but probably misspelled. */
import { ScenarioError } from "../../scenario/index.ts";
import { type Resolved, readWithOverrides } from "../../scenario/load/load.ts";
import { asMap, parsePath, pathText, valueAt } from "../../scenario/paths.ts";
import { otherSpelling } from "../../scenario/renamed-keys.ts";
import { nameList } from "../../text/format/name-list.ts";
import { nearest } from "../../text/nearest.ts";

/** The keys whose children have names that the user chooses, so that any spelling is valid. */
const NAMED = new Set(
  "people domains clusters changes services variants hosts instances pools failures quorum labels cost".split(
    " ",
  ),
);

/** Returns a warning for each of `settings` that creates a named entry in `resolved`, or removes nothing. */
export function settingNotes({ asWritten }: Resolved, settings: Readonly<Record<string, unknown>>): string[] {
  let base: Resolved;
  try {
    base = readWithOverrides(asWritten, {});
  } catch (error) {
    // The settings may complete a scenario that is invalid by itself.
    if (error instanceof ScenarioError) return [];
    throw error;
  }
  const variants = Object.fromEntries(base.variants.map((name) => [name, {}]));
  const trees = [base.written, base.raw, { variants }];
  return Object.entries(settings).flatMap(([text, value]) => {
    const path = parsePath(text);
    const spellings = [path, path.with(-1, otherSpelling(path.slice(0, -1), path[path.length - 1]) ?? "")];
    if (spellings.some((each) => valueAt(base.written, each) !== undefined)) return [];
    const depth = path.findIndex((_, i) =>
      trees.every((tree) => valueAt(tree, path.slice(0, i + 1)) === undefined),
    );
    if (path[0] === "variants" && depth !== 1) return [];
    const start = `Warning: --set ${text}`;
    if (depth < 0)
      return value === null ? `${start} removes nothing from ${base.name}, because that is a default.` : [];
    const names = [
      ...new Set(trees.flatMap((tree) => Object.keys(asMap(valueAt(tree, path.slice(0, depth)))))),
    ];
    const near = nearest(path[depth], names);
    const hint = near
      ? ` Did you mean ${JSON.stringify(near)}?`
      : names.length > 0
        ? ` It has ${nameList(names, 5, " and ")}.`
        : "";
    if (value === null) return `${start} removes nothing from ${base.name}.${hint}`;
    const entry = path.findIndex((key, i) => i >= depth && NAMED.has(path[i - 1]) && key !== "from");
    if (entry < 0) return [];
    return `${start} adds ${JSON.stringify(path[entry])} to ${pathText(path.slice(0, entry))} of ${base.name}.${entry === depth ? hint : ""}`;
  });
}
