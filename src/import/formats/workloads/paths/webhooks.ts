/** Finds the admission webhooks that must answer before the API server can create or evict a pod. */

import type { z } from "zod";
import { groupByKey } from "../../../../text/format/grouped.ts";
import { type InventoryService, withRequiredCallees } from "../../../applications.ts";
import { labelRequirementsOf } from "../../kubernetes-selectors.ts";
import { WEBHOOK_CONFIGURATION } from "../network-schemas.ts";
import { addNoteOnObjects, type ObjectReader, type WorkloadNoteRecorder } from "../objects.ts";
import type { ObjectIdentity } from "../schemas.ts";
import { ALL_NAMESPACES, type WorkloadIndex } from "../workload-index.ts";

type WebhookConfiguration = z.infer<typeof WEBHOOK_CONFIGURATION>;

/**
 * A webhook that must answer for a request to be admitted, with the metadata of its webhook configuration.
 */
export type RequiredWebhook = WebhookConfiguration["webhooks"][number] &
  Pick<WebhookConfiguration, "metadata">;

/**
 * The entries in a webhook rule's `resources` that match pods or evictions. The source is `predicates/rules`
 * in the Kubernetes API server.
 */
const SPELLINGS = {
  pods: ["pods", "pods/*", "*", "*/*"],
  evictions: ["pods/eviction", "pods/*", "*/eviction", "*/*"],
};

/** Returns the webhooks that must answer before the API server creates pods or evictions. */
export function requiredWebhooks(read: ObjectReader, resource: keyof typeof SPELLINGS): RequiredWebhook[] {
  const covers = (words: readonly string[], word: string): boolean =>
    words.includes(word) || words.includes("*");
  const isCalled = ({ apiGroups, operations, resources, scope }: RequiredWebhook["rules"][number]): boolean =>
    covers(apiGroups, "") &&
    covers(operations, "CREATE") &&
    SPELLINGS[resource].some((each) => resources.includes(each)) &&
    scope !== "Cluster";
  return ["Mutating", "Validating"]
    .flatMap((kind) => read(`${kind}WebhookConfiguration`, WEBHOOK_CONFIGURATION))
    .flatMap(({ apiVersion, metadata, webhooks }) => {
      const usualPolicy = apiVersion?.endsWith("beta1") ? "Ignore" : "Fail";
      return webhooks
        .filter(
          ({ failurePolicy, rules }) => (failurePolicy ?? usualPolicy) !== "Ignore" && rules.some(isCalled),
        )
        .map((webhook) => ({ ...webhook, metadata }));
    });
}

/**
 * Maps each workload ID to the webhook servers that must admit its new pods. `serviceOf` returns the proposed
 * service behind a Kubernetes Service.
 */
export function webhooksByWorkload(
  read: ObjectReader,
  index: WorkloadIndex,
  serviceOf: (identity: ObjectIdentity) => InventoryService | undefined,
  notes: WorkloadNoteRecorder,
): Map<number, InventoryService[]> {
  const hooks = requiredWebhooks(read, "pods").map(
    ({ metadata, clientConfig, objectSelector, namespaceSelector }) => {
      const service = clientConfig?.service && serviceOf(clientConfig.service);
      const usesLabels =
        namespaceSelector &&
        labelRequirementsOf(namespaceSelector).some(({ key }) => key !== "kubernetes.io/metadata.name");
      return {
        metadata,
        service,
        usesLabels,
        isInCluster: Boolean(clientConfig?.service),
        admitted: index.matching(
          objectSelector ? labelRequirementsOf(objectSelector) : [],
          [ALL_NAMESPACES],
          namespaceSelector,
        ),
      };
    },
  );
  addNoteOnObjects(
    notes,
    "webhooks-without-servers",
    hooks.filter(({ service }) => !service),
  );
  addNoteOnObjects(
    notes,
    "unknown-webhook-scope",
    hooks.filter(({ usesLabels }) => usesLabels && !index.hasNamespaces),
  );
  for (const { metadata, service, isInCluster, admitted } of notes.keepsLiveState ? hooks : [])
    if (isInCluster && !service)
      addNoteOnObjects(
        notes,
        "missing-webhook-servers",
        admitted.map((id) => index.workloads[id]),
        { details: { webhook: metadata.name } },
      );
  const serves = (service: InventoryService): Set<number> =>
    new Set([...withRequiredCallees([service])].flatMap(({ members }) => members));
  const circular = hooks.filter(
    ({ service, admitted }) => service && [...serves(service)].some((id) => admitted.includes(id)),
  );
  addNoteOnObjects(notes, "self-admitting-webhooks", circular);
  const pairs = hooks.flatMap(({ service, admitted }) =>
    admitted.flatMap((id) => (service ? { id, service } : [])),
  );
  return new Map(
    groupByKey(pairs, ({ id }) => id).map(([id, same]) => [
      id,
      [...new Set(same.map(({ service }) => service))],
    ]),
  );
}
