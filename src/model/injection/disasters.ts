/** Selects the losses that a disaster-recovery review examines, and builds the model that simulates them. */

import type { FailureProcess } from "../failures.ts";
import type { Model } from "../model.ts";
import type { ComponentRef } from "../services.ts";
import { enclosingSite, SITE_LINK_DOMAIN_KIND } from "../sites.ts";
import { domainsInUse, withoutFailuresOrChanges } from "./contingency.ts";
import type { DisasterKind } from "./disaster-cases.ts";
import { FaultInjectionBuilder } from "./injection-builder.ts";

export interface Disaster {
  readonly name: string;
  readonly kind: DisasterKind;
  /** The hosts or domains that fail together. */
  readonly parts: readonly ComponentRef[];
  /** The index of an instance. If set, only the host in `parts` that runs this instance at the time fails. */
  readonly hostOf?: number;
}

export interface DisasterModel {
  readonly model: Model;
  /** Returns the index of the scripted event that takes `part` down, or destroys it. */
  readonly eventOf: (part: ComponentRef, isDestroyed: boolean) => number;
}

/** Returns the losses to examine. The list is empty unless the scenario is designed to survive a disaster. */
export function disastersOf(model: Model): Disaster[] {
  const { domains, services } = model;
  const inUse = [...domainsInUse(model)].sort((a, b) => a - b);
  const ofLevel = (level: string) => inUse.filter((domain) => domains[domain].level === level);
  const witnesses = witnessesOf(model);
  const isWitness = (domain: number) =>
    witnesses.some(({ kind, index }) => kind === "domain" && index === domain);
  const links = ofLevel(SITE_LINK_DOMAIN_KIND);
  const isRelevant =
    ofLevel("site").length > 1 ||
    model.stores.some(
      (store) => store.kind !== "external" && (store.arbitration?.sides[1]?.place ?? -1) >= 0,
    ) ||
    links.length > 0 ||
    services.some(({ hasData, recovery = [] }) => hasData || recovery.length > 0);
  if (!isRelevant || services.length === 0) return [];
  const loss = (kind: DisasterKind, parts: readonly ComponentRef[]): Disaster => ({
    name: parts.map(({ kind, index }) => (kind === "host" ? model.hosts : domains)[index].name).join(" + "),
    kind,
    parts,
  });
  const each = (kind: DisasterKind, list: readonly number[]) =>
    list.map((index) => loss(kind, [asPart(index)]));
  // If there are fewer than two sites, zones also count as sites. If there are also fewer than two zones,
  // rooms count as sites, provided that there are at least two.
  const places = ["site", "zone", "room"].map((level) => ofLevel(level).filter((place) => !isWitness(place)));
  const sites = new Set([...places[0], ...(places.find(({ length }) => length > 1) ?? [])]);
  return [
    ...each("site", [...sites]),
    ...each("link", links),
    ...parallelLinks(model, links).map((parallel) => loss("link", parallel.map(asPart))),
    ...witnesses.map((part) => loss("witness", [part])),
    ...each(
      "array",
      ofLevel("array").filter((array) => !isWitness(array)),
    ),
    ...hostLosses(model),
  ];
}

/**
 * Groups `links` by the two sites that they join, and returns the groups with several links. Two sites are
 * partitioned only if their whole group fails.
 */
function parallelLinks({ domains }: Model, links: readonly number[]): number[][] {
  const endsOf = (link: number): string => String(domains[link].between);
  return [...new Set(links.map(endsOf))]
    .map((ends) => links.filter((link) => endsOf(link) === ends))
    .filter(({ length }) => length > 1);
}

function asPart(index: number): ComponentRef {
  return { kind: "domain", index };
}

/** Returns the hosts and domains that only vote for a datastore or quorum, and run no instances. */
function witnessesOf(model: Model): ComponentRef[] {
  const { domains, hosts, stores, quorums } = model;
  const isHostless = ({ kind, index }: ComponentRef): boolean =>
    kind === "domain" && hosts.every(({ requirements }) => enclosingSite(domains, requirements, [index]) < 0);
  const voters = stores.flatMap((store): ComponentRef[] => {
    if (store.kind === "external") return [];
    const witness = store.arbitration?.witness ?? (store.kind === "replicated" ? store.witnessAt : undefined);
    if (witness?.kind === "host") return [witness];
    return [...(witness === undefined ? [] : [witness]), ...(store.arbitration?.monitors ?? [])].filter(
      isHostless,
    );
  });
  voters.push(...quorums.flatMap(({ members }) => members.filter(isHostless)));
  return [...new Map(voters.map((part) => [`${part.kind} ${part.index}`, part])).values()];
}

