/**
 * What hosts need and are not in (feeds, switches, storage) is a bar as wide as what hangs on it: across a box if hosts in every box
 * inside it do, and otherwise once in each of those in which some do.
 */
import type { Requirement } from "../../model/domains.ts";
import type { Model } from "../../model/model.ts";
import type { Box } from "./boxes.ts";
import { type Nesting, SITE } from "./nesting.ts";

export interface Bar {
  readonly domains: readonly number[];
  /** So many of them are enough. */
  readonly need: number;
  /** Hosts can do without any one of them. */
  readonly isRedundant: boolean;
  /** Storage, and what only storage needs, is drawn below. */
  readonly isBelow: boolean;
  /** Hosts of its box that hang on it; none on a witness, or on what only services need. */
  readonly hosts: readonly number[];
}

type Needed = Omit<Bar, "hosts">;

/** Gives the boxes their bars. Returns by host the domains that are its own, as power supplies are, and get none. */
export function addBars(model: Model, nesting: Nesting, boxes: ReadonlyMap<number, Box>): number[][] {
  const site = boxes.get(SITE)!;
  const bars = new Map<string, Needed & { hosts: Set<number> }>();
  for (const host of site.all) {
    for (const needed of neededBy(model, host, boxes)) {
      const key = `${needed.need} ${needed.domains}`;
      const bar = bars.get(key) ?? { ...needed, hosts: new Set<number>() };
      bars.set(key, {
        ...bar,
        isRedundant: bar.isRedundant && needed.isRedundant,
        hosts: bar.hosts.add(host),
      });
    }
  }
  const own = model.hosts.map((): number[] => []);
  for (const { hosts, ...needed } of bars.values()) {
    const [first] = hosts;
    const isOwn = hosts.size === 1 && boxes.get(nesting.domainOfHost[first])!.all.length > 1;
    if (isOwn) own[first].push(...needed.domains);
    else place(needed, hosts, site);
  }
  const drawn = new Set([...boxes.keys(), ...[...bars.values()].flatMap(({ domains }) => domains)]);
  for (const domain of model.domains.keys()) {
    if (drawn.has(domain)) continue;
    const box = boxes.get(nesting.parentOfDomain[domain]) ?? site;
    box.bars.push({ domains: [domain], need: 1, isRedundant: false, isBelow: true, hosts: [] });
  }
  return own;
}

function place(needed: Needed, hosts: ReadonlySet<number>, box: Box): void {
  const hangs = (host: number) => hosts.has(host);
  const inner = box.boxes.filter(({ all }) => all.some(hangs));
  const isAcross = inner.length === box.boxes.length && (inner.length > 1 || box.hosts.length === 0);
  if (isAcross || box.hosts.some(hangs)) box.bars.push({ ...needed, hosts: box.all.filter(hangs) });
  else for (const one of inner) place(needed, hosts, one);
}

/** All that a host needs, itself or through others, but for boxes; what is further from it comes first. */
function neededBy(
  { hosts, domains, stores }: Model,
  host: number,
  boxes: ReadonlyMap<number, Box>,
): Needed[] {
  const found: Needed[] = [];
  const seen = new Set<string>();
  const visit = (requirement: Requirement, behind?: Needed) => {
    const { need, domains: all, effect } = requirement;
    const isRedundant = need < all.length || (behind?.isRedundant ?? false);
    const isBelow = effect === "stall" || (behind?.isBelow ?? false);
    const needed = { domains: all, need, isRedundant, isBelow };
    for (const domain of all) {
      const way = `${domain} ${isRedundant}`;
      if (seen.has(way)) continue;
      seen.add(way);
      // What another place needs is drawn there.
      if (!boxes.has(domain) || !(isBelow || isRedundant))
        for (const further of domains[domain].requirements) visit(further, needed);
    }
    const apart =
      need < all.length ? [needed] : all.map((domain) => ({ ...needed, domains: [domain], need: 1 }));
    found.push(...apart.filter((one) => one.domains.some((domain) => !boxes.has(domain))));
  };
  for (const requirement of hosts[host].requirements) visit(requirement);
  for (const store of stores) {
    if (store.kind === "external" && store.cluster === hosts[host].cluster)
      visit({ effect: "stall", need: 1, domains: [store.domain] });
  }
  return found;
}
