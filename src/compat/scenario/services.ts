/** Services and quorums of 0.1.0: the voters are now said at the service that hangs on them, and others name them. */
import { timeOf } from "./failures.ts";
import { Names } from "./names.ts";
import { compact, entriesOf, few, isMap, mapOf, type Old } from "./old.ts";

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

/** Tenants alike: their instances are now `per` a service with a count. */
export function hostedOf(hosted: Old): { instances: Record<string, Old>; services: Old } {
  const instances: Record<string, Old> = {};
  const services: Record<string, Old> = {};
  for (const [name, given] of entriesOf(hosted)) {
    const { count, cluster, etcd, api, spread, to, objective } = given;
    const { over = "host", strength = "must", maxSkew } = mapOf(spread);
    const place =
      maxSkew === undefined
        ? { [strength === "must" ? "apart" : "spread"]: over }
        : { spread: { over, skew: maxSkew, strict: strength === "must" } };
    const group = ({ members, count: number, start, ...fields }: Old) =>
      compact({
        per: name,
        count: members ?? number ?? 3,
        ...fields,
        start: timeOf(start),
        ...place,
        in: to === undefined ? undefined : few([to].flat()),
      });
    instances[String(cluster)] = { etcd: group(mapOf(etcd)), api: group(mapOf(api)) };
    services[name] = compact({ count, quorum: { etcd: "etcd" }, needs: "1 of api", objective });
    services[`${name}-all`] = { needs: name };
    services[`${name}-most`] = { needs: `${Math.floor(Number(count) / 2) + 1} of ${name}` };
  }
  return { instances, services };
}
