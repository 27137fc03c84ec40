/**
 * Gives each array of unknown servers or location its worst reading, in which it fails with any candidate.
 * The estate has only the first candidate.
 */
import type { LiveSite } from "../../analysis/whatif/site.ts";
import { assumedArrayName, type Domain, type DomainRequirement } from "../../model/domains.ts";
import type { ComponentRef } from "../../model/services.ts";
import { physicalHostsBeneath } from "../../model/structure/undescribed-storage.ts";
import { LOCATION_KINDS } from "../../scenario/compile/assumptions/stated-site.ts";
import { locationsOf } from "../../scenario/compile/domains/domain-graph.ts";
import type { ServedStorage } from "../inventory.ts";
import type { EstateLayout } from "../write/estate.ts";
import type { LiveSiteDraft } from "./draft.ts";

export function addArrayReadings(draft: LiveSiteDraft, layout: EstateLayout): void {
  const domainNamed = new Map(draft.model.domains.map(({ name }, index) => [name, index]));
  for (const storage of layout.served.all) {
    const array = domainNamed.get(layout.names.of(storage)) as number;
    draft.arrayNames.set(array, `the storage of ${storage.name}`);
    if (storage.doubt !== undefined) backByAllCandidates(draft, layout, storage, array);
    serveFromNodes(draft, array);
    limitLossOfHypervisors(draft, storage, array);
  }
  for (const [cluster, { name }] of draft.model.clusters.entries()) {
    const array = domainNamed.get(assumedArrayName(name));
    if (array !== undefined) placeInAllLocations(draft, cluster, array);
  }
}

function backByAllCandidates(
  draft: LiveSiteDraft,
  { referencesTo }: EstateLayout,
  { name, servers, copies, doubt, mayBeArray }: ServedStorage,
  array: number,
): void {
  // The exported pods run, so a machine that is already down cannot hold their only data.
  const parts = servers
    .flatMap(referencesTo)
    .map((reference) => draft.componentNamed(reference))
    .filter(({ kind, index }: ComponentRef) => kind !== "host" || !draft.hosts[index].broken);
  const lost = servers.length - parts.length;
  const need = parts.length - Math.max(0, copies - 1 - lost);
  const backedBy = need > 0 ? [{ need, parts }] : undefined;
  draft.model.domains[array] = { ...draft.model.domains[array], backedBy };
  draft.assumptions.push({
    check: "disks",
    array,
    unless: `${doubt}. If so, add --ignore ${name}`,
    hasRemedy: true,
    waiver: name,
    lift: (site) => withDomainKeys(site, array, { backedBy: undefined }),
  });
  if (!mayBeArray || parts.length === 0) return;
  const { hosts, groups, instances } = draft.model;
  const [{ kind, index }] = parts;
  placeInAllLocations(
    draft,
    (kind === "host" ? hosts[index] : groups[instances[index].group]).cluster,
    array,
  );
}

/** A drained hypervisor is out of service in the model, but a drained KubeVirt node still serves its data. */
function serveFromNodes({ model, hosts }: LiveSiteDraft, array: number): void {
  const asNode = (part: ComponentRef): ComponentRef =>
    part.kind === "host" ? { ...part, index: hosts[part.index].node ?? part.index } : part;
  const backedBy = model.domains[array].backedBy?.map((term) => ({ ...term, parts: term.parts.map(asNode) }));
  model.domains[array] = { ...model.domains[array], backedBy };
}

/**
 * Replaces the servers of `array` by a limit on their failures and reboots, if they are still hypervisors.
 * That is so for KubeVirt nodes whose pods the exports lack.
 */
function limitLossOfHypervisors(draft: LiveSiteDraft, { name, doubt }: ServedStorage, array: number): void {
  const { domains, hosts, clusters } = draft.model;
  const isHypervisor = ({ kind, index }: ComponentRef): boolean =>
    kind === "host" && clusters[hosts[index].cluster].kubernetes === undefined;
  const term = domains[array].backedBy?.find(({ parts }) => parts.every(isHypervisor));
  if (term === undefined) return;
  domains[array] = { ...domains[array], backedBy: undefined };
  draft.reserves.push({
    check: "disks",
    hosts: term.parts.map(({ index }) => index),
    spare: term.parts.length - term.need,
    step: "failure",
    subject: `The storage of ${name}`,
    ...(doubt === undefined
      ? { outcome: "interrupted", messageSuffix: "stops, and stalls all of its clients" }
      : {
          outcome: "unknown",
          messageSuffix: `stops, unless ${doubt}. If so, add --ignore ${name}`,
          waiver: name,
        }),
  });
}

/** Lets `array` fail with each room, zone and site of a cluster, if that spans several of one kind. */
function placeInAllLocations(draft: LiveSiteDraft, cluster: number, array: number): void {
  const { model } = draft;
  const { domains, hosts } = model;
  const locations = new Set(
    physicalHostsBeneath(model, model.clusters[cluster])
      .flatMap((host) => locationsOf(domains, hosts[host].requirements))
      .filter((domain) => LOCATION_KINDS.includes(domains[domain].level)),
  );
  const kinds = new Set([...locations].map((location) => domains[location].level));
  if (kinds.size === locations.size) return;
  const requirements = [...locations].map(
    (location): DomainRequirement => ({ effect: domains[location].effect, need: 1, domains: [location] }),
  );
  domains[array] = { ...domains[array], requirements };
  const waiver = domains[array].name;
  draft.assumptions.push({
    check: "disks",
    array,
    unless: `the array is elsewhere or mirrored, which no export shows. If so, add --ignore ${waiver}`,
    hasRemedy: true,
    waiver,
    lift: (site) => withDomainKeys(site, array, { requirements: [] }),
  });
}

function withDomainKeys(site: LiveSite, index: number, keys: Partial<Domain>): LiveSite {
  const { domains } = site.model;
  return { ...site, model: { ...site.model, domains: domains.with(index, { ...domains[index], ...keys }) } };
}
