/** Proposes to spread a group of VMs over racks, rooms or sites, in the way that its platform allows. */

import { migratesWhenEvicted } from "../../../../model/instances.ts";
import { placementRuleName } from "../../../../scenario/compile/rules.ts";
import { patchAt } from "../../patch.ts";
import { vmPinInstructions, vmSpreadInstructions } from "../commands/kubevirt.ts";
import { powerCliClusterInstructions, powerCliLookupLine, quoteForPowerShell } from "../commands/powercli.ts";
import {
  NEW_SERVER_NOTE,
  openStackCreateServerCommand,
  sh,
  shellInstructions,
} from "../commands/settings.ts";
import type { ChangeProposal } from "../entry.ts";
import type { CatalogDesignView, LocationsAtLevel, SiteGroup } from "../site.ts";

const NOVA_ZONES = "https://github.com/openstack/nova/blob/master/doc/source/admin/availability-zones.rst";

const EMPTY_HOSTS_NOTE = [
  "# Empty each host first: since 2024.2, Nova refuses to change the zone of a",
  "# host that has servers. Skip the aggregates that exist.",
];

/**
 * Returns a proposal to spread `group` over each kind of location, such as racks. If a rule already places
 * the group by location, the only proposal is to pin a spread that live migrations break.
 */
export function locationSpreadProposals(site: CatalogDesignView, group: SiteGroup): ChangeProposal[] {
  const { groups, rules } = site.model;
  const [apart, spread] = ["apart", "spread"]
    .map((key) => site.at(group.path, key, "over") ?? site.at(group.path, key))
    .map((level) => (level === "host" ? undefined : level));
  const rule = rules.find(({ name }) => name === placementRuleName(group.name, "spread"));
  if (apart !== undefined || (spread !== undefined && rule?.countsSource === undefined)) return [];
  const migrates = groups.some((each) => each.name === group.name && migratesWhenEvicted(each));
  const pins = group.cluster.product === "kubevirt" && migrates;
  // A strict constraint stays on the VMs. It lets a pinned VM migrate only if all locations hold equally
  // many.
  const suitsRule = ({ level, places }: LocationsAtLevel): boolean =>
    spread === undefined || (level === spread && (!rule?.must || group.vms.length % places.length === 0));
  return openLocations(site, group)
    .filter(suitsRule)
    .flatMap((locations) => {
      const { level } = locations;
      const change = pins ? pinTo(group, locations) : spreadOver(group, locations);
      const title = pins
        ? `Pin each VM of ${group.label} to one ${level}`
        : `Spread ${group.label} over the ${level}s`;
      return change ? { subject: group.label, option: level, title, ...change } : [];
    });
}

function pinTo(
  group: SiteGroup,
  { level, places }: LocationsAtLevel,
): Pick<ChangeProposal, "patch" | "setting"> {
  const used = places.slice(0, group.vms.length);
  const allowed = used.flatMap(({ name, hosts }) => (group.affinity.length > 0 ? hosts : name));
  const isConfined = used.length < places.length || group.initialPlacements.length > 0;
  return {
    patch: patchAt(group.path, { spread: { over: level, pinned: true }, ...(isConfined && { in: allowed }) }),
    setting: vmPinInstructions(group, { level, places: used }),
  };
}

/**
 * Returns the patch and the instructions that spread `group` over the given locations, or undefined if the
 * platform has no such setting that quorate models.
 */
function spreadOver(
  group: SiteGroup,
  { level, places }: LocationsAtLevel,
): Pick<ChangeProposal, "patch" | "setting" | "kind"> | undefined {
  const { cluster, localName, vms, path } = group;
  // The patch also removes the initial placement (`in`), because the VMs are moved to satisfy the new rule.
  const patch = patchAt(path, { spread: level, ...(group.initialPlacements.length > 0 && { in: null }) });
  if (cluster.product === "vsphere") {
    const used = places.slice(0, vms.length);
    // The script looks up all objects first, so that a missing one cannot leave a rule half created.
    const lookups = used.flatMap(({ hosts }, place) => [
      powerCliLookupLine(`$hosts${place}`, "VMHost", cluster.real.hostNames(hosts)),
      powerCliLookupLine(
        `$vms${place}`,
        "VM",
        vms.flatMap(({ name }, i) => (i % places.length === place ? name : [])),
      ),
    ]);
    const rules = used.flatMap(({ name }, place) => [
      `$name = ${quoteForPowerShell(`${localName}-${name}`)}`,
      `$hosts = New-DrsClusterGroup -Cluster $cluster -Name "$name-hosts" -VMHost $hosts${place}`,
      `$vms = New-DrsClusterGroup -Cluster $cluster -Name "$name-vms" -VM $vms${place}`,
      'New-DrsVMHostRule -Cluster $cluster -Name "$name-rule" -VMGroup $vms -VMHostGroup $hosts -Type ShouldRunOn',
    ]);
    const summary = `New-DrsVMHostRule -Type ShouldRunOn for each ${level}`;
    return { patch, setting: powerCliClusterInstructions(summary, cluster, [...lookups, ...rules]) };
  }
  if (cluster.product === "kubevirt") {
    const setting = vmSpreadInstructions(group, level);
    return setting && { patch, setting };
  }
  if (cluster.product !== "openstack" || group.affinity.length > 0) return undefined;
  const zones = places.slice(0, vms.length);
  const existing = zones.map(({ hosts }) =>
    level === "zone" ? cluster.real.host(hosts[0]).zone : undefined,
  );
  const aggregates = zones
    .filter((_, i) => existing[i] === undefined)
    .flatMap(({ name, hosts }) => [
      sh`openstack aggregate create --zone=${name} -- ${name}`,
      ...cluster.real.hostNames(hosts).map((host) => sh`openstack aggregate add host -- ${name} ${host}`),
    ]);
  const lines = [
    ...(aggregates.length > 0 ? [...EMPTY_HOSTS_NOTE, ...aggregates] : []),
    "# Each new server replaces the old one. Keep any --hint of a server group.",
    NEW_SERVER_NOTE,
    ...vms.map(({ name }, i) => {
      const zone = existing[i % zones.length] ?? zones[i % zones.length].name;
      return openStackCreateServerCommand(sh`--availability-zone=${zone}`, name);
    }),
  ];
  return {
    kind: "project",
    patch: patchAt(path, { spread: { over: level, pinned: true }, in: zones.map(({ name }) => name) }),
    setting: shellInstructions(
      `an availability zone for each ${level}, and recreated servers`,
      lines,
      NOVA_ZONES,
    ),
  };
}

/**
 * Returns the locations in which `group` may run, by kind. Kinds with fewer than two such locations are left
 * out.
 */
function openLocations({ model }: CatalogDesignView, { name, cluster }: SiteGroup): LocationsAtLevel[] {
  const allowed = model.rules.find((rule) => rule.name === placementRuleName(name, "in"))?.allowed;
  const open = new Set(cluster.hostNames.filter((_, i) => allowed?.[cluster.hosts[i]] !== 0));
  return cluster.locations.flatMap(({ level, places }) => {
    const narrowed = places.map((place) => ({
      ...place,
      hosts: place.hosts.filter((host) => open.has(host)),
    }));
    const used = narrowed.filter(({ hosts }) => hosts.length > 0);
    return used.length > 1 ? { level, places: used } : [];
  });
}
