/** Rewrites a scenario from the 0.1.0 format in the current scenario format. */
import type { Model } from "../../model/model.ts";
import { formatKeyPath, type KeyPath, valueAt } from "../../scenario/paths.ts";
import { isLegacyScenario } from "./detect.ts";
import { leafPathsOf } from "./explained.ts";
import { formatConvertedScenario } from "./layout.ts";
import { settingsChangedByConversion } from "./losses.ts";
import { asMapOrEmpty, hasSameJson, isMap, type OldYamlMap } from "./old.ts";
import type { LegacyScenario } from "./open.ts";
import { withoutRedundantValues } from "./simplify.ts";
import { translateOldScenario } from "./translate.ts";
import { overridesBetween } from "./variants.ts";

/** The functions of the scenario loader and compiler that `quorate convert` needs. */
export interface ConversionTools {
  /** The scenario's name in the current format, which is derived from the file name. */
  readonly ownName: string;
  /**
   * Compiles a file in the 0.1.0 format, with random failures enabled even if the file disables them. Throws
   * a ScenarioError if the file is invalid.
   */
  readonly open: (text: string, variant?: string) => { legacy: LegacyScenario; model: Model };
  /** Compiles a scenario in the current format. Returns undefined if it is invalid. */
  readonly modelOf: (scenario: object) => Model | undefined;
  /**
   * Returns a canonical text that is identical for equivalent scenarios, or undefined if the scenario is
   * invalid.
   */
  readonly meaningOf: (scenario: object) => string | undefined;
}

interface Converted {
  readonly scenario: Record<string, unknown>;
  /** The values of the 0.1.0 file that the converted scenario cannot express, by path. */
  readonly lost: ReadonlyMap<string, unknown>;
  readonly isValid: boolean;
}

/**
 * Converts the 0.1.0 scenario `text` to the current format, keeping its comments and dropping values that
 * equal their defaults. A comment at the top names every key that was not carried over. `written` is the
 * parsed `text`. A text that is already in the current format is returned unchanged.
 */
export function convertLegacyScenario(text: string, written: OldYamlMap, language: ConversionTools): string {
  if (!isLegacyScenario(written)) return text;
  const convertSingle = (variant?: string, base?: OldYamlMap) =>
    converted(language.open(text, variant), language, base);
  const base = convertSingle();
  const scenario = withoutRedundantValues(base.scenario, language.meaningOf);
  const lost = [...(written.name === language.ownName ? [] : ["name"]), ...base.lost.keys()];
  const invalid = base.isValid ? [] : ["the scenario"];
  const variants = Object.keys(asMapOrEmpty(written.variants)).map((name) => {
    const variant = convertSingle(name, base.scenario);
    for (const [path, value] of variant.lost)
      if (!base.lost.has(path) || !hasSameJson(value, base.lost.get(path)))
        lost.push(`${path} in variants.${name}`);
    if (base.isValid && !variant.isValid) invalid.push(`variants.${name}`);
    const [before, after] = variant.isValid
      ? [scenario, withoutRedundantValues(variant.scenario, language.meaningOf, scenario)]
      : [base.scenario, variant.scenario];
    return [name, overridesBetween(before, after, base.scenario)];
  });
  const notes = [
    ...(lost.length === 0 ? [] : [` Not carried over: ${lost.join(", ")}`]),
    ...(lost.some((path) => path.includes("recovery.restartOnReturn"))
      ? [" Instead of restartOnReturn, some platforms have recovery: {none: {autostart: true}}."]
      : []),
    ...(invalid.length === 0 ? [] : [` Needs editing, see "quorate validate": ${invalid.join(", ")}`]),
  ];
  const complete =
    written.variants === undefined ? scenario : { ...scenario, variants: Object.fromEntries(variants) };
  return formatConvertedScenario(complete, text.replaceAll("\r\n", "\n"), notes.join("\n"));
}

function converted(
  { legacy, model }: ReturnType<ConversionTools["open"]>,
  language: ConversionTools,
  base?: OldYamlMap,
): Converted {
  const { written, settings, expansion, recordings } = legacy;
  const scenario = translateOldScenario(written, { base, recordings });
  // Drop `only: script`, which disables random failures, so that the comparison of the original and converted
  // models covers random failures too.
  const whole = language.modelOf({ ...scenario, only: undefined });
  const comparable =
    whole ??
    (isMap(scenario.script)
      ? language.modelOf({ ...scenario, only: undefined, script: undefined })
      : undefined);
  const differing =
    comparable === undefined
      ? legacy.applied.flatMap((path) => leafPathsOf(valueAt(expansion.expanded, path), path))
      : settingsChangedByConversion(settings, model, comparable);
  const paths: KeyPath[] = [
    ...legacy.applied.filter((path) => path[0] === "replications" || path.at(-1) === "precision"),
    ...legacy.warnings.map(({ path }) => path.slice(1)),
    ...legacy.refused.map(({ path }) => path),
    ...differing,
  ].map(expansion.writtenAt);
  return {
    scenario,
    lost: new Map(paths.map((path) => [formatKeyPath(path), valueAt(written, path)])),
    isValid: whole !== undefined,
  };
}
