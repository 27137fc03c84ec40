/** Generates the key `storage` of Kubernetes workloads. */

import type { RawMap } from "../../scenario/paths.ts";
import { UNDESCRIBED_STORAGE } from "../../scenario/schema/storage.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { type InventoryWorkload, LONGHORN_COPIES } from "../applications.ts";
import { addNote } from "../notes/add.ts";
import { cephSettings } from "./ceph.ts";
import type { KubernetesWriteContext } from "./context.ts";
import type { NodeGroup } from "./nodes.ts";
import { longhornSetting } from "./storage.ts";

/**
 * Returns a function that gives the value of a workload's key `storage`. `stretched` is the value for volumes
 * on Ceph, if Ceph is in stretch mode.
 */
export function storageChooser(
  context: KubernetesWriteContext,
  workloads: readonly InventoryWorkload[],
  stretched: RawMap | undefined,
  groups: readonly NodeGroup[],
): (workload: InventoryWorkload) => unknown {
  const onNodes = workloads.filter(
    ({ volume }) => volume?.onNodes && volume.scope !== "node" && !(stretched && volume.isOnCeph),
  );
  const usersOf = (software: string): InventoryWorkload[] =>
    onNodes.filter(({ volume }) => volume?.onNodes?.software === software);
  const machines = groups.flatMap(({ nodes, hosts }) =>
    [...nodes].map(([node, written], i) => ({ name: node.name, written, host: hosts?.[i] })),
  );
  const clients = usersOf("ceph").map(({ id, label, volume }) => ({
    id,
    name: label,
    pools: volume?.onNodes?.pools,
  }));
  const settings = cephSettings(context, context.kubernetes.ceph ?? [], clients, {
    machines,
    noun: "workload",
  });
  const onCeph = new Map([...settings].map(([{ id }, setting]) => [id, setting]));
  const longhorn = longhornSettings(context, usersOf("longhorn"), machines.length);
  return ({ id, volume }) => {
    if (volume === undefined || volume.scope === "node") return volume && "local";
    if (volume.isOnCeph && stretched) return stretched;
    if (volume.onNodes) return onCeph.get(id) ?? longhorn.get(id);
    const { served } = context;
    return served.arrayOf(volume) ?? (served.backingOf(volume)?.isOnArray ? UNDESCRIBED_STORAGE : "shared");
  };
}

/** Returns the setting of each workload's volume. Each number of copies is a datastore of its own. */
function longhornSettings(
  context: KubernetesWriteContext,
  workloads: readonly InventoryWorkload[],
  nodeCount: number,
): Map<number, string | RawMap> {
  const groups = groupByKey(workloads, ({ volume }) =>
    Math.min(nodeCount, volume?.onNodes?.copies ?? LONGHORN_COPIES),
  );
  return new Map(
    groups.flatMap(([copies, same]) => {
      const users = same.map(({ label }) => ({ name: label }));
      addNote(context, "longhorn-copies", users, { details: { copies } });
      return same.map(({ id }) => [id, longhornSetting(copies, groups.length > 1)]);
    }),
  );
}
