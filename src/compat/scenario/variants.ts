/**
 * Variants of 0.1.0. Each is translated as the scenario it is, made as like the base as can be, and written as what still
 * differs, by path.
 */
import { entriesOf, isMap, isSame, keysOf, mapOf, type Old } from "./old.ts";
import { simplify } from "./simplify.ts";
import { type Translated, translate } from "./translate.ts";

/** What translation asks of the language as it is now. */
export interface Language {
  /** What a scenario comes to, undefined if it is wrong. */
  readonly meaningOf: (scenario: object) => string | undefined;
  /** A scenario with values changed by path, which is written as it was in 0.1.0; null takes a key away. */
  readonly changed: (scenario: Old, changes: Old) => Old;
  readonly pathText: (path: readonly string[]) => string;
}

/** The variants of `old`, which was translated to `base` and then simplified to `simple`. */
export function variantsOf(old: Old, base: Translated, simple: Old, language: Language): Translated {
  const isRight = (scenario: Old) => language.meaningOf(scenario) !== undefined;
  const lost = new Map<string, unknown>();
  const variants = entriesOf(old.variants).map(([name, changes]) => {
    const variant = translate(language.changed(old, changes), base.scenario);
    for (const [path, value] of variant.lost)
      if (!isSame(value, base.lost.get(path))) lost.set(`${path} in variants.${name}`, value);
    // One that is wrong, as where its platform lacks what it had, stays as it was translated and is compared with what was.
    const [before, after] = isRight(variant.scenario)
      ? [simple, simplify(variant.scenario, language.meaningOf, simple)]
      : [base.scenario, variant.scenario];
    if (after === variant.scenario && isRight(base.scenario))
      lost.set(`variants.${name} as a whole (as it was, it is wrong now)`, changes);
    const parts = changesBetween(before, after, base.scenario);
    return [name, Object.fromEntries(parts.map(([path, value]) => [language.pathText(path), value]))];
  });
  return { scenario: Object.fromEntries(variants), lost };
}

type Change = readonly [path: readonly string[], value: unknown];

/**
 * What makes one map of another: what has changed by its path, what is new as a whole, null for what is gone. `said` is the map
 * before it was simplified: what it has is not new.
 */
function changesBetween(before: Old, after: Old, said: Old, path: readonly string[] = []): Change[] {
  return keysOf(before, after).flatMap((key): Change[] => {
    const [from, to] = [before[key], after[key]];
    if (isSame(from, to)) return [];
    const at = [...path, key];
    // Sections are always there.
    const isWhole = path.length === 0 ? Array.isArray(from) : isAnew(from, mapOf(to), said[key]);
    if (!isMap(to) || isWhole) return [[at, to ?? null]];
    return changesBetween(mapOf(from), to, mapOf(said[key]), at);
  });
}

/** Whether a person writes a map anew rather than what changes in it: it is new, or several things change and none stays. */
function isAnew(from: unknown, to: Old, said: unknown): boolean {
  if (!isMap(from ?? said)) return true;
  const before = mapOf(from);
  const keys = keysOf(before, to);
  const stays = (key: string) => isSame(before[key], to[key]) || (isMap(before[key]) && isMap(to[key]));
  // The language takes a map that only lost something for a mistake.
  const isLess =
    keys.every((key) => Object.hasOwn(before, key)) && !keys.every((key) => Object.hasOwn(to, key));
  return keys.length > 1 && !isLess && !keys.some(stays);
}
