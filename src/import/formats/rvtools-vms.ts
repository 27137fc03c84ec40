/** Reads the VMs of an RVTools export: their sizes, reservations, storage and rules. */

import { VMWARE_APPLIANCE_MARKERS } from "../../catalog/appliances.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { hostNameMatcher } from "../../text/host-names.ts";
import { normalizeHeading, type RowReader } from "../files/table.ts";
import {
  type InventoryCluster,
  type InventoryHost,
  MIB,
  type Vm,
  type VmExclusionReason,
} from "../inventory.ts";
import { narrowCandidates } from "./narrowed.ts";
import type { VmRowsLookup } from "./rvtools-joins.ts";
import { RVTOOLS_SHEETS, type SheetRowReader } from "./rvtools-sheets.ts";
import { restartPrioritySettings } from "./vsphere.ts";

export const RVTOOLS_LIST_SEPARATOR = /\s*[,;\n]\s*/;

/** A running VM with its row in the vInfo sheet. */
export interface RvtoolsVm {
  readonly row: SheetRowReader<"vInfo">;
  readonly vm: Vm;
  readonly cluster: InventoryCluster;
}

/** Combines a VM's vInfo row with its data from the vCPU, vMemory and vDatastore sheets. */
export class VmDetailsReader {
  readonly cpu: (row: SheetRowReader<"vInfo">) => SheetRowReader<"vCPU"> | undefined;
  readonly memory: (row: SheetRowReader<"vInfo">) => SheetRowReader<"vMemory"> | undefined;
  readonly #datastores: Map<string, SheetRowReader<"vDatastore">[]>;
  readonly #mounts = new Map<SheetRowReader<"vDatastore">, readonly string[]>();

  constructor(
    cpuRowsOf: VmRowsLookup<SheetRowReader<"vCPU">>,
    memoryRowsOf: VmRowsLookup<SheetRowReader<"vMemory">>,
    datastores: SheetRowReader<"vDatastore">[],
  ) {
    this.cpu = (row) => cpuRowsOf(row).at(0);
    this.memory = (row) => memoryRowsOf(row).at(0);
    this.#datastores = new Map(groupByKey(datastores, (row) => row.text("name") ?? ""));
  }

  /**
   * Returns the VM in `row`. `clock` is its host's clock speed in MHz, which converts the VM's CPU usage and
   * reservation from MHz to cores.
   */
  vmOf(row: SheetRowReader<"vInfo">, host: InventoryHost | undefined, clock: number | undefined): Vm {
    const name = row.text("name") ?? "";
    const cores = (key: "busy" | "reserved") => {
      const mhz = this.cpu(row)?.number(key);
      return mhz !== undefined && clock ? mhz / clock : undefined;
    };
    const disk = row.number("disk") ?? row.number("provisioned") ?? row.number("capacity");
    const server = row.text("server");
    const reserved = this.memory(row)?.flag("isLocked")
      ? row.number("memory")
      : this.memory(row)?.number("reserved");
    return {
      name,
      ids: [row.text("id"), row.text("biosUuid"), row.text("uuid")].filter((id) => id !== undefined),
      host,
      addresses: [row.text("address"), row.text("dnsName")].filter((address) => address !== undefined),
      folder: row.text("folder"),
      tags: [
        ...new Set([row, this.cpu(row), this.memory(row)].flatMap((each) => (each ? tagsOf(each) : []))),
        ...(VMWARE_APPLIANCE_MARKERS.possibleName.test(name) &&
        VMWARE_APPLIANCE_MARKERS.system.test(row.text("system") ?? "")
          ? [VMWARE_APPLIANCE_MARKERS.tag]
          : []),
      ],
      cpu: row.number("cpu"),
      memory: mebibytesToBytes(row.number("memory")),
      usedMemory: usedMemoryOf(this.memory(row)),
      busy: cores("busy"),
      reserved: { cpu: cores("reserved") ?? 0, memory: mebibytesToBytes(reserved) ?? 0 },
      disk: disk && disk * MIB,
      datastore: this.#datastoreOf(row),
      settings: { ...restartPrioritySettings(row.text("priority")), storage: this.storageKinds(row).at(0) },
      isVcenter:
        server !== undefined && hostNameMatcher([name, row.text("dnsName") ?? name])(server).length > 0,
    };
  }

