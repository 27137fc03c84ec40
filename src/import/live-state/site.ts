/**
 * Builds a model of a site as its exports show it now, with each pod and VM in its place and with its current
 * faults. The model exists only in memory. The estate that `import` writes describes a healthy site instead.
 */

import type { LiveSite, SiteAssumption } from "../../analysis/whatif/site.ts";
import { withoutAssumedMonitors } from "../../model/structure/assumed-monitors.ts";
import { missingExternalCephInputs } from "../ceph/external.ts";
import type { LiveApplications } from "../formats/workloads/convert.ts";
import { compileEstate, readInventory } from "../import.ts";
import { type EstateLayout, writeEstate } from "../write/estate.ts";
import { addArrayReadings } from "./arrays.ts";
import { addCephLimits } from "./ceph.ts";
import { type ClusterDraft, LiveSiteDraft } from "./draft.ts";
import { addNoteEffects } from "./gaps.ts";
import { addHypervisorLiveState } from "./hypervisors.ts";
import { addKubernetesLiveState } from "./kubernetes/cluster.ts";
import { joinProgramsOfVms } from "./kubernetes/volume-controllers.ts";
import { addLeftOutVmGaps } from "./left-out.ts";
import { addFailureDomainTargets } from "./locations.ts";
import { addPrograms, type ProgramPodLookup } from "./programs.ts";
import { addDatastoreTargets } from "./storage.ts";
import { dropCallsToDownServices } from "./working-services.ts";

/**
 * The assumption about the order in which a drain migrates VMs. No export gives that order, but it matters,
 * because one VM can take the only free space that would fit another.
 */
const ORDER_OF_MIGRATIONS: SiteAssumption = {
  check: "capacity",
  unless: "the VMs that fit on the fewest hosts move first",
  lift: (site) => ({ ...site, isDrainPlanned: true }),
  mustUnblock: true,
};

/** Reads the exports in `files` and builds the live site from which `whatif` starts. */
export async function readLiveSite(files: readonly string[]): Promise<LiveSite> {
  const { inventory, titles } = await readInventory(files, false, true);
  const estate = writeEstate(inventory, titles, false);
  const layout = estate.layout as EstateLayout;
  const { clusters, withPods, names, notes, apis } = layout;
  // Monitors that no export shows must not make a verdict unsafe.
  const draft = new LiveSiteDraft(withoutAssumedMonitors(compileEstate(estate.text)));
  const hypervisors = clusters
    .filter((cluster) => !withPods.some(({ name }) => name === cluster.name))
    .map((cluster) => addHypervisorLiveState(draft, cluster, names));
  addCephLimits(draft, hypervisors, inventory);
  const programPods = new Map<ClusterDraft, ProgramPodLookup>();
  for (const cluster of withPods) {
    const applications = inventory.workloads.get(cluster.source) as LiveApplications;
    const missingInputs = missingExternalCephInputs(inventory, cluster.workloads);
    if (cluster.source.hasUnresolvedStorage) missingInputs.push("disks");
    const live = addKubernetesLiveState(draft, cluster, applications, missingInputs);
    const sameMachines = hypervisors.find(({ source }) => source === cluster.source.hypervisors);
    if (sameMachines === undefined) continue;
    joinNodesToHypervisors(draft, sameMachines, draft.clusterNamed(cluster.name));
    programPods.set(sameMachines, joinProgramsOfVms(live, cluster, applications, sameMachines));
  }
  for (const cluster of hypervisors) addPrograms(draft, cluster, programPods.get(cluster));
  for (const { node } of inventory.clusters.flatMap(({ vms }) => vms))
    if (node && !inventory.workloads.has(node.of)) draft.nodesWithoutPods.push(node.object.name);
  for (const api of apis) draft.addService(api, api);
  addArrayReadings(draft, layout);
  dropCallsToDownServices(draft);
  addFailureDomainTargets(draft, layout, inventory);
  addDatastoreTargets(draft, hypervisors);
  addLeftOutVmGaps(draft, hypervisors, inventory);
  draft.damagedFiles = inventory.damagedFiles;
  addNoteEffects(draft, notes);
  draft.assumptions.push(ORDER_OF_MIGRATIONS);
  return draft;
}

/**
 * Merges the two entries that each KubeVirt machine has in `draft.targets` into one. The model has each such
 * machine twice: as a hypervisor for its VMs, and as a node for its pods.
 */
function joinNodesToHypervisors(draft: LiveSiteDraft, { hosts }: ClusterDraft, podCluster: number): void {
  const nodes = new Map(draft.model.clusters[podCluster].hosts.map((node) => [draft.hosts[node].name, node]));
  const nodeOf = new Map([...hosts].map(([{ name }, host]) => [host, nodes.get(name)]));
  for (const [host, node] of nodeOf) draft.hosts[host] = { ...draft.hosts[host], node };
  draft.targets = draft.targets
    .filter(({ hosts: [first] }) => draft.model.hosts[first].cluster !== podCluster)
    .map((target) => ({ ...target, hosts: target.hosts.concat(nodeOf.get(target.hosts[0]) ?? []) }));
}
