/** Services and quorums of 0.1.0: the voters are now said at the service that hangs on them, and others name them. */
import { timeOf } from "./failures.ts";
import { Names } from "./names.ts";
import { compact, entriesOf, few, isMap, isSame, mapOf, type Old } from "./old.ts";

export function servicesOf(old: Old): Old {
  const { services, quorums, cost } = old;
  const names = new Names(old);
  const voters = mapOf(quorums);
  const membersIn = (quorum: unknown) => membersOf(mapOf(voters[String(quorum)]).members, names);
  const said = new Set<string>();
  const downtimes = mapOf(mapOf(cost).downtime);
  return Object.fromEntries(
    entriesOf(services).map(([name, { requires, objective }]) => {
      const terms = [requires ?? []].flat().map(mapOf);
      const all = terms.flatMap(({ quorum }) => (quorum === undefined ? [] : [String(quorum)]));
      // The first service that hangs on some voters says who they are.
      const own = all.filter((quorum) => !said.has(quorum));
      for (const quorum of own) said.add(quorum);
      const groups = all.flatMap(membersIn);
      const others = terms.flatMap((term) =>
        term.quorum !== undefined || isOneOf(term, groups, names) ? [] : needOf(term, names),
      );
      const needs = [...all.filter((quorum) => !own.includes(quorum)), ...others];
      const rebuild = own
        .map((quorum) => timeOf(mapOf(voters[quorum]).restore))
        .find((time) => time !== undefined);
      const quorum = Object.fromEntries(own.map((one) => [one, few(membersIn(one))]));
      return [
        name,
        compact({
          needs: few(needs),
          quorum: own.length === 0 ? undefined : quorum,
          rebuild,
          objective,
          downtime: downtimes[name],
        }),
      ];
    }),
  );
}

function membersOf(members: unknown, names: Names): string[] {
  return [members ?? []].flat().flatMap((set) => (isMap(set) ? groupNamed(set, names, true) : []));
}

function groupNamed({ instances, hosts }: Old, names: Names, isSome: boolean): string[] {
  if (instances !== undefined) return [names.instances(String(instances), isSome)];
  return hosts === undefined ? [] : names.hosts(String(hosts), isSome);
}

/** One member of a majority is always there when the majority is. */
function isOneOf(term: Old, groups: readonly string[], names: Names): boolean {
  return term.atLeast === 1 && groupNamed(term, names, true).some((name) => groups.includes(name));
}

function needOf(term: Old, names: Names): string[] {
  const { domain, service, services, atLeast } = term;
  const others = [domain ?? service ?? services ?? []].flat().map(String);
  const all = [...groupNamed(term, names, atLeast !== undefined), ...others];
  return atLeast === undefined ? all : [`${atLeast} of ${all.join(" + ")}`];
}

/**
 * Rewrites the expanded tenants of a hosted control plane as one service with a count, and instances `per` that service. They
 * stay expanded if they differ, if the names `etcd` and `api` are taken, or if other tenants follow them.
 */
export function foldTenants(scenario: Old, name: string, { count, cluster }: Old): void {
  const instances = mapOf(mapOf(mapOf(scenario.clusters)[String(cluster)]).instances) as Record<
    string,
    unknown
  >;
  const services = mapOf(scenario.services) as Record<string, unknown>;
  const tenants = Array.from({ length: Number(count) }, (_, i) => `${name}-${i + 1}`);
  const [first] = tenants;
  const isAlike = (things: Old, suffix: string, of: (thing: Old) => unknown) =>
    tenants.every((tenant) =>
      isSame(of(mapOf(things[`${tenant}${suffix}`])), of(mapOf(things[`${first}${suffix}`]))),
    );
  const canFold =
    tenants.length > 1 &&
    Object.keys(services).at(-1) === `${name}-most` &&
    !Object.hasOwn(services, name) &&
    ROLES.every(
      (role) => !Object.hasOwn(instances, role) && isAlike(instances, `-${role}`, (group) => group),
    ) &&
    isAlike(services, "", ({ quorum, downtime }) => [quorum === undefined, downtime]) &&
    mapOf(services[first]).quorum !== undefined;
  if (!canFold) return;
  for (const role of ROLES) instances[role] = { per: name, ...mapOf(instances[`${first}-${role}`]) };
  const { objective, downtime } = mapOf(services[first]);
  for (const tenant of tenants) for (const role of ROLES) delete instances[`${tenant}-${role}`];
  const [all, most] = [`${name}-all`, `${name}-most`].map((one) => mapOf(services[one]));
  for (const one of [...tenants, `${name}-all`, `${name}-most`]) delete services[one];
  services[name] = compact({ count, quorum: { etcd: "etcd" }, needs: "1 of api", objective, downtime });
  services[`${name}-all`] = { ...all, needs: name };
  services[`${name}-most`] = { ...most, needs: `${Math.floor(tenants.length / 2) + 1} of ${name}` };
}

const ROLES = ["etcd", "api"];
