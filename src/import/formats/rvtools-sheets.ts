/**
 * Defines the RVTools sheets and columns that the import reads. A column can have its heading from RVTools 4,
 * from an older version, or from the RVTools option `-DBColumnNames`. That option usually prefixes the sheet
 * name, so "CPUs" becomes "vInfoCPUs". Irregular headings, such as "vInfoGuestHostName" for "DNS Name", are
 * listed explicitly.
 */

import { basename } from "node:path";
import { mapValues } from "../../scenario/paths.ts";
import {
  type ColumnHeadings,
  findColumnIndex,
  type InputTable,
  normalizeHeading,
  type RowReader,
} from "../files/table.ts";
import type { SheetChoice } from "../files/workbook.ts";

const SERVER = ["VI SDK Server"];
const SCOPE = { server: SERVER, datacenter: ["Datacenter"], cluster: ["Cluster"] };
const VM_IDENTITY = {
  name: ["VM", "VM Name"],
  id: ["VM ID", "Object ID"],
  power: ["Powerstate"],
  host: ["Host"],
  ...SCOPE,
};
/** The columns that identify a VM, which all sheets with per-VM rows share. */
export type VmColumn = keyof typeof VM_IDENTITY;
const VM_COLUMNS = { ...VM_IDENTITY, annotation: ["Annotation", "Notes"] };
const ALLOCATION = { reserved: ["Reservation"], limit: ["Limit"], shares: ["Level", "SharesLevel"] };

function sheet<K extends string>(name: string, columns: ColumnHeadings<K>, marks: readonly NoInfer<K>[]) {
  const accepted = mapValues<readonly string[], string[]>(columns, (headings) => [
    ...headings,
    ...headings.map((heading) => name + heading),
  ]);
  return {
    name,
    columns: accepted as Record<K, string[]>,
    marks: marks.map((key) => accepted[key]),
    isDetail: false,
  };
}

/**
 * Declares a sheet of devices or networks, of which only `columns` are read. The other columns hold sizes,
 * addresses, policies or repeated VM attributes. None of them decides where a VM can run, so they are neither
 * parsed nor reported.
 */
function detailSheet<K extends string>(
  name: string,
  columns: ColumnHeadings<K>,
  marks: readonly NoInfer<K>[],
) {
  return { ...sheet(name, columns, marks), isDetail: true };
}

const DEVICE_COLUMNS = { ...VM_IDENTITY, connected: ["Connected"], backing: ["Device Type", "Summary"] };
const DRIVE_COLUMNS = { ...DEVICE_COLUMNS, startsConnected: ["Starts Connected", "vCDStartup"] };

/**
 * The RVTools sheets that the import reads. The last argument of each `sheet` call lists the columns that
 * identify the sheet. A CSV file is treated as the first sheet whose identifying columns are all present.
 */
