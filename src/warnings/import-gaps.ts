/**
 * Finds the open import gaps and the services that each one affects. A gap is information that an import
 * could not read or had to assume. It is open until the user supplies the information or accepts the gap.
 */

import { criticalityByDependency } from "../model/causes/software.ts";
import type { Model } from "../model/model.ts";
import { ComponentNumbering } from "../model/parts.ts";
import type { ComponentRef } from "../model/services.ts";
import { reachableFrom } from "../scenario/compile/reach.ts";
import type { ResolvedScenario } from "../scenario/index.ts";
import { type EstateValueLookup, estateValueLookup } from "../scenario/load/imported-values.ts";
import { asMap, isMap, type KeyPath, type RawMap, valueAt } from "../scenario/paths.ts";
import {
  ASSUMED_CALLS_IMPORT_GAP_KEY,
  IMPORT_GAP_NAMES_PLACEHOLDER,
  type ImportGap,
} from "../scenario/schema/gaps.ts";
import { formatAbridgedNameList } from "../text/format/name-list.ts";
import { unusedDomainWarnings } from "./unused-domains.ts";
import { type ScenarioFinding, toWarning, type Warning } from "./warning.ts";

/** A service, group or cluster that a gap concerns. */
interface GapTarget {
  readonly name: string;
  readonly path: KeyPath;
  readonly parts: readonly ComponentRef[];
}

const NAMES_MAX = 8;

/**
 * Returns a warning for each open gap. The `parts` of a warning list the affected services, and are empty if
 * the gap affects all services.
 */
export function importGapWarnings(resolved: ResolvedScenario, model: Model): Warning[] {
  const imported = estateValueLookup(resolved);
  if (imported === undefined) return [];
  const { written, scenario } = resolved;
  const parts = new ComponentNumbering(model);
  const known = targetsIn(model);
  const called = new Set(
    pathsOf(written, "services.*.calls.*")
      .filter(imported.isSupplied)
      .map((path) => path[3]),
  );
  const open = Object.entries(scenario.gaps ?? {}).flatMap(([name, gap]) => {
    if (gap === "accepted") return [];
    const { key } = gap;
    const isScoped = SCOPES.some((scope) => gap[scope]);
    const targets = SCOPES.flatMap((scope) =>
      (gap[scope] ?? []).flatMap((each) => known[scope].get(each) ?? []),
    ).filter(({ path }) => key === undefined || !isClosed(path, key, written, imported));
    const callees = gap.callees?.filter((callee) => known.services.has(callee) && !called.has(callee));
    const isOpen = isScoped
      ? targets.length > 0
      : key === undefined || !isSuppliedAnywhere(key, resolved, model, imported);
    if (!isOpen || callees?.length === 0 || gap.settings?.every((path) => isSettled(path, written, imported)))
      return [];
    const numbers = targets.flatMap((target) => target.parts.map((part) => parts.of(part)));
    return {
      name,
      gap,
      isScoped,
      numbers,
      subjects: callees ?? targets.map((target) => target.name),
      touched: [] as string[],
    };
  });
  model.services.forEach(({ name }, index) => {
    const needed = criticalityByDependency(model, parts, { kind: "service", index });
    for (const { numbers, touched } of open) if (numbers.some((part) => needed.has(part))) touched.push(name);
  });
  return open
    .filter(({ isScoped, touched }) => !isScoped || touched.length > 0)
    .map(({ name, gap, subjects, touched }) => {
      const text = gap.objects
        ? gap.text
        : gap.text.replace(IMPORT_GAP_NAMES_PLACEHOLDER, () =>
            formatAbridgedNameList(subjects, NAMES_MAX, " and "),
          );
      const figures = { gap: name, text, remedy: gap.remedy, objects: (gap.objects ?? subjects).join(", ") };
      return toWarning({ code: "import-gap", parts: touched, figures });
    });
}

const SCOPES = ["services", "groups", "clusters"] as const satisfies readonly (keyof ImportGap)[];

