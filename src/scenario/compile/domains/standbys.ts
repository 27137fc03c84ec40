/**
 * Compiles standby power. A generator takes over from a lost supply once it has started. A battery, if there
 * is one, bridges the gap. Each time a supply is lost, its generator or battery has some chance of failing to
 * take over.
 */
import { mean } from "../../../kernel/distributions.ts";
import type { DomainRequirement } from "../../../model/domains.ts";
import { type Compilation, NEVER } from "../compilation.ts";
import { reachableFrom } from "../reach.ts";

/**
 * Models backup power: the time that generators take to start, and the chance that a generator or battery
 * fails when it is needed. Call this after hosts and services have been added.
 */
export function addBackupPower(compilation: Compilation): void {
  const { domains, domainSpecs, doubts, scenario } = compilation;
  const standbys = [...domains.keys()].filter((domain) =>
    ["generator", "battery"].includes(domains[domain].level),
  );
  if (standbys.length === 0) return;
  const termsWith = supplyTermsByDomain(compilation);
  const onStandby = domainsOnStandbyPower(compilation, termsWith);
  const isOnStandby = (domain: number): boolean => onStandby.has(domain);
  const fedBy = (domain: number): number[] =>
    termsWith[domain].flatMap((term) => (term.domains.every(isOnStandby) ? (term.dependent ?? []) : []));
  for (const standby of standbys) {
    const terms = [...reachableFrom([standby], fedBy)].flatMap((domain) => termsWith[domain]);
    const supplies = [...new Set(terms.flatMap((term) => term.domains))].filter(
      (other) => other !== standby && !isOnStandby(other),
    );
    addDemands(compilation, standby, supplies);
    if (supplies.length > 0 && domains[standby].level === "generator")
      addStart(compilation, standby, supplies);
    const isIdle = supplies.length === 0 && terms.length > 0;
    if (!isIdle && !hidesStartOfDependent(compilation, standby, terms)) continue;
    for (const [name, spec] of Object.entries(scenario.domains ?? {}))
      if (spec === domainSpecs[standby])
        doubts.push({
          code: isIdle ? "idle-standby" : "instant-generator",
          parts: [name],
          path: ["domains", name],
        });
  }
}

/** Returns whether `standby` starts at once, so that a transfer skips the `chance` or `start` of a bus. */
function hidesStartOfDependent(
  { domains, domainSpecs, processes }: Compilation,
  standby: number,
  terms: readonly SupplyTerm[],
): boolean {
  if (domains[standby].level !== "generator" || mean(domainSpecs[standby].start) > 0) return false;
  return terms.some(
    ({ dependent }) =>
      dependent !== undefined &&
      domains[dependent].level === "feed" &&
      (mean(domainSpecs[dependent].start) > 0 ||
        processes.some(
          ({ owner, subject, atStart }) => owner === "domain" && subject === dependent && atStart,
        )),
  );
}

/** Domains that are alternatives to each other. `dependent` is set if another domain needs them. */
type SupplyTerm = Pick<DomainRequirement, "domains" | "batteries"> & { readonly dependent?: number };

function supplyTermsByDomain({ domains, hosts, services }: Compilation): SupplyTerm[][] {
  const all: SupplyTerm[] = [
    ...domains.flatMap(({ requirements }, dependent) => requirements.map((term) => ({ ...term, dependent }))),
    ...hosts.flatMap(({ requirements }) => requirements),
    ...services.flatMap(({ terms }) =>
      terms.map(({ parts }) => ({
        domains: parts.flatMap(({ kind, index }) => (kind === "domain" ? index : [])),
      })),
    ),
  ];
  const termsWith = domains.map((): SupplyTerm[] => []);
  for (const term of all)
    for (const domain of term.domains.concat(term.batteries ?? [])) termsWith[domain].push(term);
  return termsWith;
}

/** Returns the generators, and the domains that only generators can feed, such as their bus. */
function domainsOnStandbyPower({ domains }: Compilation, termsWith: readonly SupplyTerm[][]): Set<number> {
  const found = new Set([...domains.keys()].filter((domain) => domains[domain].level === "generator"));
  for (const domain of found)
    for (const { dependent, domains: supplies } of termsWith[domain])
      if (dependent !== undefined && supplies.every((supply) => found.has(supply))) found.add(dependent);
  return found;
}

/**
 * Models the chance that a generator or battery (`domain`) fails when it is needed. For other components, the
 * scenario key `chance` is the probability of failing at power-on. Here it applies instead each time one of
 * the backed-up supplies (`subjects`) is lost.
 */
function addDemands(compilation: Compilation, domain: number, subjects: readonly number[]): void {
  compilation.processes.forEach((original, process) => {
    const { name, owner, subject, cause, atStart } = original;
    if (owner !== "domain" || subject !== domain || atStart === undefined) return;
    compilation.processes[process] = { ...original, atStart: undefined };
    if (subjects.length === 0) return;
    compilation.addCommonCause(["domains"], {
      name: `${name} on demand`,
      cause,
      interval: NEVER,
      processes: [process],
      probability: atStart.chance,
      ...(atStart.after && { spread: atStart.after }),
      trigger: { owner, subjects, isOnce: compilation.domains[domain].level === "generator" },
    });
  });
}

/**
 * Models a generator's start-up time as an outage of the generator, which begins when one of the power
 * supplies in `subjects` fails.
 */
function addStart(compilation: Compilation, domain: number, subjects: readonly number[]): void {
  const { name } = compilation.domains[domain];
  const { start: repair } = compilation.domainSpecs[domain];
  if (mean(repair) === 0) return;
  const path = ["domains", name, "start"];
  const cause = compilation.cause("generator starting");
  const starting = { name: `${name} starting`, owner: "domain", subject: domain, cause, repair } as const;
  compilation.addCommonCause(path, {
    name: `${name} starts`,
    cause,
    interval: NEVER,
    processes: [compilation.addProcess(path, starting)],
    probability: 1,
    trigger: { owner: "domain", subjects, isOnce: true },
  });
}