export const RVTOOLS_SHEETS = {
  vInfo: sheet(
    "vInfo",
    {
      ...VM_COLUMNS,
      template: ["Template"],
      placeholder: ["SRM Placeholder"],
      dnsName: ["DNS Name", "vInfoGuestHostName"],
      address: ["Primary IP Address"],
      cpu: ["CPUs"],
      memory: ["Memory", "Memory MiB", "Memory MB"],
      disk: ["In Use MiB", "In Use MB", "In Use"],
      provisioned: ["Provisioned MiB", "Provisioned MB", "Provisioned"],
      capacity: ["Total disk capacity MiB", "Total disk capacity MB", "Total disk capacity"],
      system: ["OS according to the VMware Tools", "vInfoOSTools"],
      priority: ["HA Restart Priority"],
      isProtected: ["DAS protection"],
      isFailingOver: ["Vm Failover In Progress"],
      entersSetup: ["Boot BIOS setup"],
      ruleKinds: ["Cluster rule(s)", "vInfoClusterRule"],
      ruleNames: ["Cluster rule name(s)", "vInfoClusterRuleName"],
      path: ["Path"],
      folder: ["Folder"],
      connection: ["Connection state"],
      faultTolerance: ["FT State"],
      latency: ["Latency Sensitivity"],
      passthrough: ["Fixed Passthru HotPlug"],
      pool: ["Resource pool"],
      isolation: ["HA Isolation Response"],
      vmMonitoring: ["HA VM Monitoring"],
      biosUuid: ["SMBIOS UUID"],
      uuid: ["VM UUID", "UUID"],
      evcMode: ["min Required EVC Mode Key"],
      hardwareVersion: ["HW version", "vInfoVersion"],
      diskCount: ["Disks", "vInfoNumVirtualDisks"],
      adapterCount: ["NICs"],
    },
    ["name", "cpu", "memory"],
  ),
  vCPU: sheet(
    "vCPU",
    { ...VM_COLUMNS, cpu: ["CPUs"], busy: ["Overall", "vCPUOverallCpuUsage"], ...ALLOCATION },
    ["name", "busy"],
  ),
  vMemory: sheet(
    "vMemory",
    {
      ...VM_COLUMNS,
      size: ["Size MiB", "Size MB"],
      consumed: ["Consumed", "vMemoryHostMemoryUsage"],
      swapped: ["Swapped"],
      isLocked: ["Memory Reservation Locked To Max"],
      ...ALLOCATION,
    },
    ["name", "size", "reserved"],
  ),
  vHost: sheet(
    "vHost",
    {
      name: ["Host", "vHostName"],
      id: ["Object ID"],
      model: ["Model"],
      version: ["ESX Version", "vHostFullName"],
      maintenance: ["in Maintenance Mode"],
      quarantine: ["in Quarantine Mode"],
      faultDomain: ["vSAN Fault Domain Name"],
      clock: ["Speed", "vHostCpuMhz"],
      cores: ["# Cores", "vHostNumCpuCores"],
      sockets: ["# CPU", "vHostNumCpu"],
      hyperthreading: ["HT Active", "vHostHyperThreadActive"],
      coresEach: ["Cores per CPU"],
      usage: ["CPU usage %", "vHostOverallCpuUsage"],
      memory: ["# Memory", "vHostMemorySize"],
      vcpus: ["# vCPUs", "vHostvCPUs"],
      vmCount: ["# VMs"],
      memoryUsage: ["Memory usage %", "vHostOverallMemoryUsage"],
      cpuModel: ["CPU Model"],
      currentEvc: ["Current EVC", "vHostCurrentEVCModeKey"],
      maxEvc: ["Max EVC", "vHostMaxEVCModeKey"],
      vmotion: ["VMotion support", "vHostVmotionSupported"],
      ...SCOPE,
    },
    ["name", "cores"],
  ),
  vCluster: sheet(
    "vCluster",
    {
      name: ["Name", "Cluster"],
      datacenter: SCOPE.datacenter,
      hosts: ["NumHosts"],
      effectiveHosts: ["numEffectiveHosts"],
      cores: ["NumCpuCores"],
      priority: ["Restart Priority"],
      dpm: ["DPM enabled"],
      ha: ["HA enabled", "vClusterEnabled"],
      failoverLevel: ["Failover Level"],
      admission: ["AdmissionControlEnabled"],
      hostMonitoring: ["Host monitoring"],
      isolation: ["Isolation Response"],
      vmMonitoring: ["VM Monitoring"],
      drs: ["DRS enabled"],
      behavior: ["DRS default VM behavior"],
      rate: ["DRS vmotion rate"],
      server: SERVER,
    },
    ["name", "ha", "drs"],
  ),
  vDatastore: sheet(
    "vDatastore",
    {
      name: ["Name"],
      type: ["Type"],
      hosts: ["# Hosts", "vDatastoreNumberofHosts"],
      hostNames: ["Hosts"],
      address: ["Address"],
      accessible: ["Accessible"],
      capacity: ["Capacity MiB", "Capacity MB", "Capacity"],
      used: ["In Use MiB", "In Use MB", "In Use"],
      server: SERVER,
    },
    ["name", "type", "hosts"],
  ),
  vNIC: sheet(
    "vNIC",
    {
      host: ["Host", "vNicHostName"],
      device: ["Network Device", "vNicDevice"],
      speed: ["Speed"],
      switch: ["Switch"],
      ...SCOPE,
    },
    ["host", "device", "speed"],
  ),
  vDisk: detailSheet(
    "vDisk",
    {
      ...VM_IDENTITY,
      disk: ["Disk"],
      path: ["Path"],
      raw: ["Raw"],
      sharedBus: ["Shared Bus", "vDiskControllerSharedBus"],
    },
    ["name", "disk", "path"],
  ),
  vUSB: detailSheet("vUSB", { ...DEVICE_COLUMNS, family: ["Family"] }, ["name", "backing", "family"]),
  vCD: detailSheet("vCD", DRIVE_COLUMNS, ["name", "backing", "startsConnected"]),
  vFloppy: detailSheet("vFloppy", DRIVE_COLUMNS, ["name", "backing", "startsConnected"]),
  vNetwork: detailSheet(
    "vNetwork",
    {
      ...VM_IDENTITY,
      network: ["Network", "vNetworkName"],
      switch: ["Switch"],
      connected: ["Connected"],
      addresses: ["IPv4 Address", "IP Address"],
    },
    ["name", "network", "connected"],
  ),
  vPort: detailSheet(
    "vPort",
    { host: ["Host"], name: ["Port Group", "vPortName"], switch: ["Switch"], vlan: ["VLAN"], ...SCOPE },
    ["host", "name", "switch"],
  ),
  dvSwitch: detailSheet(
    "dvSwitch",
    { name: ["Switch", "dvSwitchName"], hostNames: ["Host members"], server: SERVER },
    ["name", "hostNames"],
  ),
  dvPort: detailSheet(
    "dvPort",
    { name: ["Port", "dvPortName"], switch: ["Switch"], ports: ["# Ports", "dvPortNumPorts"] },
    ["name", "switch", "ports"],
  ),
};

