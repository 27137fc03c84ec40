/** Where the VMs of a group must be, are to be apart, and are today. */

import type { RawMap } from "../../scenario/paths.ts";
import { grouped } from "../../text/format/grouped.ts";
import { type Host, noteOn, type Rule, type Vm } from "../inventory.ts";
import type { Frame } from "./frame.ts";
import { oneOrAll } from "./lines.ts";
import { byName } from "./names.ts";
import type { Bounds } from "./rules.ts";

/** The hosts that take instances, by zone. */
export type Zones = ReadonlyMap<string | undefined, readonly Host[]>;

/** None unless VMs can be held to theirs: there are several, and all hosts are in one. */
export function zonesOf({ cluster, domains }: Frame, open: readonly Host[]): Zones {
  const zones = new Map(grouped(open, ({ place }) => place.zone));
  return zones.size > 1 && cluster.hosts.every((host) => domains.placeOf(host, "zone")) ? zones : new Map();
}

export interface Placing extends Bounds {
  readonly vms: readonly Vm[];
  readonly zones: Zones;
  readonly open: readonly Host[];
  /** The platform would keep instances off some of these. */
  readonly hasControllers: boolean;
  /** It matters on which hosts they are today. */
  readonly isTold: boolean;
}

/** The hosts that they can be on, the name of their zone if they stay in one, and the keys that say it all. */
export function placementOf(
  frame: Frame,
  placing: Placing,
): { allowed: readonly Host[]; zone?: string; written: RawMap } {
  const { names, domains, cluster } = frame;
  const { vms, zones, hosts: bound, apart: rule } = placing;
  const inZones = new Set(vms.map(({ zone }) => zone));
  const ofZone = bound === undefined && inZones.size === 1 ? zones.get(vms[0].zone) : undefined;
  const allowed = bound ?? ofZone ?? placing.open;
  const limits =
    bound?.map((host) => names.of(host)) ?? ofZone?.flatMap((host) => domains.placeOf(host, "zone") ?? []);
  const only = byName([...new Set(limits ?? (placing.hasControllers ? [names.of(cluster)] : []))], String);
  // To stay in a zone of its own is to be apart from the others.
  const isOneEach =
    bound === undefined &&
    vms.length > 1 &&
    inZones.size === vms.length &&
    vms.every(({ zone }) => zones.has(zone));
  const places = { host: allowed.length, zone: limits === undefined ? zones.size : 0 };
  const written = {
    ...(isOneEach ? { apart: "zone" } : rule && vms.length > 1 && apartBy(frame, rule, vms.length, places)),
    in: oneOrAll([...only, ...(placing.isTold ? today(frame, vms) : [])]),
  };
  return { allowed, zone: ofZone && only[0], written };
}

/** A rule that cannot hold, with more VMs than places, is a wish. */
function apartBy(frame: Frame, rule: Rule, count: number, places: { host: number; zone: number }): RawMap {
  const over = rule.byZone && places.zone > 0 ? "zone" : "host";
  if (rule.must && count <= places[over]) return { apart: over };
  noteOn(
    frame,
    "rounded",
    [rule.must ? [rule] : [], "rule"],
    (some) => `Treated ${some} as soft anti-affinity because there are more VMs than hosts or zones.`,
  );
  return { spread: over };
}

/** How many are on each host. */
function today({ names }: Frame, vms: readonly Vm[]): RawMap[] {
  const hosts = vms.flatMap(({ host }) => (host === undefined ? [] : names.of(host)));
  const counts = grouped(byName(hosts, String), String).map(([host, same]) => [host, same.length]);
  return hosts.length === 0 ? [] : [Object.fromEntries(counts)];
}
