/**
 * Reads responses of NetBox's REST API: `/api/dcim/devices/`, and optionally `racks/` and `power-feeds/`.
 * They give the locations of hosts but not their sizes.
 */

import { z } from "zod";
import type { RawMap } from "../../scenario/paths.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { hostNameMatcher } from "../../text/host-names.ts";
import { UsageError } from "../../usage-error.ts";
import { parseMatchingItems } from "../files/listing.ts";
import type { Inventory } from "../inventory.ts";
import { addGeneralNote, addNote } from "../notes/add.ts";
import type { ImportFormat } from "./format.ts";

const named = z.object({ id: z.number(), name: z.string() });
const status = z.object({ value: z.string() }).nullish();

/** The schema of a NetBox device. Before NetBox 3.6, `role` was called `device_role`. */
const DEVICE = z.object({
  name: z.string().nullish(),
  role: named.nullish(),
  device_role: named.nullish(),
  site: named.nullish(),
  location: named.nullish(),
  rack: named.nullish(),
  status,
});
const RACK = z.object({ id: z.number(), location: named.nullish() });
const FEED = z.object({ name: z.string().nullish(), power_panel: named, rack: named.nullish(), status });

const isDevice = (item: RawMap) => "site" in item && "rack" in item;
const isRack = (item: RawMap) => "site" in item && "location" in item && !("rack" in item) && !isPanel(item);
/** A power panel has a site and a location like a rack, but neither a height nor a status. */
const isPanel = (item: RawMap) =>
  /\/power-panels\//.test(String(item.url)) ||
  ("powerfeed_count" in item && !("u_height" in item || "status" in item));
const isFeed = (item: RawMap) => "power_panel" in item;
const isActive = (item: { status?: { value: string } | null }) =>
  (item.status?.value ?? "active") === "active";

const TOP_OF_RACK = /\btor\b|top.of.rack|leaf/i;

type Device = z.infer<typeof DEVICE>;
type Named = z.infer<typeof named>;

const roleOf = (device: Device) => (device.role ?? device.device_role)?.name ?? "";

export const netbox: ImportFormat = {
  title: "NetBox",
  unusedNote: "not-used-netbox",
  knowsListing: ({ items }) => items.some((item) => isDevice(item) || isRack(item) || isFeed(item)),
  irrelevant: [
    {
      reason: "These fields identify or describe a record, or repeat what a related record contains.",
      fields: [
        /(^|\.)(id|url|display|display_url|slug|description|label|_depth|\w+_count)$/,
        /^(name|site|comments|created|last_updated|serial|asset_tag|facility_id|tenant|platform)$/,
        /^(device_type|rack_type|type|role|cluster|primary_ip[46]?|oob_ip|config_template|latitude|longitude)$/,
      ],
    },
    {
      reason: "A rack fails as a whole, whatever its dimensions and the positions of the devices in it.",
      fields: [
        /^(position|face|airflow|width|u_height|starting_unit|desc_units|form_factor|mounting_depth)$/,
        /^(outer_\w+|(max_)?weight(_unit)?)$/,
      ],
    },
    { reason: "A rack is used whatever its status, if a host is in it.", fields: ["status"] },
    {
      reason: "Electrical load and cabling within a rack are not modeled.",
      fields: [
        /^(supply|phase|voltage|amperage|max_utilization|available_power)$/,
        /^(cable(_end)?|mark_connected|_occupied|link_peers?(_type)?|connected_endpoints?(_\w+)?)$/,
      ],
    },
  ],
  read({ listings }, inventory) {
    const devices = parseMatchingItems(listings, isDevice, DEVICE);
    if (devices.length === 0)
      throw new UsageError(
        `${listings[0].file}: the NetBox files do not assign hosts to racks; add the response of /api/dcim/devices/`,
      );
    const locations = new Map(
      parseMatchingItems(listings, isRack, RACK).map(({ id, location }) => [id, location]),
    );
    const locationOf = ({ location, rack }: Device) => location ?? locations.get(rack?.id ?? -1);
    const locationName = distinctNames(devices, locationOf, ({ site }) => [site?.id]);
    const rackName = distinctNames(
      devices,
      ({ rack }) => rack,
      (device) => [device.site?.id, locationOf(device)?.id],
    );
    const allFeeds = parseMatchingItems(listings, isFeed, FEED);
    const isSwitch = (device: Device) => isActive(device) && TOP_OF_RACK.test(roleOf(device));
    // The feeds of one power panel fail together, so each panel is modeled as a single power feed.
    const feeds = byRack(allFeeds.filter(isActive));
    const switches = byRack(devices.filter(isSwitch));
    const isHost = hostTest(inventory);
    const placed = withoutNamesakes(devices, isHost, inventory);
    for (const device of placed) {
      const { name: host, site, rack } = device;
      const within = locationName(device);
      const place = {
        site: site?.name,
        [/^row\b/i.test(within ?? "") ? "row" : "room"]: within,
        rack: rackName(device),
        feed: feeds.get(rack?.id)?.map(({ power_panel: panel }) => panel.name),
        switch: switches.get(rack?.id)?.flatMap(({ name }) => name ?? []),
      };
      if (host) inventory.places.push({ host, place });
    }
    if (feeds.size + switches.size > 0) addGeneralNote(inventory, "rack-supplies");
    const hostRacks = new Set(placed.filter(isHost).flatMap(({ rack }) => rack?.id ?? []));
    const nearHosts = (items: readonly Pick<Device, "name" | "rack">[]) =>
      items
        .filter(({ rack }) => rack && hostRacks.has(rack.id))
        .map(({ name }) => ({ name: name ?? "unnamed" }));
    const otherSwitches = devices.filter(
      (device) =>
        (/switch/i.test(roleOf(device)) || TOP_OF_RACK.test(roleOf(device))) &&
        !(isSwitch(device) && device.name),
    );
    addNote(inventory, "ignored-switches", nearHosts(otherSwitches));
    addNote(inventory, "unmodeled-objects", nearHosts(allFeeds.filter((feed) => !isActive(feed))), {
      noun: "inactive power feed",
    });
  },
};

