/**
 * Defines a design family: the candidate designs for one platform, which differ only in their numbers of
 * hosts.
 */

import { PRODUCTION_SETUPS } from "../../catalog/production.ts";
import { compile } from "../../scenario/compile/compile.ts";
import { declaredItemCount } from "../../scenario/compile/counts.ts";
import { type ResolvedScenario, readWithOverrides } from "../../scenario/load/load.ts";
import { applyOverrides } from "../../scenario/load/overrides.ts";
import { ScenarioError } from "../../scenario/load/problems.ts";
import { formatKeyPath, mapValues, parseKeyPath, type RawMap, valueAt } from "../../scenario/paths.ts";
import type { HostGroupSpec } from "../../scenario/schema/hosts.ts";
import { sumBy } from "../../statistics/sum.ts";
import { gibText, threeDigitNumberText } from "./amounts.ts";
import {
  type ClusterToSize,
  clustersToSize,
  coresTimesMemory,
  type HostCountDesign,
  type HostCounts,
} from "./design.ts";
import { plannedGrowthOf } from "./growth.ts";
import {
  coarsestLocationSplit,
  liftHostNamesPatch,
  qdevicePatch,
  spreadVotersPatch,
  storageLayoutPatch,
} from "./layout.ts";
import { invalidPreferencesIn, liftHostRestrictionsPatch } from "./limited-groups.ts";
import type { FailedSizingCheck } from "./sizing.ts";
import { allowedVcpusPerThread, cpuOvercommitPatch, defaultVcpusPerThreadLimit } from "./vcpu-ratio.ts";

/** The size of the hosts to buy, in the syntax of a scenario. An absent field keeps today's value. */
interface HostSizeToBuy {
  readonly cpu?: number;
  readonly memory?: string;
  readonly disk?: string;
}

export interface DesignFamilyInputs {
  readonly host?: HostSizeToBuy;
  /** The share by which the load grows, such as 0.2. */
  readonly growth?: number;
  /**
   * The maximum number of vCPUs per hardware thread after a failure. The default is 4, or today's ratio if
   * that is higher.
   */
  readonly vcpuRatio?: number;
  /** The share of CPU, memory and disk that stays free after a failure, such as 0.1. */
  readonly headroom?: number;
  /** Whether data stays on today's arrays and local disks, or moves to each platform's own storage. */
  readonly storage?: "keep" | "own";
}

/**
 * The limits of a compact cluster, whose hypervisors also run the control plane. `least` and `most` bound its
 * number of hosts. `others` is the maximum number of hosts in other clusters that its control plane may
 * manage.
 */
export const COMPACT_CLUSTER_LIMITS = { least: 3, most: 4, others: 3 };

export class DesignFamily {
  readonly clusters: readonly ClusterToSize[];
  /** The keys of the services that still exist after the move to the platform. */
  readonly services: readonly string[];
  readonly #today: HostCountDesign;
  /** The scenario after the move to the platform, with the requested host size and storage applied. */
  readonly #target: ResolvedScenario;
  readonly #variant: RawMap;
  readonly #patch: RawMap;
  readonly #known = new Map<string, HostCountDesign | ScenarioError>();

