/**
 * Checks that admission would accept the replacement of each pod, given its priority class and the node
 * selector of its namespace.
 */
import { valueAt } from "../../../scenario/paths.ts";
import { trimmedTextOrEmpty } from "../../../text/json/values.ts";
import { sanitizeForDisplay } from "../../files/table.ts";
import type { LiveCluster } from "./live-cluster.ts";

/** Matches the built-in priority classes. Every cluster has them, so an export without them is incomplete. */
const BUILT_IN = /^system-(cluster|node)-critical$/;
const NAMESPACE_SELECTORS = ["scheduler.alpha.kubernetes.io/node-selector", "openshift.io/node-selector"];

/**
 * Finds the pods whose priority class was deleted. They keep running, but the Priority plugin rejects their
 * replacements.
 */
export function checkPriorityClasses(cluster: LiveCluster): void {
  const names = cluster.manifests.priorityClasses.map(({ metadata }) => metadata.name);
  const isWhole = names.some((name) => BUILT_IN.test(name));
  for (const live of cluster.movablePods) {
    // The class is read from the template, because a live pod's class may only be the default that applied
    // when the pod was created.
    const name = live.successor.selecting[0].priorityClassName;
    if (!name || BUILT_IN.test(name) || names.includes(name)) continue;
    const messageSuffix = `gets no successor, because its priority class ${name} does not exist`;
    if (isWhole) cluster.refuseSuccessor(live, { check: "priority-classes", messageSuffix });
    else cluster.missingInputs.add("priority-classes");
  }
}

/**
 * Records a gap for each pod that lacks the node selector of its namespace. Admission adds that selector to
 * the pod's replacement, unless the plugin is disabled.
 */
export function checkNamespaceSelectors(cluster: LiveCluster): void {
  for (const live of cluster.movablePods) {
    const { namespace, label } = live.imported;
    const own = Object.entries(live.successor.spec.nodeSelector).map(([key, value]) => `${key}=${value}`);
    const added = NAMESPACE_SELECTORS.flatMap((key) =>
      trimmedTextOrEmpty(valueAt(cluster.namespaceNamed(namespace), ["metadata", "annotations", key]))
        .replaceAll(" ", "")
        .split(","),
    ).find((term) => term !== "" && !own.includes(term));
    if (added === undefined) continue;
    const text = `New pods of ${label} may get the node selector ${sanitizeForDisplay(added)} from their namespace, which is not simulated.`;
    cluster.doubt([live], "scheduling", text);
  }
}
