/**
 * Determines the limit on vCPUs per hardware thread, which is the same on every platform, and the CPU
 * overcommit that allows it.
 */
import { PRODUCTION_SETUPS } from "../../catalog/production.ts";
import type { ResolvedScenario } from "../../scenario/load/load.ts";
import { formatKeyPath, parseKeyPath, type RawMap } from "../../scenario/paths.ts";
import type { ClusterToSize, HostCountDesign } from "./design.ts";
import { resourceBalancesOf } from "./usage.ts";

/** The default limit on vCPUs per thread. It is Nova's default, which is the lowest of any platform. */
const USUAL_RATIO = 4;

/**
 * Returns the default limit on vCPUs per hardware thread. It is the larger of `USUAL_RATIO` and the ratio
 * that today's cluster reaches after its worst failure.
 */
export function defaultVcpusPerThreadLimit(today: HostCountDesign, sized: ClusterToSize): number {
  const ratios = resourceBalancesOf(today, sized).map(({ resource, need, left }) =>
    resource === "threads" && left > 0 ? need / left : 0,
  );
  return Math.max(USUAL_RATIO, ...ratios);
}

function threadsPerCore({ scenario }: ResolvedScenario, { name, today }: ClusterToSize): number {
  return Math.min(
    ...Object.keys(today).map(
      (path) => scenario.clusters[name].hosts[parseKeyPath(path)[3]].threadsPerCore ?? 1,
    ),
  );
}

/** Returns the vCPUs per thread that the cluster's `overcommit` allows. */
export function allowedVcpusPerThread(resolved: ResolvedScenario, sized: ClusterToSize): number {
  return resolved.scenario.clusters[sized.name].overcommit.cpu / threadsPerCore(resolved, sized);
}

/**
 * Returns the patch that sets the cluster's CPU overcommit. The allowed number of vCPUs per thread is:
 * max(the platform's default, ceil(`ratio`))
 */
export function cpuOvercommitPatch(target: ResolvedScenario, sized: ClusterToSize, ratio: number): RawMap {
  const { ratio: usual = Infinity } =
    PRODUCTION_SETUPS[target.scenario.clusters[sized.name].on.name]?.cpuLimit ?? {};
  const allowed = Math.max(usual, Math.ceil(ratio));
  if (allowed === allowedVcpusPerThread(target, sized)) return {};
  return {
    [formatKeyPath(["clusters", sized.name, "overcommit", "cpu"])]:
      allowed < Infinity ? allowed * threadsPerCore(target, sized) : "unlimited",
  };
}

/**
 * Returns the platform setting that must be raised above its default to allow the cluster's CPU overcommit,
 * as `setting = value`. Returns null if the default suffices or the overcommit is unlimited.
 */
export function requiredOvercommitSetting(resolved: ResolvedScenario, sized: ClusterToSize): string | null {
  const limit = PRODUCTION_SETUPS[resolved.scenario.clusters[sized.name].on.name]?.cpuLimit;
  const ratio = allowedVcpusPerThread(resolved, sized);
  return limit && ratio > limit.ratio && ratio < Infinity
    ? `${limit.setting} = ${ratio * (limit.unit ?? 1)}`
    : null;
}
