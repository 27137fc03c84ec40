/**
 * Finds the services whose downtime can change in a repeated import only because this release reads the same
 * exports differently.
 */
import type { Model } from "../model/model.ts";
import { ComponentNumbering } from "../model/parts.ts";
import type { ComponentRef } from "../model/services.ts";
import { requirementsServedByComponent } from "../model/structure/needs.ts";
import { reachableFrom } from "../scenario/compile/reach.ts";
import { type KeyPath, valueAt } from "../scenario/paths.ts";
import type { ImportSnapshot } from "./changes.ts";

/** Returns the names of the services and quorums that need pods, directly or indirectly. */
export function dependentsOfPods(model: Model): Set<string> {
  return dependentsOf(
    model,
    podsOf(model, () => true),
  );
}

/**
 * Returns the names of the services and quorums that depend on something that differs between the two
 * imports: calls, quorum sizes, local volumes, pod affinity or counted resources.
 */
export function dependentsOfChangedSettings(before: ImportSnapshot, now: ImportSnapshot): Set<string> {
  const { model } = now;
  const differs = (path: KeyPath): boolean =>
    new Set([before, now].map(({ resolved }) => JSON.stringify(valueAt(resolved.written, path)))).size > 1;
  const ofPods = dependentsOfPods(model);
  const services = model.services.flatMap(({ name, cycleLead }, index): ComponentRef[] =>
    ofPods.has(name) && differs(["services", name]) ? [{ kind: "service", index: cycleLead ?? index }] : [],
  );
  const pods = podsOf(model, (group) => {
    const [cluster, name] = group.split("/");
    const at = (key: string): KeyPath => ["clusters", cluster, "instances", name, key];
    const isLocal = valueAt(now.resolved.written, at("storage")) === "local";
    return ["near", "resources", ...(isLocal ? ["storage"] : [])].some((key) => differs(at(key)));
  });
  return dependentsOf(model, [...services, ...pods]);
}

function podsOf({ instances, groups }: Model, isWanted: (group: string) => boolean): ComponentRef[] {
  const wanted = groups.map(({ name, workload }) => workload && isWanted(name));
  return instances.flatMap(({ group }, index): ComponentRef[] =>
    wanted[group] ? [{ kind: "instance", index }] : [],
  );
}

function dependentsOf(model: Model, roots: readonly ComponentRef[]): Set<string> {
  const parts = new ComponentNumbering(model);
  const needs = requirementsServedByComponent(model, parts);
  const starts = roots.map((root) => parts.of(root));
  const reached = reachableFrom(starts, (part) => needs[part]?.map(({ dependent }) => dependent) ?? []);
  return new Set(
    [...model.quorums, ...model.services].flatMap(({ name }, i) =>
      reached.has(parts.firstQuorum + i) ? name : [],
    ),
  );
}
