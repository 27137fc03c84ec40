/** Proposes to spread a group of VMs over racks, rooms or sites, in the way that its platform allows. */
import { placementRuleName } from "../../../../scenario/compile/rules.ts";
import { patchAt } from "../../patch.ts";
import { vmSpreadInstructions } from "../commands/kubevirt.ts";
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
 * Returns a proposal to spread `group` over each kind of location, such as racks. Returns none if a rule
 * already places the group by location.
 */
export function locationSpreadProposals(site: CatalogDesignView, group: SiteGroup): ChangeProposal[] {
  const levels = ["apart", "spread"].map(
    (key) => site.at(group.path, key, "over") ?? site.at(group.path, key),
  );
  if (levels.some((level) => level !== undefined && level !== "host")) return [];
  return openLocations(site, group).flatMap((locations) => {
    const change = spreadOver(group, locations);
    const { level } = locations;
    return change
      ? { subject: group.label, option: level, title: `Spread ${group.label} over the ${level}s`, ...change }
      : [];
  });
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
  // An OpenStack server stays in its availability zone, even when it is evacuated. A hard anti-affinity rule
  // models this if each VM has a location of its own, so a group with more VMs than locations gets no
  // proposal.
  if (cluster.product !== "openstack" || vms.length > places.length || group.affinity.length > 0)
    return undefined;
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
    ...zones.map(({ name }, i) =>
      openStackCreateServerCommand(sh`--availability-zone=${existing[i] ?? name}`, vms[i].name),
    ),
  ];
  return {
    kind: "project",
    patch: patchAt(path, { apart: level, in: zones.map(({ name }) => name) }),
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
