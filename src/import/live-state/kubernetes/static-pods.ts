/**
 * Adds the live state of static pods, mainly those of the control plane. The imported scenario assumes that
 * they are healthy.
 */

import { KUBERNETES_NEEDS } from "../../../catalog/operations.ts";
import type { ComponentRef } from "../../../model/services.ts";
import { transitiveDependencies } from "../../../model/structure/terms.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { exactLabelRequirements, meetsLabelRequirements } from "../../formats/kubernetes-selectors.ts";
import { namespacedKeyOf, namespaceOf } from "../../formats/workloads/objects.ts";
import { controllerOf, hasPodFinished, isPodReady, readinessOf } from "../../formats/workloads/pods.ts";
import type { PodManifest } from "../../formats/workloads/schemas.ts";
import { carriesRequests } from "../../formats/workloads/software.ts";
import type { KubernetesNode } from "../../node.ts";
import { assumeApiIsInitiallyUp } from "./answering-api.ts";
import { assumeStackedEtcd } from "./external-etcd.ts";
import type { LiveCluster } from "./live-cluster.ts";
import {
  addDatastoreReadings,
  doubtUnlabeledMembers,
  limitUnlistedControlPlane,
} from "./unlocated-voters.ts";

/** Matches the name of etcd's static pod in kubeadm, RKE2, OpenShift and kOps clusters. */
const ETCD = /^etcd(-member|-manager-main)?$/;
/** Matches the control plane programs without which no pod can be evicted or replaced. */
const VITAL = new RegExp(
  `^(openshift-)?(kube-vip|${KUBERNETES_NEEDS.programs?.map(({ name }) => name).join("|")})$`,
);

/** The static pods of one program, such as etcd, keyed by node name. */
type StaticPods = ReadonlyMap<string | undefined, PodManifest>;

export function addStaticPodLiveState(cluster: LiveCluster): void {
  const { draft, index } = cluster;
  const { management } = draft.model.clusters[index];
  const pods = cluster.manifests.pods.filter(
    (pod) => controllerOf(pod)?.kind === "Node" && !isInstaller(pod),
  );
  const programs = groupByKey(pods, ({ metadata, spec }) => metadata.name.replace(`-${spec?.nodeName}`, ""));
  doubtUnlabeledMembers(
    cluster,
    programs.flatMap(([name, same]) => (ETCD.test(name) ? same : [])),
  );
  if (management < 0) {
    limitUnlistedControlPlane(cluster);
    return;
  }
  if (!programs.some(([name]) => ETCD.test(name)) && !addDatastoreReadings(cluster, management)) {
    cluster.missingInputs.add("quorum");
    assumeStackedEtcd(cluster, management, new Map(programs).get("kube-apiserver") ?? []);
  }
  const roleOf = new Map<string | undefined, KubernetesNode["role"]>(
    [...cluster.nodes.keys()].map(({ name, role }) => [name, role]),
  );
  // A static pod that also runs on workers, such as kube-proxy, serves only its own node.
  const ofControlPlane = programs.filter(([, same]) =>
    same.every(({ spec }) => (roleOf.get(spec?.nodeName) ?? "worker") !== "worker"),
  );
  const vital = ofControlPlane.flatMap(([name, same]) => (ETCD.test(name) || VITAL.test(name) ? same : []));
  assumeApiIsInitiallyUp(cluster, management, new Map(groupByKey(vital, ({ spec }) => spec?.nodeName)));
  for (const [name, same] of ofControlPlane) {
    const byNode = new Map(same.map((pod) => [pod.spec?.nodeName, pod]));
    if (ETCD.test(name)) addMembers(cluster, management, byNode);
    else addProgram(cluster, management, name, byNode);
    for (const pod of same.filter((each) => isPodReady(each) && readinessOf(each) === undefined))
      draft.gaps.push({
        text: `The exports do not say whether ${namespacedKeyOf(pod.metadata)} is ready.`,
        check: "quorum",
        hosts: same.flatMap(({ spec }) => cluster.hostOf(spec?.nodeName) ?? []),
        mayBlock: false,
      });
  }
}

/**
 * Adds each Service whose ready pods are all static pods on worker nodes. A static pod is never rescheduled
 * to another node.
 */
