/**
 * Says where the common storage drivers keep their data. The names are from the driver list of the Kubernetes
 * CSI project (kubernetes-csi/docs, drivers.md), and from the provisioners that Kubernetes once had built in.
 */

/** Matches the drivers whose volumes a cloud provider keeps, within a zone or across zones. */
const CLOUD = anyOf(`
  *.csi.aws.com pd.csi.storage.gke.io gcsfuse.csi.storage.gke.io gcs.csi.ofek.dev disk.csi.azure.com
  blob.csi.azure.com *plugin.csi.alibabacloud.com com.tencent.cloud.csi.* dobs.csi.digitalocean.com
  csi.hetzner.cloud linodebs.csi.linode.com *.csi.oraclecloud.com csi.scaleway.com block.csi.vultr.com
  vpc.block.csi.ibm.io csi.exoscale.com csi.cloudscale.ch csi.civo.com storage.csi.upcloud.com
  bsu.csi.outscale.com disk.csi.qingcloud.com volume.csi.bizflycloud.vn disk-csi-driver.mks.ycloud.io
  kubernetes.io/aws-ebs kubernetes.io/gce-pd kubernetes.io/azure-disk`);

/** Matches the drivers of arrays and file servers, which are outside the nodes but have some location. */
const ARRAY = anyOf(`
  csi.trident.netapp.io netapp.io/trident beegfs.csi.netapp.com csi-*.dellemc.com csi.hpe.com
  hspc.csi.hitachi.com csi.huawei.com block.csi.ibm.com spectrumscale.csi.ibm.com infinibox-csi-driver pure-csi
  csi.san.synology.com csi.trident.qnap.io org.democratic-csi.* csi.vastdata.com csi.weka.io exa.csi.ddn.com
  *.intelliflash.com *.csi.enix.io csi-exos-x.seagate.com dsp.csi.daterainc.io csi-instorage
  com.hammerspace.csi *.nexenta.com *.csi.zadara.com *.manila.csi.openstack.org file.csi.azure.com
  kubernetes.io/azure-file filestore.csi.storage.gke.io com.google.csi.filestore smb.csi.k8s.io
  iscsi.csi.k8s.io *.csi.ceph.com kubernetes.io/rbd *nfs*`);

/** Matches the drivers that mount secrets or images, and keep no data. */
const DATALESS = anyOf("secrets-store.csi.* *csi.cert-manager.io csi.spiffe.io image.csi.k8s.io");

/**
 * The drivers that keep data on the nodes, each with the parameters that can state its number of copies.
 * Longhorn and Rook have models of their own.
 */
const ON_NODES: readonly (readonly [driver: RegExp, copies: readonly string[]])[] = [
  [anyOf("io.openebs.csi-mayastor"), ["repl"]],
  [anyOf("pxd.portworx.com pxd.openstorage.org kubernetes.io/portworx-volume"), ["repl"]],
  [
    anyOf("linstor.csi.linbit.com"),
    [
      "linstor.csi.linbit.com/placementCount",
      "placementCount",
      "linstor.csi.linbit.com/autoPlace",
      "autoPlace",
    ],
  ],
  [anyOf("cstor.csi.openebs.io jiva.csi.openebs.io"), ["replicaCount"]],
  [anyOf("robin"), ["replication"]],
  [anyOf("*storageos* org.gluster.* kubernetes.io/glusterfs kadalu"), []],
];

export type DriverClass =
  | { readonly place: "cloud" | "array" | "nowhere" | "unlisted" }
  | { readonly place: "nodes"; readonly copiesKeys: readonly string[] };

export function driverClassOf(driver: string): DriverClass {
  const [, copiesKeys] = ON_NODES.find(([pattern]) => pattern.test(driver)) ?? [];
  if (copiesKeys !== undefined) return { place: "nodes", copiesKeys };
  if (CLOUD.test(driver)) return { place: "cloud" };
  if (DATALESS.test(driver)) return { place: "nowhere" };
  return { place: ARRAY.test(driver) ? "array" : "unlisted" };
}

/** Returns a pattern for a list of names, in which `*` stands for any text. */
function anyOf(names: string): RegExp {
  const patterns = names.trim().split(/\s+/);
  return new RegExp(`^(${patterns.map((name) => name.split("*").map(RegExp.escape).join(".*")).join("|")})$`);
}
