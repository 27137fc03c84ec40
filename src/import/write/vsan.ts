/** Generates the settings of a cluster's vSAN datastore. */

import { asMap, type RawMap } from "../../scenario/paths.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { parseEsxiRelease } from "../formats/vsphere-compatibility.ts";
import { type LocationLevel, STRETCH_LEVELS } from "../inventory.ts";
import { addNote } from "../notes/add.ts";
import type { ClusterWriteContext } from "./context.ts";
import { addStretchedClusterLinks, preferredSite } from "./stretched.ts";

/** The kinds of location that can keep replicas apart, in order of preference. */
const SEPARATORS: readonly LocationLevel[] = ["rack", "site", "room", "zone", "row"];

/**
 * Returns the value of the scenario key `storage`. Failures create durability components since ESXi 7.0.2.
 */
export function vsanStorageSetting(context: ClusterWriteContext): string | RawMap {
  const layout = layoutSetting(context);
  const { hosts, witness } = context.cluster;
  const isOld = hosts.some(({ version }) => (parseEsxiRelease(version) ?? Infinity) < 702);
  return isOld && !witness ? { vsan: { ...asMap(asMap(layout).vsan), durability: false } } : layout;
}

/** Returns the setting that keeps vSAN's replicas in separate fault domains. */
function layoutSetting(context: ClusterWriteContext): string | RawMap {
  const { cluster, domains, sites } = context;
  const { hosts, witness } = cluster;
  const faultDomains = groupByKey(hosts, (host) => host.faultDomain?.toLowerCase() ?? host).map(
    ([, own]) => own,
  );
  const needed = witness ? 2 : 3;
  if (!witness && (faultDomains.length < needed || hosts.every(({ faultDomain }) => !faultDomain)))
    return "vsan";
  const placesAt = (level: LocationLevel, among = hosts) =>
    new Set(among.map((host) => domains.placeOf(host, level)));
  const usable = (witness ? STRETCH_LEVELS : SEPARATORS).filter(
    (level) => !placesAt(level).has(undefined) && placesAt(level).size >= needed,
  );
  const exact = usable.find(
    (level) =>
      placesAt(level).size === faultDomains.length &&
      faultDomains.every((own) => placesAt(level, own).size === 1),
  );
  const isPerHost = faultDomains.length === hosts.length;
  const apart = exact ?? (isPerHost ? "host" : (usable.at(0) ?? "host"));
  if (exact === undefined && !isPerHost)
    addNote(context, "mismatched-fault-domains", [cluster], { details: { level: apart } });
  if (!witness) return apart === "host" ? "vsan" : { vsan: { apart } };
  if (hosts.length === 2) addNote(context, "two-node-vsan", [cluster]);
  else addNote(context, "stretched-vsan", [cluster], { details: { level: exact } });
  const appliance = witness.appliance && context.referenceTo(witness.appliance);
  const layout = { copies: 2, apart, witness: sites.witness(witness, "vSAN witness", appliance) };
  const adaptiveQuorum = apart === "host" || hasAdaptiveQuorum(context) ? undefined : false;
  // Add no links if the fault domains match no location level. Also add none for a two-node cluster within
  // one site, because its hosts are normally cabled directly to each other.
  if (exact === undefined || (hosts.length === 2 && exact !== "site"))
    return { vsan: { ...layout, adaptiveQuorum } };
  addStretchedClusterLinks(context, cluster, { halves: faultDomains, level: exact, witness });
  const preferred = preferredSite(context, cluster, faultDomains, exact);
  return { vsan: { ...layout, preferred, adaptiveQuorum } };
}

/**
 * Returns whether vSAN's adaptive quorum is available. It is assumed to be, unless a host is older than ESXi
 * 7.0 Update 3 (version 7.0.3).
 */
function hasAdaptiveQuorum(context: ClusterWriteContext): boolean {
  const { cluster } = context;
  const releases = cluster.hosts.flatMap(({ version }) => parseEsxiRelease(version) ?? []);
  const isOld = releases.some((release) => release < 703);
  if (isOld) addNote(context, "no-adaptive-quorum", [cluster]);
  else if (releases.length === 0 && cluster.hosts.length > 2)
    addNote(context, "assumed-adaptive-quorum", [cluster]);
  return !isOld;
}
