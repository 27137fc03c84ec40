/**
 * Follows `select_service_node` of Proxmox VE's HA manager. Its default scheduler takes the node with the
 * highest priority and the fewest guests, whether or not the guest fits there, and tries no other node. The
 * engine instead takes a node that fits. No export shows the scheduler, so a bad choice is an unknown.
 */
import { PROXMOX_CHECKS } from "../../catalog/checks/proxmox.ts";
import { sizeRefusal } from "../../model/host-size.ts";
import type { LiveSite, SiteGap, SiteInstance } from "./site.ts";

/** The priority of a node that a guest's node affinity does not list. */
const UNLISTED = -1;

/**
 * Returns a gap for each guest that HA would send from one of the `leaving` hosts to an unsuitable node. HA
 * moves guests back after maintenance, so every step of a roll starts with the guests on the nodes that the
 * exports show.
 */
export function haChoiceGaps(site: LiveSite, leaving: ReadonlySet<number>): SiteGap[] {
  const clusters = new Set([...leaving].map((host) => site.model.hosts[host].cluster));
  return [...clusters]
    .filter((cluster) => site.clusters[cluster].table === PROXMOX_CHECKS)
    .flatMap((cluster) =>
      // Try both ways of counting, because the HA manager counts guests without HA only from its release
      // 5.1.2 on.
      [false, true].flatMap((countsAll) => new HaManager(site, cluster, leaving, countsAll).evacuate()),
    );
}

/** The manager sorts IDs and names by their characters, whatever the locale. */
function compareText(a = "", b = ""): number {
  return Number(a > b) - Number(a < b);
}

/** A node that stays in service, with the guests that it has or is about to get. */
interface HaNode {
  readonly host: number;
  readonly name: string;
  readonly guests: Set<number>;
  /** The number of its guests that the scheduler counts. */
  count: number;
  freeMemory: number;
}

class HaManager {
  readonly #site: LiveSite;
  readonly #countsAll: boolean;
  readonly #nodes = new Map<number, HaNode>();
  readonly #displaced: number[] = [];

  constructor(site: LiveSite, cluster: number, leaving: ReadonlySet<number>, countsAll: boolean) {
    this.#site = site;
    this.#countsAll = countsAll;
    const { hosts, instances } = site.model.clusters[cluster];
    for (const host of hosts) {
      const { name, closed, broken } = site.hosts[host];
      if (leaving.has(host) || closed || broken) continue;
      this.#nodes.set(host, {
        host,
        name,
        guests: new Set(),
        count: 0,
        freeMemory: site.model.hosts[host].memory,
      });
    }
    for (const vm of instances)
      for (const host of site.model.instances[vm].beginsOn ?? []) {
        const node = this.#nodes.get(host);
        if (node !== undefined) this.#add(vm, node);
        if (leaving.has(host) && site.instances[vm]?.haResource) this.#displaced.push(vm);
      }
    this.#displaced.sort((a, b) =>
      compareText(site.instances[a]?.haResource?.id, site.instances[b]?.haResource?.id),
    );
  }

  evacuate(): SiteGap[] {
    return this.#displaced.flatMap((vm) => this.#place(vm) ?? []);
  }

  #add(vm: number, node: HaNode): void {
    const { model, instances } = this.#site;
    node.guests.add(vm);
    node.freeMemory -= model.groups[model.instances[vm].group].reservedMemory;
    if (this.#countsAll || instances[vm]?.haResource) node.count++;
  }

  #place(vm: number): SiteGap | undefined {
    const { name } = this.#site.instances[vm] as SiteInstance;
    const node = this.#choiceFor(vm);
    if (node === undefined) {
      const text = `HA may find no node for ${name} that has the highest priority and satisfies its rules.`;
      return { text, check: "rules", instances: [vm] };
    }
    this.#add(vm, node);
    const limit = this.#site.limits.find(
      ({ instances, excluded }) => excluded.has(node.host) && instances.includes(vm),
    );
    const { hosts, groups, instances } = this.#site.model;
    const { minimumHost } = groups[instances[vm].group];
    const isNarrow = sizeRefusal(hosts[node.host].size, minimumHost) !== undefined;
    if (limit === undefined && !isNarrow && node.freeMemory >= 0) return undefined;
    const lack = isNarrow
      ? `lacks the ${minimumHost.threads} CPU threads that it needs`
      : "may lack the memory for it";
    const problem = limit?.refusal.singular ?? lack;
    return {
      text: `HA may move ${name} to ${node.name}, which ${problem}. By default, HA chooses only by priority and by the number of guests.`,
      check: limit?.check ?? (isNarrow ? "width" : "capacity"),
      instances: [vm],
      // A guest that does not fit can harm the others on its new node.
      hosts: [node.host],
    };
  }

  /**
   * Returns the node that HA picks for a guest: one that has another member of its positive affinity rule, or
   * else the node with the fewest guests.
   */
  #choiceFor(vm: number): HaNode | undefined {
    const partners =
      this.#site.model.affinityGroups?.find(({ instances }) => instances.includes(vm))?.instances ?? [];
    const nodes = this.#candidatesFor(vm).sort((a, b) => a.count - b.count || compareText(a.name, b.name));
    return nodes.find(({ guests }) => partners.some((other) => guests.has(other))) ?? nodes.at(0);
  }

  /**
   * Returns the nodes of the highest priority that also satisfy the guest's rules. Priority is applied first,
   * even if the rules then leave no node.
   */
  #candidatesFor(vm: number): HaNode[] {
    const { model, instances } = this.#site;
    const priorityOf = ({ host }: HaNode): number =>
      instances[vm]?.haResource?.priorities?.get(host) ?? UNLISTED;
    const nodes = [...this.#nodes.values()];
    const highest = Math.max(...nodes.map(priorityOf));
    const rules = model.rules.filter((rule) => rule.must && rule.instances.includes(vm));
    const obeysRules = ({ host, guests }: HaNode): boolean =>
      rules.every((rule) =>
        rule.kind === "pin" ? rule.allowed[host] === 1 : !rule.instances.some((other) => guests.has(other)),
      );
    return nodes.filter((node) => priorityOf(node) === highest && obeysRules(node));
  }
}
