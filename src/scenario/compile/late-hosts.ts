/**
 * Checks that quorums, admission control, services and datastores work at time 0, without the hosts that join
 * their cluster later.
 */
import type { ComponentRef } from "../../model/services.ts";
import type { Compilation } from "./compilation.ts";

export function checkLateJoiningHosts(compilation: Compilation): void {
  const { hosts, quorums, clusters, services } = compilation;
  if (hosts.every(({ joins }) => joins === undefined)) return;
  const isPresentAtStart = ({ kind, index }: ComponentRef) =>
    kind !== "host" || hosts[index].joins === undefined;
  for (const { name, members } of quorums) {
    const late = members.find((member) => !isPresentAtStart(member));
    if (late !== undefined)
      compilation.report(
        ["services"],
        `host ${hosts[late.index].name} joins later, but members of the quorum ${name} must be present from the start`,
      );
  }
  for (const { name, hosts: members, admission } of clusters) {
    const initialCount = members.filter((host) => hosts[host].joins === undefined).length;
    if (admission.policy !== "none" && admission.hosts >= initialCount && initialCount < members.length)
      compilation.report(
        ["clusters", name, "spare"],
        `the cluster starts with ${initialCount} of its hosts, so it cannot tolerate the loss of ${admission.hosts}; lower "spare"`,
      );
  }
  for (const { name, terms } of services) {
    for (const { need, parts } of terms) {
      const initialCount = parts.filter(isPresentAtStart).length;
      if (need > initialCount && initialCount < parts.length)
        compilation.report(
          ["services", name, "needs"],
          `only ${initialCount} of these hosts are present at the start; require at most ${initialCount}`,
        );
    }
  }
  checkStores(compilation, isPresentAtStart);
}

function checkStores(compilation: Compilation, isPresentAtStart: (part: ComponentRef) => boolean): void {
  const { hosts, clusters, stores } = compilation;
  for (const store of stores) {
    if (store.kind !== "replicated") continue;
    const { replicas, need, layout, placeOfHost, places, witnessAt } = store;
    const initialPlaces = hosts.flatMap(({ joins }, host) =>
      joins === undefined ? [placeOfHost[host]] : [],
    );
    const initialCount = new Set(initialPlaces.filter((place) => place >= 0)).size;
    if (initialCount === places) continue;
    const path = ["clusters", clusters[store.cluster].name, "storage"];
    const isVoting = witnessAt !== undefined && isPresentAtStart(witnessAt);
    if (need > initialCount + (isVoting ? 1 : 0))
      compilation.report(
        path,
        `${need} replicas or witnesses must be reachable, but the number of failure domains at the start is only ${initialCount}`,
      );
    else if (layout === "spread" && initialCount < replicas)
      compilation.report(
        path,
        `a datastore that is striped across all hosts needs ${replicas} failure domains for its replicas from the start, but has only ${initialCount}`,
      );
  }
}
