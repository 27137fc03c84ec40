/** Reads an RVTools export, either as a workbook or as one CSV file per sheet. */
import { dirname } from "node:path";
import { grouped } from "../../text/format/grouped.ts";
import { hostFinder } from "../../text/host-names.ts";
import { UsageError } from "../../usage-error.ts";
import { forDisplay, type InputTable, type RowReader, rowReadersOf } from "../files/table.ts";
import {
  addCluster,
  addNote,
  addVm,
  type ExclusionReason,
  findOrAddHost,
  type Inventory,
  type InventoryCluster,
  type InventoryHost,
  MIB,
  type Note,
  type Vm,
} from "../inventory.ts";
import type { Format } from "./format.ts";
import { isOtherSheet, SHEETS, type Sheet, sheetOf } from "./rvtools-sheets.ts";
import { clusterSettings, restartSettings } from "./vsphere.ts";

export const rvtools: Format = {
  title: "RVTools",
  knowsTable: (table) => sheetOf(table) !== undefined || isOtherSheet(table),
  read({ tables }, inventory) {
    const exports = grouped(tables, ({ file, sheet }) => (sheet === undefined ? dirname(file) : file));
    const fileOf = new Map<string, string>();
    for (const [, exportTables] of exports) {
      const before = inventory.clusters.length;
      new RvtoolsExport(exportTables, inventory).read();
      const [{ file }] = exportTables;
      for (const { name, hosts } of inventory.clusters.slice(before))
        for (const host of hosts) {
          const other = fileOf.get(`${name}/${host.name}`) ?? file;
          if (other !== file)
            throw new UsageError(
              `${other} and ${file} both list the host ${forDisplay(host.name)}; import only the newer export`,
            );
          fileOf.set(`${name}/${host.name}`, file);
        }
    }
  },
};

type SheetRecord<S extends keyof typeof SHEETS> =
  (typeof SHEETS)[S] extends Sheet<infer K> ? RowReader<K> : never;

/**
 * The columns that identify a cluster. A cluster name can recur in several datacenters, and a datacenter name
 * in several vCenters.
 */
const CLUSTER_KEY = ["cluster", "datacenter", "server"] as const;

interface ListedHost {
  readonly host: InventoryHost;
  readonly row: SheetRecord<"vHost">;
  cluster?: InventoryCluster;
}

/** Reads one RVTools export, which is a workbook or the CSV files in one folder, into the inventory. */
class RvtoolsExport {
  readonly #tables: readonly InputTable[];
  readonly #inventory: Inventory;
  /**
   * Maps each cluster of this export to what identifies it: its cluster, datacenter and server names, each
   * undefined if unknown.
   */
  readonly #clusters = new Map<InventoryCluster, (string | undefined)[]>();
  readonly #hosts: ListedHost[];
  readonly #named: Map<string, ListedHost[]>;
  readonly #spellings: (name: string) => readonly string[];

  constructor(tables: readonly InputTable[], inventory: Inventory) {
    this.#tables = tables;
    this.#inventory = inventory;
    const rows = this.#rows(SHEETS.vHost, "name").filter((row) => row.text("name") !== undefined);
    const byIdentity = grouped(rows, (row) => keyOf(row, "name", "id", ...CLUSTER_KEY).toLowerCase());
    this.#hosts = byIdentity.map(([, [row]]) => ({ host: hostOf(row), row }));
    this.#named = new Map(grouped(this.#hosts, ({ host }) => host.name));
    this.#spellings = hostFinder(this.#named.keys());
  }

  read(): void {
    if (!this.#tables.some((table) => sheetOf(table) === SHEETS.vInfo))
      throw new UsageError(
        `${this.#tables[0].file}: the RVTools export has no vInfo sheet with the columns VM, CPUs and Memory; export all sheets`,
      );
    const namedRows = this.#rows(SHEETS.vInfo, "name", "cpu", "memory").filter(
      (row) => row.text("name") !== undefined,
    );
    const rowsByVm = grouped(namedRows, (row) =>
      keyOf(row, "name", "id", "server", row.text("uuid") ? "uuid" : "host"),
    ).map(([, rows]) => rows);
    const duplicates = rowsByVm.flatMap((rows) => rows.slice(1).map(nameOf));
    addNote(
      this.#inventory,
      "check",
      [duplicates, "duplicate row"],
      (rows) => `Ignored ${rows} in the vInfo sheet.`,
    );
    const rows = rowsByVm.map(([row]) => row);
    this.#addHosts(rows);
    this.#addVms(rows);
    this.#addSettings();
    this.#noteGaps(rows);
    for (const row of this.#rows(SHEETS.vNIC)) {
      const { host } = this.#findHost(row.text("host")) ?? {};
      if (host !== undefined)
        host.network = Math.max(host.network ?? 0, (row.number("speed") ?? 0) / 1000) || undefined;
    }
  }

