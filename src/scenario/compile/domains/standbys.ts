/**
 * Compiles standby power. A generator takes over from a lost supply once it has started. A battery, if there
 * is one, bridges the gap. Each time a supply is lost, its generator or battery has some chance of failing to
 * take over.
 */
import { mean } from "../../../kernel/distributions.ts";
import type { DomainRequirement } from "../../../model/domains.ts";
import { type Compilation, NEVER } from "../compilation.ts";

/**
 * Models backup power: the time that generators take to start, and the chance that a generator or battery
 * fails when it is needed. Call this after hosts and services have been added.
 */
export function addBackupPower(compilation: Compilation): void {
  const { domains, hosts, services, domainSpecs } = compilation;
  const needs: Pick<DomainRequirement, "domains" | "batteries">[] = [
    ...[...domains, ...hosts].flatMap(({ requirements }) => requirements),
    ...services.flatMap(({ terms }) =>
      terms.map(({ parts }) => ({
        domains: parts.flatMap(({ kind, index }) => (kind === "domain" ? index : [])),
      })),
    ),
  ];
  const isGenerator = (domain: number) => domainSpecs[domain].kind === "generator";
  for (const domain of domains.keys()) {
    if (!isGenerator(domain) && domainSpecs[domain].kind !== "battery") continue;
    const others = needs.filter((need) => need.domains.includes(domain) || need.batteries?.includes(domain));
    const subjects = [...new Set(others.flatMap((need) => need.domains))].filter(
      (other) => other !== domain && !isGenerator(other),
    );
    addDemands(compilation, domain, subjects);
    if (isGenerator(domain) && subjects.length > 0) addStart(compilation, domain, subjects);
  }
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
