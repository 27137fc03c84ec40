/** Restricts the VMs of an RVTools export to the hosts that have their networks. */

import { refusalForLackOf, refusalForState } from "../../catalog/checks/refusal.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { hostNameMatcher } from "../../text/host-names.ts";
import type { InventoryHost } from "../inventory.ts";
import { addVmRestriction, recordMissingCheckInputs, restrictVmHosts } from "../restrictions.ts";
import { narrowCandidates } from "./narrowed.ts";
import { isCellSet, type SheetRowReader } from "./rvtools-sheets.ts";
import { RVTOOLS_LIST_SEPARATOR, type RvtoolsVm } from "./rvtools-vms.ts";

export interface NetworkSheets {
  readonly portGroups: ReadonlyMap<InventoryHost | undefined, readonly SheetRowReader<"vPort">[]>;
  readonly uplinks: ReadonlyMap<InventoryHost | undefined, readonly SheetRowReader<"vNIC">[]>;
  readonly switches: readonly SheetRowReader<"dvSwitch">[];
  readonly distributedGroups: readonly SheetRowReader<"dvPort">[];
}

interface PortGroup {
  readonly switch?: string;
  readonly vlan?: string;
}

export class NetworkChecks {
  /** For each host, its standard port groups by name. */
  readonly #portGroups: ReadonlyMap<InventoryHost | undefined, Map<string | undefined, PortGroup>>;
  /** For each host, the names of the switches that have one of the host's physical adapters as an uplink. */
  readonly #uplinked: ReadonlyMap<InventoryHost | undefined, ReadonlySet<string>>;
  readonly #switches: ReadonlyMap<string | undefined, readonly SheetRowReader<"dvSwitch">[]>;
  readonly #switchOfGroup: ReadonlyMap<string | undefined, string | undefined>;
  readonly #members = new Map<SheetRowReader<"dvSwitch">, (host: string) => readonly string[]>();

  constructor({ portGroups, uplinks, switches, distributedGroups }: NetworkSheets) {
    const byName = (rows: readonly SheetRowReader<"vPort">[]): Map<string | undefined, PortGroup> =>
      new Map(rows.map((row) => [row.text("name"), { switch: row.text("switch"), vlan: row.text("vlan") }]));
    this.#portGroups = new Map([...portGroups].map(([host, rows]) => [host, byName(rows)]));
    this.#uplinked = new Map(
      [...uplinks].map(([host, rows]) => [host, new Set(rows.flatMap((row) => row.text("switch") ?? []))]),
    );
    this.#switches = new Map(groupByKey(switches, (row) => row.text("name")));
    this.#switchOfGroup = new Map(distributedGroups.map((row) => [row.text("name"), row.text("switch")]));
  }

  /** Checks the network of one adapter of a VM. */
  check(running: RvtoolsVm, adapter: SheetRowReader<"vNetwork">): void {
    const { vm, cluster } = running;
    const network = adapter.text("network");
    const isStandard = vm.host !== undefined && this.#portGroups.get(vm.host)?.has(network);
    const switchName = adapter.text("switch") ?? (isStandard ? undefined : this.#switchOfGroup.get(network));
    // The target host must be a member of the adapter's distributed switch, even if the adapter is
    // disconnected.
    if (switchName !== undefined && this.#checkDistributed(running, switchName)) return;
    const isConnected = isCellSet(adapter.text("connected") ?? "true");
    if (!isConnected || network === undefined) return;
    if (isStandard) this.#checkStandard(running, network);
    else recordMissingCheckInputs(cluster, { networks: false });
  }

  /**
   * Restricts a VM to the hosts in the distributed switch `name`, and returns true. It does nothing and
   * returns false if the export does not list the VM's own host in a switch of that name.
   */
  #checkDistributed({ row, vm, cluster }: RvtoolsVm, name: string): boolean {
    const hasHost = (candidate: SheetRowReader<"dvSwitch">, host?: InventoryHost): boolean => {
      const finder = this.#members.getOrInsertComputed(candidate, () =>
        hostNameMatcher(candidate.text("hostNames")?.split(RVTOOLS_LIST_SEPARATOR) ?? []),
      );
      return host !== undefined && finder(host.name).length > 0;
    };
    const [found] = narrowCandidates(
      (this.#switches.get(name) ?? []).filter((candidate) => hasHost(candidate, vm.host)),
      [(candidate) => candidate.text("server") === row.text("server")],
    );
    if (found === undefined) return false;
    restrictVmHosts(cluster, vm, {
      check: "networks",
      refusal: refusalForState(`not in its distributed switch ${name}`),
      accepts: (host) => hasHost(found, host),
    });
    return true;
  }

  #checkStandard({ vm, cluster }: RvtoolsVm, network: string): void {
    restrictVmHosts(cluster, vm, {
      check: "networks",
      refusal: refusalForLackOf(`its port group ${network}`),
      accepts: (host) => this.#portGroups.get(host)?.has(network) ?? false,
    });
    const { switch: switchName, vlan } = this.#portGroups.get(vm.host)?.get(network) ?? {};
    // vSphere matches standard port groups by name only, so a migration can put the VM into a different VLAN.
    const other =
      vlan && cluster.hosts.find((host) => (this.#portGroups.get(host)?.get(network)?.vlan ?? vlan) !== vlan);
    if (other)
      addVmRestriction(
        vm,
        "networks",
        "doubt",
        `may lose its network, because ${network} has another VLAN on ${other.name}`,
      );
    const uplinked = this.#uplinked.get(vm.host);
    if (switchName === undefined || !uplinked?.size) recordMissingCheckInputs(cluster, { uplinks: false });
    else if (!uplinked.has(switchName))
      addVmRestriction(vm, "uplinks", "immovable", `is connected to ${network}, whose switch has no uplink`);
  }
}