/**
 * Returns one disaster for each service's primary: the loss of its host. This is the most frequent reason for
 * a failover.
 */
function hostLosses({ data = [], services, hosts, instances, groups, clusters }: Model): Disaster[] {
  const losses = services.flatMap(({ hasData, terms, oneOf }, service): Disaster[] => {
    // The first of a set of identical services represents the others.
    if (!hasData || (oneOf !== undefined && services[service - 1]?.oneOf === oneOf)) return [];
    const [primary] = data.find((each) => each.service === service)?.members ?? [];
    if (primary?.kind === "host")
      return [{ name: hosts[primary.index].name, kind: "host", parts: [primary] }];
    // If the service has no primary, an instance that it needs without any redundancy is treated as the
    // primary.
    const singles = terms.flatMap(({ parts }) => (parts.length === 1 ? parts : []));
    const holder = (primary === undefined ? singles : [primary]).find(({ kind }) => kind === "instance");
    if (holder === undefined) return [];
    const { name, group } = instances[holder.index];
    const parts = clusters[groups[group].cluster].hosts.map(
      (index): ComponentRef => ({ kind: "host", index }),
    );
    return [{ name: `host of ${name}`, kind: "host", parts, hostOf: holder.index }];
  });
  return [...new Map(losses.map((loss) => [loss.name, loss])).values()];
}

/**
 * Returns whether the analysis also examines the case in which the disaster destroys its components, rather
 * than only taking them down.
 */
export function canDestroyComponents({ services }: Model, { kind }: Disaster): boolean {
  return kind !== "link" && kind !== "witness" && services.some(({ hasData }) => hasData);
}

/** Returns whether any failover of `model` fails at random, with a probability strictly between 0 and 1. */
export function hasFallibleFailover({ data = [] }: Model): boolean {
  return data.some(({ failover: { failureChance } }) => failureChance > 0 && failureChance < 1);
}

/**
 * Returns a model in which only the components of `disasters` fail, and only when the caller triggers their
 * events. Recovery steps that can fail at random always succeed, so that the worst case does not depend on a
 * rare draw. If `failoversFail` is set, every failover that can fail does fail.
 */
export function disasterModel(
  model: Model,
  disasters: readonly Disaster[],
  failoversFail: boolean,
): DisasterModel {
  const quiet = withoutFailuresOrChanges(model, failoversFail);
  const processes = quiet.processes.map(
    ({ atStart, ...process }): FailureProcess => ({ ...process, ...(atStart?.chance === 1 && { atStart }) }),
  );
  const builder = new FaultInjectionBuilder({ ...quiet, processes, script: [] }, "disaster");
  const firstEvent = new Map<string, number>();
  for (const part of disasters.flatMap(({ parts }) => parts)) {
    const key = `${part.kind} ${part.index}`;
    if (firstEvent.has(key)) continue;
    const kind = part.kind === "host" ? "host" : "domain";
    const { name } = (kind === "host" ? model.hosts : model.domains)[part.index];
    const [outage] = [0, 1].map((diskLoss) =>
      builder.addFailure({ kind, index: part.index }, { name: `disaster|${name}|${diskLoss}`, diskLoss }),
    );
    firstEvent.set(key, outage);
  }
  return {
    model: {
      ...builder.build(),
      groups: model.groups.map((group) => ({
        ...group,
        startFailures: group.startFailures.filter(({ chance }) => chance === 1),
      })),
      stores: model.stores.map((store) =>
        store.kind === "replicated" ? { ...store, salvageChance: Math.floor(store.salvageChance) } : store,
      ),
    },
    eventOf: ({ kind, index }, isDestroyed) =>
      Number(firstEvent.get(`${kind} ${index}`)) + Number(isDestroyed),
  };
}
