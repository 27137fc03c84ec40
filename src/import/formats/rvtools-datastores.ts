/** Restricts the VMs of an RVTools export to the hosts that mount their datastores. */

import type { PlatformCheckName } from "../../catalog/checks/index.ts";
import { refusalForLackOf } from "../../catalog/checks/refusal.ts";
import { formatCountWithNoun } from "../../text/format/format.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { hostNameMatcher } from "../../text/host-names.ts";
import type { Inventory, InventoryCluster, InventoryDatastore, Vm } from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import {
  addVmRestriction,
  type HostRequirement,
  recordMissingCheckInputs,
  restrictVmHosts,
} from "../restrictions.ts";
import type { StorageSource } from "../storage-source.ts";
import { isCellSet, isTotalsRow, type SheetRowReader } from "./rvtools-sheets.ts";
import {
  configDatastoreNameOf,
  datastoreKindOf,
  datastoreNameInPath,
  type RvtoolsVm,
  type VmDetailsReader,
} from "./rvtools-vms.ts";

type DatastoreRow = SheetRowReader<"vDatastore">;

const MODELED: StorageSource = { kind: "modeled" };
const ARRAY: StorageSource = { kind: "array" };

/** The column "Address" of an NFS datastore has the addresses of its server, and then its path. */
function sourcesOf(datastore: DatastoreRow): StorageSource[] {
  if (datastoreKindOf(datastore) !== "shared") return [MODELED];
  if (!/nfs|^nas$/i.test(datastore.text("type") ?? "")) return [ARRAY];
  const words =
    datastore
      .text("address")
      ?.replace(/:?\/.*/s, "")
      .split(/[\s,;]+/)
      .filter(Boolean) ?? [];
  if (words.length === 0) return [{ kind: "array", isAssumed: true }];
  return words.map((address) => ({ kind: "server", address: address.toLowerCase() }));
}

/**
 * Takes a datastore that the vDatastore sheet omits to be local, unless VMs on several hosts use it. Without
 * that sheet, the check of datastores is not made.
 */
export function assumeUnlistedDatastoresAreLocal(
  inventory: Inventory,
  vms: readonly RvtoolsVm[],
  details: VmDetailsReader,
): void {
  const unlisted = groupByKey(
    vms.filter(({ row }) => configDatastoreNameOf(row) && details.storageKinds(row).length === 0),
    ({ row }) => configDatastoreNameOf(row),
  );
  for (const [name, users] of unlisted) {
    const hosts = new Set(users.map(({ vm }) => vm.host));
    // ESXi gives the local datastore of every standalone host the same name.
    const isLocal = details.hasDatastores && (hosts.size === 1 || /^datastore1\b/i.test(name));
    if (isLocal) doubtPossibleFilers(users[0].cluster, name, vms);
    addNote(inventory, isLocal ? "assumed-local-datastores" : "missing-datastores", [{ name }]);
    for (const { vm } of isLocal ? users : []) {
      vm.settings.storage = "local";
      vm.localUnless = `its datastore ${name} is shared. Export the complete vDatastore sheet`;
    }
  }
}

/** If the omitted datastore `name` is shared after all, a VM with a listed local disk may serve it. */
function doubtPossibleFilers(own: InventoryCluster, name: string, vms: readonly RvtoolsVm[]): void {
  for (const { vm, cluster } of vms)
    if (cluster === own && vm.settings.storage === "local" && vm.localUnless === undefined)
      addVmRestriction(
        vm,
        "datastores",
        "restart doubt",
        `may serve the datastore ${name}, which the vDatastore sheet omits`,
      );
}

export class DatastoreChecks {
  readonly #details: VmDetailsReader;
  readonly #finders = new Map<DatastoreRow, (host: string) => readonly string[]>();
  readonly #datastores = new Map<string, InventoryDatastore>();

  constructor(details: VmDetailsReader) {
    this.#details = details;
  }

