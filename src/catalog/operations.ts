/** States what each platform needs in order to move a VM, a pod or a volume. */
import type { DiskRelease } from "../model/kubernetes.ts";
import { type SourcedDefault, sourced } from "./sourced-default.ts";

/** "restart" includes an evacuation, and "volume" is the detaching and attaching of a pod's volume. */
export type Operation = "migration" | "restart" | "scheduling" | "volume";

export interface OperationNeeds {
  /** The operations that need the cluster's `management`, each with its source. */
  readonly management: Readonly<Partial<Record<Operation, string>>>;
  /** Set if the platform cannot detach a disk from a VM whose host is down. */
  readonly disksOfLostVm?: { readonly heldUntil: DiskRelease; readonly source: string };
  /** The programs that an export can show separately. In a scenario, they are part of `management`. */
  readonly programs?: readonly NeededProgram[];
}

export interface NeededProgram {
  readonly name: string;
  readonly operations: readonly Operation[];
  readonly source: string;
}

export const VSPHERE_NEEDS: OperationNeeds = {
  // HA restarts VMs without vCenter.
  management: {
    migration: "vSphere Availability: vCenter coordinates vMotion",
    volume: "vsphere-csi-driver: ControllerPublishVolume calls Cloud Native Storage in vCenter",
  },
  disksOfLostVm: {
    heldUntil: "placed",
    source:
      "vsphere-csi-driver, cns-lib/volume/manager.go: a detach fails unless the VM is gone; that it fails on a disconnected host is inferred",
  },
};

export const OPENSTACK_NEEDS: OperationNeeds = {
  management: {
    migration: "nova/compute/api.py: live migration requires the Nova API",
    restart: "nova/compute/api.py: evacuation requires the Nova API",
    volume: "cloud-provider-openstack, cinder-csi-plugin: attaches through the Nova and Cinder APIs",
  },
  disksOfLostVm: {
    heldUntil: "placed",
    source: "nova/compute/api.py: _detach_volume requires that the compute service is up",
  },
  programs: [
    {
      name: "nova-scheduler",
      operations: ["migration", "restart"],
      source: "nova/conductor/tasks/live_migrate.py and conductor/manager.py: select_destinations",
    },
    {
      name: "nova-conductor",
      operations: ["migration", "restart", "volume"],
      source: "Nova's architecture: the conductor runs moves, and is the compute hosts' way to the database",
    },
  ],
};

export const KUBEVIRT_NEEDS: OperationNeeds = {
  management: {
    migration: "a migration is an object of the Kubernetes API",
    restart: "virt-controller needs etcd to create the replacement instance",
    volume: "kubevirt/csi-driver: ControllerPublishVolume hot-plugs the disk through the API",
  },
  disksOfLostVm: {
    heldUntil: "fenced",
    source:
      "kubevirt/csi-driver waits until virt-handler has unplugged the disk, or the running instance is gone",
  },
  programs: [
    {
      name: "virt-controller",
      operations: ["migration", "restart", "volume"],
      source: "kubevirt, Handling Eviction Requests; runbook VirtControllerDown",
    },
    {
      name: "virt-api",
      operations: ["migration", "restart", "volume"],
      source: "kubevirt, Handling Eviction Requests: its webhooks trigger evacuations and admit instances",
    },
  ],
};

export const PROXMOX_NEEDS: OperationNeeds = {
  management: {
    migration: "pve-docs/pvecm.adoc: without quorum the configuration is read-only",
    restart: "pve-docs/pvecm.adoc: without quorum no guest can be started",
    volume: "proxmox-csi-plugin: attaching a disk changes the VM's configuration",
  },
  disksOfLostVm: {
    heldUntil: "placed",
    source: "proxmox-csi-plugin calls unlink, which qemu-server forwards to the VM's node",
  },
};

export const NUTANIX_NEEDS: OperationNeeds = {
  management: {
    migration: "AHV Administration Guide: Acropolis schedules migrations",
    volume: "Nutanix CSI driver: attaches volume groups through Prism",
  },
  disksOfLostVm: { heldUntil: "placed", source: "assumed, because the driver's source is not public" },
};

export const KUBERNETES_NEEDS: OperationNeeds = {
  management: {
    restart: "the controllers, the scheduler and the kubelets act through the API",
    scheduling: "kube-scheduler binds a pod through the API",
  },
  programs: ["kube-apiserver", "kube-controller-manager", "kube-scheduler"].map((name) => ({
    name,
    operations: ["restart", "scheduling"],
    source: "Kubernetes Components: the control plane",
  })),
};

/** Returns the default of the recovery policy's `needsManagement`. */
export function restartNeedsManagement({ management }: OperationNeeds): SourcedDefault {
  return sourced(management.restart !== undefined, management.restart ?? "HA runs on the hosts");
}

/** The CSI drivers, and their predecessors, that attach a disk to a VM through the hypervisor's API. */
export const HYPERVISOR_DRIVERS: Readonly<Record<string, string>> = {
  "csi.vsphere.vmware.com": "vCenter",
  "kubernetes.io/vsphere-volume": "vCenter",
  "cinder.csi.openstack.org": "the OpenStack APIs",
  "kubernetes.io/cinder": "the OpenStack APIs",
  "csi.kubevirt.io": "the KubeVirt API",
  "driver.harvesterhci.io": "the Harvester API",
  "csi.proxmox.sinextra.dev": "the Proxmox VE API",
  "csi.nutanix.com": "Prism",
};

/** Matches the drivers of file shares whose CSIDriver object has `attachRequired: false` by default. */
export const DRIVERS_WITHOUT_ATTACH_STEP = /nfs|^(smb\.csi\.k8s\.io|efs\.csi\.aws\.com)$/;
