/** Reads an RVTools export, either as a workbook or as one CSV file per sheet. */

import { dirname } from "node:path";
import { refusalForLackOf } from "../../catalog/checks/refusal.ts";
import { sumBy } from "../../statistics/sum.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { hostNameMatcher } from "../../text/host-names.ts";
import { UsageError } from "../../usage-error.ts";
import {
  findColumnIndex,
  type InputTable,
  type RowReader,
  rowReadersOf,
  sanitizeForDisplay,
} from "../files/table.ts";
import {
  addCluster,
  addVm,
  findOrAddHost,
  type Inventory,
  type InventoryCluster,
  type InventoryHost,
  type Vm,
} from "../inventory.ts";
import { addGeneralNote, addNote } from "../notes/add.ts";
import { addVmRestriction, restrictVmHosts } from "../restrictions.ts";
import type { ImportFormat } from "./format.ts";
import { narrowCandidates } from "./narrowed.ts";
import { type RvtoolsCheckContext, recordVsphereVmRestrictions } from "./rvtools-checks.ts";
import { checkHostStatesAndCounts } from "./rvtools-clusters.ts";
import { separateVsanCopiesFromDiskSize, type VmWithStorageRow } from "./rvtools-copies.ts";
import { VmRowJoiner } from "./rvtools-joins.ts";
import { recordInactiveHaAndDrs } from "./rvtools-recovery.ts";
import {
  type HostReference,
  isCellSet,
  isIgnoredRvtoolsSheet,
  isTotalsRow,
  RVTOOLS_SHEETS,
  type RvtoolsSheet,
  type SheetRowReader,
  sheetOf,
} from "./rvtools-sheets.ts";
import { reportUnmatchedRows } from "./rvtools-strays.ts";
import { IGNORABLE_RVTOOLS_INPUT, noteUnmodeledVsphereSettings } from "./rvtools-unused.ts";
import { noteUnknownRvtoolsValues, toVsphereSpelling } from "./rvtools-values.ts";
import {
  affinityRulesOfVmRow,
  exclusionReasonOf,
  hasUnpairedRules,
  isPoweredOn,
  mebibytesToBytes,
  type RvtoolsVm,
  VmDetailsReader,
  vmNoteItemOf,
} from "./rvtools-vms.ts";
import {
  applyClusterConfig,
  restartPrioritySettings,
  type VsphereClusterConfig,
  vsphereClusterScenarioKeys,
} from "./vsphere.ts";

export const rvtools: ImportFormat = {
  title: "RVTools",
  unusedNote: "not-used-rvtools",
  knowsTable: (table) => sheetOf(table) !== undefined || isIgnoredRvtoolsSheet(table),
  read({ tables }, inventory) {
    const exports = groupByKey(tables, ({ file, sheet }) => (sheet === undefined ? dirname(file) : file));
    for (const [source, exportTables] of exports) new RvtoolsExport(source, exportTables, inventory).read();
    checkRepeatedNames(inventory, new Map(exports.map(([source, [{ file }]]) => [source, file])));
  },
  irrelevant: IGNORABLE_RVTOOLS_INPUT,
};

/**
 * Throws a UsageError if two exports list the same host. Adds notes about distinct hosts or clusters that
 * have the same name. `files` maps each export to the file name that messages use for it.
 */
function checkRepeatedNames(inventory: Inventory, files: ReadonlyMap<string, string>): void {
  const clusters = inventory.clusters.filter(({ scope }) => scope !== undefined);
  const hosts = clusters.flatMap((cluster) => cluster.hosts.map(({ name }) => ({ name, cluster })));
  const repeated = <T extends { name: string }>(items: readonly T[]) =>
    groupByKey(items, ({ name }) => name.toLowerCase()).flatMap(([, same]) =>
      same.length > 1 ? [same] : [],
    );
  for (const same of repeated(hosts))
    for (const [, [first, ...others]] of groupByKey(same, ({ cluster }) => cluster.name)) {
      const { scope: a } = first.cluster;
      const b = others
        .map(({ cluster }) => cluster.scope)
        .find(
          (b) =>
            a?.source !== b?.source && agree(a?.vcenter, b?.vcenter) && agree(a?.datacenter, b?.datacenter),
        );
      if (a && b)
        throw new UsageError(
          `${files.get(a.source)} and ${files.get(b.source)} both list the host ${sanitizeForDisplay(first.name)}; import only the newer export`,
        );
    }
  addNote(
    inventory,
    "repeated-host-names",
    repeated(hosts).map(([host]) => host),
  );
  addNote(
    inventory,
    "repeated-cluster-names",
    repeated(clusters).map(([cluster]) => cluster),
  );
}