  /**
   * Returns the kinds of storage that a VM's datastore can be. There are several if datastores of different
   * kinds share its name and the export does not list their hosts.
   */
  storageKinds(row: SheetRowReader<"vInfo">): string[] {
    const name = configDatastoreNameOf(row);
    const datastores = this.datastoreRows(row);
    if (datastores.length === 0) return /vsan/i.test(name) ? ["vsan"] : [];
    return [...new Set(datastores.map(datastoreKindOf))].sort();
  }

  /** True if the export lists any datastore. */
  get hasDatastores(): boolean {
    return this.#datastores.size > 0;
  }

  /** Returns the total used space of the datastore that holds the VM, in MiB. */
  datastoreUse(row: SheetRowReader<"vInfo">): number | undefined {
    return this.datastoreRows(row).at(0)?.number("used");
  }

  #datastoreOf(row: SheetRowReader<"vInfo">): Vm["datastore"] {
    const [name, rows] = [configDatastoreNameOf(row), this.datastoreRows(row)];
    if (name === "") return undefined;
    if (rows.length !== 1) return { name, mountedBy: [] };
    const capacity =
      datastoreKindOf(rows[0]) === "vsan" ? mebibytesToBytes(rows[0].number("capacity")) : undefined;
    return { name, mountedBy: this.hostsOf(rows[0]), capacity };
  }

  /**
   * Returns the vDatastore rows that may describe the datastore `name` of the VM in `row`. If several have
   * that name, those of the VM's vCenter and host are preferred.
   */
  datastoreRows(
    row: SheetRowReader<"vInfo">,
    name = configDatastoreNameOf(row),
  ): readonly SheetRowReader<"vDatastore">[] {
    return narrowCandidates(this.#datastores.get(name) ?? [], [
      (candidate) => candidate.text("server") === row.text("server"),
      (candidate) => hostNameMatcher(this.hostsOf(candidate))(row.text("host") ?? "").length > 0,
    ]);
  }

  /** Returns the hosts that mount a datastore. The list is cached, because thousands of VMs can share it. */
  hostsOf(datastore: SheetRowReader<"vDatastore">): readonly string[] {
    const hosts =
      this.#mounts.get(datastore) ?? datastore.text("hostNames")?.split(RVTOOLS_LIST_SEPARATOR) ?? [];
    this.#mounts.set(datastore, hosts);
    return hosts;
  }
}

/**
 * Returns the bytes that ESXi holds for a VM, in memory or swapped. It returns undefined if the consumed
 * memory is 0, which for a running VM means that it was not measured.
 */
function usedMemoryOf(row: SheetRowReader<"vMemory"> | undefined): number | undefined {
  const consumed = row?.number("consumed");
  return consumed ? mebibytesToBytes(consumed + (row?.number("swapped") ?? 0)) : undefined;
}

/** Returns the name of the datastore in a path such as `[datastore] folder/name.vmx`, or an empty text. */
export function datastoreNameInPath(path = ""): string {
  return /^\[([^\]]*)\]/.exec(path)?.[1] ?? "";
}

/** Returns the name of the datastore that holds a VM's configuration. */
export function configDatastoreNameOf(row: SheetRowReader<"vInfo">): string {
  return datastoreNameInPath(row.text("path"));
}

/**
 * Matches values that are not tags. Custom attributes appear among the tag columns, but hold notes, dates,
 * addresses or secrets.
 */
const NOT_A_TAG = /=.{41}|[@:\n]|\d[-./]\d+[-./]\d|passw|pwd|secret|token|key\b/i;

/**
 * Returns a VM's tags in the form `category=tag`. RVTools has a column for each tag category, between the
 * annotation column and the datacenter column.
 */
