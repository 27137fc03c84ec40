/** Warns about failure domains that have no effect on the results. */
import type { Model } from "../model/model.ts";
import { linkAndVoterDomains } from "../model/sites.ts";
import { arraysOf } from "../model/structure/disk-arrays.ts";
import { ancestorDomainsOf } from "../scenario/compile/domains/domain-graph.ts";
import type { ResolvedScenario } from "../scenario/index.ts";
import { isMap } from "../scenario/paths.ts";
import type { ScenarioFinding } from "./warning.ts";

/** Finds the failure domains that contain nothing and that nothing depends on. */
export function unusedDomainWarnings({ scenario, raw }: ResolvedScenario, model: Model): ScenarioFinding[] {
  const needed = neededDomains(model);
  // Ignore mentions in the title, the script, planned changes and gaps, because they do not make anything
  // depend on a domain.
  const { title: _title, script: _script, changes: _changes, gaps: _gaps, ...rest } = raw;
  const words = new Set(wordsIn(rest));
  return Object.entries(scenario.domains ?? {}).flatMap(([name, { kind }]): ScenarioFinding[] => {
    const isMember = (candidate: string) => candidate === name || candidate.replace(/-\d+$/, "") === name;
    const members = model.domains.flatMap((domain, index) => (isMember(domain.name) ? [index] : []));
    if (kind === "backup" || members.length === 0 || members.some((domain) => needed.has(domain))) return [];
    if ([...words].some(isMember)) return [];
    return [{ code: "unused-domain", parts: [name], path: ["domains", name], atKey: true }];
  });
}

/**
 * Returns the domains that hosts, datastores or services depend on, and the domains that trigger a
 * common-cause failure. The result also includes the domains that these domains depend on. Links always count
 * as needed. If a link connects an unused domain, the warning is about that domain rather than the link.
 */
function neededDomains({ domains, hosts, stores, services, commonCauses }: Model): Set<number> {
  const direct = [
    ...linkAndVoterDomains({ domains, stores }),
    ...stores.flatMap(arraysOf),
    ...hosts.flatMap(({ requirements }) => requirements.flatMap((requirement) => requirement.domains)),
    ...services
      .flatMap(({ terms }) => terms.flatMap(({ parts }) => parts))
      .flatMap(({ kind, index }) => (kind === "domain" ? [index] : [])),
    ...commonCauses.flatMap(({ trigger }) => (trigger?.owner === "domain" ? trigger.subjects : [])),
  ];
  const distinct = new Set(direct);
  return new Set([
    ...distinct,
    ...[...distinct].flatMap((domain) => [...ancestorDomainsOf(domains, domain)]),
  ]);
}

/** Returns all words in the string values of a scenario, except those under the keys `kind` and `between`. */
function wordsIn(value: unknown): string[] {
  if (typeof value === "string") return value.split(/[\s+]+/);
  if (Array.isArray(value)) return value.flatMap(wordsIn);
  if (!isMap(value)) return [];
  return Object.entries(value).flatMap(([key, inner]) =>
    ["kind", "between"].includes(key) ? [] : wordsIn(inner),
  );
}
