/** Derives the protection of a volume from the Ceph pools that its StorageClass names. */
import { erasureMinSize, replicatedMinSize } from "../../../catalog/platforms/ceph.ts";
import type { VolumeProtection } from "../../applications.ts";
import type { Manifests } from "./manifests.ts";
import type { CephPoolSpec } from "./schemas.ts";

type RookPools = Pick<Manifests, "cephPools" | "cephFilesystems">;

/** The parameters of a StorageClass that select pools. `fsName` is set for CephFS, and `dataPool` for RBD. */
interface PoolParameters {
  readonly pool?: string;
  readonly dataPool?: string;
  readonly fsName?: string;
}

/** The names of the replicated first data pool of a file system, in Rook's chart and in its examples. */
const USUAL_FILESYSTEM_POOLS = ["data0", "replicated"];

export function rookProtectionOf(manifests: RookPools, parameters: PoolParameters): VolumeProtection {
  const { pool, fsName } = parameters;
  const [metadata, data] = fsName
    ? filesystemPools(manifests, fsName, pool)
    : blockPools(manifests, parameters);
  return {
    software: "ceph",
    ...replicationOf([metadata, data]),
    erasure: erasureOf(data),
    failureDomains: [metadata, data].map(failureDomainOf),
    missingDataPool: data === undefined ? separateDataPoolOf(parameters) : undefined,
  };
}

/** Returns the data pool that a StorageClass names, unless it is the usual, replicated one. */
function separateDataPoolOf({ pool, dataPool, fsName }: PoolParameters): VolumeProtection["missingDataPool"] {
  if (!fsName) return dataPool ? { name: dataPool, resource: "cephblockpool" } : undefined;
  const isUsual = USUAL_FILESYSTEM_POOLS.some((suffix) => pool === `${fsName}-${suffix}`);
  return pool && !isUsual ? { name: pool, resource: "cephfilesystem" } : undefined;
}

/** Combines the fewest copies of the replicated `pools` with the fewest losses that one of them survives. */
function replicationOf(
  pools: readonly (CephPoolSpec | undefined)[],
): Pick<VolumeProtection, "copies" | "neededCopies"> {
  const replicated = pools.flatMap((pool) => {
    const size = pool?.replicated?.size;
    if (!size) return [];
    return { size, tolerance: size - (statedMinSize(pool, 1, size) ?? replicatedMinSize(size)) };
  });
  if (replicated.length === 0) return {};
  const copies = Math.min(...replicated.map(({ size }) => size));
  return { copies, neededCopies: copies - Math.min(...replicated.map(({ tolerance }) => tolerance)) };
}

function erasureOf(pool: CephPoolSpec | undefined): VolumeProtection["erasure"] {
  const { dataChunks: data = 0, codingChunks: parity = 0 } = pool?.erasureCoded ?? {};
  if (data < 2 || parity === 0) return undefined;
  return { data, parity, need: statedMinSize(pool, data, data + parity) ?? erasureMinSize(data, parity) };
}

/** Ceph refuses a min_size outside these bounds, so such a pool keeps the default (src/mon/OSDMonitor.cc). */
function statedMinSize(pool: CephPoolSpec | undefined, least: number, most: number): number | undefined {
  const stated = pool?.parameters?.min_size ?? 0;
  return stated >= least && stated <= most ? stated : undefined;
}

/** Returns the pools of the metadata and of the data, which are usually the same. */
function blockPools(
  { cephPools }: RookPools,
  { pool, dataPool }: PoolParameters,
): (CephPoolSpec | undefined)[] {
  return [pool, dataPool ?? pool].map(
    (name) => cephPools.find(({ metadata }) => metadata.name === name)?.spec,
  );
}

/**
 * Returns the pools of the metadata and of the data. Rook names a data pool after its file system, followed
 * by the pool's own name or by "data" and its position (pkg/operator/ceph/file/filesystem.go).
 */
function filesystemPools(
  { cephFilesystems }: RookPools,
  fsName: string,
  pool: string | undefined,
): (CephPoolSpec | undefined)[] {
  const spec = cephFilesystems.find(({ metadata }) => metadata.name === fsName)?.spec;
  const data = spec?.dataPools.find(
    ({ name }, i) => pool === undefined || pool === name || pool === `${fsName}-${name || `data${i}`}`,
  );
  return [spec?.metadataPool, data];
}

/** Returns the kind of location that holds at most one copy or shard. Rook's default is the host. */
function failureDomainOf(pool: CephPoolSpec | undefined): string {
  return (pool?.replicated?.replicasPerFailureDomain ?? 1) > 1 ? "host" : pool?.failureDomain || "host";
}
