/** Words the warnings about paths of `--set` that are valid, but probably misspelled. */
import { ScenarioError } from "../../scenario/index.ts";
import { type Resolved, readWithOverrides } from "../../scenario/load/load.ts";
import { settingEffect, settingEffectText } from "../../warnings/setting-effects.ts";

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
  return Object.entries(settings).flatMap(([text, value]) => {
    const effect = settingEffect(base, text, value);
    return effect === undefined ? [] : `Warning: --set ${text} ${settingEffectText(effect)}`;
  });
}