export function addStaticPodServices(cluster: LiveCluster): void {
  const { draft, manifests, nodes } = cluster;
  const workers = new Set([...nodes.keys()].flatMap(({ name, role }) => (role === "worker" ? name : [])));
  const isStatic = (pod: PodManifest): boolean =>
    controllerOf(pod)?.kind === "Node" && workers.has(pod.spec?.nodeName ?? "");
  const podsIn = new Map(
    groupByKey(manifests.pods.filter(isPodReady), ({ metadata }) => namespaceOf(metadata)).filter(
      ([, same]) => same.some(isStatic),
    ),
  );
  for (const { metadata, spec } of manifests.services.filter(carriesRequests)) {
    const selector = exactLabelRequirements(spec?.selector ?? {});
    const pods =
      podsIn
        .get(namespaceOf(metadata))
        ?.filter((pod) => meetsLabelRequirements(selector, pod.metadata.labels)) ?? [];
    if (selector.length === 0 || pods.length === 0 || !pods.every(isStatic)) continue;
    const parts = pods.map(
      (pod): ComponentRef => ({ kind: "host", index: cluster.hostOf(pod.spec?.nodeName) as number }),
    );
    draft.services.set(draft.defineService(metadata.name, [{ need: 1, parts }]), namespacedKeyOf(metadata));
  }
}

/**
 * Returns true for a static pod that has finished by design, as opposed to a control plane pod that has
 * failed.
 */
function isInstaller(pod: PodManifest): boolean {
  return hasPodFinished(pod) && pod.status?.phase === "Succeeded" && !/^(etcd|kube)-/.test(pod.metadata.name);
}

/** Adds a component that stands for a broken static pod and is down from the start, and returns it. */
function brokenPart({ draft }: LiveCluster, text: string): ComponentRef {
  const { domains } = draft.model;
  const index =
    domains.push({
      name: `static pod ${domains.length}`,
      level: "software",
      effect: "down",
      requirements: [],
    }) - 1;
  draft.brokenStaticPods.push({ domain: index, text });
  return { kind: "domain", index };
}

/** Returns whether the model starts with `node` down, which already stops its static pods. */
function isDown({ draft, nodes }: LiveCluster, node: KubernetesNode): boolean {
  return draft.hosts[nodes.get(node) as number].broken !== undefined;
}

/**
 * Returns the Kubernetes node that corresponds to a quorum member. The member is either the node's host or
 * the VM in which the node runs.
 */
function nodeOf({ draft, nodes }: LiveCluster, { kind, index }: ComponentRef): KubernetesNode | undefined {
  const isMember = ([{ name }, host]: [KubernetesNode, number]): boolean =>
    kind === "host"
      ? draft.hosts[index].name === name
      : kind === "instance" && draft.model.hosts[host].nestedIn === index;
  return [...nodes].find(isMember)?.[0];
}

/**
 * Marks the etcd members whose pods are missing or not ready as down. A member without a pod may only have
 * lost its manifest, so it still counts toward the size of the quorum.
 */
function addMembers(cluster: LiveCluster, api: number, pods: StaticPods): void {
  const { model } = cluster.draft;
  for (const { kind, index } of transitiveDependencies(model, { kind: "service", index: api })) {
    if (kind !== "quorum") continue;
    const members = model.quorums[index].members.map((member) => {
      const node = nodeOf(cluster, member);
      const pod = pods.get(node?.name);
      if (node === undefined || isDown(cluster, node) || (pod && isPodReady(pod))) return member;
      return brokenPart(
        cluster,
        pod
          ? `${namespacedKeyOf(pod.metadata)} is not ready.`
          : `${node.name} has no etcd pod, so its member is taken to be down.`,
      );
    });
    model.quorums[index] = { ...model.quorums[index], members };
  }
}

/**
 * Adds a service that needs one healthy static pod of the program `name`. If the program works on every node
 * that serves the API, no service is added, because the API already needs one of those nodes.
 */
function addProgram(cluster: LiveCluster, api: number, name: string, pods: StaticPods): void {
  const { draft } = cluster;
  const servers = [...cluster.nodes.keys()].filter(
    ({ role }) => role === "control-plane" || role === "api-server",
  );
  const isWorking = (node: KubernetesNode): boolean =>
    isDown(cluster, node) || isPodReady(pods.get(node.name) as PodManifest);
  if (servers.every((node) => pods.has(node.name) && isWorking(node))) return;
  const parts = [...cluster.nodes].flatMap(([node, host]): ComponentRef | [] => {
    const pod = pods.get(node.name);
    if (pod === undefined) return [];
    if (!isWorking(node)) return brokenPart(cluster, `${namespacedKeyOf(pod.metadata)} is not ready.`);
    // The API must not depend on the virtual nodes of its own cluster, so it depends on their VMs instead.
    const vm = draft.model.hosts[host].nestedIn;
    return vm === undefined ? { kind: "host", index: host } : { kind: "instance", index: vm };
  });
  const terms = [{ need: 1, parts }];
  draft.services.set(draft.defineService(name, terms), name);
  const { services } = draft.model;
  if (VITAL.test(name)) services[api] = { ...services[api], terms: [...services[api].terms, ...terms] };
}
