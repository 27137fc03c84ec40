/** Determines where the VM of a Kubernetes node can go after the initial placement, and what moves it. */
import { entryIn } from "../../kernel/entry-in.ts";
import { isRebalanced } from "../../model/clusters.ts";
import type { Model } from "../../model/model.ts";
import type { PlacementRule } from "../../model/rules.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { restartsOnAnotherHost } from "../failover.ts";

export class VmMoveAnalyzer {
  readonly #model: Model;
  /** The hard placement rules of each instance group. */
  readonly #rules: PlacementRule[][];
  readonly #hosts = new Map<number, readonly number[]>();

  constructor(model: Model) {
    this.#model = model;
    this.#rules = model.groups.map(() => []);
    for (const rule of model.rules)
      if (rule.must && rule.instances.length > 0)
        this.#rules[model.instances[rule.instances[0]].group].push(rule);
  }

  /** Returns the instance group of the VM that hosts `node`, or undefined for a physical node. */
  groupOf(node: number): number | undefined {
    const { nestedIn } = this.#model.hosts[node];
    return nestedIn === undefined ? undefined : this.#model.instances[nestedIn].group;
  }

  /** Returns the hosts that affinity allows for the VMs of `group`. */
  hostsOf(group: number): readonly number[] {
    const { clusters, groups } = this.#model;
    const pins = this.#rules[group].filter(({ kind }) => kind === "pin");
    return entryIn(this.#hosts, group, () =>
      clusters[groups[group].cluster].hosts.filter((host) =>
        pins.every(({ allowed }) => allowed[host] === 1),
      ),
    );
  }

  /** Returns the largest number of VMs of `group` that its hard rules allow on one host. */
  mostPerHost(group: number): number {
    const limits = this.#rules[group].map(({ kind, instances, placeOfHost, maxSkew = 1 }) => {
      if (kind !== "spread") return kind === "separate" ? 1 : Infinity;
      const places = new Set(this.hostsOf(group).map((host) => placeOfHost[host])).size;
      return Math.floor((instances.length + (places - 1) * maxSkew) / places);
    });
    return Math.min(Infinity, ...limits);
  }

  /**
   * Returns a phrase that lists what can move a VM of `group`, such as `DRS, maintenance or HA`, or undefined
   * if nothing can. By default, any move between hosts counts. If `placeOf` maps each host to a domain, only
   * moves between domains count.
   */
  moversOf(group: number, placeOf: (host: number) => number = (host) => host): string | undefined {
    const { groups, clusters, changes, script } = this.#model;
    const { migratable } = groups[group];
    const cluster = clusters[groups[group].cluster];
    const hosts = this.hostsOf(group);
    const places = new Set(hosts.map(placeOf)).size;
    if (places < 2) return undefined;
    // The VMs cannot move if an anti-affinity rule already puts one of them in every domain.
    const isFull = this.#rules[group].some(
      ({ kind, instances, placeOfHost }) =>
        kind === "separate" &&
        instances.length === places &&
        new Set(hosts.map((host) => `${placeOfHost[host]} ${placeOf(host)}`)).size === places,
    );
    const maintained = [
      ...changes.flatMap(({ stages }) =>
        stages.flatMap((stage) => (stage.kind === "host" ? stage.subjects : [])),
      ),
      ...script.flatMap(({ maintenance }) => maintenance),
    ];
    const isVsphere = cluster.platform === "vsphere";
    const restarts =
      restartsOnAnotherHost(groups[group], cluster) && !(isFull && cluster.recovery.respectSeparation);
    const movers = [
      ...(migratable && !isFull && isRebalanced(cluster) ? [isVsphere ? "DRS" : "load balancing"] : []),
      ...(migratable && !isFull && maintained.some((host) => hosts.includes(host)) ? ["maintenance"] : []),
      ...(restarts ? [isVsphere && cluster.recovery.by === "automatic" ? "HA" : "failover"] : []),
    ];
    return movers.length === 0 ? undefined : formatAbridgedNameList(movers, movers.length, " or ");
  }
}
