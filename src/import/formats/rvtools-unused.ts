/**
 * Accounts for the parts of an RVTools export that are not modeled. Notes report the settings that can change
 * a result and differ from their defaults. Parts that cannot change a result are declared irrelevant.
 */

import { groupByKey } from "../../text/format/grouped.ts";
import type { Inventory, InventoryCluster } from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import type { IgnorableInput } from "./format.ts";
import { assumeUnlistedDatastoresAreLocal } from "./rvtools-datastores.ts";
import { isCellSet, isEmptyOrOneOf, type SheetRowReader } from "./rvtools-sheets.ts";
import { configDatastoreNameOf, type RvtoolsVm, type VmDetailsReader } from "./rvtools-vms.ts";

interface RvtoolsContent {
  readonly vms: readonly RvtoolsVm[];
  readonly details: VmDetailsReader;
  readonly hosts: readonly SheetRowReader<"vHost">[];
  readonly clusterRows: ReadonlyMap<InventoryCluster, SheetRowReader<"vCluster">>;
}

/** Adds notes on the VMs, hosts and clusters whose state or settings the estate does not reflect. */
export function noteUnmodeledVsphereSettings(
  inventory: Inventory,
  { vms, details, hosts, clusterRows }: RvtoolsContent,
): void {
  const vmsWhere = (test: (row: SheetRowReader<"vInfo">, cluster: InventoryCluster) => unknown) =>
    vms.filter(({ row, cluster }) => test(row, cluster)).map(({ vm }) => vm);
  const hostsWith = (key: "maintenance" | "quarantine") =>
    hosts.filter((row) => isCellSet(row.text(key))).map((row) => ({ name: row.text("name") ?? "" }));
  const allocated = (test: (allocation: { limit?: string; shares?: string }) => boolean) =>
    vmsWhere((row) =>
      [details.cpu(row), details.memory(row)].some((own) =>
        test({ limit: own?.text("limit"), shares: own?.text("shares") }),
      ),
    );
  const overriding = (key: "isolation" | "vmMonitoring") =>
    vmsWhere((row, cluster) => {
      const usual = clusterRows.get(cluster)?.text(key)?.toLowerCase();
      const own = row.text(key)?.toLowerCase();
      return (
        own !== undefined &&
        !own.startsWith("cluster") &&
        (usual ? own !== usual : !/^none$|disabled$/.test(own))
      );
    });
  addNote(inventory, "ignored-maintenance-mode", hostsWith("maintenance"));
  addNote(inventory, "ignored-quarantine-mode", hostsWith("quarantine"));
  addNote(
    inventory,
    "ignored-power-management",
    [...clusterRows].flatMap(([cluster, row]) => (isCellSet(row.text("dpm")) ? cluster : [])),
  );
  addNote(
    inventory,
    "ignored-connection-state",
    vmsWhere((row) => !isEmptyOrOneOf(row.text("connection"), "connected")),
  );
  addNote(
    inventory,
    "ignored-fault-tolerance",
    vmsWhere((row) => !isEmptyOrOneOf(row.text("faultTolerance"), "notconfigured", "disabled")),
  );
  addNote(
    inventory,
    "assumed-passthrough-devices",
    vmsWhere((row) => isCellSet(row.text("passthrough"))),
  );
  addNote(
    inventory,
    "ignored-latency-sensitivity",
    vmsWhere((row) => !isEmptyOrOneOf(row.text("latency"), "normal")),
  );
  addNote(
    inventory,
    "ignored-cpu-memory-limits",
    allocated(({ limit }) => /^[1-9]/.test(limit ?? "")),
  );
  addNote(
    inventory,
    "ignored-cpu-memory-shares",
    allocated(({ shares }) => !isEmptyOrOneOf(shares, "normal")),
  );
  addNote(
    inventory,
    "ignored-resource-pools",
    vmsWhere((row) => /\/Resources\/./.test(row.text("pool") ?? "")),
  );
  addNote(inventory, "ignored-isolation-response-overrides", overriding("isolation"));
  addNote(inventory, "ignored-vm-monitoring-overrides", overriding("vmMonitoring"));
  addNote(
    inventory,
    "ambiguous-datastores",
    vmsWhere((row) => details.storageKinds(row).length > 1),
  );
  assumeUnlistedDatastoresAreLocal(inventory, vms, details);
  const merged = groupByKey(vms, ({ cluster }) => cluster).filter(([, own]) =>
    ["shared", "vsan"].some(
      (kind) =>
        new Set(
          own.filter(({ vm }) => vm.settings.storage === kind).map(({ row }) => configDatastoreNameOf(row)),
        ).size > 1,
    ),
  );
  addNote(
    inventory,
    "merged-datastores",
    merged.map(([cluster]) => cluster),
  );
}

