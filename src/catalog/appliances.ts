/** Recognizes VMware's own appliances, which have no use on another platform. */

const PRODUCT =
  "vcenter|vcsa|vcls|nsx[tv]?|vrops|vrli|vrni|vcdr|sddc.?manager|supervisorcontrolplanevm|vsan.(witness|file.service)|hcx.?(cloud|connector|mgr|manager)";
const ROLE = "mgr|manager|edge|controller|collector|platform|node|server|appliance|prod|mgmt";
/** A product that only roles, numbers, a letter or a DNS domain follow. Other words suggest a business VM. */
const NAME = new RegExp(`(^|[^a-z])(${PRODUCT})([^a-z.]|${ROLE})*((?<![a-z])[a-z])?(\\.|$)`, "i");
/** The appliances of an HCX service mesh end in their role. Each mesh has an interconnect, IX. */
const MESH_ROLE = /-(IX|NE|WO|SGW|SDR)-[IR]\d+$/i;

export const APPLIANCE = {
  tag: "vmware-appliance",
  /** The names that suffice only if the guest runs VMware's `system`. */
  possibleName: /(^|[^a-z])(srm|vr|hcx|vcenter|vcsa|vrops|vrli)([^a-z]|$)/i,
  system: /photon/i,
  /** The start of the annotations in their OVF templates. */
  annotation:
    /^(VMware )?(vCenter (Server Appliance|Log Insight)|vSphere Replication|Site Recovery Manager|vRealize|Aria |Cloud Foundation|NSX|HCX|SDDC Manager)/i,
};

interface NamedVm {
  readonly name: string;
  readonly tags?: readonly string[];
}

/** Returns the test for an appliance among `vms`. A doubtful VM is none, so that a design has room for it. */
export function applianceTest(vms: readonly NamedVm[]): (vm: NamedVm) => boolean {
  const meshOf = ({ name }: NamedVm): string => name.replace(MESH_ROLE, "");
  const meshes = new Set(
    vms.filter(({ name }) => MESH_ROLE.exec(name)?.[1].toUpperCase() === "IX").map(meshOf),
  );
  return (vm) =>
    vm.tags?.includes(APPLIANCE.tag) ||
    NAME.test(vm.name) ||
    (MESH_ROLE.test(vm.name) && meshes.has(meshOf(vm)));
}
