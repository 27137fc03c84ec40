/** Declares what the exports say about the providers of volumes and datastores. */

/** What one export says about the provider of a volume or datastore. */
export type StorageSource =
  /** A local disk, or replicated storage that the estate models in full, such as Longhorn. */
  | { readonly kind: "modeled" }
  /** A cloud provider's storage, or a disk that cannot leave its zone. */
  | { readonly kind: "managed" }
  /** A disk that the hypervisor attaches to the node's VM. */
  | { readonly kind: "hypervisor" }
  /** An array of unknown location. `isAssumed` is true if the export that would name a server is absent. */
  | { readonly kind: "array"; readonly isAssumed?: true }
  /** An NFS, SMB or iSCSI server, by its IP address or DNS name. */
  | { readonly kind: "server"; readonly address: string }
  /** A datastore that VMs on several hosts use, but that the list of datastores omits. */
  | { readonly kind: "omitted"; readonly datastore: string }
  /** A driver that keeps data on the nodes, or may do so because it is not in the catalog. */
  | { readonly kind: "nodes"; readonly driver: string; readonly copies: number; readonly isListed: boolean };
