/** Implements the key `translate`, which moves a scenario to another platform. */

import { MACHINE_PLATFORMS } from "../../catalog/platforms/index.ts";
import { PRODUCTION_SETUPS } from "../../catalog/production.ts";
import { spellingSuggestionText } from "../../text/nearest.ts";
import { refuseClusterCopies } from "../load/cluster-copies.ts";
import { errorFromDiagnostics, type ScenarioSource } from "../load/problems.ts";
import { formatKeyPath, isMap, type KeyPath, type RawMap, valueAt } from "../paths.ts";
import { describeValue } from "../schema/type.ts";
import { removeVmwareAppliances } from "./appliances.ts";
import { replaceControlPlanes } from "./control-planes.ts";
import { choiceName, TranslationDraft, type TranslationNote } from "./draft.ts";
import { settleTranslation, type TranslationEffects } from "./effects.ts";
import { reservePlatformOverheads } from "./overheads.ts";
import { updateReferencesAfterTranslation } from "./references.ts";
import { translateClusterSettings } from "./settings.ts";

export const TRANSLATE_KEY = "translate";

export interface TranslatedScenario {
  readonly written: RawMap;
  readonly notes?: readonly TranslationNote[];
  readonly effects?: TranslationEffects;
}

/**
 * Translates `base` to the platform that the `translate` key of `changes` names, if it has that key, and then
 * applies the other changes. Throws a ScenarioError if the translation is impossible.
 */
export function translateAndApplyChanges(
  source: ScenarioSource,
  base: RawMap,
  { [TRANSLATE_KEY]: name, ...changes }: Readonly<RawMap>,
  apply: (written: RawMap, changes: RawMap) => RawMap,
): TranslatedScenario {
  if (name === undefined || name === null) return { written: apply(base, changes) };
  const refusal = (message: string): Error =>
    errorFromDiagnostics(source, [{ path: [TRANSLATE_KEY], message }]);
  const target = MACHINE_PLATFORMS.find(
    (platform) => platform.name === name && Object.hasOwn(PRODUCTION_SETUPS, name),
  );
  if (target === undefined)
    throw refusal(
      `cannot translate to ${describeValue(name)}; ${spellingSuggestionText(String(name), Object.keys(PRODUCTION_SETUPS))}`,
    );
  refuseClusterCopies(base, source, "a translation");
  const draft = new TranslationDraft(base, target);
  if (draft.clusters.length === 0) throw refusal("no cluster runs VMs on physical hosts; remove this key");
  const moved = (): [string, RawMap][] =>
    draft.clusters.filter(([, { platform }]) => choiceName(platform) !== target.name);
  removeVmwareAppliances(draft, moved());
  replaceControlPlanes(draft, moved());
  for (const [, cluster] of moved()) translateClusterSettings(draft, cluster);
  updateReferencesAfterTranslation(draft);
  const withControllers = (): string[] =>
    draft.clusters.flatMap(([each, { hosts }]) => (isMap(valueAt(hosts, ["controllers"])) ? each : []));
  const dedicated = withControllers();
  draft.scenario = apply(draft.scenario, changes);
  const compact = dedicated.filter((each) => !withControllers().includes(each));
  if (compact.length < dedicated.length)
    draft.note("assumed", "The control plane has dedicated hosts, which hold no VMs or data.");
  reservePlatformOverheads(draft, compact);
  const effects = settleTranslation(draft, base);
  return { written: draft.scenario, notes: draft.notes, effects };
}

/**
 * Returns a hint that suggests `translate`, or undefined if the hint does not apply. It applies if `changes`
 * switch a cluster's platform and the invalid setting at `path` was inherited from `base`. It also applies if
 * `base` has another platform than the file that it includes.
 */
export function translationHint(
  base: RawMap,
  changes: Readonly<RawMap>,
  path: KeyPath,
  included = base,
): string | undefined {
  const key = [...path.slice(0, 2), "platform"];
  const platform = choiceName(changes[formatKeyPath(key)] ?? valueAt(base, key));
  const isMoved =
    Object.hasOwn(PRODUCTION_SETUPS, platform) &&
    [base, included].some((before) => choiceName(valueAt(before, key) ?? platform) !== platform);
  const isInherited = !Object.hasOwn(changes, formatKeyPath(path));
  return isMoved && isInherited && /^(recovery|rebalancing|storage|instances)$/.test(String(path.at(-1)))
    ? `To convert every setting, replace the change of platform with "${TRANSLATE_KEY}: ${platform}"`
    : undefined;
}
