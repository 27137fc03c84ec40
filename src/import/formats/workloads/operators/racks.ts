/** Models the products that spread the copies of their data over racks or zones, such as Kafka. */

import { sumBy } from "../../../../statistics/sum.ts";
import { groupByKey } from "../../../../text/format/grouped.ts";
import type { ServiceKeysBuilder } from "../../../applications.ts";
import type { KubernetesNode } from "../../../node.ts";
import type { OperatedClusterContext, OperatedClusterWorkload } from "./operator.ts";

/**
 * Returns a node for each replica. Replicas without a node in `current` get one from `eligible`, so that the
 * replicas are spread evenly over the racks. `key` is the node label that names the rack.
 */
export function assignReplicaNodesAcrossRacks(
  key: string,
  current: readonly (KubernetesNode | undefined)[],
  eligible: readonly KubernetesNode[],
): (KubernetesNode | undefined)[] {
  const racks = groupByKey(
    eligible.filter(({ labels }) => Object.hasOwn(labels, key)),
    ({ labels }) => labels[key],
  ).map(([rack, nodes]) => ({ nodes, used: current.filter((node) => node?.labels[key] === rack).length }));
  return current.map((node) => {
    if (node !== undefined || racks.length === 0) return node;
    const emptiest = racks.reduce((a, b) => (b.used < a.used ? b : a));
    return emptiest.nodes[emptiest.used++ % emptiest.nodes.length];
  });
}

/**
 * Returns a function that gives the requirement, in scenario syntax, of `members` that hold replicated data.
 * Up to `operated.spare` pods may be down. With rack awareness, the number of whole racks that may be down
 * is:
 * floor(spare / ceil(copies / racks))
 */
export function replicatedDataRequirementBuilder(
  members: readonly OperatedClusterWorkload[],
  { addPart }: OperatedClusterContext,
): (names: Parameters<ServiceKeysBuilder>[0]) => string {
  const { spare = 1, rack } = members[0]?.operated ?? {};
  const total = sumBy(members, ({ count }) => count);
  const pods = members.flatMap(({ id, racks = [] }) =>
    racks.flatMap((name, replica) => (name === undefined ? [] : { id, replica, name })),
  );
  const racks = groupByKey(pods, ({ name }) => name);
  const isAware = rack !== undefined && pods.length === total && racks.length < total;
  const spareRacks = isAware ? Math.floor(spare / Math.ceil(rack.copies / racks.length)) : 0;
  const parts = racks.flatMap(([, inRack], i) =>
    spareRacks === 0
      ? []
      : addPart(`rack${i + 1}`, ({ podsOf }) => ({
          needs: inRack.map(({ id, replica }) => `${podsOf([id])}-${replica + 1}`),
        })),
  );
  return ({ podsOf, nameOf }) => {
    const names = parts.map(nameOf);
    return names.length > 0 && names.every(Boolean)
      ? `${Math.max(1, names.length - spareRacks)} of ${names.join(" + ")}`
      : `${Math.max(1, total - spare)} of ${podsOf(members.map(({ id }) => id))}`;
  };
}
