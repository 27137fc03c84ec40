/**
 * Translates services and quorums from the 0.1.0 scenario format to the current one, in which a quorum is
 * defined on the first service that needs it.
 */

import { majoritySize } from "../../model/structure/terms.ts";
import { translateTimeDistribution } from "./failures.ts";
import { NameTranslator } from "./names.ts";
import {
  asMapOrEmpty,
  entriesOfNestedMaps,
  hasSameJson,
  isMap,
  type OldYamlMap,
  unwrapSingleElement,
  withoutUndefinedValues,
} from "./old.ts";

/**
 * Returns the `services` section in the current format for the 0.1.0 scenario `old`, including its quorums.
 */
export function translateServices(old: OldYamlMap): OldYamlMap {
  const { services, quorums, cost } = old;
  const names = new NameTranslator(old);
  const definitions = asMapOrEmpty(quorums);
  const membersIn = (quorum: unknown) => membersOf(asMapOrEmpty(definitions[String(quorum)]).members, names);
  const defined = new Set<string>();
  const downtimes = asMapOrEmpty(asMapOrEmpty(cost).downtime);
  return Object.fromEntries(
    entriesOfNestedMaps(services).map(([name, { requires, objective }]) => {
      const terms = [requires ?? []].flat().map(asMapOrEmpty);
      const needed = terms.flatMap(({ quorum }) => (quorum === undefined ? [] : [String(quorum)]));
      // The first service that needs a quorum defines its members, and later services refer to it by name.
      const introduced = needed.filter((quorum) => !defined.has(quorum));
      for (const quorum of introduced) defined.add(quorum);
      const groups = needed.flatMap(membersIn);
      const others = terms.flatMap((term) =>
        term.quorum !== undefined || isImplied(term, groups, names) ? [] : needOf(term, names),
      );
      const needs = [...needed.filter((quorum) => !introduced.includes(quorum)), ...others];
      const rebuild = introduced
        .map((quorum) => translateTimeDistribution(asMapOrEmpty(definitions[quorum]).restore))
        .find((time) => time !== undefined);
      const quorum = Object.fromEntries(introduced.map((key) => [key, unwrapSingleElement(membersIn(key))]));
      return [
        name,
        withoutUndefinedValues({
          needs: unwrapSingleElement(needs),
          quorum: introduced.length === 0 ? undefined : quorum,
          rebuild,
          objective,
          downtime: downtimes[name],
        }),
      ];
    }),
  );
}

function membersOf(members: unknown, names: NameTranslator): string[] {
  return [members ?? []].flat().flatMap((set) => (isMap(set) ? groupNamed(set, names, true) : []));
}

function groupNamed({ instances, hosts }: OldYamlMap, names: NameTranslator, isCounted: boolean): string[] {
  if (instances !== undefined) return [names.instances(String(instances), isCounted)];
  return hosts === undefined ? [] : names.hosts(String(hosts), isCounted);
}

/**
 * Returns whether the service requirement `term` is redundant: it asks for at least one member of a group,
 * and the service already requires a quorum of that group. `groups` names the groups whose quorum is
 * required.
 */
function isImplied(term: OldYamlMap, groups: readonly string[], names: NameTranslator): boolean {
  return term.atLeast === 1 && groupNamed(term, names, true).some((name) => groups.includes(name));
}

function needOf(term: OldYamlMap, names: NameTranslator): string[] {
  const { domain, service, services, atLeast } = term;
  const others = [domain ?? service ?? services ?? []].flat().map(String);
  const members = [...groupNamed(term, names, atLeast !== undefined), ...others];
  return atLeast === undefined ? members : [`${atLeast} of ${members.join(" + ")}`];
}

/**
 * Shortens a converted scenario by merging the tenants of a hosted control plane. Their services (`NAME-1`,
 * `NAME-2`, ...) become one service with a `count`. Their instance groups become `etcd` and `api`, which the
 * key `per` repeats for each tenant. Does nothing if the tenants differ, or if the cluster already has a
 * group named `etcd` or `api`. Only the last control plane listed is merged, so that the order of services is
 * preserved.
 */
export function mergeTenantServices(
  scenario: OldYamlMap,
  name: string,
  { count, cluster }: OldYamlMap,
): void {
  const instances = asMapOrEmpty(
    asMapOrEmpty(asMapOrEmpty(scenario.clusters)[String(cluster)]).instances,
  ) as Record<string, unknown>;
  const services = asMapOrEmpty(scenario.services) as Record<string, unknown>;
  const tenants = Array.from({ length: Number(count) }, (_, i) => `${name}-${i + 1}`);
  const [first] = tenants;
  const areEqual = (entries: OldYamlMap, suffix: string, of: (entry: OldYamlMap) => unknown) =>
    tenants.every((tenant) =>
      hasSameJson(
        of(asMapOrEmpty(entries[`${tenant}${suffix}`])),
        of(asMapOrEmpty(entries[`${first}${suffix}`])),
      ),
    );
  const canFold =
    tenants.length > 1 &&
    Object.keys(services).at(-1) === `${name}-most` &&
    !Object.hasOwn(services, name) &&
    ROLES.every(
      (role) => !Object.hasOwn(instances, role) && areEqual(instances, `-${role}`, (group) => group),
    ) &&
    areEqual(services, "", ({ quorum, downtime }) => [quorum === undefined, downtime]) &&
    asMapOrEmpty(services[first]).quorum !== undefined;
  if (!canFold) return;
  for (const role of ROLES) instances[role] = { per: name, ...asMapOrEmpty(instances[`${first}-${role}`]) };
  const { objective, downtime } = asMapOrEmpty(services[first]);
  for (const tenant of tenants) for (const role of ROLES) delete instances[`${tenant}-${role}`];
  const [all, most] = [`${name}-all`, `${name}-most`].map((key) => asMapOrEmpty(services[key]));
  for (const key of [...tenants, `${name}-all`, `${name}-most`]) delete services[key];
  services[name] = withoutUndefinedValues({
    count,
    quorum: { etcd: "etcd" },
    needs: "1 of api",
    objective,
    downtime,
  });
  services[`${name}-all`] = { ...all, needs: name };
  services[`${name}-most`] = { ...most, needs: `${majoritySize(tenants.length)} of ${name}` };
}

const ROLES = ["etcd", "api"];
