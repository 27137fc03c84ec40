/**
 * Compiles the datastores of a cluster: arrays that only some instance groups use, and storage that is
 * replicated on its hosts.
 */

import { NONE } from "../../kernel/none.ts";
import type { Datastore } from "../../model/datastores.ts";
import { STORAGE_SOFTWARE_DOMAIN_KIND } from "../../model/domains.ts";
import type { ComponentRef } from "../../model/services.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { ClusterSpec } from "../schema/clusters.ts";
import { domainKindImpliedBy } from "../schema/kinds.ts";
import { isRequiredAmountText, type NameAtPath, parseMultiWordReference } from "../schema/reference.ts";
import { datastoreNameOf, type StorageSpec } from "../schema/storage.ts";
import { compileMirroredArrays, compileRemoteArray, datastoreArbitrationOf } from "./arbitration.ts";
import type { Compilation } from "./compilation.ts";
import { withSupplies } from "./domains/supplied-locations.ts";
import {
  candidatesWithKeywords,
  correctedPhraseNames,
  type NameSuggestionCandidates,
} from "./name-suggestions.ts";
import type { ScenarioNameTable } from "./names.ts";
import {
  domainOrdinalsByHost,
  type PlacementRuleScope,
  requireHostsAt,
  resolveHostsAndDomains,
} from "./rules.ts";
import { bucketOrdinalsByHost, compileInnerLevel, innermostLocations } from "./store-levels.ts";

/**
 * Returns whether a `storage` setting refers to an external storage array, which is the case if it names a
 * failure domain.
 */
export function isStorageArray({ name, isName }: StorageSpec, names: ScenarioNameTable): boolean {
  return isName && names.has(name, ["domain"]);
}

/**
 * Reports an error for a `storage` value that names neither an array nor a kind of storage that the cluster's
 * platform supports.
 */
export function reportUnknownStorage(
  compilation: Compilation,
  cluster: ClusterSpec,
  storage: StorageSpec,
): void {
  const { name, path } = storage;
  const isOfCluster = storage === cluster.storage;
  const words = ["shared", "undescribed", "local", "empty", ...Object.keys(cluster.on.storage), "replicated"];
  if (compilation.names.indicesOf("array", ["domain"]).length === 2 && compilation.arrayNetworks.size === 0)
    words.push("mirrored");
  // `storage` can be set on a cluster or on an instance group. On an instance group, an array name must refer
  // to exactly one storage array. That array must not list a network in its `needs`, as an iSCSI array might.
  // Neither restriction applies on a cluster.
  const isValid = (domain: number) =>
    compilation.domains[domain].effect === "stall" &&
    compilation.domains[domain].level !== STORAGE_SOFTWARE_DOMAIN_KIND &&
    (isOfCluster || !compilation.arrayNetworks.has(domain));
  const arrays = () =>
    compilation.names.candidates(["domain"], {
      suits: ({ indices }) => indices.every(isValid) && (isOfCluster || indices.length === 1),
    });
  const redundant = isOfCluster ? redundantArrays(name, arrays) : undefined;
  if (redundant !== undefined) {
    const { amount, names: listed } = redundant;
    const members = listed.flatMap((each) => compilation.names.indicesOf(each, ["domain"]));
    const isPair = members.length === 2 && !members.some((array) => compilation.arrayNetworks.has(array));
    const advice =
      isPair && amount === "1"
        ? `write \`storage: {mirrored: {arrays: [${listed.join(", ")}]}}\``
        : `write \`storage: shared\`, and \`needs: ${amount} of ${listed.join(" + ")}\` on each host group`;
    compilation.report(path, `"storage" takes one name; for redundant arrays, ${advice}`);
    return;
  }
  if (domainKindImpliedBy(name) === "array" && arrays().names.length === 0) {
    const advice = `an array is a domain, so add \`domains: {${name}: {}}\``;
    compilation.report(path, `there is no storage ${JSON.stringify(name)}; ${advice}`);
    return;
  }
  compilation.reportUnknown(path, "storage", name, () => candidatesWithKeywords(words, arrays()));
}

/**
 * Reads a phrase that describes redundant storage arrays, such as `1 of array` or `array-a or array-b`.
 * Returns undefined for any other phrase.
 */
