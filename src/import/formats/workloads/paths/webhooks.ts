/** Finds the admission webhooks without which the API server creates no pod of a workload. */

import { grouped } from "../../../../text/format/grouped.ts";
import { type InventoryService, withCallees } from "../../../applications.ts";
import { requirementsOf } from "../../kubernetes-selectors.ts";
import { WEBHOOKS } from "../network-schemas.ts";
import { noteOn, type ObjectReader, type WorkloadNotes } from "../objects.ts";
import type { ObjectIdentity } from "../schemas.ts";
import { EVERYWHERE, type WorkloadIndex } from "../workload-index.ts";

/** Returns the services of those webhooks, by workload. `serviceOf` finds the one behind a Service. */
export function webhooksByWorkload(
  read: ObjectReader,
  index: WorkloadIndex,
  serviceOf: (identity: ObjectIdentity) => InventoryService | undefined,
  notes: WorkloadNotes,
): Map<number, InventoryService[]> {
  const covers = (words: readonly string[], word: string): boolean =>
    words.some((each) => [word, "*", "*/*"].includes(each));
  const configurations = ["Mutating", "Validating"].flatMap((kind) =>
    read(`${kind}WebhookConfiguration`, WEBHOOKS),
  );
  const hooks = configurations.flatMap(({ apiVersion, metadata, webhooks }) =>
    webhooks.flatMap(({ failurePolicy, rules, clientConfig, objectSelector, namespaceSelector }) => {
      const failsClosed = (failurePolicy ?? (apiVersion?.endsWith("beta1") ? "Ignore" : "Fail")) === "Fail";
      const admitsPods = rules.some(
        ({ apiGroups, operations, resources, scope }) =>
          covers(apiGroups, "") &&
          covers(operations, "CREATE") &&
          covers(resources, "pods") &&
          scope !== "Cluster",
      );
      if (!failsClosed || !admitsPods) return [];
      const service = clientConfig?.service && serviceOf(clientConfig.service);
      const usesLabels =
        namespaceSelector &&
        requirementsOf(namespaceSelector).some(({ key }) => key !== "kubernetes.io/metadata.name");
      return {
        metadata,
        service,
        usesLabels,
        isInCluster: Boolean(clientConfig?.service),
        admitted: index.matching(
          objectSelector ? requirementsOf(objectSelector) : [],
          [EVERYWHERE],
          namespaceSelector,
        ),
      };
    }),
  );
  noteOn(
    notes,
    hooks.filter(({ service }) => !service),
    "webhook",
    (subject) => `New pods need ${subject} whose server is not in the files, so it never fails.`,
  );
  noteOn(
    notes,
    hooks.filter(({ usesLabels }) => usesLabels && !index.hasNamespaces),
    "webhook",
    (subject) =>
      `The scope of ${subject} depends on namespace labels. Add the output of "kubectl get ns -o json".`,
  );
  for (const { metadata, service, isInCluster, admitted } of notes.isPresent ? hooks : [])
    if (isInCluster && !service)
      noteOn(
        notes,
        admitted.map((id) => index.workloads[id]),
        "workload",
        (subject) =>
          `New pods of ${subject} need the webhook ${metadata.name}, whose server is not in the exports.`,
        "check",
        { id: "missing-webhook-servers" },
      );
  const serves = (service: InventoryService): Set<number> =>
    new Set([...withCallees([service])].flatMap(({ members }) => members));
  const circular = hooks.filter(
    ({ service, admitted }) => service && [...serves(service)].some((id) => admitted.includes(id)),
  );
  noteOn(
    notes,
    circular,
    "webhook",
    (subject) =>
      `The pods behind ${subject} need their own admission, so only responders can replace them once all are gone. Exempt their namespace.`,
  );
  const pairs = hooks.flatMap(({ service, admitted }) =>
    admitted.flatMap((id) => (service ? { id, service } : [])),
  );
  return new Map(
    grouped(pairs, ({ id }) => id).map(([id, same]) => [
      id,
      [...new Set(same.map(({ service }) => service))],
    ]),
  );
}
