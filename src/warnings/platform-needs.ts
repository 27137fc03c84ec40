/** Checks the disk space of distributed datastores, and the memory that a platform needs for itself. */

import { DEFAULT_DATASTORE_MAX_FILL, PRODUCTION_SETUPS, platformOverhead } from "../catalog/production.ts";
import type { Cluster } from "../model/clusters.ts";
import { type Datastore, type ReplicatedDatastore, rawSpaceFactorOf } from "../model/datastores.ts";
import type { Model } from "../model/model.ts";
import { hostsAllowedByAffinity } from "../model/structure/host-roles.ts";
import type { ResolvedScenario } from "../scenario/load/load.ts";
import { asMap, valueAt } from "../scenario/paths.ts";
import type { Scenario } from "../scenario/schema/scenario.ts";
import { groupByKey } from "../text/format/grouped.ts";
import { clusterCapacityAndDemand } from "./capacity.ts";
import type { ScenarioFinding } from "./warning.ts";

/**
 * The disk capacity that a host is assumed to have at most, in bytes, if the scenario does not specify its
 * disk size.
 */
const DISK_MAX = 100e12;

export interface RebuildDiskRequirement {
  /** The hosts that hold data. */
  readonly holders: readonly number[];
  /** The raw space that the data occupies, including all its copies, in bytes. */
  readonly used: number;
  /**
   * The raw capacity needed to hold all copies without exceeding the recommended maximum fill level, in
   * bytes.
   */
  readonly needed: number;
  /**
   * The raw capacity that remains after the largest hosts fail, in bytes, or undefined if the scenario does
   * not specify disk sizes.
   */
  readonly left: number | undefined;
  /**
   * The raw disk capacity that each host needs so that the surviving hosts can hold all the data, in bytes.
   */
  readonly perHost: number;
}

/**
 * Returns the disk capacity that the distributed datastores of `cluster` need in order to rebuild after
 * `failures` hosts are lost. If `plan` is given, `plan.data` sets the total amount of data and `plan.fillMax`
 * caps the fill level.
 */
export function rebuildDiskRequirement(
  { scenario }: ResolvedScenario,
  model: Model,
  cluster: Cluster,
  failures: number,
  plan?: { readonly data: number; readonly fillMax: number },
): RebuildDiskRequirement {
  const volumes = cluster.instances.flatMap((instance) => {
    const { store: index, disk } = model.groups[model.instances[instance].group];
    const store = model.stores[index];
    return store?.kind === "replicated" ? { store, disk } : [];
  });
  const first =
    volumes[0]?.store ??
    model.stores.find((store) => store.kind === "replicated" && model.clusters[store.cluster] === cluster);
  if (first && plan?.data)
    volumes.push({ store: first, disk: volumes.reduce((rest, { disk }) => rest - disk, plan.data) });
  const holders = cluster.hosts.filter((host) => volumes[0]?.store.placeOfHost[host] >= 0);
  const fillOf = (store: Datastore): number =>
    Math.min(
      plan?.fillMax ?? 1,
      PRODUCTION_SETUPS[cluster.platform]?.datastores[datastoreProductName(store)]?.fill ??
        DEFAULT_DATASTORE_MAX_FILL,
    );
  const rawOf = ({ store, disk }: (typeof volumes)[number]): number =>
    disk * (measuredRawSpaceFactor(scenario, cluster, store) ?? rawSpaceFactorOf(store));
  const used = volumes.reduce((sum, volume) => sum + rawOf(volume), 0);
  const needed = volumes.reduce((sum, volume) => sum + rawOf(volume) / fillOf(volume.store), 0);
  if (volumes.length === 0) return { holders, used, needed, left: 0, perHost: 0 };
  const { replicas, places, copiesPerPlace = 1, placeOfHost } = volumes[0].store;
  // If every place, such as a site, holds a full copy of the data, each place must rebuild its replicas on
  // its own hosts. The place with the least disk capacity then limits the usable space.
  const isEverywhere = places * copiesPerPlace <= replicas;
  const pools = groupByKey(holders, (host) => isEverywhere && placeOfHost[host]).map(([, hosts]) => {
    const spare = hosts.length - (isEverywhere ? copiesPerPlace : replicas);
    const disks = hosts.map((host) => model.hosts[host].disk ?? Infinity).sort((a, b) => b - a);
    return disks.slice(Math.max(0, Math.min(failures, spare)));
  });
  const left = pools.length * Math.min(...pools.map((disks) => disks.reduce((sum, disk) => sum + disk, 0)));
  const perHost = needed / pools.length / Math.min(...pools.map(({ length }) => length));
  return { holders, used, needed, left: Number.isFinite(left) ? left : undefined, perHost };
}

