/** Lists the export formats that the import reads. */
import { ceph } from "./ceph.ts";
import type { ImportFormat } from "./format.ts";
import { govc } from "./govc.ts";
import { kubernetesNodes } from "./kubernetes-nodes.ts";
import { kubevirt } from "./kubevirt.ts";
import { netbox } from "./netbox.ts";
import { nutanix } from "./nutanix.ts";
import { observedCalls } from "./observed-calls.ts";
import { openstack } from "./openstack.ts";
import { locationTableFormat } from "./places.ts";
import { proxmox } from "./proxmox.ts";
import { rvtools } from "./rvtools.ts";
import { kubernetesWorkloads, liveKubernetesWorkloads } from "./workloads/format.ts";

/**
 * The import formats in reading order. The order matters:
 * - govc adds to the clusters from RVTools.
 * - KubeVirt takes its hosts from the Kubernetes nodes.
 * - Kubernetes workloads run on the remaining nodes, and use the observed calls.
 * - If several formats give locations, a later one overrides an earlier one.
 */
export const IMPORT_FORMATS: readonly ImportFormat[] = [
  rvtools,
  govc,
  kubernetesNodes,
  kubevirt,
  observedCalls,
  kubernetesWorkloads,
  openstack,
  proxmox,
  nutanix,
  ceph,
  netbox,
  locationTableFormat,
];

/**
 * The import formats that `whatif` uses. They equal `IMPORT_FORMATS`, except that Kubernetes workloads are
 * read by `liveKubernetesWorkloads`.
 */
export const WHATIF_IMPORT_FORMATS: readonly ImportFormat[] = IMPORT_FORMATS.with(
  IMPORT_FORMATS.indexOf(kubernetesWorkloads),
  liveKubernetesWorkloads,
);