function byRack<T extends Pick<Device, "rack">>(items: readonly T[]): Map<number | undefined, T[]> {
  return new Map(
    groupByKey(
      items.filter(({ rack }) => rack),
      ({ rack }) => rack?.id,
    ),
  );
}

/**
 * Returns a function that gives the name of a device's rack or location. If several racks or locations in one
 * scope share a name, such as a "Room A" on each of two floors, their IDs are appended.
 */
function distinctNames(
  devices: readonly Device[],
  placeOf: (device: Device) => Named | null | undefined,
  scopeOf: (device: Device) => (number | undefined)[],
): (device: Device) => string | undefined {
  const keyOf = (device: Device) => JSON.stringify([scopeOf(device), placeOf(device)?.name.toLowerCase()]);
  const counts = new Map(
    groupByKey(devices, keyOf).map(([key, same]) => [
      key,
      new Set(same.map((device) => placeOf(device)?.id)).size,
    ]),
  );
  return (device) => {
    const place = placeOf(device);
    return place && counts.get(keyOf(device)) !== 1 ? `${place.name} id${place.id}` : place?.name;
  };
}

/**
 * Returns a predicate that tests whether a NetBox device matches, by name, a host or Kubernetes node that is
 * already in the inventory.
 */
function hostTest({ clusters, kubernetes }: Inventory): (device: Device) => boolean {
  const machines = [...clusters.flatMap(({ hosts }) => hosts), ...kubernetes.flatMap(({ nodes }) => nodes)];
  const spellings = hostNameMatcher(machines.map(({ name }) => name));
  return ({ name }) => Boolean(name) && spellings(name ?? "").length > 0;
}

/**
 * Removes devices that share a name but are in different sites or racks. This can happen because NetBox
 * requires unique names only within a site and tenant. An active device takes precedence over inactive ones
 * of the same name.
 */
function withoutNamesakes(
  devices: readonly Device[],
  isHost: (device: Device) => boolean,
  inventory: Inventory,
): Device[] {
  const ambiguous: { name: string }[] = [];
  const kept = groupByKey(devices, ({ name }) => name?.toLowerCase() ?? "").flatMap(([name, same]) => {
    const candidates = same.some(isActive) ? same.filter(isActive) : same;
    if (new Set(candidates.map(({ site, rack }) => `${site?.id} ${rack?.id}`)).size === 1) return candidates;
    if (isHost(same[0])) ambiguous.push({ name });
    return [];
  });
  addNote(inventory, "ambiguous-netbox-devices", ambiguous);
  return kept;
}
