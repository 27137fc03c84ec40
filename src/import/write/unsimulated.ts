/**
 * Adds an import note on VMs with permanent restrictions that `whatif` checks but an estate cannot express.
 */

import { WHATIF_ONLY_TREATMENT } from "../../catalog/checks/definition.ts";
import { PLATFORM_CHECK_TABLES, type PlatformCheckName } from "../../catalog/checks/index.ts";
import { joined } from "../../text/format/joined.ts";
import type { InventoryCluster, Vm } from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import type { VmFact } from "../vm-fact.ts";
import type { ClusterWriteContext } from "./context.ts";

const DOUBTS: readonly VmFact["effect"][] = ["doubt", "migration doubt", "restart doubt"];

export function noteUnsimulatedVmRestrictions(context: ClusterWriteContext): void {
  const { cluster } = context;
  const { checks } = PLATFORM_CHECK_TABLES[cluster.platform];
  // Report only the checks for permanent restrictions. The other checks concern the state at export time, or
  // have their own notes.
  const isReported = (name: PlatformCheckName): boolean =>
    checks[name]?.simulation === "obeyed" || checks[name]?.simulation === WHATIF_ONLY_TREATMENT;
  const ofCluster = clusterChecksOf(cluster).filter(
    (name) => checks[name]?.simulation === WHATIF_ONLY_TREATMENT,
  );
  const affected = cluster.vms
    .map((vm) => ({ vm, names: [...ofCluster, ...checksOf(vm, cluster).filter(isReported)] }))
    .filter(({ names }) => names.length > 0);
  const topics = new Set(affected.flatMap(({ names }) => names.map((name) => checks[name].topic)));
  addNote(
    context,
    "unsimulated-checks",
    affected.map(({ vm }) => vm),
    { details: { topics: joined([...topics].sort()) } },
  );
}

/**
 * Returns the checks that can block the drain of a host in the cluster, regardless of which VMs run on that
 * host.
 */
function clusterChecksOf({ facts, hosts }: InventoryCluster): PlatformCheckName[] {
  const hasPods = hosts.some(({ podRequests }) => podRequests !== undefined);
  return [...facts.reserves.map(({ check }) => check), ...(hasPods ? (["pods"] as const) : [])];
}

function checksOf(
  { limits = [], facts = [], isAgent }: Vm,
  { platform }: InventoryCluster,
): PlatformCheckName[] {
  const { checks } = PLATFORM_CHECK_TABLES[platform];
  const isOmitted = ({ check, effect }: VmFact): boolean =>
    DOUBTS.includes(effect) || checks[check]?.simulation === WHATIF_ONLY_TREATMENT;
  return [
    ...[...limits.filter(({ unless, only }) => unless ?? only), ...facts.filter(isOmitted)].map(
      ({ check }) => check,
    ),
    ...(isAgent ? (["automation"] as const) : []),
  ];
}
