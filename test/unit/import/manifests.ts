/** Builds Kubernetes manifests that name only the fields that a test needs. */
import { node } from "../../../bench/inputs/site.ts";

export const HOST = "kubernetes.io/hostname";
export const ZONE = "topology.kubernetes.io/zone";
export const REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
export const PREFERRED = "preferredDuringSchedulingIgnoredDuringExecution";

export interface Manifest {
  readonly apiVersion?: string;
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string };
  readonly [field: string]: unknown;
}

/** Four nodes with 4 cores and 16 GiB each: n1 and n2 in the zone east, and n3 and n4 in the zone west. */
export const NODES = [1, 2, 3, 4].map((n) =>
  node(`n${n}`, { [ZONE]: n <= 2 ? "east" : "west", "example.com/chassis": `c${n % 2}` }, undefined, [
    "4",
    "16Gi",
  ]),
);

export const requesting = (cpu: string | number, memory: string | number = "1Gi"): object => ({
  resources: { requests: { cpu, memory } },
});

export const selecting = (app: string): object => ({ matchLabels: { app } });

/** Returns the metadata for a `name` such as web or shop/web. */
function metadataOf(name: string): Manifest["metadata"] {
  const [last, namespace] = name.split("/").reverse();
  return { name: last, namespace };
}

export function object(kind: string, name: string, fields: object = {}): Manifest {
  return { kind, metadata: metadataOf(name), ...fields };
}

/** Returns a Deployment with two replicas, whose pods have the label `app` with its name. */
export function deployment(name: string, pod: object = {}, spec: object = {}): Manifest {
  const app = metadataOf(name).name;
  const template = { metadata: { labels: { app } }, spec: { containers: [requesting("500m")], ...pod } };
  return object("Deployment", name, {
    apiVersion: "apps/v1",
    spec: { replicas: 2, selector: selecting(app), template, ...spec },
  });
}

export function statefulSet(name: string, pod: object = {}, spec: object = {}): Manifest {
  return { ...deployment(name, pod, { serviceName: "headless", ...spec }), kind: "StatefulSet" };
}

export function pod(
  name: string,
  nodeName: string | undefined,
  metadata: object = {},
  fields: object = {},
): Manifest {
  return { kind: "Pod", metadata: { ...metadataOf(name), ...metadata }, spec: { nodeName }, ...fields };
}

export function budget(name: string, spec: object): Manifest {
  return object("PodDisruptionBudget", name, {
    spec: { selector: selecting(metadataOf(name).name), ...spec },
  });
}

export const CLAIM_TEMPLATE = {
  volumeClaimTemplates: [{ metadata: { name: "data" }, spec: { accessModes: ["ReadWriteOnce"] } }],
};

/** Returns the PersistentVolume of `claim`, which only the nodes with one of `values` as `key` can attach. */
export function volume(claim: string, key: string, ...values: string[]): Manifest {
  const nodeSelectorTerms = [{ matchExpressions: [{ key, operator: "In", values }] }];
  return object("PersistentVolume", `pv-${claim}`, {
    spec: { claimRef: { name: claim }, nodeAffinity: { required: { nodeSelectorTerms } } },
  });
}

/** Returns a Service that by default selects the workload of the same name. */
export function service(name: string, spec: object = {}): Manifest {
  return object("Service", name, { spec: { selector: { app: metadataOf(name).name }, ...spec } });
}

/** Returns the pod template of a container with the environment `variables`. */
export function withEnv(variables: Record<string, string>, container: object = {}): object {
  return {
    containers: [{ env: Object.entries(variables).map(([name, value]) => ({ name, value })), ...container }],
  };
}

/** Returns the fields of a workload whose one replica has `labels`. */
export function labeled(labels: object, spec: object = {}): object {
  return { replicas: 1, selector: { matchLabels: labels }, template: { metadata: { labels }, spec } };
}
