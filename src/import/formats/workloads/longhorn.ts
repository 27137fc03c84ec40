/**
 * Reads which hosts hold the replicas of Longhorn volumes, and derives how many of these hosts can be drained
 * or lost.
 */
import { z } from "zod";
import type { HostLossLimit } from "../../../analysis/whatif/site.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import type { KubernetesNode } from "../../node.ts";
import type { Manifests } from "./manifests.ts";
import { missingOrNull, NAME_AND_NAMESPACE_FIELDS, optionalText } from "./schemas.ts";

const REPLICA = z.object({
  metadata: z.object({ ...NAME_AND_NAMESPACE_FIELDS, deletionTimestamp: missingOrNull(z.unknown()) }),
  spec: z.object({
    volumeName: optionalText,
    nodeID: optionalText,
    failedAt: optionalText,
    healthyAt: optionalText,
  }),
});

/**
 * Returns, for each volume name, the `hosts` that have a healthy replica of that volume. A volume is left out
 * if its healthy replicas all match no host.
 */
export function replicaHostsByVolume<Host extends { readonly name: string }>(
  hosts: readonly Host[],
  { read }: Manifests,
): Map<string | undefined, Host[]> {
  const hostNamed = new Map<string | undefined, Host>(hosts.map((host) => [host.name, host]));
  const replicas = read("Replica", REPLICA).filter(({ spec }) => spec.volumeName !== undefined);
  return new Map(
    groupByKey(replicas, ({ spec }) => spec.volumeName).flatMap(
      ([volume, same]): [string | undefined, Host[]][] => {
        // A replica that is still being built has an empty `healthyAt`.
        const healthy = same.filter(
          ({ metadata, spec }) => !metadata.deletionTimestamp && !spec.failedAt && spec.healthyAt !== "",
        );
        const holders = [...new Set(healthy.flatMap(({ spec }) => hostNamed.get(spec.nodeID) ?? []))];
        return holders.length === 0 && healthy.length > 0 ? [] : [[volume, holders]];
      },
    ),
  );
}

/**
 * Returns the limits on how many of `holders` may be drained or lost. `holders` are the hosts with replicas
 * of the volume `name`, and `subject` names one of the `users`, which are VMs or pods.
 */
export function replicaHostLossLimits<Host extends { readonly name: string }, User>(
  subject: string,
  name: string,
  holders: readonly Host[],
  nodes: readonly KubernetesNode[],
  users: readonly User[],
): HostLossLimit<Host, User>[] {
  // Longhorn does not count a replica on a cordoned or lost node.
  const isUsable = ({ name: host }: Host): boolean =>
    !nodes.some((node) => node.name === host && (node.isCordoned || node.isNotReady));
  const usable = holders.length > 1 && holders.some(isUsable) ? holders.filter(isUsable) : holders;
  const reserve = { check: "replicas", subject } as const;
  const drain = { ...reserve, hosts: usable, spare: usable.length - 1, step: "drain" } as const;
  return [
    usable.length === 1
      ? {
          ...drain,
          outcome: "blocked",
          messageSuffix: `has the last healthy replica of its volume ${name} on ${usable[0].name}, so Longhorn holds the drain`,
        }
      : {
          ...drain,
          outcome: "unknown",
          messageSuffix: `has all replicas of its volume ${name} on these nodes, so Longhorn must rebuild one first`,
        },
    {
      ...reserve,
      hosts: holders,
      users,
      spare: holders.length - 1,
      step: "failure",
      outcome: "interrupted",
      messageSuffix: `stays down, because its volume ${name} has no replica left`,
    },
  ];
}
