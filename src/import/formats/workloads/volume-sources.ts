/** Reads from a volume and its storage class what provides the volume. */
import { HYPERVISOR_DRIVERS } from "../../../catalog/operations.ts";
import { driverClassOf } from "../../../catalog/storage-drivers.ts";
import { type RawMap, valueAt } from "../../../scenario/paths.ts";
import { objectOrEmpty, trimmedTextOrEmpty } from "../../../text/json/values.ts";
import type { StorageSource } from "../../storage-source.ts";

/** The attributes and parameters in which drivers name their server. */
const SERVER_KEYS = ["server", "source", "portal", "targetPortal"];

/** The provisioner that corresponds to each kind of volume that Kubernetes has built in. */
const BUILT_IN: Readonly<Record<string, string>> = {
  awsElasticBlockStore: "kubernetes.io/aws-ebs",
  gcePersistentDisk: "kubernetes.io/gce-pd",
  azureDisk: "kubernetes.io/azure-disk",
  vsphereVolume: "kubernetes.io/vsphere-volume",
  cinder: "kubernetes.io/cinder",
  glusterfs: "kubernetes.io/glusterfs",
  portworxVolume: "kubernetes.io/portworx-volume",
};

/**
 * Returns the provider of a volume, or undefined if it keeps no data. `spec` is the spec of a
 * PersistentVolume or an entry of a pod's `volumes`, and is undefined if the exports lack the volume.
 */
export function volumeSourceOf(spec: RawMap | undefined, storageClass?: RawMap): StorageSource | undefined {
  const { csi, nfs, iscsi } = spec ?? {};
  const settings = {
    ...objectOrEmpty(storageClass?.parameters),
    ...objectOrEmpty(valueAt(csi, ["volumeAttributes"])),
    ...objectOrEmpty(nfs ?? iscsi),
  };
  const driver =
    trimmedTextOrEmpty(valueAt(csi, ["driver"])) ||
    BUILT_IN[Object.keys(BUILT_IN).find((kind) => spec?.[kind]) ?? ""] ||
    (nfs || iscsi ? "" : trimmedTextOrEmpty(storageClass?.provisioner));
  if (Object.hasOwn(HYPERVISOR_DRIVERS, driver)) return { kind: "hypervisor" };
  const found = driver === "" ? ({ place: "array" } as const) : driverClassOf(driver);
  if (found.place === "nowhere") return undefined;
  if (found.place === "cloud") return { kind: "managed" };
  if (found.place === "nodes") {
    const stated = found.copiesKeys.map((key) => Number(settings[key])).find((copies) => copies >= 1);
    // These drivers may need a majority of three copies, so more than two do not count.
    return { kind: "nodes", driver, copies: Math.min(2, Math.floor(stated ?? 1)), isListed: true };
  }
  const address = SERVER_KEYS.map((key) => hostIn(trimmedTextOrEmpty(settings[key]))).find(Boolean);
  if (address !== undefined) return { kind: "server", address };
  if (found.place === "unlisted") return { kind: "nodes", driver, copies: 1, isListed: false };
  // The provisioner of an NFS class writes the server only into each volume.
  return spec === undefined && /^$|nfs/.test(driver) ? { kind: "array", isAssumed: true } : { kind: "array" };
}

/** Returns the host in a text such as `//nas/share`, `10.0.0.5:3260` or `[fd00::5]:3260`. */
function hostIn(text: string): string {
  const [host] = text.replace(/^[\\/]+/, "").split(/[\\/]/);
  return (/^\[(.+)\]/.exec(host)?.[1] ?? host.replace(/^([^:]*):\d*$/, "$1")).toLowerCase();
}