function tagsOf(row: Pick<RowReader<"annotation" | "datacenter">, "between" | "text">): string[] {
  const tags = row
    .between("annotation", "datacenter")
    .filter(([category]) => !isKnownHeading(category))
    .flatMap(([category, cell]) => {
      const own = cell
        .split(RVTOOLS_LIST_SEPARATOR)
        .map((tag) => `${category.replace(/^v\w+?_tags_/, "")}=${tag}`);
      return own.some((tag) => NOT_A_TAG.test(tag)) ? [] : own;
    });
  return VMWARE_APPLIANCE_MARKERS.annotation.test(row.text("annotation") ?? "")
    ? [...tags, VMWARE_APPLIANCE_MARKERS.tag]
    : tags;
}

const KNOWN_HEADINGS = new Set(
  [RVTOOLS_SHEETS.vInfo, RVTOOLS_SHEETS.vCPU, RVTOOLS_SHEETS.vMemory]
    .flatMap(({ columns }) => Object.values(columns).flat())
    .map(normalizeHeading),
);

function isKnownHeading(heading: string): boolean {
  return KNOWN_HEADINGS.has(normalizeHeading(heading));
}

export function datastoreKindOf(datastore: SheetRowReader<"vDatastore">): string {
  const type = datastore.text("type");
  if (/vsan/i.test(type ?? datastore.text("name") ?? "")) return "vsan";
  return datastore.number("hosts") === 1 && !/nfs/i.test(type ?? "") ? "local" : "shared";
}

export function vmNoteItemOf(row: SheetRowReader<"vInfo">): { name: string } {
  return { name: row.text("name") ?? "" };
}

export function mebibytesToBytes(mebibytes: number | undefined): number | undefined {
  return mebibytes ? mebibytes * MIB : undefined;
}

/** Returns true for a VM of vSphere Cluster Services (vCLS). */
export function isVclsVm(row: SheetRowReader<"vInfo">): boolean {
  return /^vCLS\b/.test(row.text("name") ?? "");
}

export function isPoweredOn(row: Pick<RowReader<"power">, "text">): boolean {
  return /on$/i.test(row.text("power") ?? "on");
}

/**
 * Returns why the VM in `row` is left out of the import, or undefined if it is included. Throws a UsageError
 * for an invalid power state.
 */
export function exclusionReasonOf(row: SheetRowReader<"vInfo">): VmExclusionReason | undefined {
  if (row.flag("template")) return "template";
  if (row.flag("placeholder")) return "placeholder";
  const power = row.text("power") ?? "on";
  if (!/^(powered ?)?(on|off)$|^suspended$/i.test(power))
    throw row.errorAt("power", "is not a power state; use poweredOn, poweredOff or suspended");
  if (!isPoweredOn(row)) return "powered off";
  if (isVclsVm(row)) return "vCLS agent";
  return row.number("cpu") && row.number("memory") ? undefined : "without a size";
}

/**
 * Returns the rules that apply to a VM. RVTools lists their kinds and their names in two parallel columns.
 */
export function affinityRulesOfVmRow(
  row: SheetRowReader<"vInfo">,
): { name: string; kind: "apart" | "together" }[] {
  const kinds = row.text("ruleKinds")?.split(RVTOOLS_LIST_SEPARATOR) ?? [];
  const nameCell = row.text("ruleNames");
  const names = (kinds.length > 1 ? nameCell?.split(RVTOOLS_LIST_SEPARATOR) : nameCell && [nameCell]) || [];
  return names.map((name, i) => ({
    name,
    kind: /anti/i.test(kinds[i] ?? kinds[0] ?? "") ? "apart" : "together",
  }));
}

/** Returns true if a VM's rule names cannot be paired with their kinds, as when a name contains a comma. */
export function hasUnpairedRules(row: SheetRowReader<"vInfo">): boolean {
  const kinds = row.text("ruleKinds")?.split(RVTOOLS_LIST_SEPARATOR) ?? [];
  return row.text("ruleNames") !== undefined && kinds.length !== affinityRulesOfVmRow(row).length;
}