function redundantArrays(
  written: string,
  arrays: () => NameSuggestionCandidates,
): { amount: string; names: readonly string[] } | undefined {
  const phrase = parseMultiWordReference(written);
  if (phrase?.amount === undefined || !isRequiredAmountText(phrase.amount) || phrase.amount === "all")
    return undefined;
  const candidates = arrays();
  const names = correctedPhraseNames(phrase, candidates);
  if (names === undefined || !candidates.accepts(names, true)) return undefined;
  const count = names.flatMap((name) => candidates.membersOf(name)).length;
  return count < 2 || Number(phrase.amount) > count ? undefined : { amount: phrase.amount, names };
}

/**
 * Returns the distinct datastores that a cluster's instance groups use. The cluster's default storage array
 * is never included, even if a group names it explicitly. That array is modeled as a dependency of every host
 * instead.
 */
export function datastoresOfCluster(
  { storage, instances = {} }: ClusterSpec,
  names: ScenarioNameTable,
): StorageSpec[] {
  const used = Object.values(instances).map((group) => group.storage ?? storage);
  const isStore = (candidate: StorageSpec) =>
    isStorageArray(candidate, names)
      ? candidate.name !== storage.name
      : (candidate.store ?? candidate.mirror) !== undefined;
  return [
    ...new Map(used.filter(isStore).map((candidate) => [datastoreNameOf(candidate), candidate])).values(),
  ];
}

/**
 * Returns the location of a datastore's witness, if the scenario names one: the named host, the only host in
 * the named domain, or else the domain itself.
 */
export function datastoreWitnessLocation(
  compilation: Compilation,
  scope: PlacementRuleScope,
  { store, mirror }: StorageSpec,
): ComponentRef | undefined {
  const { witness } = store?.voting ?? mirror ?? {};
  if (witness === undefined) return undefined;
  const found = resolveHostsAndDomains(
    compilation,
    scope,
    witness,
    (hosts, domains) => hosts === 1 || (hosts === 0 && domains === 1),
  );
  if (found === undefined) return undefined;
  const { hosts, domains } = found;
  const [host] = hosts;
  if (domains.some((domain) => compilation.domains[domain].between !== undefined))
    compilation.report(
      witness.path,
      `${JSON.stringify(witness.name)} is a link; name the site or host of the witness`,
    );
  else if (hosts.length > 1)
    compilation.report(
      witness.path,
      `${JSON.stringify(witness.name)} covers ${hosts.length} hosts, but the witness is a single host; name one of them, or a domain without hosts`,
    );
  else if (host === undefined && domains.length !== 1)
    compilation.report(
      witness.path,
      domains.length === 0
        ? `no host of the cluster is in ${JSON.stringify(witness.name)}`
        : `${JSON.stringify(witness.name)} refers to ${domains.length} domains; name one (${compilation.domains[domains[0]].name})`,
    );
  if (host !== undefined) return { kind: "host", index: host };
  return withSupplies(compilation, { kind: "domain", index: domains[0] });
}

/**
 * Compiles one datastore of a cluster. `scope` holds the cluster's hosts. `witnessAt` is the host or failure
 * domain of the datastore's tie-breaking witness, if the scenario names one.
 */
