/** Says where the disks, nested hosts and quorum members of a model are in one initial placement. */
import { NONE } from "../../../kernel/none.ts";
import { type Datastore, replicaCounts } from "../../../model/datastores.ts";
import type { Model } from "../../../model/model.ts";
import type { ComponentRef } from "../../../model/services.ts";
import { arraysOf, datastoreUnder } from "../../../model/structure/disk-arrays.ts";
import { formatCount } from "../../../text/format/format.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { formatAbridgedNameList } from "../../../text/format/name-list.ts";
import { foldedNames, locationPath } from "./locations.ts";

export function diskLines(model: Model, hostOf: Int32Array): string[] {
  const { clusters, groups, instances, stores, hosts, domains } = model;
  const storeTexts = stores.map((store) => datastoreText(model, store));
  const texts = clusters.map((cluster) => {
    const arrays = cluster.hosts
      .flatMap((host) => hosts[host].requirements.flatMap((need) => need.domains))
      .flatMap((domain) => (domains[domain].level === "array" ? domains[domain].name : []));
    const shared = `on ${formatAbridgedNameList(arrays, 2, " and ") || "shared storage that is not described"}`;
    const places = cluster.instances.flatMap((instance) => {
      const { storage, workload } = groups[instances[instance].group];
      if (storage === "ephemeral" && workload !== undefined) return [];
      const store = datastoreUnder(model, hostOf, instance);
      return storeTexts[store] ?? (storage === "shared" ? shared : "on local disks");
    });
    const counts = groupByKey(places.sort(), String).map(
      ([place, { length }]) => `${formatCount(length)} ${place}`,
    );
    return { name: cluster.name, text: counts.join("; ") };
  });
  return groupByKey(
    texts.filter(({ text }) => text !== ""),
    ({ text }) => text,
  ).map(([text, alike]) => `Disks of ${foldedNames(alike.map(({ name }) => name))}: ${text}`);
}

function datastoreText(model: Model, store: Datastore): string {
  const { domains, hosts } = model;
  if (store.kind === "external" || arraysOf(store).length === 1) return `on ${withoutCluster(store.name)}`;
  const voter = store.arbitration?.witness ?? (store.kind === "replicated" ? store.witnessAt : undefined);
  const witness = voter ? `, with a vote from ${model[`${voter.kind}s`][voter.index].name}` : "";
  if (store.kind === "mirrored")
    return `mirrored on ${store.arrays.map((array) => domains[array].name).join(" and ")}${witness}`;
  const { placeOfHost, places } = store;
  const holders = [...hosts.keys()].filter((host) => placeOfHost[host] !== NONE);
  const paths = holders.map((host) => locationPath(domains, hosts[host].requirements));
  const isPlaceOfFirstHolder = (place: number): boolean =>
    holders.every((host, i) => paths[i].includes(place) === (placeOfHost[host] === placeOfHost[holders[0]]));
  const level =
    places === holders.length
      ? "host"
      : (domains[paths[0].find(isPlaceOfFirstHolder) ?? NONE]?.level ?? "domain");
  const { copies } = replicaCounts(store);
  if (copies === 1) return "with one copy on a host";
  const local = store.localProtection;
  const within = local ? `, each as ${schemeText(local.components, local.dataShards)}` : "";
  return `with ${schemeText(copies, store.dataShards)} across ${Math.min(copies, places)} of ${places} ${level}s${within}${witness}`;
}

function schemeText(replicas: number, dataShards = 1): string {
  return dataShards === 1 ? `${replicas} copies` : `${dataShards}+${replicas - dataShards} shards`;
}

/** Counts the members of each quorum, and the nested hosts of each cluster, by their outermost location. */
export function memberLines(model: Model, hostOf: Int32Array): string[] {
  const { quorums, clusters, hosts } = model;
  const sets = [
    ...quorums.map(({ name, members }) => ({ noun: "Quorum", name, members })),
    ...clusters.map((cluster) => ({
      noun: "Nodes of",
      name: cluster.name,
      members: cluster.hosts
        .filter((host) => hosts[host].nestedIn !== undefined)
        .map((index): ComponentRef => ({ kind: "host", index })),
    })),
  ].filter(({ members }) => members.length > 0);
  const located = sets.map(({ noun, name, members }) => {
    const paths = members
      .map((member) => pathOf(model, hostOf, member))
      .sort((a, b) => String(a).localeCompare(String(b), "en", { numeric: true }));
    const places = groupByKey(paths, ([outer]) => outer).map(([outer, inside]) => ({ outer, inside }));
    return { noun, name, places };
  });
  const shapeOf = ({ noun, places }: (typeof located)[number]): string =>
    JSON.stringify([
      noun,
      places.map(({ outer, inside }) => [outer, inside.length, detailsOf(inside).length]),
    ]);
  return groupByKey(located, shapeOf).map(([, alike]) => {
    const [{ noun, places }] = alike;
    const counts = places.map(({ outer, inside }) => {
      const details = formatAbridgedNameList(detailsOf(inside), 3);
      const preposition = model.domains.some(({ name }) => name === outer) ? "in" : "on";
      return `${formatCount(inside.length)} ${preposition} ${outer}${details && ` (${details})`}`;
    });
    return `${noun} ${foldedNames(alike.map(({ name }) => name))}: ${counts.join(", ")}`;
  });
}

/**
 * Returns the outermost locations or hosts in which `paths` differ, or else the innermost that they share.
 */
function detailsOf(paths: readonly (readonly string[])[]): string[] {
  const levels = paths[0]
    .map((_, depth) => [...new Set(paths.flatMap((path) => path[depth] ?? []))])
    .slice(1);
  return (paths.length === 1 ? levels[0] : (levels.find(({ length }) => length > 1) ?? levels.at(-1))) ?? [];
}

/** Returns the names of the locations around `part`, followed by that of its physical host or its own. */
function pathOf(model: Model, hostOf: Int32Array, { kind, index }: ComponentRef): string[] {
  const { hosts, domains } = model;
  if (kind === "instance")
    return hostOf[index] === NONE
      ? ["no host"]
      : pathOf(model, hostOf, { kind: "host", index: hostOf[index] });
  const nestedIn = kind === "host" ? hosts[index].nestedIn : undefined;
  if (nestedIn !== undefined) return pathOf(model, hostOf, { kind: "instance", index: nestedIn });
  const { name, requirements } = (kind === "host" ? hosts : domains)[index];
  return [...locationPath(domains, requirements).map((place) => domains[place].name), name];
}

function withoutCluster(name: string): string {
  return name.slice(name.indexOf("/") + 1);
}
