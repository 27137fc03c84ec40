/** Writes changes of single settings into the text of a scenario, and keeps its comments. */

import { type Document, isNode, isScalar, isMap as isYamlMap } from "yaml";
import type { ReloadableScenario } from "../../model/uncertainty/uncertain-parameters.ts";
import { parseYamlMap, readScenario, readWithPatch, writtenEntriesOf } from "../../scenario/load/load.ts";
import { applyOverrides } from "../../scenario/load/overrides.ts";
import { ScenarioError } from "../../scenario/load/problems.ts";
import { formatConvertedScenario } from "../../scenario/migrations/convert/layout.ts";
import { isOldScenario } from "../../scenario/migrations/detect.ts";
import { asMap, formatKeyPath, isMap, parseKeyPath, type RawMap, valueAt } from "../../scenario/paths.ts";

type Changes = ReloadableScenario["overrides"];

/** Returns `scenario` with the overrides of settings written into its text. */
export function withOverridesInText(scenario: ReloadableScenario): ReloadableScenario {
  const isSetting = ([path]: [string, unknown]): boolean => !/^(name|variants(\..*)?)$/.test(path);
  const entries = Object.entries(scenario.overrides);
  if (!entries.some(isSetting)) return scenario;
  const kept = { ...scenario, overrides: Object.fromEntries(entries.filter((entry) => !isSetting(entry))) };
  const changes = Object.fromEntries(entries.filter(isSetting));
  return { ...kept, text: textThatGives(writtenEntriesOf(readScenario(scenario)), kept, changes) };
}

/**
 * Returns the text of `scenario` with `changes`, which are new values by path. Null removes a key. Throws a
 * ScenarioError if the changed scenario cannot be read.
 */
export function editedText(scenario: ReloadableScenario, changes: Changes): string {
  return textThatGives(writtenEntriesOf(readWithPatch(scenario, changes)), scenario, changes);
}

/**
 * Returns the text with the smallest edit from which the loader reads the entries `wanted`. Some `changes`
 * have no place in the text, such as those of a group that only a translation creates. All entries are then
 * written out.
 */
function textThatGives(wanted: RawMap, scenario: ReloadableScenario, changes: Changes): string {
  const { text, fileName, variant } = scenario;
  const { data } = parseYamlMap(text, fileName);
  const isOld = isOldScenario(data);
  for (const edit of isOld ? [] : editsOf(data, variant, changes, wanted)) {
    const { document } = parseYamlMap(text, fileName).file;
    try {
      update(document, document.contents, edit());
      const edited = document.toString({ flowCollectionPadding: false, lineWidth: 0 });
      if (sortedJson(writtenEntriesOf(readScenario({ ...scenario, text: edited }))) === sortedJson(wanted))
        return edited;
    } catch (error) {
      // A path can lead through a scalar of the main file, and an alias can lose its anchor.
      if (![ScenarioError, SyntaxError, ReferenceError].some((kind) => error instanceof kind)) throw error;
    }
  }
  const variants = variant === undefined ? (isOld ? undefined : data.variants) : { [variant]: {} };
  return formatConvertedScenario({ ...wanted, variants }, text, "");
}

/** Lists the ways to make `changes` in the `data` of the main file, from the smallest to the largest. */
function editsOf(
  data: RawMap,
  variant: string | undefined,
  changes: Changes,
  wanted: RawMap,
): (() => RawMap)[] {
  if (variant !== undefined) {
    const variants = asMap(data.variants);
    const own = Object.entries(asMap(variants[variant])).filter(([path]) => !Object.hasOwn(changes, path));
    const changed = { ...Object.fromEntries(own), ...changes };
    return [() => ({ ...data, variants: { ...variants, [variant]: changed } })];
  }
  const paths = Object.keys(changes).map(parseKeyPath);
  // An included map may be replaced whole, and a new count also changes the lists of hosts above it.
  const withParents = (levels: number) => (): RawMap => {
    const parents = paths.map((path) => path.slice(0, Math.max(1, path.length - levels)));
    const values = parents.map((path) => [formatKeyPath(path), valueAt(wanted, path) ?? null]);
    return applyOverrides(data, Object.fromEntries(values));
  };
  return [
    () => applyOverrides(data, changes),
    () => withExplicitNulls(data, changes),
    ...[1, 2, 3].map(withParents),
  ];
}

/** Applies `changes`, and spells out each null, which removes an included key. */
function withExplicitNulls(data: RawMap, changes: Changes): RawMap {
  const changed = applyOverrides(data, changes);
  for (const path of Object.keys(changes).filter((each) => changes[each] === null)) {
    const keys = parseKeyPath(path);
    asMap(valueAt(changed, keys.slice(0, -1)))[keys[keys.length - 1]] = null;
  }
  return changed;
}

/** Returns a node that holds `value`. It reuses as much of `node` as it can. */
function update(document: Document, node: unknown, value: unknown): unknown {
  if (isNode(node) && sortedJson(node.toJS(document, { maxAliasCount: -1 })) === sortedJson(value))
    return node;
  if (isYamlMap(node) && isMap(value)) {
    const keyOf = ({ key }: { key: unknown }): string => String(isScalar(key) ? key.value : key);
    node.items = node.items.filter((pair) => Object.hasOwn(value, keyOf(pair)));
    for (const pair of node.items) pair.value = update(document, pair.value, value[keyOf(pair)]);
    const kept = new Set(node.items.map(keyOf));
    for (const [key, inner] of Object.entries(value))
      if (!kept.has(key)) node.add(document.createPair(key, update(document, undefined, inner)));
    return node;
  }
  const created = document.createNode(value, { flow: true, aliasDuplicateObjects: false });
  const { comment, commentBefore } = isNode(node) ? node : created;
  return Object.assign(created, { comment, commentBefore });
}

/** Returns JSON that does not depend on the order of keys. */
function sortedJson(data: unknown): string {
  return JSON.stringify(data, (_, value) =>
    isMap(value) ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1))) : value,
  );
}
