/**
 * The sheets of RVTools that are read, and their columns: as version 4 heads them, as older ones did, and by the names of its
 * database (`-DBColumnNames`), which have the sheet's name before them: vInfoCPUs, or before another word.
 */
import { basename } from "node:path";
import { mapValues } from "../../scenario/paths.ts";
import { asHeading, type Columns, columnOf, type Table } from "../files/table.ts";

const SERVER = ["VI SDK Server"];
const OF_A_VM = { name: ["VM", "VM Name"], id: ["VM ID", "Object ID"], server: SERVER };

function sheet<K extends string>(name: string, columns: Columns<K>, marks: readonly NoInfer<K>[]) {
  const all = mapValues<readonly string[], string[]>(columns, (headings) => [
    ...headings,
    ...headings.map((one) => name + one),
  ]);
  return { name, columns: all as Record<K, string[]>, marks: marks.map((key) => all[key]) };
}

/** A CSV file is the first sheet of which it has the columns that are named last. */
export const SHEETS = {
  vInfo: sheet(
    "vInfo",
    {
      ...OF_A_VM,
      power: ["Powerstate"],
      template: ["Template"],
      placeholder: ["SRM Placeholder"],
      dnsName: ["DNS Name", "vInfoGuestHostName"],
      cpu: ["CPUs"],
      memory: ["Memory", "Memory MiB", "Memory MB"],
      disk: ["In Use MiB", "In Use MB", "In Use"],
      priority: ["HA Restart Priority"],
      ruleKinds: ["Cluster rule(s)", "vInfoClusterRule"],
      ruleNames: ["Cluster rule name(s)", "vInfoClusterRuleName"],
      path: ["Path"],
      datacenter: ["Datacenter"],
      cluster: ["Cluster"],
      host: ["Host"],
      biosUuid: ["SMBIOS UUID"],
      uuid: ["VM UUID", "UUID"],
    },
    ["name", "cpu", "memory"],
  ),
  vCPU: sheet(
    "vCPU",
    { ...OF_A_VM, cpu: ["CPUs"], busy: ["Overall", "vCPUOverallCpuUsage"], reserved: ["Reservation"] },
    ["name", "busy"],
  ),
  vMemory: sheet("vMemory", { ...OF_A_VM, size: ["Size MiB", "Size MB"], reserved: ["Reservation"] }, [
    "name",
    "size",
    "reserved",
  ]),
  vHost: sheet(
    "vHost",
    {
      name: ["Host", "vHostName"],
      id: ["Object ID"],
      datacenter: ["Datacenter"],
      cluster: ["Cluster"],
      faultDomain: ["vSAN Fault Domain Name"],
      clock: ["Speed", "vHostCpuMhz"],
      cores: ["# Cores", "vHostNumCpuCores"],
      sockets: ["# CPU", "vHostNumCpu"],
      coresEach: ["Cores per CPU"],
      usage: ["CPU usage %", "vHostOverallCpuUsage"],
      memory: ["# Memory", "vHostMemorySize"],
      vcpus: ["# vCPUs", "vHostvCPUs"],
      server: SERVER,
    },
    ["name", "cores"],
  ),
  vCluster: sheet(
    "vCluster",
    {
      name: ["Name", "Cluster"],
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
    { name: ["Name"], type: ["Type"], hosts: ["# Hosts", "vDatastoreNumberofHosts"], server: SERVER },
    ["name", "type", "hosts"],
  ),
  vNIC: sheet(
    "vNIC",
    { host: ["Host", "vNicHostName"], device: ["Network Device", "vNicDevice"], speed: ["Speed"] },
    ["host", "device", "speed"],
  ),
};

export type Sheet<K extends string = string> = ReturnType<typeof sheet<K>>;

const ALL: readonly Sheet[] = Object.values(SHEETS);

/** Version 3 calls them tabvInfo, and all call their files RVTools_tabvInfo.csv. */
function sheetCalled(name: string): Sheet | undefined {
  return ALL.find((one) => asHeading(name).replace(/^(.*tab)?(.*?)(csv)?$/, "$2") === asHeading(one.name));
}

/** Of the sheets of a workbook; undefined if it is none of RVTools. */
export function neededSheets(names: readonly string[]): string[] | undefined {
  const needed = names.filter(sheetCalled);
  return needed.length === 0 ? undefined : needed;
}

type Head = Pick<Table, "file" | "sheet" | "header">;

/** Which sheet a table is. A file that lacks columns to be known by is known by its name, so that it can be said which. */
export function sheetOf({ file, sheet, header }: Head): Sheet | undefined {
  const byColumns = ALL.find(({ marks }) => marks.every((headings) => columnOf(header, headings) >= 0));
  return (
    sheetCalled(sheet ?? "") ??
    byColumns ??
    (/tabv/i.test(basename(file)) ? sheetCalled(basename(file)) : undefined)
  );
}

/** One of the twenty other files of an export. */
export function isOtherSheet({ file, header }: Head): boolean {
  const isMarked = header.some((heading) => /(visdkserver|powerstate)$/.test(asHeading(heading)));
  return isMarked || /^RVTools_tab/i.test(basename(file));
}
