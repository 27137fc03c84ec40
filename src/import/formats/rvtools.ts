/** RVTools: a workbook, or the CSV files of its sheets. */
import { dirname } from "node:path";
import { grouped } from "../../text/format/grouped.ts";
import { hostFinder } from "../../text/host-names.ts";
import { UsageError } from "../../usage-error.ts";
import { asShown, type Fields, fieldsOf, type Table } from "../files/table.ts";
import {
  type Absence,
  addCluster,
  addVm,
  type Cluster,
  type Host,
  hostCalled,
  type Inventory,
  MIB,
  type Note,
  noteOn,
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
    for (const [, own] of exports) {
      const before = inventory.clusters.length;
      new Export(own, inventory).read();
      const [{ file }] = own;
      for (const { name, hosts } of inventory.clusters.slice(before))
        for (const host of hosts) {
          const other = fileOf.get(`${name}/${host.name}`) ?? file;
          if (other !== file)
            throw new UsageError(
              `${other} and ${file} both list the host ${asShown(host.name)}; import only the newer export`,
            );
          fileOf.set(`${name}/${host.name}`, file);
        }
    }
  },
};

type RowOf<S extends keyof typeof SHEETS> = (typeof SHEETS)[S] extends Sheet<infer K> ? Fields<K> : never;

/** What tells a cluster: its name may be in several datacenters, and theirs in several vCenters. */
const OF_A_CLUSTER = ["cluster", "datacenter", "server"] as const;

interface Listed {
  readonly host: Host;
  readonly row: RowOf<"vHost">;
  cluster?: Cluster;
}

/** One workbook, or the CSV files of one folder. */
class Export {
  readonly #tables: readonly Table[];
  readonly #inventory: Inventory;
  /** With what `OF_A_CLUSTER` says of each, as far as that is known. */
  readonly #clusters = new Map<Cluster, (string | undefined)[]>();
  readonly #hosts: Listed[];
  readonly #named: Map<string, Listed[]>;
  readonly #spellings: (name: string) => readonly string[];

  constructor(tables: readonly Table[], inventory: Inventory) {
    this.#tables = tables;
    this.#inventory = inventory;
    const rows = this.#rows(SHEETS.vHost, "name").filter((row) => row.text("name") !== undefined);
    const once = grouped(rows, (row) => keyOf(row, "name", "id", ...OF_A_CLUSTER).toLowerCase());
    this.#hosts = once.map(([, [row]]) => ({ host: hostOf(row), row }));
    this.#named = new Map(grouped(this.#hosts, ({ host }) => host.name));
    this.#spellings = hostFinder(this.#named.keys());
  }

  read(): void {
    if (!this.#tables.some((table) => sheetOf(table) === SHEETS.vInfo))
      throw new UsageError(
        `${this.#tables[0].file}: the RVTools export has no vInfo sheet with the columns VM, CPUs and Memory; export all sheets`,
      );
    const all = this.#rows(SHEETS.vInfo, "name", "cpu", "memory").filter(
      (row) => row.text("name") !== undefined,
    );
    const alike = grouped(all, (row) =>
      keyOf(row, "name", "id", "server", row.text("uuid") ? "uuid" : "host"),
    ).map(([, rows]) => rows);
    const twice = alike.flatMap((rows) => rows.slice(1).map(nameOf));
    noteOn(
      this.#inventory,
      "check",
      [twice, "duplicate row"],
      (rows) => `Ignored ${rows} in the vInfo sheet.`,
    );
    const rows = alike.map(([row]) => row);
    this.#addHosts(rows);
    this.#addVms(rows);
    this.#addSettings();
    this.#noteGaps(rows);
    for (const row of this.#rows(SHEETS.vNIC)) {
      const { host } = this.#listed(row.text("host")) ?? {};
      if (host !== undefined)
        host.network = Math.max(host.network ?? 0, (row.number("speed") ?? 0) / 1000) || undefined;
    }
  }