  /** Checks the datastore of each file of a VM. `disks` are its rows in the vDisk sheet. */
  check(running: RvtoolsVm, disks: readonly SheetRowReader<"vDisk">[]): void {
    const { row, vm, cluster } = running;
    const home = datastoreNameInPath(row.text("path"));
    const sources: StorageSource[] = [];
    for (const name of new Set([home, ...disks.map((disk) => datastoreNameInPath(disk.text("path")))])) {
      const check = name === home ? "datastores" : "disks";
      if (name === "") {
        recordMissingCheckInputs(cluster, { [check]: false });
        continue;
      }
      const rows = this.#details.datastoreRows(row, name);
      sources.push(...rows.flatMap(sourcesOf));
      if (rows.length === 0 && this.#details.hasDatastores && !/vsan/i.test(name)) {
        if (name !== home)
          addVmRestriction(vm, check, "doubt", `has a disk on ${name}, which the vDatastore sheet omits`);
        else sources.push(vm.settings.storage === "local" ? MODELED : { kind: "omitted", datastore: name });
      }
      const isLocal = rows.length === 1 && rows[0].number("hosts") === 1;
      this.#datastoreIn(cluster, name, isLocal ? vm.host?.name : undefined).vms?.push(vm);
      if (rows.length === 1 && rows[0].text("accessible") && !isCellSet(rows[0].text("accessible")))
        addVmRestriction(vm, check, "doubt", `has files on the datastore ${name}, which is not accessible`);
      // A VM on local storage is already tied to its host, so it needs no further restriction.
      if (vm.settings.storage === "local") continue;
      const test = this.mountTest(running, name, check);
      if (test !== undefined) restrictVmHosts(cluster, vm, test);
    }
    if (sources.some((source) => source !== ARRAY && source !== MODELED)) vm.sources = sources;
    if (disks.some((disk) => isCellSet(disk.text("raw"))))
      addVmRestriction(
        vm,
        "disks",
        "doubt",
        "has a raw device mapping, and the export does not say which hosts see it",
      );
  }

  /**
   * Adds the shared datastores that no running VM uses to the datastores of `cluster`, so that a `whatif`
   * question can still name them.
   */
  addUnused(cluster: InventoryCluster, rows: readonly DatastoreRow[]): void {
    for (const row of rows) {
      const name = row.text("name");
      if (name !== undefined && row.number("hosts") !== 1 && !isTotalsRow(row, "type"))
        this.#datastoreIn(cluster, name, undefined);
    }
  }

  /**
   * Returns a requirement that accepts only the hosts that mount the datastore `name`. If the export does not
   * identify these hosts, the method records the missing input and returns undefined. If the export also
   * shows that fewer hosts mount the datastore than the cluster has, the VM gets a `doubt` or `migration
   * doubt` restriction.
   */
  mountTest(
    { row, vm, cluster }: RvtoolsVm,
    name: string,
    check: PlatformCheckName,
  ): HostRequirement | undefined {
    const rows = this.#details.datastoreRows(row, name);
    const count = rows.length === 1 ? rows[0].number("hosts") : undefined;
    const refusal = refusalForLackOf(`its datastore ${name}`);
    if (rows.length === 1 && this.#listsHostOf(rows[0], vm)) {
      const mounts = this.#finderOf(rows[0]);
      const key = rows[0].text("hostNames");
      return { check, refusal, key, accepts: (host) => mounts(host.name).length > 0 };
    }
    if (count === 1 && vm.host !== undefined)
      return { check, refusal, key: vm.host.name, accepts: (host) => host === vm.host };
    recordMissingCheckInputs(cluster, { datastores: false });
    if (count !== undefined && count < cluster.hosts.length) {
      const messageSuffix = `uses the datastore ${name}, and the export does not say which ${formatCountWithNoun(count, "host")} mount it`;
      addVmRestriction(vm, check, check === "media" ? "migration doubt" : "doubt", messageSuffix);
    }
    return undefined;
  }

  /**
   * Returns whether the datastore's list of hosts is complete and includes the VM's own host. A list that
   * lacks that host is assumed to be anonymized, and a list that is shorter than the datastore's host count
   * is assumed to be truncated.
   */
  #listsHostOf(datastore: DatastoreRow, { host }: Vm): boolean {
    const isWhole = this.#details.hostsOf(datastore).length >= (datastore.number("hosts") ?? 1);
    return isWhole && host !== undefined && this.#finderOf(datastore)(host.name).length > 0;
  }

  #finderOf(datastore: DatastoreRow): (host: string) => readonly string[] {
    return this.#finders.getOrInsertComputed(datastore, () =>
      hostNameMatcher(this.#details.hostsOf(datastore)),
    );
  }

  #datastoreIn({ facts }: InventoryCluster, name: string, localTo: string | undefined): InventoryDatastore {
    const key = JSON.stringify([name, localTo]);
    const known = this.#datastores.get(key);
    if (known !== undefined) return known;
    const datastore = { name, localTo, vms: [] };
    this.#datastores.set(key, datastore);
    facts.datastores.push(datastore);
    return datastore;
  }
}
