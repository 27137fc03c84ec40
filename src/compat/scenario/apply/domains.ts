/** What hosts and domains are in, and what the loss of a domain does to them. */
import type { Requirement } from "../../../model/domains.ts";
import { allAround } from "../../../scenario/compile/domains.ts";
import { checkDepth } from "../../../scenario/compile/limits.ts";
import type { Path } from "../../../scenario/paths.ts";
import { effectOfDomain } from "../defaults.ts";
import type { Membership } from "../grammar/clusters.ts";
import { compact, isSame } from "../old.ts";
import { asOld } from "../positions.ts";
import type { Context } from "./context.ts";

/** What needing a domain means. */
type Loss = Pick<Requirement, "effect" | "after" | "slow">;

/** Member `index` of `of` that share a list of domains. A domain without a count has no position. */
type Position = { readonly index: number; readonly of: number } | undefined;

/** Sets the effects, levels and requirements of all domains, and the requirements of all hosts. */
export function applyDomains(context: Context): void {
  const { domains } = context.compilation;
  const declared = Object.entries(context.old.domains ?? {}).flatMap(([name, given]) =>
    (context.domains.get(name) ?? []).map((domain, index) => ({ name, given, domain, index })),
  );
  const losses = declared.map(
    ({ given }) => compact({ effect: effectOfDomain(given), after: given.after, slow: given.slow }) as Loss,
  );
  for (const { name, given, domain, index } of declared) {
    const path = ["domains", name, "in"];
    const position = given.count === undefined ? undefined : { index, of: given.count };
    const requirements = requirementsOf(context, losses, given.in, position, path);
    for (const { effect, domains: outer } of requirements)
      if (effect !== "down")
        context.report(
          path,
          `a domain cannot be in "${domains[outer[0]].name}", whose failure has the effect ${effect}; list it in the hosts' "in" instead`,
        );
    domains[domain] = { ...domains[domain], level: given.level, effect: losses[domain].effect, requirements };
  }
  const outerOf = (domain: number) => domains[domain].requirements.flatMap((one) => one.domains);
  checkDepth(domains.length, outerOf, (domain) => asOld(["domains", declared[domain].name]));
  for (const { name, domain } of declared)
    if (allAround(domains, domain).has(domain))
      context.report(
        ["domains", name, "in"],
        "circular dependency: the domain is in itself, directly or indirectly",
      );
  placeHosts(context, losses);
}

/** Groups without an `in` of their own are assigned to domains together, as one list of hosts. */
function placeHosts(context: Context, losses: readonly Loss[]): void {
  const { hosts, clusters } = context.compilation;
  const place = (members: readonly number[], membership: Membership | undefined, path: Path) => {
    members.forEach((host, index) => {
      const requirements = requirementsOf(context, losses, membership, { index, of: members.length }, path);
      hosts[host] = { ...hosts[host], requirements };
    });
  };
  for (const { name, index, given, path } of context.clusters) {
    const sharing = new Set(clusters[index].hosts);
    for (const [group, own] of Object.entries(given.hosts.groups ?? {})) {
      if (own.in === undefined) continue;
      const members = context.hosts.get(`${name}/${group}`) ?? [];
      place(members, own.in, [...path, "hosts", "groups", group, "in"]);
      for (const host of members) sharing.delete(host);
    }
    place([...sharing], given.hosts.in, [...path, "hosts", "in"]);
  }
}

function requirementsOf(
  context: Context,
  losses: readonly Loss[],
  membership: Membership = [],
  position: Position,
  path: Path,
): Requirement[] {
  const requirements = membership.flatMap((entry, i): Requirement[] => {
    const at = [...path, i];
    if (typeof entry !== "string") return redundancyOf(context, losses, entry, at);
    const set = context.find(context.domains, entry, "domain", at);
    if (set.length > 1 && position === undefined)
      context.report(
        at,
        `"${entry}" refers to ${set.length} domains; name one (${entry}-1), or write {of: [${entry}], atLeast: 1}`,
      );
    // The first members are in the first domain, and so on.
    const domain = set[position === undefined ? 0 : Math.floor((position.index * set.length) / position.of)];
    if (domain === undefined) return [];
    const { isPlace } = context.compilation.domains[domain];
    return [{ ...losses[domain], need: 1, domains: [domain], ...(isPlace && { isIn: true }) }];
  });
  for (const { domains } of requirements)
    context.compilation.limits.take("ties", domains.length, asOld(path));
  return requirements;
}

function redundancyOf(
  context: Context,
  losses: readonly Loss[],
  { of, atLeast, after }: Exclude<Membership[number], string>,
  path: Path,
): Requirement[] {
  const sets = of.map((name, i) => context.find(context.domains, name, "domain", [...path, "of", i]));
  if (sets.some((set) => set.length === 0)) return [];
  const domains = [...new Set(sets.flat())];
  if (atLeast > domains.length)
    context.report(
      [...path, "atLeast"],
      `"atLeast" is ${atLeast}, but the number of domains is only ${domains.length}`,
    );
  const loss = losses[domains[0]];
  const differIn = (key: keyof Loss) => domains.some((domain) => !isSame(losses[domain][key], loss[key]));
  if (differIn("effect") || differIn("slow"))
    context.report([...path, "of"], 'redundant domains must have the same "effect" and "slow"');
  if (after === undefined && differIn("after"))
    context.report(path, 'these domains differ in "after"; specify the "after" that applies here');
  return [{ ...loss, ...(after && { after }), need: atLeast, domains }];
}

/** Results and pictures know the current kinds of domains, whereas rules and stores of the file refer to its levels. */
export function restoreKinds({ compilation: { domains, givenDomains } }: Context): void {
  domains.forEach((domain, i) => {
    domains[i] = { ...domain, level: givenDomains[i].kind };
  });
}
