/**
 * Finds references to names that a scenario does not define. The compiler normally reports these, but it does
 * not run after a schema error, so names that are certainly undefined are reported here, together with the
 * schema errors.
 */
import { mostSimilarName } from "../../text/nearest.ts";
import { isMap, type RawMap } from "../paths.ts";
import { type Diagnostic, ERRORS_WITH_SUGGESTIONS_MAX, type ReadContext } from "../schema/config-node.ts";
import { domainKindImpliedBy } from "../schema/kinds.ts";

/** The words that are valid in place of a name at some keys. */
const BUILT_IN_NAMES = ["nobody", "controllers", "automatic", "people", "none", "host", "hypervisor"];

/**
 * Returns a diagnostic for each name that the scenario uses but defines nowhere. `written` is the scenario
 * data as the user wrote it. A name that appears in `written` as a key, at any depth, is not reported,
 * because the user might have defined it in the wrong place.
 */
export function unresolvedNameDiagnostics({ names, raw }: ReadContext, written: RawMap): Diagnostic[] {
  // Skip the check if the scenario has `vms`, because any text could then be a selector for real VMs.
  if (written.vms !== undefined) return [];
  const defined = definedNames(raw);
  const anywhere = keysIn(written);
  const known = new Set([...defined, ...anywhere]);
  const baseNameOf = (name: string) => stem(name.slice(name.lastIndexOf("/") + 1));
  const unresolved = names
    .filter(({ name }) => !known.has(baseNameOf(name)))
    .slice(0, ERRORS_WITH_SUGGESTIONS_MAX);
  return unresolved.flatMap(({ name, path }): Diagnostic[] => {
    const baseName = baseNameOf(name);
    if (mostSimilarName(baseName, defined) === undefined && mostSimilarName(baseName, anywhere) !== undefined)
      return [];
    // No name is suggested, because the names that are valid at this key are known only after compilation.
    return [{ path, message: `the name ${JSON.stringify(name)} is not defined` }];
  });
}

/**
 * Returns the names that a scenario defines. Trailing numbers are stripped, so `rack-2` becomes `rack`. The
 * result includes names that the virtualization platform adds, and kinds of failure domains such as "room".
 */
function definedNames({ people, domains, clusters, changes, services }: RawMap): string[] {
  const below = (entries: unknown, key: string) =>
    Object.values(entries ?? {}).map((entry) => (entry as RawMap)[key]);
  const groups = [below(clusters, "hosts"), below(clusters, "instances"), below(services, "quorum")].flat();
  const names = [people, domains, clusters, changes, services, ...groups].flatMap((entries) =>
    Object.keys(entries ?? {}),
  );
  const kinds = Object.keys(domains ?? {}).flatMap((name) => domainKindImpliedBy(name) ?? []);
  return [...names, ...kinds, ...BUILT_IN_NAMES].map(stem);
}

/**
 * Returns every string in the scenario data `value` that might be the definition of a name. That includes all
 * keys at any depth, kinds, label values, and listed members such as `esx01` in `in: {a07: [esx01]}`.
 * Trailing numbers are stripped, so `rack-2` becomes `rack`.
 */
function keysIn(value: unknown): string[] {
  if (Array.isArray(value)) return value.flatMap(keysIn);
  if (!isMap(value)) return [];
  return Object.entries(value).flatMap(([key, inner]) => {
    const listed = ["in", "labels"].includes(key) && isMap(inner) ? Object.values(inner).flat() : [];
    const members = key === "kind" || key === "tags" ? [inner].flat() : listed;
    return [key, ...members.flatMap((member) => String(member).split("..")), ...keysIn(inner)].map(stem);
  });
}

/**
 * Returns `name` without its trailing number, so that `rack-2` matches `rack` and `esx05` matches
 * `esx03..esx09`.
 */
function stem(name: string): string {
  return name.trim().replace(/(?<![\s-])[\s-]*(?<!\d)\d+$/, "");
}
