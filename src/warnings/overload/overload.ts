/**
 * Checks whether a design can carry its peak load after each failure that it is meant to survive. A service
 * that ends up down or degraded counts as overloaded only if larger hosts would keep it healthy. This
 * excludes failures that more capacity cannot mitigate, such as the loss of a local disk.
 */

import {
  type PeakLoadServiceStatus,
  PeakLoadTest,
  withAmpleHosts,
  withPeakCpuDemand,
} from "../../engine/failure-tests/peak-load-test.ts";
import { sampledPlacements } from "../../engine/failure-tests/sampled-placements.ts";
import type { Model } from "../../model/model.ts";
import { hasObjective, type Service } from "../../model/services.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import type { ScenarioFinding } from "../warning.ts";
import type { OverloadFigures } from "../wording/overload-catalog.ts";
import { listFailuresToSurvive } from "./design-failures.ts";
import { type NeededInstancesAndClusters, neededInstancesAndClusters } from "./needed-parts.ts";
import { bottleneckUtilizationOf, demandAndCapacityOf, explainCapacityShortage } from "./shortage.ts";

/** A failure after which a design cannot carry its load. */
export interface DesignOverload extends OverloadFigures {
  readonly cluster: string;
  /** The services that are down or degraded after the failure, as `condition` specifies. */
  readonly services: readonly string[];
}

/**
 * A model with at most `components` hosts and instances counts as small, and is tested in `placements`
 * initial placements. A larger model is tested in only one.
 */
const SMALL = { components: 500, placements: 3 };

/**
 * Returns the first tested case in which one of `services` is down or degraded for lack of capacity, or
 * undefined if there is none. Normal operation is tested first, and then the failures from largest to
 * smallest. `spare` is a number of hosts whose loss is tested even if the cluster has no admission control.
 * The result depends only on the model.
 */
export function findFirstOverload(
  original: Model,
  services: readonly number[],
  spare = 0,
): DesignOverload | undefined {
  const needed = neededInstancesAndClusters(original, services);
  if (needed.instances.size === 0) return undefined;
  const model = withPeakCpuDemand(original);
  const test = new PeakLoadTest(model);
  const isSmall = model.hosts.length + model.instances.length <= SMALL.components;
  const placements = isSmall && test.isPlacementDrawn ? SMALL.placements : 1;
  for (let replication = 0; replication < placements; replication++) {
    const found = overloadIn(model, test, replication, services, needed, spare);
    if (found !== undefined) return found;
  }
  return undefined;
}

function overloadIn(
  model: Model,
  test: PeakLoadTest,
  replication: number,
  services: readonly number[],
  needed: NeededInstancesAndClusters,
  spare: number,
): DesignOverload | undefined {
  const placement = test.begin(replication);
  let ample: PeakLoadTest | undefined;
  for (const failure of listFailuresToSurvive(model, needed, placement, spare)) {
    const conditions = test.run(failure, services);
    const isHurt = (i: number) => !isAcceptable(conditions[i], model.services[services[i]]);
    if (![...services.keys()].some(isHurt)) continue;
    if (ample === undefined) {
      ample = new PeakLoadTest(withAmpleHosts(model, placement));
      ample.begin(replication);
    }
    const possible = ample.run(failure, services);
    const hurt = [...services.keys()].filter((i) => isHurt(i) && possible[i] === "healthy");
    if (hurt.length === 0) continue;
    const condition = hurt.some((i) => conditions[i] === "down") ? "down" : "degraded";
    const worst = hurt.filter((i) => conditions[i] === condition).map((i) => services[i]);
    const shortage = explainCapacityShortage(
      model,
      neededInstancesAndClusters(model, worst),
      test.state,
      ample.state,
    );
    if (shortage === undefined) continue;
    const names = worst.map((service) => model.services[service].name);
    const lost_hosts = [...failure.hosts].filter((host) => model.hosts[host].nestedIn === undefined).length;
    return { basis: failure.basis, lost: failure.name, lost_hosts, condition, services: names, ...shortage };
  }
  return undefined;
}

