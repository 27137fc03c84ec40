/** Rewrites a scenario of 0.1.0 in the current language. */
import type { Model } from "../../model/model.ts";
import { type Path, pathText, valueAt } from "../../scenario/paths.ts";
import { isLegacy } from "./detect.ts";
import { leavesOf } from "./explained.ts";
import { layOut } from "./layout.ts";
import { lossesOf } from "./losses.ts";
import { isMap, isSame, mapOf, type Old } from "./old.ts";
import type { Legacy } from "./open.ts";
import { simplify } from "./simplify.ts";
import { translate } from "./translate.ts";
import { changesOf } from "./variants.ts";

/** What the conversion needs from the loader and the compiler. */
export interface Language {
  /** The name that a scenario gets from its file. */
  readonly ownName: string;
  /** Reads and compiles a file of 0.1.0, whose model has its random faults in any case. Throws a ScenarioError if it is wrong. */
  readonly open: (text: string, variant?: string) => { legacy: Legacy; model: Model };
  /** The model of a scenario in the current language, or undefined if it is wrong. */
  readonly modelOf: (scenario: object) => Model | undefined;
  /** The same as text, which is equal for scenarios that mean the same. */
  readonly meaningOf: (scenario: object) => string | undefined;
}

interface Converted {
  readonly scenario: Record<string, unknown>;
  /** The values that were not carried over, by path. */
  readonly lost: ReadonlyMap<string, unknown>;
  readonly isValid: boolean;
}

/**
 * The text in the current language, with its comments and without values that equal their defaults. A comment at the top names
 * every key that was not carried over. `written` is what the text holds; a text in the current language is returned unchanged.
 */
export function convert(text: string, written: Old, language: Language): string {
  if (!isLegacy(written)) return text;
  const convertOne = (variant?: string, base?: Old) =>
    converted(language.open(text, variant), language, base);
  const base = convertOne();
  const scenario = simplify(base.scenario, language.meaningOf);
  const lost = [...(written.name === language.ownName ? [] : ["name"]), ...base.lost.keys()];
  const invalid = base.isValid ? [] : ["the scenario"];
  const variants = Object.keys(mapOf(written.variants)).map((name) => {
    const variant = convertOne(name, base.scenario);
    for (const [path, value] of variant.lost)
      if (!base.lost.has(path) || !isSame(value, base.lost.get(path)))
        lost.push(`${path} in variants.${name}`);
    if (base.isValid && !variant.isValid) invalid.push(`variants.${name}`);
    const [before, after] = variant.isValid
      ? [scenario, simplify(variant.scenario, language.meaningOf, scenario)]
      : [base.scenario, variant.scenario];
    return [name, changesOf(before, after, base.scenario)];
  });
  const notes = [
    ...(lost.length === 0 ? [] : [` Not carried over: ${lost.join(", ")}`]),
    ...(invalid.length === 0 ? [] : [` Needs editing, see "quorate validate": ${invalid.join(", ")}`]),
  ];
  const all =
    written.variants === undefined ? scenario : { ...scenario, variants: Object.fromEntries(variants) };
  return layOut(all, text.replaceAll("\r\n", "\n"), notes.join("\n"));
}

function converted(
  { legacy, model }: ReturnType<Language["open"]>,
  language: Language,
  base?: Old,
): Converted {
  const { written, settings, expansion, recordings } = legacy;
  const scenario = translate(written, { base, recordings });
  // With `only: script` neither model would have the failures that are to be compared.
  const whole = language.modelOf({ ...scenario, only: undefined });
  const comparable =
    whole ??
    (isMap(scenario.script)
      ? language.modelOf({ ...scenario, only: undefined, script: undefined })
      : undefined);
  const differing =
    comparable === undefined
      ? legacy.applied.flatMap((path) => leavesOf(valueAt(expansion.expanded, path), path))
      : lossesOf(settings, model, comparable);
  const paths: Path[] = [
    ...legacy.applied.filter((path) => path[0] === "replications" || path.at(-1) === "precision"),
    ...legacy.warnings.map(({ path }) => path.slice(1)),
    ...legacy.refused.map(({ path }) => path),
    ...differing,
  ].map(expansion.writtenAt);
  return {
    scenario,
    lost: new Map(paths.map((path) => [pathText(path), valueAt(written, path)])),
    isValid: whole !== undefined,
  };
}
