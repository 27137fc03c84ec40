/** What a cluster keeps free and what it may overcommit, such that all that runs in the files runs in the estate. */
import { grouped } from "../../text/format/grouped.ts";
import { type Cluster, most, noteOn, sum } from "../inventory.ts";
import { defaultsOf } from "../platform-defaults.ts";
import type { Frame, Setting } from "./frame.ts";
import { type HostGroup, roomOf } from "./hosts.ts";
import type { InstanceGroup } from "./instances.ts";
import { short } from "./lines.ts";

/** By how often some VMs found no room: the factor on the limits of overcommitment. */
export const EASINGS = [1, 1.05, 1.2, 2];

const RATIOS = [1.5, 2, 3, 4, 6, 8, 12, 16, 24, 32];
const HEADROOM = 1.25;

export function limitsOf(
  frame: Frame,
  hosts: readonly HostGroup[],
  instances: readonly InstanceGroup[],
): Setting[] {
  const { cluster } = frame;
  noteOn(
    frame,
    "check",
    [cluster.eased > 0 ? [cluster] : [], "cluster"],
    (some) =>
      `Relaxed the overcommit or admission control limits of ${some} so that all running VMs can be placed.`,
  );
  const raised = (["cpu", "memory"] as const).flatMap((kind) => {
    const usual = defaultsOf(cluster.platform).overcommit[kind];
    const used = overcommitted(cluster, hosts, instances, kind);
    // No file tells the limits. Where more runs than those of the platform allow, they must be others.
    const limit =
      (used <= usual ? usual : (RATIOS.find((ratio) => ratio >= HEADROOM * used) ?? Infinity)) *
      EASINGS[cluster.eased];
    return limit === usual ? [] : [[kind, Number.isFinite(limit) ? short(limit) : "unlimited"]];
  });
  const overcommit: Setting = [
    "overcommit",
    Object.fromEntries(raised),
    "assumed, because the running VMs exceed the platform's default limit",
  ];
  return [...spareOf(cluster), ...(raised.length === 0 ? [] : [overcommit])];
}

/** Of the cluster, or of its fullest host. */
function overcommitted(
  { vms }: Cluster,
  groups: readonly HostGroup[],
  instances: readonly InstanceGroup[],
  kind: "cpu" | "memory",
): number {
  const asked = new Map(
    grouped(vms, ({ host }) => host).map(([host, own]) => [host, sum(own, (vm) => vm[kind])]),
  );
  const fullest = most(groups, ({ hosts, room }) => most(hosts, (host) => asked.get(host)) / room[kind]);
  return Math.max(fullest, sum(instances, ({ size, vms }) => size[kind] * vms.length) / roomOf(groups, kind));
}

/** A cluster cannot keep all its hosts free. Admission control lets run what runs, also if it would no longer let it start. */
function spareOf({ hosts, settings, platform, eased }: Cluster): Setting[] {
  const spare = settings.spare ?? defaultsOf(platform).spare;
  const [kept] = typeof spare === "number" ? [spare] : Object.values(spare);
  const possible = Math.min(kept, hosts.length - 1);
  if (eased === 0 || kept === 0) return possible === kept ? [] : [["spare", possible]];
  return [
    [
      "spare",
      eased === 1 ? possible : 0,
      "reduced, because the configured admission control would keep some VMs from starting",
    ],
  ];
}
