/**
 * Warns if instances can use a smaller share of the installed hardware on one platform of a study than on
 * another.
 */

import type { Model } from "../model/model.ts";
import { workerHostsOf } from "../model/structure/host-roles.ts";
import { sumBy } from "../statistics/sum.ts";
import { toWarning, type Warning } from "./warning.ts";

interface Hardware {
  readonly hosts: number;
  readonly cores: number;
  readonly memory_bytes: number;
}

/**
 * The installed and usable capacity of a site. It counts the physical hosts of the clusters that have
 * instances, except for witness hosts.
 */
export interface SiteCapacity {
  readonly installed: Hardware;
  /**
   * The capacity available to instances. It excludes dedicated controller hosts and what the platform
   * reserves on each host.
   */
  readonly usable: Hardware;
  /** Set if every cluster has a usable core for each vCPU, and twice the memory of its instances. */
  readonly is_roomy?: true;
}

/**
 * The smallest shortfall in usable capacity, as a fraction, that gets a warning. The value is an assumption,
 * and equals one host in twenty.
 */
const SHORTFALL_MIN = 0.05;

const RESOURCES = { cores: "CPU", memory_bytes: "memory" } as const;
type Resource = keyof typeof RESOURCES;

export function siteCapacity(model: Model): SiteCapacity {
  const installed = { hosts: 0, cores: 0, memory_bytes: 0 };
  const usable = { ...installed };
  let isRoomy = true;
  for (const cluster of model.clusters.filter(({ instances }) => instances.length > 0)) {
    const workers = new Set(workerHostsOf(model, cluster));
    const groups = cluster.instances.map((instance) => model.groups[model.instances[instance].group]);
    const hosts = [...workers].map((host) => model.hosts[host]);
    isRoomy &&=
      sumBy(groups, ({ cpu }) => cpu) <= sumBy(hosts, ({ cores }) => cores) &&
      2 * sumBy(groups, ({ memory }) => memory) <= sumBy(hosts, ({ memory }) => memory);
    for (const host of cluster.hosts) {
      const { cores, memory, reserved, nestedIn } = model.hosts[host];
      if (nestedIn !== undefined || (!workers.has(host) && cluster.witnesses?.includes(host))) continue;
      installed.hosts++;
      installed.cores += cores + (reserved?.cores ?? 0);
      installed.memory_bytes += memory + (reserved?.memory ?? 0);
      if (!workers.has(host)) continue;
      usable.hosts++;
      usable.cores += cores;
      usable.memory_bytes += memory;
    }
  }
  return { installed, usable, ...(isRoomy && { is_roomy: true }) };
}

/**
 * Returns a warning or undefined for each design. A design gets a warning if its usable capacity is at least
 * the fraction `SHORTFALL_MIN` below that of another design with the same or less hardware. Having fewer
 * hosts does not by itself cause a warning, and neither does a reserve on the hosts of a roomy design.
 */
export function unequalCapacityWarnings(
  designs: readonly (SiteCapacity | undefined)[],
): (Warning | undefined)[] {
  const known = designs.filter((design) => design !== undefined);
  const rivalsOf = { cores: rivals(known, "cores"), memory_bytes: rivals(known, "memory_bytes") };
  return designs.map((design) => {
    if (design === undefined) return undefined;
    const { installed, usable } = design;
    const shortfallIn = (resource: Resource): number =>
      1 - usable[resource] / rivalsOf[resource](design).usable[resource] || 0;
    const [cores, memory] = [shortfallIn("cores"), shortfallIn("memory_bytes")];
    // With equally sized hosts, the CPU and memory shortfalls differ only because of the capacity that the
    // platform reserves. The warning names CPU unless the memory shortfall is clearly larger.
    const resource: Resource = memory > cores + 0.01 ? "memory_bytes" : "cores";
    const shortfall = Math.max(cores, memory);
    if (!(shortfall >= SHORTFALL_MIN)) return undefined;
    // Controllers that were added to the same hosts take nothing from the instances.
    const lostHosts = Math.min(installed.hosts, rivalsOf[resource](design).usable.hosts) - usable.hosts;
    const reason = lostHosts / installed.hosts > shortfall / 2 ? "control plane" : "overhead";
    if (reason === "overhead" && design.is_roomy) return undefined;
    const hosts = { hosts: installed.hosts, usable_hosts: usable.hosts };
    return toWarning({
      code: "unequal-capacity",
      parts: [],
      figures: { reason, resource: RESOURCES[resource], shortfall, ...hosts },
    });
  });
}

/**
 * Returns a function that gives a design's rival, which has the most usable `resource` among the designs with
 * the same or less hardware installed.
 */
function rivals(
  designs: readonly SiteCapacity[],
  resource: Resource,
): (design: SiteCapacity) => SiteCapacity {
  const bestWithin = new Map<number, SiteCapacity>();
  let best: SiteCapacity | undefined;
  for (const design of designs.toSorted((a, b) => a.installed[resource] - b.installed[resource])) {
    if (best === undefined || design.usable[resource] > best.usable[resource]) best = design;
    bestWithin.set(design.installed[resource], best);
  }
  return ({ installed }) => bestWithin.get(installed[resource]) as SiteCapacity;
}