function targetsIn(model: Model): Record<(typeof SCOPES)[number], ReadonlyMap<string, GapTarget>> {
  const byName = (targets: readonly GapTarget[]): Map<string, GapTarget> =>
    new Map(targets.map((target) => [target.name, target]));
  const members = model.groups.map((): ComponentRef[] => []);
  for (const [index, { group }] of model.instances.entries())
    members[group].push({ kind: "instance", index });
  return {
    services: byName(
      model.services.map(({ name, cycleLead }, index) => ({
        name,
        path: ["services", name],
        parts: [{ kind: "service", index: cycleLead ?? index }],
      })),
    ),
    groups: byName(
      model.groups.map(({ name }, group) => {
        const [cluster, local] = name.split("/");
        return { name, path: ["clusters", cluster, "instances", local], parts: members[group] };
      }),
    ),
    clusters: byName(
      model.clusters.map(({ name, hosts }) => ({
        name,
        path: ["clusters", name],
        parts: hosts.map((index) => ({ kind: "host", index })),
      })),
    ),
  };
}

/**
 * Returns whether the user has supplied a setting that matches the dotted path `pattern`, or has removed the
 * imported entry that would contain it.
 */
function isSettled(pattern: string, written: RawMap, imported: EstateValueLookup): boolean {
  const owner = pattern.split(".").slice(0, -1);
  const isRemoved = isMap(imported.at(owner)) && (valueAt(written, owner) ?? "none") === "none";
  return isRemoved || pathsOf(written, pattern).some(imported.isSupplied);
}

function isClosed(owner: KeyPath, key: string, written: RawMap, imported: EstateValueLookup): boolean {
  const path = [...owner, key];
  if (key === ASSUMED_CALLS_IMPORT_GAP_KEY) {
    const calleesOf = (caller: string, wanted: string): string[] =>
      Object.entries(asMap(valueAt(written, ["services", caller, "calls"]))).flatMap(([callee, need]) =>
        need === wanted ? callee : [],
      );
    const required = reachableFrom([String(path[1])], (caller) => calleesOf(caller, "required"));
    return calleesOf(String(path[1]), "assumed").every((callee) => required.has(callee));
  }
  if (key !== "calls") return pathsOf(written, key, owner).some(imported.isSupplied);
  const calls = Object.entries(asMap(valueAt(written, path)));
  // Only a newly added required call closes the gap. Repeating an imported call, or making it optional, does
  // not show whether a call is missing.
  return calls.some(
    ([callee, need]) =>
      need === "required" && !["required", "assumed"].includes(String(imported.at([...path, callee]))),
  );
}

function isSuppliedAnywhere(
  pattern: string,
  resolved: ResolvedScenario,
  model: Model,
  imported: EstateValueLookup,
): boolean {
  if (!/^domains\.[^.]+$/.test(pattern)) return pathsOf(resolved.written, pattern).some(imported.isSupplied);
  // A gap about domains is closed by a user-added domain of the missing kind, whatever its name. The domain
  // counts only if something depends on it.
  const unused = new Set(unusedDomainWarnings(resolved, model).map(({ path }) => path[1]));
  return Object.entries(resolved.scenario.domains ?? {}).some(
    ([name, { kind }]) =>
      pattern === `domains.${kind}` &&
      !unused.has(name) &&
      imported.at(["domains", name]) === undefined &&
      imported.isSupplied(["domains", name]),
  );
}

/**
 * Warns if the scenario accepts a gap that the imported estate does not list, which suggests a misspelled
 * name.
 */
export function unknownGapWarnings(resolved: ResolvedScenario): ScenarioFinding[] {
  const known = asMap(estateValueLookup(resolved)?.at(["gaps"]));
  return Object.entries(resolved.scenario.gaps ?? {}).flatMap(([name, gap]): ScenarioFinding[] => {
    const text = `The estate has no gap named ${name}. Take the name from quorate explain, or remove this entry.`;
    return gap !== "accepted" || Object.hasOwn(known, name)
      ? []
      : [{ code: "note", parts: [], figures: { text }, path: ["gaps", name], atKey: true }];
  });
}

/**
 * Returns all key paths that the dotted `pattern` stands for, starting at `from`. A `*` expands to every key
 * that `written` has at that position, and `a|b` expands to both `a` and `b`.
 */
function pathsOf(written: RawMap, pattern: string, from: KeyPath = []): KeyPath[] {
  return pattern
    .split(".")
    .reduce<KeyPath[]>(
      (paths, step) =>
        paths.flatMap((path) =>
          (step === "*" ? Object.keys(asMap(valueAt(written, path))) : step.split("|")).map((key) => [
            ...path,
            key,
          ]),
        ),
      [from],
    );
}
