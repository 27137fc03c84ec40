/**
 * Warns if instances can use a smaller share of the installed hardware on one platform of a study than on
 * another.
 */
import type { Model } from "../model/model.ts";
import { workerHostsOf } from "../model/structure/host-roles.ts";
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
  for (const cluster of model.clusters.filter(({ instances }) => instances.length > 0)) {
    const workers = new Set(workerHostsOf(model, cluster));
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
  return { installed, usable };
}

/**
 * Returns a warning or undefined for each design. A design gets a warning if its usable capacity is at least
 * the fraction `SHORTFALL_MIN` below that of another design with the same or less hardware. Having fewer
 * hosts does not by itself cause a warning.
 */
export function unequalCapacityWarnings(
  designs: readonly (SiteCapacity | undefined)[],
): (Warning | undefined)[] {
  const known = designs.filter((design) => design !== undefined);
  const [cores, memory] = [shortfalls(known, "cores"), shortfalls(known, "memory_bytes")];
  return designs.map((design) => {
    if (design === undefined) return undefined;
    const { installed, usable } = design;
    // With equally sized hosts, the CPU and memory shortfalls differ only because of the capacity that the
    // platform reserves. The warning names CPU unless the memory shortfall is clearly larger.
    const resource: Resource = memory(design) > cores(design) + 0.01 ? "memory_bytes" : "cores";
    const shortfall = Math.max(cores(design), memory(design));
    if (!(shortfall >= SHORTFALL_MIN)) return undefined;
    const reason = 1 - usable.hosts / installed.hosts > shortfall / 2 ? "control plane" : "overhead";
    const hosts = { hosts: installed.hosts, usable_hosts: usable.hosts };
    return toWarning({
      code: "unequal-capacity",
      parts: [],
      figures: { reason, resource: RESOURCES[resource], shortfall, ...hosts },
    });
  });
}

/**
 * Returns a function that gives a design's shortfall in `resource`. The shortfall is the fraction by which
 * the design's usable amount is below that of the best design with the same or less hardware installed.
 */
function shortfalls(designs: readonly SiteCapacity[], resource: Resource): (design: SiteCapacity) => number {
  const mostUsable = new Map<number, number>();
  let most = 0;
  for (const { installed, usable } of designs.toSorted(
    (a, b) => a.installed[resource] - b.installed[resource],
  )) {
    most = Math.max(most, usable[resource]);
    mostUsable.set(installed[resource], most);
  }
  return ({ installed, usable }) => 1 - usable[resource] / mostUsable.get(installed[resource])! || 0;
}
