/**
 * Measures the downtime of an average VM by taking a stratified sample of VMs and adding a service for each.
 */
import type { InstanceGroup } from "../../model/instances.ts";
import type { Model } from "../../model/model.ts";
import { hasObjective } from "../../model/services.ts";
import { ScenarioError } from "../../scenario/load/problems.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { TargetServices } from "../designs/targets.ts";
import { type HostCountDesign, isVcenter } from "./design.ts";
import { hostDesignWithChanges } from "./family.ts";

const PREFIX = "vm_of_size_";
/**
 * The number of VMs to sample. The sample can be slightly larger, because each stratum's share is rounded up.
 */
const SAMPLE = 32;

function isOrdinaryVm(model: Model, group: InstanceGroup): boolean {
  const { platform, hosts } = model.clusters[group.cluster];
  const isOnHypervisor = platform !== "bare-metal" && model.hosts[hosts[0]].nestedIn === undefined;
  return isOnHypervisor && !group.workload && !isVcenter(model, group);
}

/**
 * Returns a stratified sample of VMs. A stratum consists of the VMs of one cluster that have the same
 * recovery and storage. The weight of a sampled VM is the share of all VMs that it represents.
 */
function sampleOf(model: Model): { vm: number; weight: number }[] {
  const { instances, groups } = model;
  const vms = [...instances.keys()].filter((vm) => isOrdinaryVm(model, groups[instances[vm].group]));
  const strata = groupByKey(vms, (vm) => {
    const { cluster, recovery, storage, store, migratable } = groups[instances[vm].group];
    return String([cluster, recovery?.by, storage, store, migratable]);
  });
  return strata.flatMap(([, same]) => {
    const length = Math.min(same.length, Math.ceil((SAMPLE * same.length) / vms.length));
    return Array.from({ length }, (_, i) => ({
      vm: same[Math.floor(((i + 0.5) * same.length) / length)],
      weight: same.length / length / vms.length,
    }));
  });
}

/**
 * Adds a service for each sampled VM, to measure its downtime. Returns `design` unchanged if the new services
 * would exceed the limit on services. A design with SLOs is also unchanged, because its services with SLOs
 * are compared instead.
 */
export function withServicesForSampledVms(design: HostCountDesign): HostCountDesign {
  const { model } = design;
  if (model.services.some(hasObjective)) return design;
  const services = sampleOf(model).map(({ vm }, i) => [
    `services.${PREFIX}${i}`,
    { role: "internal", needs: model.instances[vm].name },
  ]);
  const sampled = hostDesignWithChanges(design, Object.fromEntries(services));
  return sampled instanceof ScenarioError ? design : sampled;
}

export type WeightedServices = Pick<TargetServices, "services" | "weights">;

/**
 * Returns the services of the sampled VMs, with weights such that the weighted sum of their downtimes is the
 * downtime of an average VM. With `cluster`, returns only the services of that cluster's VMs.
 */
export function weightedServicesOfSampledVms(model: Model, cluster?: string): WeightedServices {
  const clusterOf = (vm: number): string =>
    model.clusters[model.groups[model.instances[vm].group].cluster].name;
  const chosen = sampleOf(model)
    .map((each, i) => ({ ...each, service: model.services.findIndex(({ name }) => name === PREFIX + i) }))
    .filter(({ vm, service }) => service >= 0 && (cluster === undefined || clusterOf(vm) === cluster));
  return { services: chosen.map(({ service }) => service), weights: chosen.map(({ weight }) => weight) };
}
