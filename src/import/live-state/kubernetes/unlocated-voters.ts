/** Adds both readings of a control plane whose voters the exports do not name. */

import { DQLITE_VOTERS } from "../../formats/kubernetes-roles.ts";
import type { PodManifest } from "../../formats/workloads/schemas.ts";
import { withExternalEtcd } from "./external-etcd.ts";
import type { LiveCluster } from "./live-cluster.ts";

/** Any two nodes may be two of three voters, unless a provider runs the control plane. */
export function limitUnlistedControlPlane({ draft, nodes }: LiveCluster): void {
  const waiver = "missing-control-plane";
  if ([...nodes.keys()].some(({ isManaged }) => isManaged)) return;
  draft.reserves.push({
    check: "quorum",
    hosts: [...nodes.values()],
    spare: 1,
    step: "failure",
    outcome: "unknown",
    waiver,
    subject: "The Kubernetes API",
    messageSuffix: `may lose its quorum, because no node is marked as its control plane. If that runs elsewhere, add --ignore ${waiver}`,
  });
}

/**
 * Returns false if the control plane uses etcd as far as its nodes show. `api` is the index of its service.
 */
export function addDatastoreReadings({ draft, nodes }: LiveCluster, api: number): boolean {
  const servers = [...nodes].filter(([{ datastore }]) => datastore !== undefined);
  if (servers.length === 0) return false;
  const [[{ datastore }]] = servers;
  const assume = (unless: string, waiver: string): void => {
    draft.assumptions.push({
      check: "quorum",
      unless,
      waiver,
      hasRemedy: true,
      lift: (site) => withExternalEtcd(site, api),
    });
  };
  if (datastore === "etcd or database")
    assume(
      "K3s uses an external database. If so, add --ignore assumed-embedded-etcd",
      "assumed-embedded-etcd",
    );
  if (datastore !== "dqlite" || servers.length === 1 || servers.length === DQLITE_VOTERS) return true;
  assume(
    "the voters of dqlite are on the other nodes, which only microk8s status shows",
    "assumed-dqlite-voters",
  );
  draft.reserves.push({
    check: "quorum",
    hosts: servers.map(([, host]) => host),
    spare: servers.length > DQLITE_VOTERS ? 1 : 0,
    step: "failure",
    outcome: "unknown",
    waiver: "assumed-dqlite-voters",
    subject: "The quorum of dqlite",
    messageSuffix:
      "may be lost. If microk8s status lists most voters elsewhere, add --ignore assumed-dqlite-voters",
  });
  return true;
}

/** Limits the loss of etcd's static pods, the `members`, if one of them is on a node that seems a worker. */
export function doubtUnlabeledMembers({ draft, nodes }: LiveCluster, members: readonly PodManifest[]): void {
  const names = new Set(members.map(({ spec }) => spec?.nodeName));
  const own = [...nodes].filter(([{ name }]) => names.has(name));
  if (own.every(([{ role }]) => role !== "worker")) return;
  draft.reserves.push({
    check: "quorum",
    hosts: own.map(([, host]) => host),
    spare: Math.floor((own.length - 1) / 2),
    step: "failure",
    outcome: "unknown",
    subject: "The quorum of etcd",
    messageSuffix:
      "may be lost, because a node with a pod of etcd lacks the role of the control plane. Export the nodes with their labels",
  });
}