/**
 * Returns the raw bytes used per byte of data, as the import measured it on vSAN. For a stretched datastore,
 * the result is at least its number of replicas, because each site needs a copy. Returns undefined in these
 * cases:
 * - There is no measurement.
 * - `store` is not vSAN.
 * - `store` is not stretched, and the scenario sets its number of copies.
 */
export function measuredRawSpaceFactor(
  { exported, clusters }: Scenario,
  { name }: Cluster,
  store: ReplicatedDatastore,
): number | undefined {
  const factor = exported?.[name]?.copies?.factor;
  if (factor === undefined || datastoreProductName(store) !== "vsan") return undefined;
  if (store.witnessAt !== undefined) return Math.max(factor, rawSpaceFactorOf(store));
  return clusters[name].storage.store?.hasExplicitCopies ? undefined : factor;
}

/** Returns the product name of a datastore, such as `vsan`, which is its name without the cluster prefix. */
export function datastoreProductName({ name }: Datastore): string {
  return name.slice(name.indexOf("/") + 1);
}

/**
 * Warns about clusters that lack the disk space to rebuild a distributed datastore after losing a host, or
 * the memory for the platform's own overhead.
 */
export function platformShortfallWarnings(resolved: ResolvedScenario, model: Model): ScenarioFinding[] {
  return model.clusters.flatMap((cluster) => [
    ...diskShortfall(resolved, model, cluster),
    ...memoryShortfall(resolved, model, cluster),
  ]);
}

function diskShortfall(resolved: ResolvedScenario, model: Model, cluster: Cluster): ScenarioFinding[] {
  const { holders, needed, left } = rebuildDiskRequirement(resolved, model, cluster, 1);
  if (needed <= (left ?? DISK_MAX * holders.length)) return [];
  const figures = { needed_bytes: needed, capacity_bytes: left };
  return [
    {
      code: "datastore-too-small",
      parts: [cluster.name],
      figures,
      path: ["clusters", cluster.name, "hosts"],
      atKey: true,
    },
  ];
}

/**
 * Warns if the VMs fit on the remaining hosts after a host failure, but would not fit if the platform's own
 * memory were counted.
 */
function memoryShortfall(
  { written, scenario }: ResolvedScenario,
  model: Model,
  cluster: Cluster,
): ScenarioFinding[] {
  const path = ["clusters", cluster.name, "hosts"];
  const setup = PRODUCTION_SETUPS[cluster.platform];
  const hosts = hostsAllowedByAffinity(model, cluster).map((host) => model.hosts[host]);
  const isStated = Object.values(asMap(valueAt(written, path))).some((group) => asMap(group).reserved);
  if (setup === undefined || isStated || hosts.some(({ nestedIn }) => nestedIn !== undefined)) return [];
  const stores = model.stores
    .filter((store) => model.clusters[store.cluster] === cluster)
    .map(datastoreProductName);
  const counted = Object.values(scenario.clusters[cluster.name].hosts)[0].reserved?.memory ?? 0;
  const left = hosts.sort((a, b) => b.memory - a.memory).slice(1);
  const used = left.map(({ cores, memory }) =>
    Math.min(
      (memory + counted) / 2,
      platformOverhead(setup, stores, { cpu: cores, memory: memory + counted }).memory,
    ),
  );
  const free = left.reduce(
    (sum, { memory }) => sum + memory,
    -clusterCapacityAndDemand(model, cluster).asked_memory_bytes,
  );
  if (free < 0 || free >= used.reduce((sum, bytes) => sum + bytes - counted, 0)) return [];
  return [
    {
      code: "platform-overhead",
      parts: [cluster.name],
      figures: { needed_bytes: used[0] },
      path,
      atKey: true,
    },
  ];
}
