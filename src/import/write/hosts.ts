/** The hosts of a cluster, grouped by size; each keeps its name, by which it has the same history from one import to the next. */

import { NO_PLACE } from "../../scenario/schema/places.ts";
import { grouped } from "../../text/format/grouped.ts";
import { GIB, type Host, most, sum } from "../inventory.ts";
import { defaultsOf } from "../platform-defaults.ts";
import type { Frame, Group } from "./frame.ts";
import { inGib, oneOrAll, short } from "./lines.ts";
import { byName, inRows } from "./names.ts";

export interface Size {
  readonly cpu: number;
  readonly memory: number;
}

export interface HostGroup extends Group {
  readonly hosts: readonly Host[];
  /** What each has for instances. */
  readonly room: Size;
}

export function hostGroups(frame: Frame): HostGroup[] {
  const { cluster, domains, names, own } = frame;
  const wanted = (host: Host) => {
    const role = host.node
      ? frame.prefixOf(host.node) + host.node.role
      : host.isController
        ? "control"
        : "host";
    return `${role}-${Math.round(host.cores ?? 0)}x${nominal(host.memory ?? 0)}`;
  };
  const sorted = byName(cluster.hosts, (host) => `${wanted(host)} ${names.of(host)}`);
  return grouped(sorted, (host) => JSON.stringify([wanted(host), host.network, domains.needsOf(host)])).map(
    ([, hosts]) => {
      const [first] = hosts;
      const cpu = short(sum(hosts, ({ cores }) => cores) / hosts.length);
      const memory = short(sum(hosts, (host) => host.memory) / hosts.length / GIB) * GIB;
      const usual = { cpu: 0, memory: 0, ...defaultsOf(cluster.platform).hosts.any.reserved };
      // What platforms keep for themselves is meant for servers: of a small machine it would be all.
      const kept = {
        cpu: Math.min(usual.cpu ?? 0, cpu / 2),
        memory: Math.min(usual.memory ?? 0, memory / 2),
      };
      const isSmall = kept.cpu < (usual.cpu ?? 0) || kept.memory < (usual.memory ?? 0);
      const places = grouped(hosts, (host) => domains.placeOf(host) ?? NO_PLACE);
      const written = {
        count: hosts.length,
        cpu,
        memory: inGib(memory),
        reserved: isSmall
          ? { cpu: kept.cpu || undefined, memory: inGib(kept.memory, Math.floor) }
          : undefined,
        network: first.network && `${first.network}Gbps`,
        needs: oneOrAll(domains.needsOf(first)),
        in: Object.fromEntries(
          byName(places, ([place]) => place).map(([place, some]) => [
            place,
            inRows(some.map((one) => names.of(one))),
          ]),
        ),
      };
      return {
        name: own.free(wanted(first)),
        written,
        node: first.node,
        hosts,
        room: { cpu: cpu - kept.cpu, memory: memory - kept.memory },
      };
    },
  );
}

/** GiB as they were bought: hosts of one kind differ in what their firmware keeps. */
function nominal(bytes: number): number {
  const step = bytes < 32 * GIB ? 1 : 8;
  return step * Math.max(1, Math.round(bytes / GIB / step));
}

/** As much of a size as one of these hosts has room for: that one which holds the largest share of it. */
export function fitted(size: Size, groups: readonly HostGroup[]): Size {
  const shareOn = ({ room }: HostGroup) =>
    Math.min(1, room.cpu / size.cpu) * Math.min(1, room.memory / size.memory);
  const best = most(groups, shareOn);
  const { room } = groups.find((group) => shareOn(group) === best) ?? groups[0];
  return {
    cpu: Math.min(size.cpu, short(room.cpu, Math.floor)),
    memory: Math.min(size.memory, short(room.memory / GIB, Math.floor) * GIB),
  };
}

/** What these hosts have for instances, together. */
export function roomOf(groups: readonly HostGroup[], kind: keyof Size): number {
  return sum(groups, ({ room, hosts }) => room[kind] * hosts.length);
}
