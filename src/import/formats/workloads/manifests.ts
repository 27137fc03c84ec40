/** Collects the objects of one Kubernetes cluster, including those that its operators would create. */

import type { z } from "zod";
import { type RawMap, valueAt } from "../../../scenario/paths.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { objectOrEmpty, trimmedTextOrEmpty } from "../../../text/json/values.ts";
import { type ObjectListing, parseMatchingItems } from "../../files/listing.ts";
import { addNote } from "../../notes/add.ts";
import { manifestKindOf } from "./kinds.ts";
import { INGRESS, type IngressManifest, SERVICE, type ServiceManifest } from "./network-schemas.ts";
import {
  createObjectFinder,
  type NamedObject,
  namespacedKeyOf,
  type ObjectReader,
  type WorkloadNoteRecorder,
} from "./objects.ts";
import { OPERATOR_READERS } from "./operators/index.ts";
import { operatedIngressesOf, operatedServicesOf, operatedStatefulSetOf } from "./operators/operator.ts";
import { noteUnreadSettings } from "./operators/unread-settings.ts";
import {
  type BudgetManifest,
  CEPH_BLOCK_POOL,
  CEPH_FILESYSTEM,
  type CephFilesystemManifest,
  type CephPoolManifest,
  CLAIM,
  type ClaimManifest,
  DISRUPTION_BUDGET,
  PERSISTENT_VOLUME,
  POD,
  type PodManifest,
  PRIORITY_CLASS,
  type PriorityClassManifest,
  STORAGE_CLASS,
  type StorageClassManifest,
  type VolumeManifest,
  WORKLOAD,
  type WorkloadManifest,
} from "./schemas.ts";

/** The parsed objects of one Kubernetes cluster, by kind. */
export interface Manifests {
  readonly workloads: readonly WorkloadManifest[];
  readonly operated: readonly WorkloadManifest[];
  readonly pods: readonly PodManifest[];
  readonly budgets: readonly BudgetManifest[];
  readonly claims: readonly ClaimManifest[];
  readonly volumes: readonly VolumeManifest[];
  readonly storageClasses: readonly StorageClassManifest[];
  readonly cephPools: readonly CephPoolManifest[];
  readonly cephFilesystems: readonly CephFilesystemManifest[];
  readonly priorityClasses: readonly PriorityClassManifest[];
  readonly services: readonly ServiceManifest[];
  readonly ingresses: readonly IngressManifest[];
  /** Parses and returns the objects of a kind that has no field above. The result is not cached. */
  readonly read: ObjectReader;
  /** Returns the unparsed objects of one kind, by namespace and name. */
  readonly rawOf: (kind: string) => ReadonlyMap<string, RawMap>;
  /** The input files, which also contain the kinds that the import does not use. */
  readonly listings: readonly ObjectListing[];
}

/**
 * Matches the kinds for which an invalid object aborts the import. Invalid objects of other kinds only get a
 * note, because repositories often hold them as templates.
 */
const ESSENTIAL = /^(Deployment|StatefulSet|Pod\w*|PersistentVolume\w*|StorageClass|PriorityClass)$/;

/**
 * Parses the objects in `listings` and sorts each kind by namespace and name. If an object occurs several
 * times, the last occurrence is used.
 */
export function manifestsIn(listings: readonly ObjectListing[], notes: WorkloadNoteRecorder): Manifests {
  const ofKind = listings.map(
    (listing) => new Map(groupByKey(listing.items, (item) => manifestKindOf(item, listing))),
  );
  const read = <T extends NamedObject>(kind: string, schema: z.ZodType<T>): T[] => {
    const isReadable = (item: RawMap): boolean => {
      if (ESSENTIAL.test(kind) || schema.safeParse(item).success) return true;
      const name = `${kind} ${trimmedTextOrEmpty(valueAt(item, ["metadata", "name"]))}`;
      addNote(notes, "invalid-objects", [{ name }]);
      return false;
    };
    const parts = listings.map((listing, i) => ({ ...listing, items: ofKind[i].get(kind) ?? [] }));
    const all = groupByKey(parseMatchingItems(parts, isReadable, schema), ({ metadata }) =>
      namespacedKeyOf(metadata),
    );
    const differing = all.filter(
      ([, same]) => same.length > 1 && new Set(same.map((each) => JSON.stringify(each))).size > 1,
    );
    addNote(
      notes,
      "repeated-objects",
      differing.map(([name]) => ({ name })),
    );
    return all.sort(([a], [b]) => (a < b ? -1 : 1)).map(([, same]) => same[same.length - 1]);
  };
  const created = OPERATOR_READERS.flatMap((operator) =>
    operator.read((kind, schema) => {
      for (const item of ofKind.flatMap((items) => items.get(kind) ?? []))
        noteUnreadSettings(operator, item, schema, notes);
      return read(kind, schema);
    }),
  );
  const withCreated = <T extends NamedObject>(listed: T[], others: T[]): T[] => {
    const named = createObjectFinder(listed);
    return [
      ...listed,
      ...others.filter(({ metadata }) => named(metadata.name, metadata.namespace).length === 0),
    ];
  };
  const raw = new Map<string, Map<string, RawMap>>();
  const rawOf = (kind: string): Map<string, RawMap> => {
    const items = raw.has(kind) ? [] : ofKind.flatMap((each) => each.get(kind) ?? []);
    return raw.getOrInsertComputed(kind, () => new Map(items.map((item) => [rawKeyOf(item), item])));
  };
  return {
    read,
    rawOf,
    listings,
    operated: created.map(operatedStatefulSetOf),
    services: withCreated(read("Service", SERVICE), created.flatMap(operatedServicesOf)),
    ingresses: withCreated(read("Ingress", INGRESS), created.flatMap(operatedIngressesOf)),
    workloads: (["Deployment", "StatefulSet", "DaemonSet"] as const).flatMap((kind) =>
      read(kind, WORKLOAD).map((workload) => ({ ...workload, kind })),
    ),
    pods: read("Pod", POD),
    budgets: read("PodDisruptionBudget", DISRUPTION_BUDGET),
    claims: read("PersistentVolumeClaim", CLAIM),
    volumes: read("PersistentVolume", PERSISTENT_VOLUME),
    storageClasses: read("StorageClass", STORAGE_CLASS),
    cephPools: read("CephBlockPool", CEPH_BLOCK_POOL),
    cephFilesystems: read("CephFilesystem", CEPH_FILESYSTEM),
    priorityClasses: read("PriorityClass", PRIORITY_CLASS),
  };
}

function rawKeyOf(item: RawMap): string {
  const { name, namespace } = objectOrEmpty(item.metadata);
  return namespacedKeyOf({ name: trimmedTextOrEmpty(name), namespace: trimmedTextOrEmpty(namespace) });
}
