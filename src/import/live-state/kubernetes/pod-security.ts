/** Finds the pods whose replacements the Pod Security level of their namespace would reject. */

import { valueAt } from "../../../scenario/paths.ts";
import { objectOrEmpty, trimmedTextOrEmpty } from "../../../text/json/values.ts";
import type { LiveCluster } from "./live-cluster.ts";
import { podSecurityViolation } from "./security-standards.ts";

const ENFORCE = "pod-security.kubernetes.io/enforce";

export function checkPodSecurity(cluster: LiveCluster): void {
  for (const live of cluster.movablePods) {
    const namespace = cluster.namespaceNamed(live.imported.namespace);
    if (namespace === undefined) cluster.missingInputs.add("pod-security");
    const labels = objectOrEmpty(valueAt(namespace, ["metadata", "labels"]));
    const level = trimmedTextOrEmpty(labels[ENFORCE]) || "privileged";
    const violation = podSecurityViolation(
      live.successor.raw,
      level,
      trimmedTextOrEmpty(labels[`${ENFORCE}-version`]),
    );
    const messageSuffix = `gets no successor, because its namespace enforces the Pod Security level ${level}, which forbids ${violation}`;
    if (violation) cluster.refuseSuccessor(live, { check: "pod-security", messageSuffix });
  }
}
