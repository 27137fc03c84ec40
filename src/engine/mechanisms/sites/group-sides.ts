/**
 * Finds the sides of a partition within one link group. A set of sites is a bit mask over the sites of the
 * group. A component outside these sites has the empty mask, so it belongs to every side.
 */
import { NONE } from "../../../kernel/none.ts";
import type { LinkGroup } from "../../../model/structure/link-groups.ts";
import type { SiteReachability } from "./site-map.ts";

/** The bit mask of all sites, which is the only side while there is no partition. */
export const ALL_SITES_MASK = -1;

const WHOLE: readonly number[] = [ALL_SITES_MASK];

export class GroupSides<Group extends LinkGroup = LinkGroup> {
  readonly map: SiteReachability;
  readonly group: Group;

  constructor(map: SiteReachability, group: Group) {
    this.map = map;
    this.group = group;
  }

  get isPartitioned(): boolean {
    for (const pair of this.group.pairs) if (this.map.isCut(pair)) return true;
    return false;
  }

  /** Returns the sides of the partition: each largest set of sites that can all reach each other. */
  sides(): readonly number[] {
    if (!this.isPartitioned) return WHOLE;
    const cutFrom = this.cutsBySite();
    const found: number[] = [];
    // This is the Bron-Kerbosch enumeration of maximal cliques, with the first candidate as the pivot.
    const extend = (side: number, candidates: number, excluded: number): void => {
      if ((candidates | excluded) === 0) found.push(side);
      if (candidates === 0) return;
      const pivot = lowestOf(candidates);
      let [left, done] = [candidates, excluded];
      for (let todo = candidates & (cutFrom[pivot] | (1 << pivot)); todo !== 0; todo &= todo - 1) {
        const site = lowestOf(todo);
        const reached = ~(cutFrom[site] | (1 << site));
        extend(side | (1 << site), left & reached, done & reached);
        left &= ~(1 << site);
        done |= 1 << site;
      }
    };
    extend(0, 2 ** cutFrom.length - 1, 0);
    return found;
  }

  isOn(side: number, part: number): boolean {
    if (side === ALL_SITES_MASK) return true;
    const site = this.group.sites.indexOf(this.map.siteOf(part));
    return site === NONE || (side & (1 << site)) !== 0;
  }

  isReachableOn(side: number, part: number): boolean {
    return this.isOn(side, part) && this.map.isReachable(part);
  }

  /** Returns, for each site, the bit mask of the sites from which it is cut off. */
  private cutsBySite(): number[] {
    const { sites, pairs } = this.group;
    const cutFrom = sites.map(() => 0);
    for (const pair of pairs) {
      if (!this.map.isCut(pair)) continue;
      const [a, b] = this.map.index.pairs[pair].ends.map((end) => sites.indexOf(end));
      cutFrom[a] |= 1 << b;
      cutFrom[b] |= 1 << a;
    }
    return cutFrom;
  }
}

function lowestOf(mask: number): number {
  return 31 - Math.clz32(mask & -mask);
}
