/** What is written and changes nothing. */
import type { Model } from "../model/model.ts";
import { allAround } from "../scenario/compile/domains.ts";
import type { Resolved } from "../scenario/index.ts";
import { isMap } from "../scenario/paths.ts";
import type { ScenarioFinding } from "./scenario-finding.ts";

/** Domains whose loss nothing feels: nothing is in them or needs them. */
export function idleDomains({ scenario, raw }: Resolved, model: Model): ScenarioFinding[] {
  const needed = neededDomains(model);
  // What is only made to fail, or worked on, is not needed.
  const words = new Set(wordsIn({ ...raw, script: undefined, changes: undefined }));
  return Object.entries(scenario.domains ?? {}).flatMap(([name, { kind }]): ScenarioFinding[] => {
    const isOne = (called: string) => called === name || called.replace(/-\d+$/, "") === name;
    const members = model.domains.flatMap((domain, index) => (isOne(domain.name) ? [index] : []));
    if (kind === "backup" || members.length === 0 || members.some((domain) => needed.has(domain))) return [];
    if ([...words].some(isOne)) return [];
    return [{ code: "unused-domain", parts: [name], path: ["domains", name], atKey: true }];
  });
}

/** Directly or through others, by hosts and services, and what sets something off. */
function neededDomains({ domains, hosts, services, commonCauses }: Model): Set<number> {
  const direct = [
    ...hosts.flatMap(({ requirements }) => requirements.flatMap((one) => one.domains)),
    ...services
      .flatMap(({ terms }) => terms.flatMap(({ parts }) => parts))
      .flatMap(({ kind, index }) => (kind === "domain" ? [index] : [])),
    ...commonCauses.flatMap(({ trigger }) => (trigger?.owner === "domain" ? trigger.subjects : [])),
  ];
  const all = new Set(direct);
  return new Set([...all, ...[...all].flatMap((domain) => [...allAround(domains, domain)])]);
}

/** All names that stand in values, but for kinds. */
function wordsIn(value: unknown): string[] {
  if (typeof value === "string") return value.split(/[\s+]+/);
  if (Array.isArray(value)) return value.flatMap(wordsIn);
  if (!isMap(value)) return [];
  return Object.entries(value).flatMap(([key, inner]) => (key === "kind" ? [] : wordsIn(inner)));
}
