/** Expands the hosted control planes of 0.1.0 into instances, rules, quorums and services. */

import { majoritySize } from "../../model/structure/terms.ts";
import { formatKeyPath, type KeyPath, type RawMap, valueAt } from "../../scenario/paths.ts";
import type { Diagnostic } from "../../scenario/schema/config-node.ts";
import { spellingSuggestionText } from "../../text/nearest.ts";
import { asMapOrEmpty, entriesOfNestedMaps, type OldYamlMap, withoutUndefinedValues } from "./old.ts";

/**
 * A 0.1.0 scenario whose hosted control planes have been expanded into instances, rules, quorums and
 * services.
 */
export interface HostedControlPlaneExpansion {
  readonly expanded: OldYamlMap;
  readonly errors: readonly Diagnostic[];
  /** Maps a key path in `expanded` to the path in the user's file from which that key was generated. */
  readonly writtenAt: (path: KeyPath) => KeyPath;
  /**
   * Returns whether a scenario path belongs to a hosted control plane tenant other than the first. Those
   * tenants are generated as copies of the first.
   */
  readonly isRepeated: (path: KeyPath) => boolean;
  /**
   * Maps each tenant's name to the name of its hosted control plane, such as `hcp-1` to `hcp`. A tenant is
   * one hosted Kubernetes cluster, modeled as a service with the tenant's name.
   */
  readonly tenants: ReadonlyMap<string, string>;
}

/** Expands the `hostedControlPlanes` of `old`, which must have passed the grammar check. */
export function expandHostedControlPlanes(old: OldYamlMap): HostedControlPlaneExpansion {
  const { hostedControlPlanes, ...rest } = old;
  const expanded: RawMap = hostedControlPlanes === undefined ? rest : structuredClone(rest);
  const errors: Diagnostic[] = [];
  const tenants = new Map<string, string>();
  const added = new Map<string, { from: KeyPath; depth: number; isRepeated: boolean }>();

  function add(path: readonly string[], value: OldYamlMap, from: KeyPath, isRepeated = false): void {
    if (valueAt(expanded, path) !== undefined)
      errors.push({
        path: from.slice(0, 2),
        message: `${formatKeyPath(path)} already exists; rename one of them`,
        atKey: true,
      });
    let parent = expanded;
    for (const key of path.slice(0, -1)) {
      parent[key] ??= {};
      parent = parent[key] as RawMap;
    }
    parent[path[path.length - 1]] = structuredClone(value);
    added.set(formatKeyPath(path), { from, depth: path.length, isRepeated });
  }

  for (const [name, spec] of entriesOfNestedMaps(hostedControlPlanes)) {
    const from = ["hostedControlPlanes", name];
    const cluster = String(spec.cluster);
    const clusters = Object.keys(asMapOrEmpty(old.clusters));
    if (!clusters.includes(cluster)) {
      const message = `there is no cluster "${cluster}"; ${spellingSuggestionText(cluster, clusters)}`;
      errors.push({ path: [...from, "cluster"], message });
      continue;
    }
    const { members = 3, ...member } = asMapOrEmpty(spec.etcd);
    const roles = { etcd: { count: members, ...member }, api: { count: 3, ...asMapOrEmpty(spec.api) } };
    const spread = asMapOrEmpty(spec.spread);
    const names = Array.from({ length: Number(spec.count) }, (_, i) => `${name}-${i + 1}`);
    for (const [i, tenant] of names.entries()) {
      for (const [role, instances] of Object.entries(roles)) {
        const group = `${tenant}-${role}`;
        const rule = { [spread.maxSkew === undefined ? "separate" : "spread"]: [group], ...spread };
        add(["clusters", cluster, "instances", group], instances, [...from, role], i > 0);
        add(["clusters", cluster, "rules", `${group}-apart`], rule, [...from, "spread"], i > 0);
      }
      add(["quorums", tenant], { members: { instances: `${cluster}/${tenant}-etcd` } }, from, i > 0);
      const requires = [{ quorum: tenant }, { instances: `${cluster}/${tenant}-api`, atLeast: 1 }];
      const { objective, precision } = spec;
      add(["services", tenant], withoutUndefinedValues({ requires, objective, precision }), from, i > 0);
      tenants.set(tenant, name);
    }
    const pin = names.flatMap((tenant) => [`${tenant}-etcd`, `${tenant}-api`]);
    if (spec.to !== undefined)
      add(["clusters", cluster, "rules", `${name}-hosts`], { pin, to: spec.to }, from);
    if (names.length === 1) continue;
    const atLeast = majoritySize(names.length);
    add(["services", `${name}-all`], { requires: [{ services: names }] }, from);
    add(["services", `${name}-most`], { requires: [{ services: names, atLeast }] }, from);
  }

  const partAt = (path: KeyPath) =>
    added.get(formatKeyPath(path.slice(0, 4))) ?? added.get(formatKeyPath(path.slice(0, 2)));
  return {
    expanded,
    errors,
    tenants,
    isRepeated: (path) => partAt(path)?.isRepeated ?? false,
    writtenAt: (path) => {
      const part = partAt(path);
      if (part === undefined) return path;
      const inside = [...part.from, ...path.slice(part.depth)];
      return valueAt(old, inside) === undefined ? part.from : inside;
    },
  };
}
