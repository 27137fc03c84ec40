/**
 * Models how Longhorn affects drains. During a drain, Longhorn deletes the disruption budget of the node's
 * instance manager, unless the node has the last healthy replica of a volume.
 */

import type { HostLossLimit } from "../../../analysis/whatif/site.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { LONGHORN_COPIES } from "../../applications.ts";
import { replicaHostLossLimits, replicaHostsByVolume } from "../../formats/workloads/longhorn.ts";
import { namespacedKeyOf } from "../../formats/workloads/objects.ts";
import { controllerOf } from "../../formats/workloads/pods.ts";
import type { ClaimFacts } from "../../formats/workloads/volumes.ts";
import type { KubernetesNode } from "../../node.ts";
import type { LiveCluster } from "./live-cluster.ts";

/**
 * Records which drains and failures would remove the last replica of a Longhorn volume. If `hasVms` is true,
 * the volume claims that no pod uses are skipped, because the KubeVirt checks cover them.
 */
export function recordLonghornLastReplicaRisks(cluster: LiveCluster, hasVms: boolean): void {
  const { draft, manifests } = cluster;
  const nodes = [...cluster.nodes.keys()];
  const holdersOf = replicaHostsByVolume(nodes, manifests);
  const managed = new Set(
    manifests.pods.flatMap((pod) =>
      controllerOf(pod)?.kind === "InstanceManager" ? pod.spec?.nodeName : [],
    ),
  );
  const storageNodes = managed.size > 0 ? nodes.filter(({ name }) => managed.has(name)) : nodes;
  const isInUse =
    managed.size > 0 ||
    cluster.pods.some(({ imported }) => imported.volume?.onNodes?.software === "longhorn");
  if (isInUse && holdersOf.size === 0) cluster.missingInputs.add("replicas");
  recordUnclaimedReplicas(cluster, holdersOf);
  const uses = cluster.pods.flatMap(({ pod, replica }) =>
    [...cluster.claimsOf(pod).keys()].map((name) => ({ name, pod, replica })),
  );
  const usesOf = new Map(groupByKey(uses, ({ pod, name }) => namespacedKeyOf({ ...pod.metadata, name })));
  for (const { metadata } of manifests.claims) {
    const users = usesOf.get(namespacedKeyOf(metadata)) ?? [];
    const user = users.map(({ pod }) => namespacedKeyOf(pod.metadata)).at(-1);
    const claim = cluster.claimOf({ metadata }, metadata.name);
    const isCovered = hasVms && user === undefined;
    if (claim.onNodes?.software !== "longhorn" || isCovered || (claim.volumeName ?? user) === undefined)
      continue;
    const holders = holdersOf.get(claim.volumeName);
    if (holders === undefined) cluster.missingInputs.add("replicas");
    const subject = user ?? `The namespace ${metadata.namespace ?? "default"}`;
    const replicas = users.map(({ replica }) => replica);
    const reserves = holders
      ? replicaHostLossLimits(subject, metadata.name, holders, nodes, replicas)
      : assumedReserves(`The volume ${namespacedKeyOf(metadata)}`, claim, storageNodes);
    // A volume that no pod uses cannot interrupt a workload, but it can still block a drain.
    for (const reserve of reserves.filter(({ step }) => user !== undefined || step === "drain"))
      draft.reserves.push({
        ...reserve,
        hosts: reserve.hosts.map((node) => cluster.nodes.get(node) as number),
      });
  }
}

/** Records a gap on the nodes of replicas that match no claim, if a pod has a volume of unknown origin. */
function recordUnclaimedReplicas(
  cluster: LiveCluster,
  holdersOf: ReadonlyMap<string | undefined, readonly KubernetesNode[]>,
): void {
  const user = cluster.pods.find(({ imported }) => imported.volume?.isUnresolved);
  if (user === undefined) return;
  const claimed = new Set(
    cluster.manifests.claims
      .map(({ metadata }) => cluster.claimOf({ metadata }, metadata.name))
      .flatMap(({ onNodes, volumeName }) => (onNodes ? [volumeName] : [])),
  );
  const holders = [...holdersOf].flatMap(([volume, nodes]) => (claimed.has(volume) ? [] : nodes));
  if (holders.length === 0) return;
  cluster.draft.gaps.push({
    text: `Some replicas of Longhorn match no claim, and may hold a volume of ${user.imported.label}. Add the output of "kubectl get pvc,pv,sc -A -o json".`,
    check: "replicas",
    hosts: holders.flatMap((node) => cluster.nodes.get(node) ?? []),
    hasRemedy: true,
  });
}

/**
 * Returns the limits on how many nodes may be drained or lost, for a volume whose Longhorn replicas are not
 * in the exports. Any of the `nodes` may hold its copies.
 */
function assumedReserves(
  subject: string,
  { onNodes, nodes: reach = [] }: ClaimFacts,
  nodes: readonly KubernetesNode[],
): HostLossLimit<KubernetesNode>[] {
  const copies = onNodes?.copies ?? LONGHORN_COPIES;
  const reserve = {
    check: "replicas",
    subject,
    hosts: copies === 1 && reach.length === 1 ? reach : nodes,
    spare: copies - 1,
    outcome: "unknown",
    messageSuffix: `has ${copies === 1 ? "one copy" : `${copies} copies`}, and the exports do not say whether another node has one`,
  } as const;
  return [
    { ...reserve, step: "drain" },
    { ...reserve, step: "failure" },
  ];
}
