/** Services and the voters they hang on: who votes, and what must be there. */
import type { Quorum } from "../../model/quorums.ts";
import type { Promised, Service, Term, YearObjective } from "../../model/services.ts";
import { YEAR } from "../../text/units.ts";
import type { Reference } from "../schema/reference.ts";
import type { Service as Given } from "../schema/services.ts";
import type { Compilation } from "./compilation.ts";
import { singleServices } from "./groups.ts";
import { checkDepth } from "./limits.ts";
import type { Names, PartKind } from "./names.ts";
import { positionsBy } from "./positions-by.ts";
import { addProcesses } from "./processes.ts";
import { reach } from "./reach.ts";

/** One service of those written under a name. */
interface Single {
  readonly name: string;
  readonly key: string;
  readonly given: Given;
  /** Names within it stand for what is `per` this one: "tenant-1-". */
  readonly prefix: string;
}

function singles({ scenario }: Compilation): Single[] {
  return Object.entries(scenario.services ?? {}).flatMap(([key, given]) =>
    singleServices(scenario, key).map((name) => ({ name, key, given, prefix: `${name}-` })),
  );
}

/** Names of all services in their order. */
export function serviceNames(compilation: Compilation): string[] {
  return singles(compilation).map(({ name }) => name);
}

/** Adds quorums and services; hosts and instances must have their names. */
export function addServices(compilation: Compilation): void {
  const { names } = compilation;
  const all = singles(compilation);
  for (const [i, { name }] of all.entries()) names.add("service", name, [i]);
  for (const [key, alike] of positionsBy(all, (one) => one.key)) names.add("service", key, alike);
  const voters = all.flatMap((service) =>
    Object.entries(service.given.quorum ?? {}).map(([called, given]) => ({ service, called, given })),
  );
  const platforms = new Set(
    Object.values(compilation.scenario.clusters).map(
      (cluster) => cluster.isSelfManaged && cluster.management,
    ),
  );
  const uses = (called: string) => voters.filter((one) => one.called === called).length;
  const quorums = voters.map(({ service, called, given }, i): Quorum => {
    const path = ["services", service.key, "quorum", called];
    const isOnly = Object.keys(service.given.quorum ?? {}).length === 1;
    const name = uses(called) === 1 ? called : isOnly ? service.name : `${service.name} ${called}`;
    const members = given.members.flatMap(
      (reference) =>
        names.parts(within(names, service, reference), votersAmong(names, reference), VOTERS)?.parts ?? [],
    );
    if (new Set(members.map(({ kind, index }) => `${kind} ${index}`)).size < members.length)
      compilation.report(path, "a member is listed twice");
    // What a person calls so is meant before a platform's own voters.
    if (!platforms.has(service.key) || !names.has(name, ["host", "instance", "domain"]))
      names.add("quorum", name, [i]);
    const { rebuild } = service.given;
    return { name, members, ...given.times, ...(rebuild && { restore: rebuild }) };
  });
  const services = all.map((one): Service => {
    const own = voters.flatMap(({ service }, i): Term[] =>
      service === one ? [{ need: 1, parts: [{ kind: "quorum", index: i }] }] : [],
    );
    const { needs = [], quorum, count, standby } = one.given;
    const terms = [...own, ...together(needs.flatMap((reference) => termOf(names, one, reference)))];
    if (needs.length === 0 && quorum === undefined)
      compilation.report(
        ["services", one.key],
        "the service has no dependencies; specify them, as in {needs: 80% of worker} or {quorum: {etcd: control-plane}}",
      );
    return {
      name: one.name,
      ...promised(compilation, one.key, one.given.objective),
      ...(count !== undefined && { oneOf: one.key }),
      ...(standby && { isStandby: true }),
      terms,
    };
  });
  const needed = services.map(({ terms }) =>
    terms.flatMap(({ parts }) => parts.filter(({ kind }) => kind === "service").map(({ index }) => index)),
  );
  const next = (service: number) => needed[service];
  checkDepth(all.length, next, (service) => ["services", all[service].key]);
  all.forEach(({ key }, service) => {
    if (reach(next(service), next).has(service))
      compilation.report(
        ["services", key, "needs"],
        "circular dependency: the service needs itself, directly or indirectly",
      );
  });
  compilation.quorums.push(...quorums);
  compilation.services.push(...services);
  all.forEach(({ key, given: { failures = {}, standby } }, service) => {
    for (const [name, { tested }] of Object.entries(failures))
      if (tested !== undefined && !standby)
        compilation.report(
          ["services", key, "failures", name, "tested"],
          '"tested" applies only to a standby service; specify standby: true, or use "noticed" instead',
          true,
        );
    addProcesses(compilation, "service", service, key, { failures }, ["services", key]);
  });
}

/** The services of the model; failure processes must be complete. */
export function finishedServices({ services, processes }: Compilation): Service[] {
  const failing = new Set(processes.filter(({ owner }) => owner === "service").map(({ subject }) => subject));
  return services.map((one, service) => (failing.has(service) ? { ...one, failsItself: true } : one));
}

const VOTERS = "instance group, host group or domain";

/** A place stands for the voter in it that nobody described: a quorum device, a witness. Hosts of that name are meant before. */
function votersAmong(names: Names, { names: voters }: Reference): PartKind[] {
  const isDescribed = voters.every((name) => names.has(name, ["instance", "host"]));
  return isDescribed ? ["instance", "host"] : ["instance", "host", "domain"];
}

/** What is `per` a service goes by its name without that of the service within it. */
function within(names: Names, { prefix }: Single, reference: Reference): Reference {
  const own = reference.names.map((name) =>
    names.has(`${prefix}${name}`, ["instance"]) ? `${prefix}${name}` : name,
  );
  return { ...reference, names: own };
}

function termOf(names: Names, service: Single, reference: Reference): Term[] {
  const words = "service, instance group, host, cluster or domain";
  const found = names.parts(
    within(names, service, reference),
    ["service", "quorum", "instance", "host", "domain"],
    words,
    service.key,
  );
  return found === undefined ? [] : [found];
}

/** All services that are needed are one term: each of them must be there. */
function together(terms: readonly Term[]): Term[] {
  const isService = ({ need, parts }: Term) =>
    need === parts.length && parts.every(({ kind }) => kind === "service");
  const parts = terms.filter(isService).flatMap((term) => term.parts);
  const others = terms.filter((term) => !isService(term));
  return parts.length === 0 ? others : [{ need: parts.length, parts }, ...others];
}

function promised(
  compilation: Compilation,
  service: string,
  all: readonly (number | YearObjective)[] = [],
): Promised {
  const { horizon, warmUp } = compilation.scenario;
  const yearly = all.filter((one) => typeof one !== "number");
  if (yearly.length > 0 && horizon - warmUp < YEAR)
    compilation.report(
      ["services", service, "objective"],
      `"years" requires at least one simulated year after the warm-up; specify horizon: ${1 + Math.ceil(warmUp / YEAR)}y`,
    );
  return {
    objective: all.find((one) => typeof one === "number") ?? Number.NaN,
    ...(yearly.length > 0 && { yearly }),
  };
}
