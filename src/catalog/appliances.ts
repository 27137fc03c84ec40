/** Recognizes VMware's own appliances, which have no use on another platform. */

const PRODUCT =
  "vcenter|vcsa|vcls|nsx[tv]?|vrops|vrli|vrni|vcdr|sddc.?manager|supervisorcontrolplanevm|vsan.(witness|file.service)|hcx.?(cloud|connector|mgr|manager)";
const ROLE = "mgr|manager|edge|controller|collector|platform|node|server|appliance|prod|mgmt";
/**
 * Matches a VM name in which a VMware product is followed only by roles, numbers, a single letter or a DNS
 * domain. Any other word after the product suggests a business VM.
 */
const NAME = new RegExp(`(^|[^a-z])(${PRODUCT})([^a-z.]|${ROLE})*((?<![a-z])[a-z])?(\\.|$)`, "i");
/**
 * Matches the role suffix in the name of an appliance in an HCX service mesh. Every mesh has an interconnect
 * appliance, whose role is IX.
 */
const MESH_ROLE = /-(IX|NE|WO|SGW|SDR)-[IR]\d+$/i;

/** The tag and the patterns by which an import recognizes a VMware appliance. */
export const VMWARE_APPLIANCE_MARKERS = {
  tag: "vmware-appliance",
  /** Matches names that indicate an appliance only if the guest's operating system also matches `system`. */
  possibleName: /(^|[^a-z])(srm|vr|hcx|vcenter|vcsa|vrops|vrli)([^a-z]|$)/i,
  system: /photon/i,
  /** Matches the start of the annotations that the appliances' OVF templates set. */
  annotation:
    /^(VMware )?(vCenter (Server Appliance|Log Insight)|vSphere Replication|Site Recovery Manager|vRealize|Aria |Cloud Foundation|NSX|HCX|SDDC Manager)/i,
};

interface NamedVm {
  readonly name: string;
  readonly tags?: readonly string[];
}

/**
 * Returns a predicate that tells whether a given VM among `vms` is a VMware appliance. In case of doubt, a VM
 * counts as an ordinary VM, so that a design keeps capacity for it.
 */
export function vmwareAppliancePredicate(vms: readonly NamedVm[]): (vm: NamedVm) => boolean {
  const meshOf = ({ name }: NamedVm): string => name.replace(MESH_ROLE, "");
  const meshes = new Set(
    vms.filter(({ name }) => MESH_ROLE.exec(name)?.[1].toUpperCase() === "IX").map(meshOf),
  );
  return (vm) =>
    vm.tags?.includes(VMWARE_APPLIANCE_MARKERS.tag) ||
    NAME.test(vm.name) ||
    (MESH_ROLE.test(vm.name) && meshes.has(meshOf(vm)));
}
