/** The places of a site as boxes in boxes, with the physical hosts in them. */

import { NONE } from "../../kernel/none.ts";
import type { Model } from "../../model/model.ts";
import { grouped } from "../../text/format/grouped.ts";
import type { Bar } from "./bars.ts";
import { chainOf, type Nesting, SITE } from "./nesting.ts";

export interface Box {
  /** -1: the site itself, or a bundle of hosts. */
  readonly domain: number;
  readonly boxes: Box[];
  readonly hosts: number[];
  readonly bars: Bar[];
  /** Hosts in it and in the boxes in it. */
  readonly all: number[];
}

/** Hosts in a bundle. */
const BUNDLE = 64;

function boxFor(domain: number, hosts: readonly number[] = []): Box {
  return { domain, boxes: [], hosts: [...hosts], bars: [], all: [...hosts] };
}

/** By domain; the outermost is that of SITE. A domain without hosts in it has none. */
export function boxesOf(
  { hosts, domains }: Model,
  { parentOfDomain, domainOfHost }: Nesting,
): Map<number, Box> {
  const boxes = new Map([SITE, ...domains.keys()].map((domain) => [domain, boxFor(domain)]));
  hosts.forEach(({ nestedIn }, host) => {
    if (nestedIn !== undefined) return;
    boxes.get(domainOfHost[host])?.hosts.push(host);
    for (const domain of [...chainOf(domainOfHost[host], parentOfDomain), SITE])
      boxes.get(domain)?.all.push(host);
  });
  for (const [domain, box] of boxes) {
    if (domain === SITE) continue;
    if (box.all.length === 0) boxes.delete(domain);
    else boxes.get(parentOfDomain[domain])?.boxes.push(box);
  }
  return boxes;
}

/** Where a box has very many hosts, puts them into bundles that can be folded, each of one cluster. */
export function bundle({ hosts }: Model, box: Box): void {
  if (box.hosts.length <= BUNDLE) return;
  for (const [, own] of grouped(box.hosts.splice(0), (host) => hosts[host].cluster)) {
    for (let first = 0; first < own.length; first += BUNDLE)
      box.boxes.push(boxFor(NONE, own.slice(first, first + BUNDLE)));
  }
}