/** Returns true if two names are equal regardless of case, or one is unknown. */
function agree(a?: string, b?: string): boolean {
  return !a || !b || a.toLowerCase() === b.toLowerCase();
}

/**
 * The columns that identify a cluster. A cluster name can recur in several datacenters, and a datacenter name
 * in several vCenters.
 */
const CLUSTER_KEY = ["cluster", "datacenter", "server"] as const;

interface ListedHost {
  readonly host: InventoryHost;
  readonly row: SheetRowReader<"vHost">;
  cluster?: InventoryCluster;
}

/** Reads one RVTools export, which is a workbook or the CSV files in one folder, into the inventory. */
class RvtoolsExport {
  readonly #source: string;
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

  constructor(source: string, tables: readonly InputTable[], inventory: Inventory) {
    this.#source = source;
    this.#tables = tables;
    this.#inventory = inventory;
    const rows = this.#rows(RVTOOLS_SHEETS.vHost, "name").filter(
      (row) => row.text("name") !== undefined && !isTotalsRow(row, "id", "version", ...CLUSTER_KEY),
    );
    const byIdentity = groupByKey(rows, (row) => keyOf(row, "name", "id", ...CLUSTER_KEY).toLowerCase());
    this.#hosts = byIdentity.map(([, [row]]) => ({ host: hostOf(row), row }));
    addNote(
      inventory,
      "duplicate-vhost-rows",
      byIdentity.flatMap(([, same]) => same.slice(1).map(hostOf)),
    );
    this.#named = new Map(groupByKey(this.#hosts, ({ host }) => host.name));
    this.#spellings = hostNameMatcher(this.#named.keys());
  }

  read(): void {
    if (!this.#tables.some((table) => sheetOf(table) === RVTOOLS_SHEETS.vInfo))
      throw new UsageError(
        `${this.#tables[0].file}: the RVTools export has no vInfo sheet with the columns VM, CPUs and Memory; export all sheets`,
      );
    const allRows = this.#rows(RVTOOLS_SHEETS.vInfo, "name", "cpu", "memory");
    const nameless = allRows.find((row) => !row.text("name") && row.text("host") && isPoweredOn(row));
    if (nameless) throw nameless.errorAt("name", "is empty, although the VM runs; add its name");
    const namedRows = allRows.filter((row) => row.text("name") !== undefined);
    const rowsByVm = groupByKey(namedRows, (row) =>
      row.text("uuid")
        ? keyOf(row, "name", "id", "server", "uuid")
        : keyOf(row, "name", "id", "host", ...CLUSTER_KEY),
    ).map(([, rows]) => rows);
    const duplicates = rowsByVm.flatMap((rows) => rows.slice(1).map(vmNoteItemOf));
    addNote(this.#inventory, "duplicate-vinfo-rows", duplicates);
    const rows = rowsByVm.map(([row]) => row).filter((row) => !isTotalsRow(row, "power", "host", "cluster"));
    this.#addHosts(rows);
    const joins = new VmRowJoiner(rows);
    const details = new VmDetailsReader(
      joins.join(this.#rows(RVTOOLS_SHEETS.vCPU)),
      joins.join(this.#rows(RVTOOLS_SHEETS.vMemory)),
      this.#rows(RVTOOLS_SHEETS.vDatastore),
    );
    const vms = this.#addVms(rows, details);
    const clusterRows = this.#clusterRows();
    this.#addSettings(clusterRows, vms);
    this.#tiePassthroughVms(vms);
    for (const { row, vm, cluster } of vms)
      if (/^(clusterRestartPriority)?$/i.test(row.text("priority") ?? ""))
        Object.assign(vm.settings, restartPrioritySettings(clusterRows.get(cluster)?.text("priority")));
    noteUnmodeledVsphereSettings(this.#inventory, {
      vms,
      details,
      hosts: this.#hosts.map(({ row }) => row),
      clusterRows,
    });
    this.#noteGaps(rows);
    for (const row of this.#rows(RVTOOLS_SHEETS.vNIC)) {
      const { host } = this.#findHost(row) ?? {};
      if (host !== undefined)
        host.network = Math.max(host.network ?? 0, (row.number("speed") ?? 0) / 1000) || undefined;
    }
    const clusters = [...this.#clusters.keys()];
    const hostRows = new Map(this.#hosts.map(({ host, row }) => [host, row]));
    const hostIn = (row: HostReference): InventoryHost | undefined => this.#findHost(row)?.host;
    const vmRows = new Map(groupByKey(rows, hostIn));
    for (const cluster of clusters)
      checkHostStatesAndCounts(cluster, { hostRows, vmRows, clusterRow: clusterRows.get(cluster) });
    const checked: RvtoolsCheckContext = {
      clusters,
      vms,
      details,
      hostRows,
      hostIn,
      rowsOf: (sheet) => this.#rows(sheet),
      rowsOfVm: (sheet) => joins.join(this.#rows(sheet)),
      has: (sheet, ...columns) => this.#has(sheet, columns),
    };
    recordVsphereVmRestrictions(checked);
    recordInactiveHaAndDrs(vms);
    noteUnknownRvtoolsValues(this.#inventory, checked, clusterRows);
    reportUnmatchedRows(this.#inventory, checked, joins.unmatched);
  }

  #noteGaps(rows: readonly SheetRowReader<"vInfo">[]): void {
    const running = rows.filter((row) => exclusionReasonOf(row) === undefined);
    const vmsWhere = (applies: (row: SheetRowReader<"vInfo">) => boolean): { name: string }[] =>
      running.filter(applies).map(vmNoteItemOf);
    addNote(
      this.#inventory,
      "missing-power-states",
      vmsWhere((row) => !row.text("power")),
    );
    addNote(
      this.#inventory,
      "missing-rule-names",
      vmsWhere((row) => row.text("ruleKinds") !== undefined && !row.text("ruleNames")),
    );
    addNote(this.#inventory, "unpaired-rule-names", vmsWhere(hasUnpairedRules));
    if (running.length === 0) addGeneralNote(this.#inventory, "no-running-vms");
  }

  /**
   * Returns each cluster's row in the vCluster sheet. That sheet has no datacenters, so clusters with the
   * same name in one vCenter are identified by their numbers of hosts and cores, and then by their order.
   */
  #clusterRows(): Map<InventoryCluster, SheetRowReader<"vCluster">> {
    const rows = this.#rows(RVTOOLS_SHEETS.vCluster).filter(
      (row) => row.text("name") !== undefined && !isTotalsRow(row, "ha", "drs", "server"),
    );
    const like = (row: SheetRowReader<"vCluster">) =>
      this.#clustersLike([row.text("name"), row.text("datacenter"), row.text("server")]);
    const rowOf = new Map<InventoryCluster, SheetRowReader<"vCluster">>();
    const guessed = new Set<InventoryCluster>();
    const unused: { name: string }[] = [];
    for (const [, same] of groupByKey(rows, (row) =>
      keyOf(row, "name", "datacenter", "server").toLowerCase(),
    )) {
      const differ =
        new Set(same.map((row) => JSON.stringify(vsphereClusterScenarioKeys(configOf(row))))).size > 1;
      for (const row of same) {
        const clusters = narrowCandidates(
          like(row).filter((cluster) => !rowOf.has(cluster)),
          [
            ({ hosts }) => hosts.length === row.number("hosts"),
            ({ hosts }) => sumBy(hosts, ({ cores }) => cores) === row.number("cores"),
          ],
        );
        if (clusters.length > 0) rowOf.set(clusters[0], row);
        else if (row.number("hosts") !== 0) unused.push({ name: row.text("name") ?? "" });
        if (clusters.length > 1 && differ) for (const cluster of clusters) guessed.add(cluster);
      }
    }
    addNote(this.#inventory, "ambiguous-vcluster-rows", [...guessed]);
    addNote(this.#inventory, "unmatched-vcluster-rows", unused);
    return rowOf;
  }

  #addSettings(
    clusterRows: ReadonlyMap<InventoryCluster, SheetRowReader<"vCluster">>,
    vms: readonly RvtoolsVm[],
  ): void {
    const withoutHaSetting = new Set([...this.#clusters.keys()].filter(({ hosts }) => hosts.length > 1));
    for (const [cluster, row] of clusterRows) {
      applyClusterConfig(cluster, configOf(row));
      if (row.flag("ha") !== undefined) withoutHaSetting.delete(cluster);
    }
    addNote(this.#inventory, "missing-ha-settings", [...withoutHaSetting]);
    // A new cluster has HA off. `whatif` instead reports that the setting is missing.
    for (const { row, cluster } of vms)
      if (isCellSet(row.text("isProtected")) || /^(high|low)/i.test(row.text("priority") ?? ""))
        withoutHaSetting.delete(cluster);
    for (const cluster of this.#inventory.keepsLiveState ? [] : withoutHaSetting)
      cluster.settings = { ...cluster.settings, recovery: "people", spare: 0 };
    const rules = [...this.#clusters.keys()].flatMap((cluster) => cluster.rules);
    if (rules.length > 0)
      addGeneralNote(this.#inventory, "soft-rules", {
        machines: rules.flatMap(({ kind, vms }) => (kind === "apart" ? vms : [])),
      });
  }

  /** A fixed passthrough device ties a VM to its host. `whatif` instead reports the doubt. */
  #tiePassthroughVms(vms: readonly RvtoolsVm[]): void {
    if (this.#inventory.keepsLiveState) return;
    for (const { vm, cluster } of vms.filter(
      ({ row, vm }) => vm.host && isCellSet(row.text("passthrough")),
    )) {
      addVmRestriction(vm, "vm-state", "immovable", "may have a passthrough device");
      const refusal = refusalForLackOf("its passthrough device");
      const accepts = (host: InventoryHost): boolean => host === vm.host;
      restrictVmHosts(cluster, vm, { check: "vm-state", refusal, accepts, key: vm.host?.name });
    }
  }

  #rows<K extends string>(sheet: RvtoolsSheet<K>, ...needed: NoInfer<K>[]): RowReader<K>[] {
    const sheetTables = this.#tables.filter((table) => sheetOf(table) === sheet && table.header.length > 0);
    if (sheet.isDetail)
      for (const { header, markRead } of sheetTables) for (const column of header.keys()) markRead?.(column);
    return sheetTables.flatMap((table) => rowReadersOf(table, sheet.columns, needed, toVsphereSpelling));
  }

  /**
   * Returns whether the export has `sheet` with all `columns`. A sheet without a header row is treated as
   * empty, and passes.
   */
  #has<K extends string>(sheet: RvtoolsSheet<K>, columns: readonly K[]): boolean {
    const hasColumns = ({ header }: InputTable): boolean =>
      header.length === 0 || columns.every((key) => findColumnIndex(header, sheet.columns[key]) >= 0);
    return this.#tables.some((table) => sheetOf(table) === sheet && hasColumns(table));
  }

  /**
   * Adds the hosts of the vHost sheet to their clusters. A host whose row names no cluster joins the cluster
   * of its VMs, or else becomes a standalone cluster.
   */
  #addHosts(vms: readonly SheetRowReader<"vInfo">[]): void {
    const inClusters = vms.filter((row) => row.text("cluster") !== undefined);
    const vmOn = new Map(inClusters.map((row) => [this.#findHost(row), row]));
    for (const listed of this.#hosts) {
      const row = listed.row.text("cluster") === undefined ? vmOn.get(listed) : listed.row;
      const identity = CLUSTER_KEY.map((key) => (row ?? listed.row).text(key));
      identity[0] ??= `standalone-${listed.host.name}`;
      listed.cluster = this.#clustersLike(identity)[0] ?? this.#addCluster(identity, row === undefined);
      listed.cluster.hosts.push(listed.host);
    }
  }

  /** Adds the VMs and their rules to the clusters. Returns the running VMs. */
  #addVms(rows: readonly SheetRowReader<"vInfo">[], details: VmDetailsReader): RvtoolsVm[] {
    const running: RvtoolsVm[] = [];
    const all: VmWithStorageRow[] = [];
    const withHosts = new Set(this.#clusters.keys());
    const withUnknownHost: Vm[] = [];
    const members: { cluster: InventoryCluster; name: string; kind: "apart" | "together"; vm: Vm }[] = [];
    for (const row of rows) {
      const why = exclusionReasonOf(row);
      const name = row.text("host");
      const listed = this.#findHost(row);
      const cluster = listed?.cluster ?? (why === undefined ? this.#clusterOf(row) : undefined);
      const isUnlisted = cluster !== undefined && name !== undefined && !withHosts.has(cluster);
      const host = isUnlisted ? findOrAddHost(cluster, name) : listed?.host;
      const clock = (listed ?? this.#hosts.find((candidate) => candidate.cluster === cluster))?.row.number(
        "clock",
      );
      const vm = details.vmOf(row, host, clock);
      all.push({ row, vm, cluster });
      if (cluster === undefined || why !== undefined) continue;
      running.push({ row, vm, cluster });
      if (host === undefined && name !== undefined) withUnknownHost.push(vm);
      members.push(...affinityRulesOfVmRow(row).map((rule) => ({ cluster, vm, ...rule })));
    }
    for (const each of all) {
      // Only running VMs create clusters, so the other VMs are assigned to clusters last, once all clusters
      // exist.
      each.cluster ??= this.#clustersLike([each.row.text("cluster")]).at(0);
      addVm(this.#inventory, each.cluster, each.vm, exclusionReasonOf(each.row));
    }
    separateVsanCopiesFromDiskSize(this.#inventory, all, details);
    addNote(this.#inventory, "missing-hosts", withUnknownHost);
    for (const [cluster, clusterMembers] of groupByKey(members, (member) => member.cluster))
      cluster.rules = groupByKey(clusterMembers, ({ name, kind }) => `${kind} ${name}`).map(
        ([, ruleMembers]) => ({
          name: ruleMembers[0].name,
          kind: ruleMembers[0].kind,
          must: false,
          vms: ruleMembers.map(({ vm }) => vm),
        }),
      );
    return running;
  }

  /**
   * Finds or adds the cluster of a VM whose host is not in the vHost sheet. A unique cluster name is enough
   * to match, because a partly anonymized export can also have mismatched datacenter names.
   */
  #clusterOf(row: SheetRowReader<"vInfo">): InventoryCluster | undefined {
    const identity = CLUSTER_KEY.map((key) => row.text(key));
    if (identity[0] === undefined) {
      if (row.text("host") === undefined) return undefined;
      identity[0] = `standalone-${row.text("host")}`;
    }
    const named = this.#clustersLike([identity[0]]).filter((candidate) =>
      this.#hosts.some(({ cluster }) => cluster === candidate),
    );
    return (
      this.#clustersLike(identity)[0] ??
      (named.length === 1 ? named[0] : this.#addCluster(identity, !row.text("cluster")))
    );
  }

  #clustersLike(identity: readonly (string | undefined)[]): InventoryCluster[] {
    if (!identity[0]) return [];
    return [...this.#clusters].flatMap(([cluster, known]) =>
      identity.every((value, i) => agree(value, known[i])) ? [cluster] : [],
    );
  }

  #addCluster(identity: (string | undefined)[], isStandalone: boolean): InventoryCluster {
    const [name = "", datacenter, vcenter] = identity;
    const scope = { vcenter, datacenter, source: this.#source };
    const sizesIn = { hosts: 'the columns "# Cores" and "# Memory" to the vHost sheet' };
    const cluster = addCluster(this.#inventory, { name, platform: "vsphere", sizesIn, scope, isStandalone });
    this.#clusters.set(cluster, identity);
    return cluster;
  }

  /**
   * Finds the host that `row` names. Hosts that share a name are distinguished by vCenter, datacenter and
   * cluster.
   */
  #findHost(row: HostReference): ListedHost | undefined {
    const candidates = this.#spellings(row.text("host") ?? "").flatMap((name) => this.#named.get(name) ?? []);
    const matches = narrowCandidates(
      candidates,
      CLUSTER_KEY.toReversed().map((key) => (listed) => listed.row.text(key) === row.text(key)),
    );
    return matches.length === 1 ? matches[0] : undefined;
  }
}

function keyOf<K extends string>(row: RowReader<K>, ...keys: NoInfer<K>[]): string {
  return JSON.stringify(keys.map((key) => row.text(key)));
}

function hostOf(row: SheetRowReader<"vHost">): InventoryHost {
  const cores =
    row.number("cores") || (row.number("sockets") ?? 0) * (row.number("coresEach") ?? 0) || undefined;
  const usage = row.number("usage");
  const memory = mebibytesToBytes(row.number("memory"));
  // A host that is not connected reports a memory usage of 0, so 0 is treated as unknown below.
  const memoryShare = Number.parseFloat(row.text("memoryUsage") ?? "") / 100;
  return {
    name: row.text("name") ?? "",
    id: row.text("id"),
    cores,
    sockets: row.number("sockets"),
    threadsPerCore:
      row.text("hyperthreading") === undefined
        ? undefined
        : 1 + Number(isCellSet(row.text("hyperthreading"))),
    memory,
    usedMemory: memory && memoryShare > 0 ? memory * Math.min(1, memoryShare) : undefined,
    // With turbo frequencies, a host can report more than 100 %, which it has delivered and not lacked.
    busy: cores && usage !== undefined ? (cores * Math.min(usage, 100)) / 100 : undefined,
    vcpus: row.number("vcpus"),
    faultDomain: row.text("faultDomain"),
    version: row.text("version"),
    isVirtual: /^VMware/i.test(row.text("model") ?? ""),
    place: {},
  };
}

function configOf(row: SheetRowReader<"vCluster">): VsphereClusterConfig {
  return {
    ha: row.flag("ha"),
    hostMonitoring: row.text("hostMonitoring"),
    isolation: row.text("isolation"),
    vmMonitoring: row.text("vmMonitoring"),
    admission: row.flag("admission"),
    spare: row.number("failoverLevel"),
    drs: row.flag("drs"),
    behavior: row.text("behavior"),
    rate: row.number("rate"),
  };
}
