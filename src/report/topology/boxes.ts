/** Represents the locations of a site as nested boxes that contain the physical hosts. */

import { NONE } from "../../kernel/none.ts";
import type { Model } from "../../model/model.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { type BoxNesting, enclosingDomainChain, OUTERMOST_BOX_DOMAIN } from "./nesting.ts";

export interface DependencyBar {
  readonly domains: readonly number[];
  /** How many of `domains`, such as power feeds, must be up. */
  readonly need: number;
  /** Whether the hosts survive the loss of any single one of `domains`. */
  readonly isRedundant: boolean;
  /**
   * Whether the bar is drawn below the hosts. This applies to storage and its dependencies, links between
   * sites, and domains that no host needs.
   */
  readonly isBelow: boolean;
  /** The hosts in the bar's box that depend on any of `domains`. The list can be empty. */
  readonly hosts: readonly number[];
}

export interface TopologyBox {
  /** The index of the box's failure domain, or -1 for the outermost box or a box that only groups hosts. */
  readonly domain: number;
  readonly boxes: TopologyBox[];
  readonly hosts: number[];
  readonly bars: DependencyBar[];
  /** The hosts in this box and in all boxes nested within it. */
  readonly allHosts: number[];
}

/** The maximum number of hosts per bundle: a collapsible box that groups hosts only for display. */
const BUNDLE = 64;

function boxFor(domain: number, hosts: readonly number[] = []): TopologyBox {
  return { domain, boxes: [], hosts: [...hosts], bars: [], allHosts: [...hosts] };
}

/**
 * Returns the box of each domain that contains hosts, and the outermost box under the key
 * `OUTERMOST_BOX_DOMAIN`.
 */
export function topologyBoxesByDomain(
  { hosts, domains }: Model,
  { parentOfDomain, domainOfHost }: BoxNesting,
): Map<number, TopologyBox> {
  const boxes = new Map([OUTERMOST_BOX_DOMAIN, ...domains.keys()].map((domain) => [domain, boxFor(domain)]));
  hosts.forEach(({ nestedIn }, host) => {
    if (nestedIn !== undefined) return;
    boxes.get(domainOfHost[host])?.hosts.push(host);
    for (const domain of [...enclosingDomainChain(domainOfHost[host], parentOfDomain), OUTERMOST_BOX_DOMAIN])
      boxes.get(domain)?.allHosts.push(host);
  });
  for (const [domain, box] of boxes) {
    if (domain === OUTERMOST_BOX_DOMAIN) continue;
    if (box.allHosts.length === 0) boxes.delete(domain);
    else boxes.get(parentOfDomain[domain])?.boxes.push(box);
  }
  return boxes;
}

/** Splits a diagram box with many hosts into collapsible sub-boxes, each from one cluster. */
export function splitIntoHostBundles({ hosts }: Model, box: TopologyBox): void {
  if (box.hosts.length <= BUNDLE) return;
  for (const [, clusterHosts] of groupByKey(box.hosts.splice(0), (host) => hosts[host].cluster)) {
    for (let first = 0; first < clusterHosts.length; first += BUNDLE)
      box.boxes.push(boxFor(NONE, clusterHosts.slice(first, first + BUNDLE)));
  }
}
