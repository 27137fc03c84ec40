/** Finds the hosts that differ only in their names, so that swapping them changes no probability. */
import type { Model } from "../../model/model.ts";
import type { ComponentRef } from "../../model/services.ts";
import { namedVotersOf } from "../../model/sites.ts";
import { nestedHostByInstance } from "../../model/structure/nesting.ts";
import { groupByKey } from "../../text/format/grouped.ts";

/**
 * Returns an equivalence class number for each event in the script of a contingency model. Two events share a
 * class only if they fail hosts with the same hardware, dependencies and roles.
 */
export function hostEquivalenceClasses(model: Model): number[] {
  const traits = hostTraits(model);
  const firstWith = new Map<string, number>();
  return model.script.map(({ part }, candidate) => {
    if (part.kind !== "host") return candidate;
    const key = traits[part.index].join();
    return firstWith.getOrInsert(key, candidate);
  });
}

/**
 * Returns the traits that distinguish each host: its settings, followed by the IDs of the host sets that it
 * belongs to. Examples of such sets are a quorum, and a location in a placement rule.
 */
function hostTraits(model: Model): (string | number)[][] {
  const { hosts, clusters, rules, stores, instances, services, quorums, commonCauses, processes } = model;
  const nodeOfVm = nestedHostByInstance(model);
  const traits = hosts.map(({ name: _, nestedIn, ...settings }): (string | number)[] => {
    // Kubernetes nodes are interchangeable if their VMs are in one group and start on the same hosts.
    const isNode = nestedIn !== undefined && clusters[settings.cluster].kubernetes !== undefined;
    const vm = isNode ? [instances[nestedIn].group, instances[nestedIn].beginsOn] : nestedIn;
    return [JSON.stringify([settings, vm])];
  });
  let sets = 0;
  const distinguish = (members: readonly number[]) => {
    for (const host of members) traits[host].push(sets);
    sets++;
  };
  const hostsAmong = (parts: readonly ComponentRef[]) =>
    parts.flatMap(({ kind, index }) => {
      if (kind === "instance") return nodeOfVm[index] < 0 ? [] : nodeOfVm[index];
      return kind === "host" ? index : [];
    });
  const replicated = stores.filter((store) => store.kind === "replicated");
  const all = [...hosts.keys()];
  // Compare the locations of hosts under each placement rule, replicated datastore and node topology.
  // Two equivalent hosts either share that location, are each alone in their own, or both have none.
  const topologies = clusters.flatMap(({ nodes }) => nodes?.topologies ?? []);
  for (const placeOfHost of new Set(
    [...rules, ...replicated, ...topologies]
      .map((each) => each.placeOfHost)
      .concat(replicated.flatMap(({ innerPlaceOfHost }) => (innerPlaceOfHost ? [innerPlaceOfHost] : [])))
      .concat(clusters.flatMap(({ storeOfHost }) => (storeOfHost ? [storeOfHost] : []))),
  )) {
    const placed = all.filter((host) => placeOfHost[host] >= 0);
    distinguish(placed);
    for (const [, members] of groupByKey(placed, (host) => placeOfHost[host]))
      if (members.length > 1) distinguish(members);
  }
  for (const allowed of new Set(rules.filter(({ kind }) => kind === "pin").map((rule) => rule.allowed)))
    distinguish(all.filter((host) => allowed[host] === 1));
  for (const beginsOn of new Set(instances.map((instance) => instance.beginsOn))) distinguish(beginsOn ?? []);
  for (const store of stores) distinguish(hostsAmong(namedVotersOf(store)));
  // The order of a primary and its standbys matters, so each is in a set of its own.
  for (const member of model.data?.flatMap(({ members }) => members) ?? []) distinguish(hostsAmong([member]));
  for (const { parts } of services.flatMap(({ terms }) => terms)) distinguish(hostsAmong(parts));
  for (const { parts } of model.domains.flatMap(({ backedBy = [] }) => backedBy))
    distinguish(hostsAmong(parts));
  for (const { members } of quorums) distinguish(hostsAmong(members));
  for (const { trigger, processes: hit } of commonCauses) {
    if (trigger === undefined) continue;
    if (trigger.owner === "host") distinguish(trigger.subjects);
    distinguish(
      hit.flatMap((process) => (processes[process].owner === "host" ? processes[process].subject : [])),
    );
  }
  for (const { owner, subject, cause, atStart } of processes)
    if (owner === "host" && atStart !== undefined) traits[subject].push(JSON.stringify([cause, atStart]));
  return traits;
}
