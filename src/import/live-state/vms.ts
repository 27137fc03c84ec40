/** Puts the VMs of one cluster on their hosts, and records what restricts their migration and restart. */
import { isUnsafeFinding } from "../../analysis/whatif/answer.ts";
import type { LiveSite, SiteInstance } from "../../analysis/whatif/site.ts";
import { refusalForState } from "../../catalog/checks/refusal.ts";
import type { InstanceGroup } from "../../model/instances.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { HostExclusion, Vm } from "../inventory.ts";
import { findVmRestriction, restrictVmHosts } from "../restrictions.ts";
import type { VmFact } from "../vm-fact.ts";
import type { ClusterDraft, LiveSiteDraft } from "./draft.ts";

/** For each kind of doubt about a VM, whether it matters in a drain or in a failure. Undefined means both. */
const DOUBTED_STEPS: ReadonlyMap<VmFact["effect"], "drain" | "failure" | undefined> = new Map([
  ["doubt", undefined],
  ["migration doubt", "drain"],
  ["restart doubt", "failure"],
]);

export function addVmLiveState(draft: LiveSiteDraft, cluster: ClusterDraft): void {
  for (const [vm, instance] of cluster.instances) addVm(draft, cluster, vm, instance);
  limitToZones(cluster);
  const limited = [...cluster.instances].flatMap(([{ limits = [] }, instance]) =>
    limits.map((limit) => ({ limit, instance })),
  );
  for (const [limit, same] of groupByKey(limited, (each) => each.limit))
    addLimit(
      draft,
      cluster,
      limit,
      same.map(({ instance }) => instance),
    );
}

function addVm(draft: LiveSiteDraft, { source, hosts }: ClusterDraft, vm: Vm, instance: number): void {
  const { groups, instances } = draft.model;
  const { group } = instances[instance];
  const name = vm.namespace ? `${vm.namespace}/${vm.name}` : vm.name;
  const [blocks, restarts, notRestarted] = (["blocks", "restarts", "not restarted"] as const).map((effect) =>
    findVmRestriction(vm, effect),
  );
  const stops = blocks ? undefined : findVmRestriction(vm, "stops");
  const immovable = blocks ?? findVmRestriction(vm, "immovable") ?? obstacleInEstate(groups[group]);
  groups[group] = {
    ...groups[group],
    migratable: immovable === undefined,
    eviction: blocks ? "migrate" : restarts ? "restart" : groups[group].eviction,
  };
  const isMigrated = !stops && !vm.isAgent;
  draft.instances[instance] = {
    name,
    immovable,
    restarts,
    stops,
    notRestarted,
    erases: findVmRestriction(vm, "erases"),
    isAgent: vm.isAgent,
    whyManual: isMigrated ? (source.whyManual ?? vm.whyManual) : undefined,
  };
  for (const each of new Set([vm.name, name])) draft.addScope("VM", each, { instances: [instance] });
  for (const { check, effect, messageSuffix } of vm.facts ?? [])
    if (DOUBTED_STEPS.has(effect))
      draft.gaps.push({
        text: `${name} ${messageSuffix}.`,
        check,
        instances: [instance],
        step: DOUBTED_STEPS.get(effect),
      });
  if (vm.localUnless !== undefined && groups[group].storage === "local")
    draft.assumptions.push({
      check: "datastores",
      unless: vm.localUnless,
      hasRemedy: true,
      mayCause: isUnsafeFinding,
      lift: (site) => withSharedDisk(site, instance, blocks ?? findVmRestriction(vm, "immovable")),
    });
  const host = vm.host && hosts.get(vm.host);
  if (host !== undefined) draft.place(instance, host);
  else
    draft.gaps.push({
      text: `The exports do not give the host of the VM ${name}.`,
      hosts: [...hosts.values()],
    });
}

/** Moves the disk of a VM to storage that never fails. `immovable` is what still keeps it from migrating. */
function withSharedDisk(site: LiveSite, instance: number, immovable: SiteInstance["immovable"]): LiveSite {
  const { group } = site.model.instances[instance];
  const groups = site.model.groups.with(group, {
    ...site.model.groups[group],
    storage: "shared",
    restartsElsewhere: true,
    migratable: immovable === undefined,
  });
  const instances = site.instances.with(instance, {
    ...(site.instances[instance] as SiteInstance),
    immovable,
  });
  return { ...site, instances, model: { ...site.model, groups } };
}

function obstacleInEstate({ migratable, storage }: InstanceGroup): SiteInstance["immovable"] {
  if (migratable) return undefined;
  return storage === "local"
    ? { check: "datastores", messageSuffix: "has a local disk" }
    : { check: "migration", messageSuffix: "cannot be live-migrated" };
}

/**
 * Restricts each VM to the hosts of its zone. The restriction is an assumption unless the exports say that
 * the VM is pinned to the zone.
 */
function limitToZones({ source }: ClusterDraft): void {
  const zones = new Set(source.hosts.map(({ place }) => place.zone));
  if (zones.has(undefined)) return;
  for (const vm of source.vms) {
    const { zone, isPinnedToZone } = vm;
    if (!zones.has(zone) || isPinnedToZone === false) continue;
    restrictVmHosts(source, vm, {
      check: "zones",
      refusal: refusalForState(`outside its zone ${zone}`),
      key: String(isPinnedToZone),
      sparesRunningVms: true,
      accepts: ({ place }) => place.zone === zone || (isPinnedToZone ? false : undefined),
      unless: "it may leave its zone, which the exports do not say",
    });
  }
}

function addLimit(
  draft: LiveSiteDraft,
  { hosts }: ClusterDraft,
  { check, refusal, excluded, unless, only }: HostExclusion,
  instances: readonly number[],
): void {
  const limit = {
    check,
    refusal,
    only,
    instances,
    excluded: new Set([...excluded].flatMap((host) => hosts.get(host) ?? [])),
  };
  draft.limits.push(limit);
  if (unless === undefined) return;
  draft.assumptions.push({
    check,
    unless,
    lift: (site) => ({ ...site, limits: site.limits.filter((other) => other !== limit) }),
  });
}