  #noteGaps(rows: readonly SheetRecord<"vInfo">[]): void {
    const running = rows.filter((row) => exclusionOf(row) === undefined);
    const note = (lacks: (row: SheetRecord<"vInfo">) => boolean, text: Note["text"]) =>
      addNote(this.#inventory, "check", [running.filter(lacks).map(nameOf), "VM"], text);
    note(
      (row) => !row.text("power"),
      (vms) => `The vInfo sheet has no Powerstate for ${vms}, so poweredOn is assumed.`,
    );
    note(
      (row) => row.text("ruleKinds") !== undefined && !row.text("ruleNames"),
      (vms) => `Ignored the cluster rules of ${vms} because the vInfo sheet has no rule names.`,
    );
    if (running.length === 0)
      this.#inventory.notes.push({ kind: "check", text: () => "The vInfo sheet lists no running VMs." });
  }

  #addSettings(): void {
    const withoutHaSetting = new Set([...this.#clusters.keys()].filter(({ hosts }) => hosts.length > 1));
    for (const row of this.#rows(SHEETS.vCluster))
      for (const cluster of this.#clustersLike([row.text("name"), undefined, row.text("server")])) {
        cluster.settings = settingsOf(row);
        if (row.flag("ha") !== undefined) withoutHaSetting.delete(cluster);
      }
    addNote(
      this.#inventory,
      "assumed",
      [[...withoutHaSetting], "cluster"],
      (subject) =>
        `The vCluster sheet has no HA setting for ${subject}. HA and DRS are enabled unless govc output overrides this.`,
    );
    if ([...this.#clusters.keys()].some(({ rules }) => rules.length > 0))
      this.#inventory.notes.push({
        kind: "assumed",
        text: () =>
          "RVTools does not record whether a rule is mandatory. Rules are soft unless govc output overrides this.",
      });
  }

  #rows<K extends string>(sheet: Sheet<K>, ...needed: NoInfer<K>[]): RowReader<K>[] {
    const sheetTables = this.#tables.filter((table) => sheetOf(table) === sheet && table.header.length > 0);
    return sheetTables.flatMap((table) => rowReadersOf(table, sheet.columns, needed));
  }

  /**
   * Adds the hosts of the vHost sheet to their clusters. A host whose row names no cluster joins the cluster
   * of its VMs, or else becomes a standalone cluster.
   */
  #addHosts(vms: readonly SheetRecord<"vInfo">[]): void {
    const inClusters = vms.filter((row) => row.text("cluster") !== undefined);
    const vmOn = new Map(inClusters.map((row) => [this.#findHost(row.text("host")), row]));
    for (const listed of this.#hosts) {
      const row = listed.row.text("cluster") === undefined ? vmOn.get(listed) : listed.row;
      const identity =
        row === undefined ? [`standalone-${listed.host.name}`] : CLUSTER_KEY.map((key) => row.text(key));
      listed.cluster = this.#clustersLike(identity)[0] ?? this.#addCluster(identity);
      listed.cluster.hosts.push(listed.host);
    }
  }

  #addVms(rows: readonly SheetRecord<"vInfo">[]): void {
    const details = new VmDetails(
      this.#rows(SHEETS.vCPU),
      this.#rows(SHEETS.vMemory),
      this.#rows(SHEETS.vDatastore),
    );
    const withHosts = new Set(this.#clusters.keys());
    const withUnknownHost: Vm[] = [];
    const members: { cluster: InventoryCluster; name: string; kind: "apart" | "together"; vm: Vm }[] = [];
    for (const row of rows) {
      const why = exclusionOf(row);
      const name = row.text("host");
      const listed = this.#findHost(name, row.text("server"));
      const cluster = listed?.cluster ?? (why === undefined ? this.#clusterOf(row) : undefined);
      const isUnlisted = cluster !== undefined && name !== undefined && !withHosts.has(cluster);
      const host = isUnlisted ? findOrAddHost(cluster, name) : listed?.host;
      const clock = (listed ?? this.#hosts.find((candidate) => candidate.cluster === cluster))?.row.number(
        "clock",
      );
      const vm = details.vmOf(row, host, clock);
      addVm(this.#inventory, cluster, vm, why);
      if (cluster === undefined || why !== undefined) continue;
      if (host === undefined && name !== undefined) withUnknownHost.push(vm);
      members.push(...rulesOf(row).map((rule) => ({ cluster, vm, ...rule })));
    }
    addNote(
      this.#inventory,
      "check",
      [withUnknownHost, "VM"],
      (vms) =>
        `The hosts of ${vms} are missing from the vHost sheet, possibly because only some sheets were anonymized. VMs were matched to hosts by cluster.`,
    );
    for (const [cluster, clusterMembers] of grouped(members, (member) => member.cluster))
      cluster.rules = grouped(clusterMembers, ({ name }) => name).map(([name, ruleMembers]) => ({
        name,
        kind: ruleMembers.every(({ kind }) => kind === "apart") ? "apart" : "together",
        must: false,
        vms: ruleMembers.map(({ vm }) => vm),
      }));
  }

  /**
   * Finds or adds the cluster of a VM whose host is not in the vHost sheet. A unique cluster name is enough
   * to match, because a partly anonymized export can also have mismatched datacenter names.
   */
  #clusterOf(row: SheetRecord<"vInfo">): InventoryCluster | undefined {
    const identity = CLUSTER_KEY.map((key) => row.text(key));
    if (identity[0] === undefined) {
      if (row.text("host") === undefined) return undefined;
      identity[0] = `standalone-${row.text("host")}`;
    }
    const named = this.#clustersLike([identity[0]]).filter((candidate) =>
      this.#hosts.some(({ cluster }) => cluster === candidate),
    );
    return this.#clustersLike(identity)[0] ?? (named.length === 1 ? named[0] : this.#addCluster(identity));
  }

  #clustersLike(identity: readonly (string | undefined)[]): InventoryCluster[] {
    const agree = (a?: string, b?: string) => !a || !b || a.toLowerCase() === b.toLowerCase();
    if (!identity[0]) return [];
    return [...this.#clusters].flatMap(([cluster, known]) =>
      identity.every((value, i) => agree(value, known[i])) ? [cluster] : [],
    );
  }

  #addCluster(identity: (string | undefined)[]): InventoryCluster {
    const sizesIn = { hosts: 'the columns "# Cores" and "# Memory" to the vHost sheet' };
    const cluster = addCluster(this.#inventory, { name: identity[0] ?? "", platform: "vsphere", sizesIn });
    this.#clusters.set(cluster, identity);
    return cluster;
  }

  #findHost(name: string | undefined, server?: string): ListedHost | undefined {
    const candidates = this.#spellings(name ?? "").flatMap((spelling) => this.#named.get(spelling) ?? []);
    const matches =
      candidates.length > 1 ? candidates.filter(({ row }) => row.text("server") === server) : candidates;
    return matches.length === 1 ? matches[0] : undefined;
  }
}

/** Combines a VM's vInfo row with its data from the vCPU, vMemory and vDatastore sheets. */
class VmDetails {
  readonly #cpu: (row: SheetRecord<"vInfo">) => SheetRecord<"vCPU"> | undefined;
  readonly #memory: (row: SheetRecord<"vInfo">) => SheetRecord<"vMemory"> | undefined;
  readonly #datastores: Map<string, SheetRecord<"vDatastore">[]>;

