/** What cannot be said of hosts that join later: others count on them from the beginning. */
import type { Part } from "../../model/services.ts";
import type { Compilation } from "./compilation.ts";

export function checkJoining(compilation: Compilation): void {
  const { hosts, quorums, clusters, services } = compilation;
  if (hosts.every(({ joins }) => joins === undefined)) return;
  const isThere = ({ kind, index }: Part) => kind !== "host" || hosts[index].joins === undefined;
  for (const { name, members } of quorums) {
    const late = members.find((member) => !isThere(member));
    if (late !== undefined)
      compilation.report(
        ["services"],
        `host ${hosts[late.index].name} joins later, but members of the quorum ${name} must be present from the start`,
      );
  }
  for (const { name, hosts: members, admission } of clusters) {
    const first = members.filter((host) => hosts[host].joins === undefined).length;
    if (admission.policy !== "none" && admission.hosts >= first && first < members.length)
      compilation.report(
        ["clusters", name, "spare"],
        `the cluster starts with ${first} of its hosts, so it cannot tolerate the loss of ${admission.hosts}; lower "spare"`,
      );
  }
  for (const { name, terms } of services) {
    for (const { need, parts } of terms) {
      const first = parts.filter(isThere).length;
      if (need > first && first < parts.length)
        compilation.report(
          ["services", name, "needs"],
          `only ${first} of these hosts are present at the start; require at most ${first}`,
        );
    }
  }
  checkStores(compilation, isThere);
}

function checkStores(compilation: Compilation, isThere: (part: Part) => boolean): void {
  const { hosts, clusters, stores } = compilation;
  for (const store of stores) {
    if (store.kind === "external") continue;
    const { replicas, need, layout, placeOfHost, places, witnessAt } = store;
    const there = hosts.flatMap(({ joins }, host) => (joins === undefined ? [placeOfHost[host]] : []));
    const first = new Set(there.filter((place) => place >= 0)).size;
    if (first === places) continue;
    const path = ["clusters", clusters[store.cluster].name, "storage"];
    const isVoting = witnessAt !== undefined && isThere(witnessAt);
    if (need > first + (isVoting ? 1 : 0))
      compilation.report(
        path,
        `${need} replicas or witnesses must be reachable, but the number of failure domains at the start is only ${first}`,
      );
    else if (layout === "spread" && first < replicas)
      compilation.report(
        path,
        `a datastore that is striped across all hosts needs ${replicas} failure domains for its replicas from the start, but has only ${first}`,
      );
  }
}