export type RvtoolsSheet<K extends string = string> = ReturnType<typeof sheet<K>>;

export type SheetRowReader<S extends keyof typeof RVTOOLS_SHEETS> =
  (typeof RVTOOLS_SHEETS)[S] extends RvtoolsSheet<infer K> ? RowReader<K> : never;

/** A row that names a host. */
export type HostReference = Pick<RowReader<"host" | keyof typeof SCOPE>, "text">;

const ALL: readonly RvtoolsSheet[] = Object.values(RVTOOLS_SHEETS);

/**
 * Returns the sheet that a sheet name or file name denotes. RVTools 3 uses sheet names such as tabvInfo, and
 * all versions use file names such as RVTools_tabvInfo.csv.
 */
function sheetCalled(name: string): RvtoolsSheet | undefined {
  return ALL.find(
    (known) => normalizeHeading(name).replace(/^(.*tab)?(.*?)(csv)?$/, "$2") === normalizeHeading(known.name),
  );
}

/** Returns the sheets of a workbook that the import reads, or undefined if it is not an RVTools workbook. */
export function neededRvtoolsSheets(names: readonly string[]): SheetChoice[] | undefined {
  const needed = names.flatMap((name): SheetChoice | [] => {
    const known = sheetCalled(name);
    if (known === undefined) return [];
    return known.isDetail ? { name, onlyColumns: Object.values(known.columns).flat() } : { name };
  });
  return needed.length === 0 ? undefined : needed;
}

type Head = Pick<InputTable, "file" | "sheet" | "header">;

/**
 * Returns the RVTools sheet that a table represents. A CSV file that lacks the identifying columns is
 * recognized by its file name, so that an error can name the missing columns.
 */
export function sheetOf({ file, sheet, header }: Head): RvtoolsSheet | undefined {
  const byColumns = ALL.find(({ marks }) =>
    marks.every((headings) => findColumnIndex(header, headings) >= 0),
  );
  const byName = sheetCalled(basename(file));
  // The sheets for CD, floppy and USB devices have nearly the same columns, so they are identified by file
  // name.
  if (sheet === undefined && byName?.isDetail) return byName;
  return sheetCalled(sheet ?? "") ?? byColumns ?? (/tabv/i.test(basename(file)) ? byName : undefined);
}

/**
 * Returns true if a table looks like one of the dozen other sheets of an RVTools export, which are
 * ignored.
 */
export function isIgnoredRvtoolsSheet({ file, header }: Head): boolean {
  const isMarked = header.some((heading) => /(visdkserver|powerstate)$/.test(normalizeHeading(heading)));
  return isMarked || /^RVTools_tab/i.test(basename(file));
}

/**
 * Returns true if a cell is not empty and has a value other than false, 0 or a placeholder such as "n/a". An
 * unexpected value counts as set, and is not an error.
 */
export function isCellSet(text: string | undefined): boolean {
  return !isEmptyOrOneOf(text, "false", "no", "0", "falsch", "faux", "falso", "onwaar", "-", "n/a");
}

/** Returns true if a cell is empty or has one of the lowercase `values`. */
export function isEmptyOrOneOf(text: string | undefined, ...values: string[]): boolean {
  return text === undefined || values.includes(text.toLowerCase().replaceAll(" ", ""));
}

/**
 * Returns whether `row` is a totals row that a user added: its name contains a word such as "total", and its
 * cells in the columns `marks` are empty.
 */
export function isTotalsRow<K extends string>(
  row: Pick<RowReader<K | "name">, "text">,
  ...marks: K[]
): boolean {
  const isBare = marks.every((key) => row.text(key) === undefined);
  return isBare && /\b((sub)?totals?|sum|summe|gesamt|ergebnis)\b/i.test(row.text("name") ?? "");
}
