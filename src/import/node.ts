/** A Kubernetes node, as an export describes it. */

export interface KubernetesNode {
  readonly name: string;
  /** The IDs that may identify the node's VM, from its provider ID and its system UUID. */
  readonly ids: readonly string[];
  /** The IP addresses and DNS names in the node's status. */
  readonly addresses: readonly string[];
  readonly labels: Readonly<Record<string, string>>;
  readonly cores?: number;
  readonly memory?: number;
  readonly zone?: string;
  /** True if the node's provider ID names a hypervisor. */
  readonly isVm: boolean;
  /** True if that hypervisor is a node of another Kubernetes cluster. */
  readonly isVmOnNode?: boolean;
  readonly role: "control-plane" | "etcd-member" | "api-server" | "worker";
  /** The store of the control plane that the node belongs to, if that is not etcd or may not be. */
  readonly datastore?: "dqlite" | "database" | "etcd or database";
  /** True if a cloud provider runs the control plane of the node's cluster. */
  readonly isManaged?: boolean;
  /**
   * The resources that the node offers to pods. If an allocatable amount is missing, the node's capacity is
   * used instead.
   */
  readonly allocatable: Readonly<Partial<Record<string, number>>>;
  readonly taints: readonly NodeTaint[];
  /** The unparsed object. */
  readonly raw?: unknown;
  readonly isCordoned?: boolean;
  readonly isNotReady?: boolean;
  /** True if Harvester has begun or completed the maintenance mode of the node. */
  readonly isInMaintenance?: boolean;
  /** The time of the latest heartbeat of KubeVirt's virt-handler, in milliseconds since 1970. */
  readonly handlerHeartbeat?: number;
}

export interface NodeTaint {
  readonly key: string;
  readonly value?: string;
  readonly effect: string;
}