/**
 * Returns a pattern for each heading in the comma-separated `list`, in which `*` stands for any text. The
 * patterns also match the headings of the RVTools option `-DBColumnNames`, which start with the sheet's name
 * and have no spaces.
 */
function headings(list: string): RegExp[] {
  return list.split(/,\s*/).map((heading) => {
    const words = heading.replace(/[^\w#%]/g, (mark) => (mark === "*" ? ".*" : "\\W?"));
    return new RegExp(`^(v(Info|CPU|Memory|Host|Cluster|Datastore|NIC))?${words}$`, "i");
  });
}

export const IGNORABLE_RVTOOLS_INPUT: readonly IgnorableInput[] = [
  {
    reason:
      "Guest file systems, tools, snapshots and export details refuse no migration or restart. The sheets of licenses and VMkernel adapters do not say which ones vMotion uses.",
    sheets: "vPartition vTools vLicense vSource vMetaData vFileInfo vHealth vSnapshot vSC_VMK vSC+VMK".split(
      " ",
    ),
  },
  {
    reason: "Identifiers, descriptions, versions and dates do not affect failures or recovery.",
    columns: headings(`VI SDK*, UUID, VM UUID, Object ID, Annotation, Folder*, vApp, OS according*, Guest*,
      Customization Info, Creation date, Change Version, PowerOn, Suspend*, *directory, HW *, Firmware,
      EFI Secure boot, EnableUUID, CBT, Num Monitors, Video Ram*, Op Notification Timeout, Reboot PowerOff,
      Boot Required, Boot retry*, Boot time, Hot Add, Hot Remove, Numa Hotadd Exposed, Vendor,
      Serial number, Service tag, OEM specific string, BIOS *, Certificate *,
      Assigned License*, Time Zone*, GMT Offset, NTP*, Console, ATS *, *power man. policy, *CPU power man*,
      Host Power Policy, Block size, Max Blocks, # Extents, Major Version, Version, VMFS Upgradeable, MHA, URL,
      SIOC *, Driver, Duplex, PCI, WakeOn`),
  },
  {
    reason: "These addresses locate no storage, and the sheets vNetwork and vNIC give the networks.",
    columns: headings(`Network #*, # NICs, # HBAs, DNS *, DHCP, Domain, Domain List,
      MAC, Uplink port`),
  },
  {
    reason:
      "These columns follow from others that are read, or are readings that refuse no migration or restart.",
    columns:
      headings(`Powerstate, Template, SRM Placeholder, Config status, OverallStatus, Compliance Check State,
      Heartbeat, Consolidation Needed, Overall Cpu Readiness, CPU ready %, CPU co-stop, CPU usage %, Active*,
      Total*, Provisioned *, In Use *, Unshared *, Capacity *, Free *, Cluster name, Cluster capacity *,
      Cluster free space *, Sockets, Cores p/s, Max, Shares, *Entitlement, Overhead, Consumed *, Private, Shared,
      Ballooned, # VMs*, VMs per Core, vCPUs per Core, vRAM, VM Used memory,
      VM Memory *, HT *, NumCpuThreads, Effective *, Num VMotions, Cluster Settings,
      FT Role, FT Latency, FT Bandwidth, FT Sec. Latency,
      DPM default behavior, DPM Host Power Action Rate, Storage VMotion support`),
  },
];