  /**
   * `variant` holds the changes that move the scenario to the platform. Throws a ScenarioError if the
   * resulting scenario is invalid.
   */
  constructor(
    today: HostCountDesign,
    variant: RawMap,
    { host = {}, growth = 0, headroom = 0, vcpuRatio, storage }: DesignFamilyInputs,
  ) {
    this.#today = today;
    this.#variant = applyOverrides({}, variant);
    const current = clustersToSize(today);
    const translated = readWithOverrides(today.resolved.asWritten, variant);
    const lifted = Object.assign(
      {},
      ...current.map(({ name }) => liftHostNamesPatch(today, translated, name)),
    );
    const moved =
      Object.keys(lifted).length === 0
        ? translated
        : readWithOverrides(today.resolved.asWritten, { ...variant, ...lifted });
    const kept = current.flatMap((cluster) => this.#keptIn(moved, cluster));
    const isOwn = ({ name }: ClusterToSize): boolean => {
      if (storage !== undefined) return storage === "own";
      // By default, the data moves to the platform's own storage only if the cluster changes to a platform
      // that normally uses its own storage.
      const { on } = moved.scenario.clusters[name];
      return (
        Boolean(PRODUCTION_SETUPS[on.name]?.prefersOwnStorage) &&
        on !== today.resolved.scenario.clusters[name].on
      );
    };
    // Changing the number of cores clears `sockets`, because the new hosts may have a different number of
    // sockets.
    const sizes = Object.entries({ ...host, sockets: host.cpu && null }).filter(
      ([, value]) => value !== undefined,
    );
    const hardware = kept.flatMap((cluster) => [
      ...Object.keys(cluster.today).flatMap((path) =>
        sizes.map(([key, value]) => ({ [path.replace(/count$/, key)]: value })),
      ),
      this.#stated(cluster, "storage") ? {} : storageLayoutPatch(today, moved, cluster, isOwn(cluster)),
      liftHostRestrictionsPatch(moved, cluster.name),
      // Drop the cluster's `stopped` key: `size` takes stopped VMs from the scenario's `exported` totals
      // instead.
      moved.scenario.clusters[cluster.name].stopped
        ? { [formatKeyPath(["clusters", cluster.name, "stopped"])]: null }
        : {},
    ]);
    this.#patch = Object.assign({ ...variant }, lifted, ...hardware, variant);
    const target = readWithOverrides(today.resolved.asWritten, this.#patch);
    this.#target = target;
    this.services = Object.keys(target.scenario.services ?? {});
    this.clusters = kept.map((cluster) => {
      const [before, after] = [today.resolved, target].map(({ scenario }) => scenario.clusters[cluster.name]);
      const isStated = vcpuRatio === undefined && this.#stated(cluster, "overcommit", "cpu") !== undefined;
      const ratio = isStated
        ? allowedVcpusPerThread(target, cluster)
        : (vcpuRatio ??
          defaultVcpusPerThreadLimit(today, current.find(({ name }) => name === cluster.name) ?? cluster));
      // The CPU overcommit is left unchanged if the variant sets it. It is also left unchanged if the
      // scenario sets it and the platform stays the same. An explicit `vcpuRatio` overrides both cases.
      const isKept =
        isStated ||
        (vcpuRatio === undefined &&
          before.on === after.on &&
          valueAt(today.resolved.written, ["clusters", cluster.name, "overcommit", "cpu"]));
      const planned = plannedGrowthOf(target, cluster.name, growth);
      Object.assign(this.#patch, isKept ? {} : cpuOvercommitPatch(target, cluster, ratio), planned.patch);
      return {
        ...cluster,
        traits: mapValues(cluster.today, (_, path) => ({
          ...cluster.traits[path],
          size: coresTimesMemory(this.#groupAt(path)),
        })),
        terms: {
          growth,
          growthGroups: planned.groups,
          headroom,
          vcpuRatio: isKept ? Math.min(ratio, allowedVcpusPerThread(target, cluster)) : ratio,
          keepsArrays: !isOwn(cluster) && !(after.storage.store && !before.storage.store),
        },
      };
    });
  }

  /**
   * The failed check if the hosts are so small that no number of them would suffice, and otherwise undefined.
   * A host is too small if the platform's overhead takes all its cores or memory, or leaves too few cores for
   * some VM.
   */
  get tooSmall(): FailedSizingCheck | undefined {
    for (const { name, today } of this.clusters)
      for (const { cpu = 0, memory = 0, reserved } of Object.keys(today).map((path) => this.#groupAt(path))) {
        const { cpu: cores = 0, memory: bytes = 0 } = reserved ?? {};
        if (cores >= cpu || bytes >= memory)
          return {
            check: cores >= cpu ? "CPU" : "memory",
            reason: `The platform and its storage need ${threeDigitNumberText(cores)} cores and ${gibText(bytes)} of each host, but hosts of ${name} have only ${cpu} cores and ${gibText(memory)}. Use larger ones with --host-cpu and --host-memory.`,
          };
      }
    return this.clusters.flatMap((cluster) => this.#tooWide(cluster) ?? []).at(0);
  }

  #tooWide({ name, today }: ClusterToSize): FailedSizingCheck | undefined {
    const hosts = Object.keys(today).map((path) => this.#groupAt(path));
    const left = Math.max(...hosts.map(({ cpu = Infinity, reserved }) => cpu - (reserved?.cpu ?? 0)));
    const wide = Object.entries(this.#target.scenario.clusters[name].instances ?? {}).find(
      ([, { cpu }]) => cpu > left,
    );
    return (
      wide && {
        check: "CPU",
        reason: `A VM of ${name}/${wide[0]} has ${wide[1].cpu} vCPUs, but the platform and its storage leave a host only ${threeDigitNumberText(left)} cores. Use larger hosts with --host-cpu.`,
      }
    );
  }

  /**
   * If a design is invalid because a group of VMs has more memory than any host, returns a failed check that
   * names the real VM responsible.
   */
  tooLarge({ problems }: ScenarioError): FailedSizingCheck | undefined {
    for (const { name, today } of this.clusters) {
      const { name: vm, memory = 0 } = this.#target.scenario.exported?.[name]?.largest ?? {};
      const hosts = Object.keys(today).map((path) => this.#groupAt(path));
      const left = Math.max(
        ...hosts.map(({ memory = Infinity, reserved }) => memory - (reserved?.memory ?? 0)),
      );
      const instances = formatKeyPath(["clusters", name, "instances"]);
      const isRefused = problems.some(({ path }) => path.startsWith(instances) && path.endsWith(".memory"));
      if (isRefused && vm !== undefined && memory > left)
        return {
          check: "memory",
          vm,
          reason: `${vm} has ${gibText(memory)}, but a host offers at most ${gibText(left)}. Use larger hosts with --host-memory.`,
        };
    }
    return undefined;
  }

  /** Returns the number of hosts that run VMs in `cluster`. */
  hostsIn(counts: HostCounts, { today }: ClusterToSize): number {
    return sumBy(Object.keys(today), (path) => {
      const group = this.#groupAt(path);
      return group.per
        ? declaredItemCount(this.#target.scenario, { ...group, count: counts[path] })
        : counts[path];
    });
  }

  /**
   * Returns `counts` without the dedicated controllers of `cluster`, or undefined if the cluster's
   * hypervisors cannot also run its control plane.
   */
  compact(counts: HostCounts, cluster: ClusterToSize): HostCounts | undefined {
    const { clusters } = this.#target.scenario;
    const { on, hosts, management } = clusters[cluster.name];
    const others = this.clusters.filter(
      (other) => other !== cluster && clusters[other.name].management === management,
    );
    const isPossible =
      PRODUCTION_SETUPS[on.name]?.compact &&
      hosts.controllers?.disk === 0 &&
      !this.#stated(cluster, "hosts", "controllers") &&
      cluster.failures < 2 &&
      sumBy(others, ({ hostsToday }) => hostsToday) <= COMPACT_CLUSTER_LIMITS.others &&
      coarsestLocationSplit(this.#today.model, cluster)?.places.length !== 2;
    return isPossible ? { ...counts, [controllersPath(cluster)]: 0 } : undefined;
  }

  /** Returns the design with `counts`, or the reason why it is invalid. */
  with(counts: HostCounts): HostCountDesign | ScenarioError {
    const key = JSON.stringify(Object.entries(counts).sort());
    return this.#known.getOrInsertComputed(key, () => this.#read(counts));
  }

  #read(counts: HostCounts): HostCountDesign | ScenarioError {
    const patch: RawMap = { ...this.#patch, ...counts };
    for (const cluster of this.clusters) {
      const [hosts, controllers] = [this.hostsIn(counts, cluster), controllersPath(cluster)];
      if (hosts === 2) Object.assign(patch, qdevicePatch(this.#target, cluster));
      // A count of 0 controllers requests a compact cluster. A cluster with more than
      // `COMPACT_CLUSTER_LIMITS.most` hosts keeps its dedicated controllers anyway.
      if (counts[controllers] !== 0) continue;
      if (hosts <= COMPACT_CLUSTER_LIMITS.most) patch[controllers] = null;
      else delete patch[controllers];
    }
    let design = hostDesignWithChanges({ ...this.#today, counts }, patch);
    while (design instanceof ScenarioError) {
      const lifted = invalidPreferencesIn(design).filter((path) => patch[path] !== null);
      if (lifted.length === 0) return design;
      for (const path of lifted) patch[path] = null;
      design = hostDesignWithChanges({ ...this.#today, counts }, patch);
    }
    const votes = Object.assign({}, ...this.clusters.map((cluster) => spreadVotersPatch(design, cluster)));
    return Object.keys(votes).length === 0 ? design : hostDesignWithChanges(design, votes);
  }

  /**
   * Returns a setting of the cluster if the user's variant states it, in which case the sizing must keep it.
   */
  #stated({ name }: ClusterToSize, ...keys: string[]): unknown {
    return valueAt(this.#variant, ["clusters", name, ...keys]);
  }

  #groupAt(path: string): HostGroupSpec {
    const [, cluster, , key] = parseKeyPath(path);
    return this.#target.scenario.clusters[cluster].hosts[key];
  }

  /**
   * Returns a one-element list that holds `cluster` with only the host groups that remain after the move to
   * the platform. Returns an empty list if no group remains. The group of dedicated controllers is left out,
   * and so is not sized, unless it is the cluster's only group.
   */
  #keptIn({ scenario }: ResolvedScenario, cluster: ClusterToSize): ClusterToSize[] {
    const kept = Object.entries(cluster.today).filter(([path]) => {
      const key = parseKeyPath(path)[3];
      return (
        scenario.clusters[cluster.name]?.hosts[key] &&
        (key !== "controllers" || Object.keys(cluster.today).length === 1)
      );
    });
    const spare = this.#stated(cluster, "spare");
    const failures = typeof spare === "number" ? Math.max(1, spare) : cluster.failures;
    return kept.length === 0 ? [] : [{ ...cluster, failures, today: Object.fromEntries(kept) }];
  }
}

function controllersPath({ name }: ClusterToSize): string {
  return formatKeyPath(["clusters", name, "hosts", "controllers"]);
}

/**
 * Applies further `changes` to a design. Returns the new design, or a ScenarioError if the changes make it
 * invalid.
 */
export function hostDesignWithChanges(
  { resolved: { asWritten, overrides }, counts }: HostCountDesign,
  changes: RawMap,
): HostCountDesign | ScenarioError {
  try {
    const resolved = readWithOverrides(asWritten, { ...overrides, ...changes });
    return { resolved, model: compile(resolved), counts };
  } catch (error) {
    if (error instanceof ScenarioError) return error;
    throw error;
  }
}
