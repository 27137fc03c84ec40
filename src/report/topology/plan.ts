/** All of the picture of a site that does not change with time: what is in what, and what things are called. */

import type { Model } from "../../model/model.ts";
import { hostsThatAreInstances } from "../../model/nesting.ts";
import { Parts, partNames } from "../../model/parts.ts";
import { grouped } from "../../text/format/grouped.ts";
import { addBars } from "./bars.ts";
import { type Box, boxesOf, bundle } from "./boxes.ts";
import { abbreviated, endOf, lettersFor, shortNames } from "./names.ts";
import { nest, SITE } from "./nesting.ts";

export interface SitePlan {
  readonly model: Model;
  readonly parts: Parts;
  readonly site: Box;
  /** How hosts are drawn: with their names; as small tiles; or as tiles in boxes that must be unfolded first. */
  readonly scale: "rows" | "tiles" | "folded";
  /** By part: as a scenario calls it, and as short as is clear. */
  readonly fullNames: readonly string[];
  readonly names: readonly string[];
  /** By service. */
  readonly letters: readonly string[];
  /** Parts that stand out: voters, and those that a service cannot do without. */
  readonly roles: ReadonlyMap<number, "voter" | "single">;
  /** By instance: the host that it is, or -1. */
  readonly hostIn: Int32Array;
  /** By host: domains that it alone needs. By domain: the one it is in, or -1. */
  readonly ownDomains: readonly (readonly number[])[];
  readonly parentOfDomain: readonly number[];
}

/** Most physical hosts at a scale. */
const ROWS_MAX = 60;
const TILES_MAX = 400;

export function planOf(model: Model): SitePlan {
  const parts = new Parts(model);
  const nesting = nest(model);
  const boxes = boxesOf(model, nesting);
  const ownDomains = addBars(model, nesting, boxes);
  const site = boxes.get(SITE)!;
  const scale = site.all.length > TILES_MAX ? "folded" : site.all.length > ROWS_MAX ? "tiles" : "rows";
  if (scale === "folded") for (const box of boxes.values()) bundle(model, box);
  const fullNames = partNames(model);
  return {
    model,
    parts,
    site,
    scale,
    fullNames,
    names: [
      ...shortNames(fullNames.slice(0, parts.firstInstance)),
      ...shortNames(fullNames.slice(parts.firstInstance, parts.firstDomain)),
      ...fullNames.slice(parts.firstDomain),
    ],
    letters: lettersFor(model.services.map(({ name }) => name)),
    roles: rolesOf(model, parts),
    hostIn: hostsThatAreInstances(model),
    ownDomains,
    parentOfDomain: nesting.parentOfDomain,
  };
}

function rolesOf({ services, quorums }: Model, parts: Parts): SitePlan["roles"] {
  const singles = services.flatMap(({ terms }) =>
    terms.flatMap((term) => (term.need === term.parts.length ? term.parts : [])),
  );
  return new Map<number, "voter" | "single">([
    ...singles.map((part) => [parts.of(part), "single"] as const),
    ...quorums.flatMap(({ members }) => members.map((part) => [parts.of(part), "voter"] as const)),
  ]);
}

/** One abbreviated label from each group of instances in the picture, with the name that it stands for. */
export function abbreviationsOf({
  scale,
  parts,
  roles,
  names,
  hostIn,
}: SitePlan): { label: string; name: string }[] {
  if (scale !== "rows") return [];
  const labeled = names
    .slice(parts.firstInstance, parts.firstDomain)
    .filter((_, instance) => roles.has(parts.firstInstance + instance) && hostIn[instance] < 0)
    .map(endOf);
  return grouped(labeled, (name) => name.replaceAll(/\d/g, "")).map(([, [name]]) => ({
    label: abbreviated(name),
    name,
  }));
}

/** Whether only the head of a box is drawn until it is unfolded. */
export function isFoldable({ scale }: SitePlan, box: Box): boolean {
  return scale === "folded" && box.boxes.length === 0;
}

/** The domains, then the hosts that are to be seen, as parts. */
export function partsInSight(plan: SitePlan, unfolded: ReadonlySet<Box> = new Set()): number[] {
  const domains = new Set<number>();
  const hosts: number[] = [];
  const boxes = [plan.site];
  for (const box of boxes) {
    if (box.domain >= 0) domains.add(box.domain);
    if (isFoldable(plan, box) && !unfolded.has(box)) continue;
    for (const domain of box.bars.flatMap((bar) => bar.domains)) domains.add(domain);
    hosts.push(...box.hosts);
    boxes.push(...box.boxes);
  }
  return [...Array.from(domains, (domain) => plan.parts.firstDomain + domain), ...hosts];
}