  constructor(
    cpu: SheetRecord<"vCPU">[],
    memory: SheetRecord<"vMemory">[],
    datastores: SheetRecord<"vDatastore">[],
  ) {
    this.#cpu = rowFinder(cpu);
    this.#memory = rowFinder(memory);
    this.#datastores = new Map(grouped(datastores, (row) => row.text("name") ?? ""));
  }

  /**
   * Returns the VM in `row`. `clock` is its host's clock speed in MHz, which converts the VM's CPU usage and
   * reservation from MHz to cores.
   */
  vmOf(row: SheetRecord<"vInfo">, host: InventoryHost | undefined, clock: number | undefined): Vm {
    const name = row.text("name") ?? "";
    const cores = (key: "busy" | "reserved") => {
      const mhz = this.#cpu(row)?.number(key);
      return mhz !== undefined && clock ? mhz / clock : undefined;
    };
    const server = row.text("server");
    return {
      name,
      ids: [row.text("id"), row.text("biosUuid"), row.text("uuid")].filter((id) => id !== undefined),
      host,
      cpu: row.number("cpu"),
      memory: inBytes(row.number("memory")),
      busy: cores("busy"),
      reserved: { cpu: cores("reserved") ?? 0, memory: inBytes(this.#memory(row)?.number("reserved")) ?? 0 },
      disk: inBytes(row.number("disk")),
      settings: { ...restartSettings(row.text("priority")), storage: this.#storageOf(row) },
      isVcenter: server !== undefined && hostFinder([name, row.text("dnsName") ?? name])(server).length > 0,
    };
  }

  /**
   * Infers a VM's kind of storage from the datastore in its configuration path, `[datastore]
   * folder/name.vmx`.
   */
  #storageOf(row: SheetRecord<"vInfo">): string | undefined {
    const [, name = ""] = /^\[([^\]]*)\]/.exec(row.text("path") ?? "") ?? [];
    const candidates = this.#datastores.get(name) ?? [];
    const datastore =
      candidates.find((candidate) => candidate.text("server") === row.text("server")) ?? candidates[0];
    if (/vsan/i.test(datastore?.text("type") ?? name)) return "vsan";
    if (datastore === undefined) return undefined;
    return datastore.number("hosts") === 1 && !/nfs/i.test(datastore.text("type") ?? "") ? "local" : "shared";
  }
}

/**
 * Returns a function that finds a VM's row among `rows` by name. VMs with the same name are distinguished by
 * ID and vCenter, where `rows` has those values.
 */
function rowFinder<R extends Pick<RowReader<"name" | "id" | "server">, "text">>(rows: readonly R[]) {
  const named = new Map(grouped(rows, (row) => row.text("name")));
  return (vm: SheetRecord<"vInfo">) =>
    named
      .get(vm.text("name"))
      ?.find((row) =>
        (["id", "server"] as const).every((key) => [undefined, vm.text(key)].includes(row.text(key))),
      );
}

function nameOf(row: SheetRecord<"vInfo">): { name: string } {
  return { name: row.text("name") ?? "" };
}

function keyOf<K extends string>(row: RowReader<K>, ...keys: NoInfer<K>[]): string {
  return JSON.stringify(keys.map((key) => row.text(key)));
}

function inBytes(mebibytes: number | undefined): number | undefined {
  return mebibytes ? mebibytes * MIB : undefined;
}

function hostOf(row: SheetRecord<"vHost">): InventoryHost {
  const cores =
    row.number("cores") || (row.number("sockets") ?? 0) * (row.number("coresEach") ?? 0) || undefined;
  const usage = row.number("usage");
  return {
    name: row.text("name") ?? "",
    id: row.text("id"),
    cores,
    memory: inBytes(row.number("memory")),
    busy: cores && usage !== undefined ? (cores * usage) / 100 : undefined,
    vcpus: row.number("vcpus"),
    faultDomain: row.text("faultDomain"),
    place: { rack: row.text("faultDomain") },
  };
}

function exclusionOf(row: SheetRecord<"vInfo">): ExclusionReason | undefined {
  if (row.flag("template")) return "template";
  if (row.flag("placeholder")) return "placeholder";
  const power = row.text("power") ?? "on";
  if (!/^(powered ?)?(on|off)$|^suspended$/i.test(power))
    throw row.errorAt("power", "is not a power state; use poweredOn, poweredOff or suspended");
  if (!/on$/i.test(power)) return "powered off";
  if (/^vCLS\b/.test(row.text("name") ?? "")) return "vCLS agent";
  return row.number("cpu") && row.number("memory") ? undefined : "without a size";
}

/**
 * Returns the rules that apply to a VM. RVTools lists their kinds and their names in two parallel columns.
 */
function rulesOf(row: SheetRecord<"vInfo">): { name: string; kind: "apart" | "together" }[] {
  const kinds = row.text("ruleKinds")?.split(/\s*[,;\n]\s*/) ?? [];
  const nameCell = row.text("ruleNames");
  const names = (kinds.length > 1 ? nameCell?.split(/\s*[,;\n]\s*/) : nameCell && [nameCell]) || [];
  return names.map((name, i) => ({
    name,
    kind: /anti/i.test(kinds[i] ?? kinds[0] ?? "") ? "apart" : "together",
  }));
}

function settingsOf(row: SheetRecord<"vCluster">): InventoryCluster["settings"] {
  return clusterSettings({
    ha: row.flag("ha"),
    hostMonitoring: row.text("hostMonitoring"),
    isolation: row.text("isolation"),
    vmMonitoring: row.text("vmMonitoring"),
    admission: row.flag("admission"),
    spare: row.number("failoverLevel"),
    drs: row.flag("drs"),
    behavior: row.text("behavior"),
    rate: row.number("rate"),
  });
}