export function compileDatastore(
  compilation: Compilation,
  scope: PlacementRuleScope,
  cluster: number,
  storage: StorageSpec,
  witnessAt: ComponentRef | undefined,
): Datastore {
  const { name, path, store, mirror } = storage;
  const common = { name: `${scope.cluster}/${datastoreNameOf(storage)}`, cluster };
  const isArray = isStorageArray(storage, compilation.names);
  if (mirror !== undefined && !isArray)
    return { ...common, ...compileMirroredArrays(compilation, scope, mirror, witnessAt) };
  if (store === undefined || isArray) {
    const domain = arrayOf(compilation, { name, path });
    const remote = compilation.arrayNetworks.has(domain)
      ? undefined
      : compileRemoteArray(compilation, scope, domain);
    return { ...common, ...(remote ?? { kind: "external", domain }) };
  }
  const {
    apart: level,
    policies: _,
    voting,
    hasExplicitCopies,
    innerApart,
    hosts,
    buckets,
    ...policy
  } = store;
  const apart = buckets ? "bucket" : level;
  const named = (hosts ?? buckets?.flat())?.flatMap((place) => requireHostsAt(compilation, scope, place));
  const isNamed = new Set(named ?? scope.hosts);
  const holders = scope.hosts
    .filter((host) => isNamed.has(host))
    .filter(
      (host) =>
        compilation.hosts[host].disk !== 0 && (witnessAt?.kind !== "host" || host !== witnessAt.index),
    );
  if (holders.length === 0 && scope.hosts.length > 0 && named?.length !== 0)
    compilation.report(path, 'no host can hold data; raise "disk" above 0B');
  const { placeOfHost, places } = buckets
    ? bucketOrdinalsByHost(compilation, scope, holders, buckets)
    : domainOrdinalsByHost(compilation, holders, apart, path);
  const { replicas, witnesses, need, dataShards = 1 } = policy;
  const arbitration = datastoreArbitrationOf(compilation, holders, store, witnessAt, path);
  const perPlace = Math.ceil(replicas / Math.max(1, places));
  const holdsShare = (): boolean =>
    groupByKey(holders, (host) => placeOfHost[host]).every(([, hosts]) => hosts.length >= perPlace);
  const sharesPlaces =
    policy.layout === "spread" &&
    voting.hasMonitors &&
    apart !== "host" &&
    (innerApart !== undefined || (dataShards === 1 && (hasExplicitCopies || holdsShare())));
  const copiesPerPlace = sharesPlaces ? perPlace : 1;
  const inner = compileInnerLevel(
    compilation,
    holders,
    { ...store, apart, placeOfHost, places, copiesPerPlace },
    path,
  );
  const room = places * copiesPerPlace;
  // Each replica and witness of a volume needs a separate failure domain, except a witness with an explicit
  // location.
  const domainsNeeded = replicas + (witnessAt === undefined ? witnesses : 0);
  // Too few failure domains are an error only if the scenario sets the replica count or the volume has
  // witnesses. The default count may exceed the size of a small cluster, and Ceph and Longhorn then run with
  // fewer replicas.
  if (dataShards > 1 && places > 0 && replicas > room) {
    const sharing =
      voting.hasMonitors && apart !== "host" ? `, or write within: {apart: host} for several in each` : "";
    compilation.report(
      path,
      `${dataShards}+${replicas - dataShards} needs ${replicas} separate ${apart}s, but the cluster has only ${places}; use fewer shards${sharing}`,
    );
  } else if ((hasExplicitCopies || witnesses > 0) && places > 0 && domainsNeeded > room) {
    const what =
      domainsNeeded === replicas ? "" : witnesses === 1 ? " and a witness" : ` and ${witnesses} witnesses`;
    const advice =
      domainsNeeded === replicas || replicas > places
        ? ""
        : "; if the witness is external, specify its location, as in witness: small-site";
    compilation.report(
      path,
      `${replicas} replicas${what} need ${domainsNeeded} separate failure domains, but the cluster has only ${places}${advice}`,
    );
  } else if (places > 0 && need > room + (witnessAt === undefined ? 0 : 1))
    compilation.report(
      path,
      `${need} replicas or witnesses must be reachable, but the number of failure domains is only ${places}; specify copies: ${places} or fewer`,
    );
  else if (places > 0 && replicas > room) {
    compilation.recordResolution([...path, "policies", "replicas"], () => [String(room)]);
    const figures = { copies: room, default_copies: replicas, copies_needed: need, domain_kind: apart };
    compilation.doubts.push({ code: "fewer-default-copies", parts: [common.name], figures, path });
  }
  const zones = policy.spreadsOverZones ? zonesOf(compilation, holders) : {};
  return {
    ...common,
    kind: "replicated",
    placeOfHost,
    places,
    ...policy,
    ...zones,
    ...inner,
    ...(policy.waitsForLocations && {
      locationOfHost: buckets ? placeOfHost : innermostLocations(compilation),
    }),
    ...(witnessAt && !voting.hasMonitors && { witnessAt }),
    ...(copiesPerPlace > 1 && { copiesPerPlace }),
    ...(arbitration && { arbitration }),
  };
}

/**
 * Returns the zone of each host if `holders` span several zones, and otherwise an empty object. Hosts outside
 * any zone count as one more zone.
 */
function zonesOf(
  { domainsOfHost, domains }: Compilation,
  holders: readonly number[],
): { zoneOfHost?: Int32Array } {
  const zoneOfHost = Int32Array.from(
    domainsOfHost,
    (ofHost) => [...ofHost].find((domain) => domains[domain].level === "zone") ?? NONE,
  );
  return new Set(holders.map((host) => zoneOfHost[host])).size > 1 ? { zoneOfHost } : {};
}

function arrayOf(compilation: Compilation, array: NameAtPath): number {
  const found = compilation.names.find(array, ["domain"], "array")?.indices ?? [];
  if (found.length > 1)
    compilation.report(
      array.path,
      `${JSON.stringify(array.name)} refers to ${found.length} arrays; name one (${compilation.domains[found[0]].name}), ` +
        `or write storage: ${array.name} on the cluster for the nearest, and storage: empty on groups without disks`,
    );
  return found[0] ?? 0;
}