  #noteGaps(rows: readonly RowOf<"vInfo">[]): void {
    const running = rows.filter((row) => absenceOf(row) === undefined);
    const note = (lacks: (row: RowOf<"vInfo">) => boolean, text: Note["text"]) =>
      noteOn(this.#inventory, "check", [running.filter(lacks).map(nameOf), "VM"], text);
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
    const unsaid = new Set([...this.#clusters.keys()].filter(({ hosts }) => hosts.length > 1));
    for (const row of this.#rows(SHEETS.vCluster))
      for (const cluster of this.#clustersLike([row.text("name"), undefined, row.text("server")])) {
        cluster.settings = settingsOf(row);
        if (row.flag("ha") !== undefined) unsaid.delete(cluster);
      }
    noteOn(
      this.#inventory,
      "assumed",
      [[...unsaid], "cluster"],
      (some) =>
        `The vCluster sheet has no HA setting for ${some}. HA and DRS are enabled unless govc output overrides this.`,
    );
    if ([...this.#clusters.keys()].some(({ rules }) => rules.length > 0))
      this.#inventory.notes.push({
        kind: "assumed",
        text: () =>
          "RVTools does not record whether a rule is mandatory. Rules are soft unless govc output overrides this.",
      });
  }

  #rows<K extends string>(sheet: Sheet<K>, ...needed: NoInfer<K>[]): Fields<K>[] {
    const own = this.#tables.filter((table) => sheetOf(table) === sheet && table.header.length > 0);
    return own.flatMap((table) => fieldsOf(table, sheet.columns, needed));
  }

  /** A host that names no cluster is in that of its VMs, or stands alone. */
  #addHosts(vms: readonly RowOf<"vInfo">[]): void {
    const inClusters = vms.filter((row) => row.text("cluster") !== undefined);
    const vmOn = new Map(inClusters.map((row) => [this.#listed(row.text("host")), row]));
    for (const listed of this.#hosts) {
      const row = listed.row.text("cluster") === undefined ? vmOn.get(listed) : listed.row;
      const told =
        row === undefined ? [`standalone-${listed.host.name}`] : OF_A_CLUSTER.map((key) => row.text(key));
      listed.cluster = this.#clustersLike(told)[0] ?? this.#addCluster(told);
      listed.cluster.hosts.push(listed.host);
    }
  }

  #addVms(rows: readonly RowOf<"vInfo">[]): void {
    const details = new Details(
      this.#rows(SHEETS.vCPU),
      this.#rows(SHEETS.vMemory),
      this.#rows(SHEETS.vDatastore),
    );
    const withHosts = new Set(this.#clusters.keys());
    const strangers: Vm[] = [];
    const members: { cluster: Cluster; name: string; kind: "apart" | "together"; vm: Vm }[] = [];
    for (const row of rows) {
      const why = absenceOf(row);
      const name = row.text("host");
      const listed = this.#listed(name, row.text("server"));
      const cluster = listed?.cluster ?? (why === undefined ? this.#clusterOf(row) : undefined);
      const isUnlisted = cluster !== undefined && name !== undefined && !withHosts.has(cluster);
      const host = isUnlisted ? hostCalled(cluster, name) : listed?.host;
      const clock = (listed ?? this.#hosts.find((one) => one.cluster === cluster))?.row.number("clock");
      const vm = details.vmOf(row, host, clock);
      addVm(this.#inventory, cluster, vm, why);
      if (cluster === undefined || why !== undefined) continue;
      if (host === undefined && name !== undefined) strangers.push(vm);
      members.push(...rulesOf(row).map((rule) => ({ cluster, vm, ...rule })));
    }
    noteOn(
      this.#inventory,
      "check",
      [strangers, "VM"],
      (vms) =>
        `The hosts of ${vms} are missing from the vHost sheet, possibly because only some sheets were anonymized. VMs were matched to hosts by cluster.`,
    );
    for (const [cluster, own] of grouped(members, (one) => one.cluster))
      cluster.rules = grouped(own, ({ name }) => name).map(([name, all]) => ({
        name,
        kind: all.every(({ kind }) => kind === "apart") ? "apart" : "together",
        must: false,
        vms: all.map(({ vm }) => vm),
      }));
  }

  /** Of a VM whose host is not listed. Names of datacenters may be half anonymous as well. */
  #clusterOf(row: RowOf<"vInfo">): Cluster | undefined {
    const told = OF_A_CLUSTER.map((key) => row.text(key));
    if (told[0] === undefined) {
      if (row.text("host") === undefined) return undefined;
      told[0] = `standalone-${row.text("host")}`;
    }
    const named = this.#clustersLike([told[0]]).filter((one) =>
      this.#hosts.some(({ cluster }) => cluster === one),
    );
    return this.#clustersLike(told)[0] ?? (named.length === 1 ? named[0] : this.#addCluster(told));
  }

  #clustersLike(told: readonly (string | undefined)[]): Cluster[] {
    const agree = (one?: string, other?: string) =>
      !one || !other || one.toLowerCase() === other.toLowerCase();
    if (!told[0]) return [];
    return [...this.#clusters].flatMap(([cluster, known]) =>
      told.every((one, i) => agree(one, known[i])) ? [cluster] : [],
    );
  }

  #addCluster(told: (string | undefined)[]): Cluster {
    const sizesIn = { hosts: 'the columns "# Cores" and "# Memory" to the vHost sheet' };
    const cluster = addCluster(this.#inventory, { name: told[0] ?? "", platform: "vsphere", sizesIn });
    this.#clusters.set(cluster, told);
    return cluster;
  }

  #listed(name: string | undefined, server?: string): Listed | undefined {
    const all = this.#spellings(name ?? "").flatMap((one) => this.#named.get(one) ?? []);
    const own = all.length > 1 ? all.filter(({ row }) => row.text("server") === server) : all;
    return own.length === 1 ? own[0] : undefined;
  }
}

/** What other sheets say of a VM. */
class Details {
  readonly #cpu: (row: RowOf<"vInfo">) => RowOf<"vCPU"> | undefined;
  readonly #memory: (row: RowOf<"vInfo">) => RowOf<"vMemory"> | undefined;
  readonly #datastores: Map<string, RowOf<"vDatastore">[]>;

  constructor(cpu: RowOf<"vCPU">[], memory: RowOf<"vMemory">[], datastores: RowOf<"vDatastore">[]) {
    this.#cpu = rowFinder(cpu);
    this.#memory = rowFinder(memory);
    this.#datastores = new Map(grouped(datastores, (row) => row.text("name") ?? ""));
  }

  /** `clock` is that of its host, MHz: what it uses and has reserved is told in MHz. */
  vmOf(row: RowOf<"vInfo">, host: Host | undefined, clock: number | undefined): Vm {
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

  /** By the datastore of its configuration: `[datastore] folder/name.vmx`. */
  #storageOf(row: RowOf<"vInfo">): string | undefined {
    const [, name = ""] = /^\[([^\]]*)\]/.exec(row.text("path") ?? "") ?? [];
    const all = this.#datastores.get(name) ?? [];
    const datastore = all.find((one) => one.text("server") === row.text("server")) ?? all[0];
    if (/vsan/i.test(datastore?.text("type") ?? name)) return "vsan";
    if (datastore === undefined) return undefined;
    return datastore.number("hosts") === 1 && !/nfs/i.test(datastore.text("type") ?? "") ? "local" : "shared";
  }
}

/** By its name; of several of one name by ID and vCenter, as far as both sheets have these. */
function rowFinder<R extends Pick<Fields<"name" | "id" | "server">, "text">>(rows: readonly R[]) {
  const named = new Map(grouped(rows, (row) => row.text("name")));
  return (vm: RowOf<"vInfo">) =>
    named
      .get(vm.text("name"))
      ?.find((row) =>
        (["id", "server"] as const).every((key) => [undefined, vm.text(key)].includes(row.text(key))),
      );
}

function nameOf(row: RowOf<"vInfo">): { name: string } {
  return { name: row.text("name") ?? "" };
}

function keyOf<K extends string>(row: Fields<K>, ...keys: NoInfer<K>[]): string {
  return JSON.stringify(keys.map((key) => row.text(key)));
}

function inBytes(mebibytes: number | undefined): number | undefined {
  return mebibytes ? mebibytes * MIB : undefined;
}

function hostOf(row: RowOf<"vHost">): Host {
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

function absenceOf(row: RowOf<"vInfo">): Absence | undefined {
  if (row.flag("template")) return "template";
  if (row.flag("placeholder")) return "placeholder";
  const power = row.text("power") ?? "on";
  if (!/^(powered ?)?(on|off)$|^suspended$/i.test(power))
    throw row.wrong("power", "is not a power state; use poweredOn, poweredOff or suspended");
  if (!/on$/i.test(power)) return "powered off";
  if (/^vCLS\b/.test(row.text("name") ?? "")) return "vCLS agent";
  return row.number("cpu") && row.number("memory") ? undefined : "without a size";
}

/** Kinds and names stand in two lists of one order. */
function rulesOf(row: RowOf<"vInfo">): { name: string; kind: "apart" | "together" }[] {
  const kinds = row.text("ruleKinds")?.split(/\s*[,;\n]\s*/) ?? [];
  const all = row.text("ruleNames");
  const names = (kinds.length > 1 ? all?.split(/\s*[,;\n]\s*/) : all && [all]) || [];
  return names.map((name, i) => ({
    name,
    kind: /anti/i.test(kinds[i] ?? kinds[0] ?? "") ? "apart" : "together",
  }));
}

function settingsOf(row: RowOf<"vCluster">): Cluster["settings"] {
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
