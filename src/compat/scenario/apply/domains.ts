/** Applies the domain memberships of a 0.1.0 scenario, and the effect of losing each domain. */
import type { DomainRequirement } from "../../../model/domains.ts";
import { ancestorDomainsOf } from "../../../scenario/compile/domains/domain-graph.ts";
import { checkChainDepth } from "../../../scenario/compile/limits.ts";
import type { KeyPath } from "../../../scenario/paths.ts";
import { effectOfDomainLossOnHosts } from "../defaults.ts";
import type { DomainMembership } from "../grammar/clusters.ts";
import { hasSameJson, withoutUndefinedValues } from "../old.ts";
import { markAsOldPath } from "../positions.ts";
import type { LegacyCompileContext } from "./context.ts";

/** The effect that the loss of a domain has on the components that depend on it. */
type DomainLoss = Pick<DomainRequirement, "effect" | "after" | "slow">;

/**
 * The position of a host or domain within its group, used to distribute the group over domains such as racks.
 * `index` is the position and `of` is the size of the group. Undefined for a single domain, which is declared
 * without `count`.
 */
type Position = { readonly index: number; readonly of: number } | undefined;

/**
 * Applies the 0.1.0 settings of each failure domain: its level (such as rack), its dependencies, and the
 * effect of losing it. Also sets the dependencies of each host.
 */
export function applyDomains(context: LegacyCompileContext): void {
  const { domains } = context.compilation;
  const declared = Object.entries(context.old.domains ?? {}).flatMap(([name, spec]) =>
    (context.domains.get(name) ?? []).map((domain, index) => ({ name, spec, domain, index })),
  );
  const losses = declared.map(
    ({ spec }) =>
      withoutUndefinedValues({
        effect: effectOfDomainLossOnHosts(spec),
        after: spec.after,
        slow: spec.slow,
      }) as DomainLoss,
  );
  for (const { name, spec, domain, index } of declared) {
    const path = ["domains", name, "in"];
    const position = spec.count === undefined ? undefined : { index, of: spec.count };
    const requirements = requirementsOf(context, losses, spec.in, position, path);
    for (const { effect, domains: outer } of requirements)
      if (effect !== "down")
        context.report(
          path,
          `a domain cannot be in "${domains[outer[0]].name}", whose failure has the effect ${effect}; list it in the hosts' "in" instead`,
        );
    domains[domain] = { ...domains[domain], level: spec.level, effect: losses[domain].effect, requirements };
  }
  const outerOf = (domain: number) =>
    domains[domain].requirements.flatMap((requirement) => requirement.domains);
  checkChainDepth(domains.length, outerOf, (domain) => markAsOldPath(["domains", declared[domain].name]));
  for (const { name, domain } of declared)
    if (ancestorDomainsOf(domains, domain).has(domain))
      context.report(
        ["domains", name, "in"],
        "circular dependency: the domain is in itself, directly or indirectly",
      );
  placeHosts(context, losses);
}

/**
 * Assigns hosts to failure domains. A host group can name its own domains, such as racks, with the scenario
 * key `in`. The hosts of a cluster's remaining groups are pooled and spread over the cluster's domains.
 */
function placeHosts(context: LegacyCompileContext, losses: readonly DomainLoss[]): void {
  const { hosts, clusters } = context.compilation;
  const place = (members: readonly number[], membership: DomainMembership | undefined, path: KeyPath) => {
    members.forEach((host, index) => {
      const requirements = requirementsOf(context, losses, membership, { index, of: members.length }, path);
      hosts[host] = { ...hosts[host], requirements };
    });
  };
  for (const { name, index, spec, path } of context.clusters) {
    const sharing = new Set(clusters[index].hosts);
    for (const [group, settings] of Object.entries(spec.hosts.groups ?? {})) {
      if (settings.in === undefined) continue;
      const members = context.hosts.get(`${name}/${group}`) ?? [];
      place(members, settings.in, [...path, "hosts", "groups", group, "in"]);
      for (const host of members) sharing.delete(host);
    }
    place([...sharing], spec.hosts.in, [...path, "hosts", "in"]);
  }
}

function requirementsOf(
  context: LegacyCompileContext,
  losses: readonly DomainLoss[],
  membership: DomainMembership = [],
  position: Position,
  path: KeyPath,
): DomainRequirement[] {
  const requirements = membership.flatMap((entry, i): DomainRequirement[] => {
    const at = [...path, i];
    if (typeof entry !== "string") return redundancyOf(context, losses, entry, at);
    const set = context.find(context.domains, entry, "domain", at);
    if (set.length > 1 && position === undefined)
      context.report(
        at,
        `"${entry}" refers to ${set.length} domains; name one (${entry}-1), or write {of: [${entry}], atLeast: 1}`,
      );
    // Split the hosts or domains into consecutive blocks, one per enclosing domain. With 4 hosts and 2 racks,
    // the first two hosts go in the first rack.
    const domain = set[position === undefined ? 0 : Math.floor((position.index * set.length) / position.of)];
    if (domain === undefined) return [];
    const { isPlace } = context.compilation.domains[domain];
    return [{ ...losses[domain], need: 1, domains: [domain], ...(isPlace && { isIn: true }) }];
  });
  for (const { domains } of requirements)
    context.compilation.limits.take("ties", domains.length, markAsOldPath(path));
  return requirements;
}

function redundancyOf(
  context: LegacyCompileContext,
  losses: readonly DomainLoss[],
  { of, atLeast, after }: Exclude<DomainMembership[number], string>,
  path: KeyPath,
): DomainRequirement[] {
  const sets = of.map((name, i) => context.find(context.domains, name, "domain", [...path, "of", i]));
  if (sets.some((set) => set.length === 0)) return [];
  const domains = [...new Set(sets.flat())];
  if (atLeast > domains.length)
    context.report(
      [...path, "atLeast"],
      `"atLeast" is ${atLeast}, but the number of domains is only ${domains.length}`,
    );
  const loss = losses[domains[0]];
  const differIn = (key: keyof DomainLoss) =>
    domains.some((domain) => !hasSameJson(losses[domain][key], loss[key]));
  if (differIn("effect") || differIn("slow"))
    context.report([...path, "of"], 'redundant domains must have the same "effect" and "slow"');
  if (after === undefined && differIn("after"))
    context.report(path, 'these domains differ in "after"; specify the "after" that applies here');
  return [{ ...loss, ...(after && { after }), need: atLeast, domains }];
}

/**
 * Resets each failure domain's `level` to its kind, such as "rack", which is what results show. During
 * compilation, `level` temporarily holds the label from the 0.1.0 file, because that file's placement rules
 * and datastores refer to it.
 */
export function resetDomainLevelsToKinds({
  compilation: { domains, domainSpecs },
}: LegacyCompileContext): void {
  domains.forEach((domain, i) => {
    domains[i] = { ...domain, level: domainSpecs[i].kind };
  });
}
