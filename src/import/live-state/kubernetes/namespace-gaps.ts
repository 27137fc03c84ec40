/** Finds the gaps that arise from Services, claims and ConfigMaps when a pod is replaced. */

import type { SiteGap } from "../../../analysis/whatif/site.ts";
import type { PlatformCheckName } from "../../../catalog/checks/index.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { exactLabelRequirements, meetsLabelRequirements } from "../../formats/kubernetes-selectors.ts";
import type { Manifests } from "../../formats/workloads/manifests.ts";
import { CONFIG_MAP } from "../../formats/workloads/network-schemas.ts";
import { namespacedKeyOf, namespaceOf } from "../../formats/workloads/objects.ts";
import type { PodTemplateSpec } from "../../formats/workloads/schemas.ts";
import type { LiveCluster, LivePod } from "./live-cluster.ts";

type PodsByNamespace = ReadonlyMap<unknown, readonly LivePod[]>;

export function recordPodReplacementGaps({ draft, manifests, movablePods }: LiveCluster): void {
  const bound = movablePods.filter(({ node }) => node !== undefined);
  const podsIn = new Map(groupByKey(bound, ({ pod }) => namespaceOf(pod.metadata)));
  for (const find of [narrowServices, sharedClaims, missingConfigMaps])
    for (const gap of find(manifests, podsIn)) draft.gaps.push(gap);
}

function gapOn(pods: readonly LivePod[], check: PlatformCheckName, text: string): SiteGap {
  return { text, check, instances: pods.map(({ replica }) => replica) };
}

/**
 * Returns a gap for each Service that selects only some pods of a workload, for example by role, because the
 * exports do not say whether another replica takes over. Operator-managed workloads are skipped.
 */
function narrowServices({ services }: Manifests, podsIn: PodsByNamespace): SiteGap[] {
  return services.flatMap(({ metadata, spec }) => {
    const selector = exactLabelRequirements(spec?.selector ?? {});
    const pods = podsIn.get(namespaceOf(metadata)) ?? [];
    const selected = pods.filter(({ pod }) => meetsLabelRequirements(selector, pod.metadata.labels));
    const workload = selected[0]?.workload;
    const isNarrow = pods.some((each) => each.workload === workload && !selected.includes(each));
    if (!isNarrow || workload.operated) return [];
    const text = `The Service ${namespacedKeyOf(metadata)} loses all pods that it selects, and the exports do not say whether another replica takes over.`;
    return { ...gapOn(selected, "services", text), needsAll: true, mayBlock: false };
  });
}

function sharedClaims({ claims }: Manifests, podsIn: PodsByNamespace): SiteGap[] {
  return claims.flatMap(({ metadata, spec }) => {
    if (spec?.accessModes.some((mode) => mode.endsWith("Many"))) return [];
    const users = (podsIn.get(namespaceOf(metadata)) ?? []).filter(({ pod }) =>
      pod.spec?.volumes.some((volume) => volume.persistentVolumeClaim?.claimName === metadata.name),
    );
    return users.length < 2
      ? []
      : gapOn(
          users,
          "disks",
          `${users.length} pods share the ReadWriteOnce claim ${namespacedKeyOf(metadata)}, so their successors may be unable to attach it.`,
        );
  });
}

/**
 * Finds the pods whose replacements need a ConfigMap that the exports lack. A namespace with no exported
 * ConfigMaps is skipped. Kubernetes gives every namespace at least one ConfigMap, so the export must have
 * omitted that namespace's ConfigMaps.
 */
function missingConfigMaps({ read }: Manifests, podsIn: PodsByNamespace): SiteGap[] {
  return groupByKey(read("ConfigMap", CONFIG_MAP), ({ metadata }) => namespaceOf(metadata)).flatMap(
    ([namespace, maps]) => {
      const names = new Set(maps.map(({ metadata }) => metadata.name));
      return (podsIn.get(namespace) ?? []).flatMap((each) =>
        requiredConfigMaps(each.successor.spec)
          .filter((name) => !names.has(name))
          .map((name) =>
            gapOn(
              [each],
              "revisions",
              `New pods of ${namespacedKeyOf(each.workload.metadata)} cannot start without the ConfigMap ${name}, which is not in the exports.`,
            ),
          ),
      );
    },
  );
}

function requiredConfigMaps({ containers, initContainers, volumes }: PodTemplateSpec): string[] {
  return [
    ...[...containers, ...initContainers].flatMap(({ env, envFrom }) => [
      ...env.map(({ valueFrom }) => valueFrom?.configMapKeyRef),
      ...envFrom.map(({ configMapRef }) => configMapRef),
    ]),
    ...volumes.map(({ configMap }) => configMap),
  ].flatMap((reference) => (reference?.name && !reference.optional ? reference.name : []));
}