/**
 * Returns whether a service is healthy, or is degraded but has an SLO that allows degraded time. Whether the
 * service meets that SLO is left to the full simulation.
 */
function isAcceptable(condition: PeakLoadServiceStatus, { degraded = 0 }: Service): boolean {
  return condition === "healthy" || (condition === "degraded" && degraded > 0);
}

/**
 * A utilization threshold. If no failure loads a cluster above this share of its remaining capacity,
 * `failoverOverloadWarnings` skips the full overload test to save time.
 */
const COMFORTABLE = 0.7;

/**
 * Warns if a service is overloaded after a failure. It checks the services that have an SLO, or all services
 * if none has one. The warning is omitted if one of the capacity warnings in `others` already reports the
 * problem.
 */
export function failoverOverloadWarnings(
  model: Model,
  others: readonly ScenarioFinding[],
): ScenarioFinding[] {
  const isAnySlo = model.services.some(hasObjective);
  const services = [...model.services.keys()].filter((i) => !isAnySlo || hasObjective(model.services[i]));
  const overload = isComfortable(model, neededInstancesAndClusters(model, services))
    ? undefined
    : findFirstOverload(model, services);
  if (overload === undefined) return [];
  const { cluster, services: parts, ...figures } = overload;
  const codes = others.filter(({ path }) => path[1] === cluster).map(({ code }) => code);
  const isMemoryOnly = figures.needed_bytes !== undefined && figures.needed_cores === undefined;
  if (codes.includes("unplaced-instances") || (isMemoryOnly && codes.length > 0)) return [];
  const path = ["clusters", cluster, "instances"];
  return [{ code: "overloaded-after-failure", parts: [cluster, ...parts], figures, path, atKey: true }];
}

/**
 * Returns whether the surviving hosts stay within the `COMFORTABLE` utilization after every tested failure.
 * It compares total demand with total capacity, without simulating the failures.
 */
function isComfortable(original: Model, needed: NeededInstancesAndClusters): boolean {
  if (needed.instances.size === 0) return true;
  const model = withPeakCpuDemand(original);
  const failures = listFailuresToSurvive(model, needed, sampledPlacements(original, 1)[0]);
  return needed.clusters.every((cluster) => {
    const { hosts, instances, placement } = model.clusters[cluster];
    return hostSetsWithConfinedInstances(model, hosts, instances).every((confined) => {
      const { needed_cores, needed_bytes } = demandAndCapacityOf(model, cluster, [], confined.instances);
      return failures.every((failure) => {
        const left = confined.hosts.filter((host) => !failure.hosts.has(host));
        const ratio = bottleneckUtilizationOf({
          ...demandAndCapacityOf(model, cluster, left, []),
          needed_cores,
          needed_bytes,
        });
        const slots = confined.instances.length / (left.length * placement.maxPerHost);
        return left.length === 0 || Math.max(ratio, slots) <= COMFORTABLE;
      });
    });
  });
}

/**
 * Returns the sets of hosts whose capacity must be checked, each with the instances that have to run on it.
 * The first set is the whole cluster, followed by each subset of hosts to which instances are pinned.
 */
export function hostSetsWithConfinedInstances(
  model: Model,
  hosts: readonly number[],
  instances: readonly number[],
): { hosts: readonly number[]; instances: readonly number[] }[] {
  const pins = new Map(
    model.rules.flatMap(({ kind, must, allowed, instances: pinned }) =>
      kind === "pin" && must ? pinned.map((instance) => [instance, allowed] as const) : [],
    ),
  );
  const allowedFor = (instance: number) =>
    pins.get(instance) ?? model.groups[model.instances[instance].group].workload?.allowed;
  return [
    { hosts, instances },
    ...groupByKey(instances, allowedFor).flatMap(([allowed, pinned]) =>
      allowed === undefined ? [] : { hosts: hosts.filter((host) => allowed[host] === 1), instances: pinned },
    ),
  ];
}
