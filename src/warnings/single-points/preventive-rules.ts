/** Finds the placement rules that keep a single host or domain from taking down a redundant group. */

import { entryIn } from "../../kernel/entry-in.ts";
import { migratesWhenEvicted } from "../../model/instances.ts";
import type { Model } from "../../model/model.ts";
import { hostsAllowedByAffinity } from "../../model/structure/host-roles.ts";
import { locationsOf, withAncestorDomains } from "../../scenario/compile/domains/domain-graph.ts";
import { minMembersLostToFail, type RedundantGroup } from "./fatal-losses.ts";
import { PodRuleAdvisor } from "./pod-rules.ts";
import { adviceToSetRules, type PlacementRuleAdvice } from "./rule-advice.ts";
import type { HostOrDomainId } from "./single-points.ts";

export class PlacementRuleAdvisor {
  readonly #model: Model;
  readonly #instancesOf: number[][];
  /** The services that have their own copies of instance groups (scenario key `per`). */
  readonly #tenants: ReadonlySet<string>;
  readonly #pods: PodRuleAdvisor;
  readonly #advice = new Map<string, PlacementRuleAdvice | undefined>();

  constructor(model: Model) {
    this.#model = model;
    this.#instancesOf = model.groups.map(() => []);
    for (const [instance, { group }] of model.instances.entries()) this.#instancesOf[group].push(instance);
    this.#tenants = new Set(model.services.flatMap(({ name, oneOf }) => (oneOf === undefined ? [] : name)));
    this.#pods = new PodRuleAdvisor(model, {
      keyOf: (group) => this.#keyOf(group),
      sizeOf: (group) => this.#instancesOf[group].length,
      countDomains: (hosts, eligible, level) => this.#countDomains(hosts, eligible, level),
    });
  }

  /**
   * Returns the scenario keys of the instance groups that contain the members of `of`. For a member that is a
   * nested host, the group of its VM counts.
   */
  groupKeysOf(of: RedundantGroup): string[] {
    return [...new Set(this.#groupsOf(this.#carriersOf(of)).map((group) => this.#keyOf(group)))];
  }

  /**
   * Returns advice on placement rules under which the redundant group `of` survives the loss of any one host
   * or domain of the same kind as `point`. The advice may be that no rule can achieve this. Returns undefined
   * if no advice can be derived for this design.
   */
  adviceFor(of: RedundantGroup, point: HostOrDomainId): PlacementRuleAdvice | undefined {
    const carriers = this.#carriersOf(of);
    if (carriers.length < of.parts.length) return undefined;
    const { domains, hosts } = this.#model;
    const kind = domains[point]?.level ?? hosts[point - domains.length].cluster;
    const key = JSON.stringify([this.groupKeysOf(of), kind, minMembersLostToFail(of)]);
    return entryIn(this.#advice, key, () => this.#advise(carriers, point, minMembersLostToFail(of) - 1, []));
  }

  /**
   * Finds the rule that puts at most `tolerated` of `instances` in each host or domain of the same kind as
   * `point`. If `instances` are the VMs of a nested cluster, `innerRules` are the additional rules needed
   * inside that cluster.
   */
  #advise(
    instances: readonly number[],
    point: HostOrDomainId,
    tolerated: number,
    innerRules: readonly string[],
  ): PlacementRuleAdvice | undefined {
    const { domains, hosts, groups, clusters } = this.#model;
    const [group, ...others] = this.#groupsOf(instances);
    const level = domains[point]?.level ?? "host";
    if ([group, ...others].some((each) => groups[each].workload !== undefined)) {
      const isWhole = others.length === 0 && instances.length === this.#instancesOf[group].length;
      return isWhole && innerRules.length === 0 ? this.#pods.adviceFor(group, point, tolerated) : undefined;
    }
    if (others.length > 0) return { advice: `Use in to keep each instance group in its own ${level}s.` };
    const { cluster } = groups[group];
    const members = this.#instancesOf[group];
    const eligible = hostsAllowedByAffinity(this.#model, { ...clusters[cluster], instances: members });
    const backing = eligible.flatMap((host) => hosts[host].nestedIn ?? []);
    const isOwnHost = hosts[point - domains.length]?.cluster === cluster;
    if (backing.length > 0 && !isOwnHost) {
      if (backing.length < eligible.length || members.length > eligible.length) return undefined;
      const rules = this.#hardRules(group).some(({ kind }) => kind === "separate")
        ? innerRules
        : [...innerRules, `apart: host on ${this.#keyOf(group)}`];
      return this.#advise(backing, point, tolerated, rules);
    }
    const places = isOwnHost ? eligible.length : this.#countDomains(clusters[cluster].hosts, eligible, level);
    if (places === undefined) return undefined;
    if (Math.ceil(instances.length / places) > tolerated)
      return { advice: `No rule can prevent this with only ${places} ${level}s.` };
    if (Math.ceil(members.length / places) > tolerated) return undefined;
    const isOtherZoning = ({
      isPinned,
      instances: [first],
      places: zones,
    }: Model["rules"][number]): boolean =>
      isPinned === true && zones < places && groups[this.#model.instances[first].group].cluster === cluster;
    if (!isOwnHost && clusters[cluster].placement.needsZones && this.#model.rules.some(isOtherZoning))
      return {
        advice: `Spread ${this.#keyOf(group)} over the availability zones, because no rule separates ${level}s.`,
      };
    // A group can have only one `apart` rule. If it already has one, suggest `spread` instead, unless the new
    // `apart` rule implies the existing one.
    const keepsApart = this.#hardRules(group).some(
      (rule) => rule.kind === "separate" && rule.places < eligible.length && !domains[point]?.isPlace,
    );
    // The old pod of a migrating VM would break a strict spread, and would block `apart` without a free
    // domain.
    const seesOwnPod =
      clusters[cluster].migration.countsOldPod && migratesWhenEvicted(groups[group]) && !isOwnHost;
    const isApart = members.length <= places - (seesOwnPod ? 1 : 0) && !keepsApart;
    const isDrained = this.#model.changes.some(({ stages }) =>
      stages.some(({ kind, subjects }) => kind === "host" && subjects.includes(eligible[0])),
    );
    // With one host in each domain, a member that leaves a drained host needs a domain to itself.
    const needsFreeHost = isDrained && migratesWhenEvicted(groups[group]) && places === eligible.length;
    if (needsFreeHost && !(isApart && members.length < places)) {
      const { advice, fix } = adviceToSetRules(
        [...innerRules, `spread: ${level} on ${this.#keyOf(group)}`].join(" and "),
      );
      return { advice: `${advice} A required rule would block the drains of its hosts.`, fix };
    }
    const rule = isApart
      ? `apart: ${level}`
      : `spread: {over: ${level}, ${seesOwnPod ? "pinned" : "strict"}: true}`;
    return adviceToSetRules([...innerRules, `${rule} on ${this.#keyOf(group)}`].join(" and "));
  }

  /**
   * Returns the number of domains of the kind `level` that the `eligible` hosts are in. Returns undefined if
   * no rule can refer to that kind, because one of the cluster's `hosts` is not in exactly one such domain.
   */
  #countDomains(hosts: readonly number[], eligible: readonly number[], level: string): number | undefined {
    const model = this.#model;
    const hasLevel = (domain: number) => model.domains[domain].level === level;
    const domainsOf = (host: number) => {
      const { requirements } = model.hosts[host];
      const own = locationsOf(model.domains, requirements).filter(hasLevel);
      return own.length > 0
        ? own
        : withAncestorDomains(
            model,
            requirements.flatMap(({ domains }) => domains),
          ).filter(hasLevel);
    };
    if (hosts.some((host) => domainsOf(host).length !== 1)) return undefined;
    return new Set(eligible.flatMap(domainsOf)).size;
  }

  #hardRules(group: number): Model["rules"] {
    return this.#model.rules.filter(
      ({ must, instances }) => must && instances[0] === this.#instancesOf[group][0],
    );
  }

  /**
   * Returns the instance behind each member of `of`: the member itself if it is an instance, or its VM if it
   * is a nested host. Other members are omitted.
   */
  #carriersOf({ parts }: RedundantGroup): number[] {
    return parts.flatMap(({ kind, index }) =>
      kind === "host" ? (this.#model.hosts[index].nestedIn ?? []) : kind === "instance" ? index : [],
    );
  }

  #groupsOf(instances: readonly number[]): number[] {
    return [...new Set(instances.map((instance) => this.#model.instances[instance].group))];
  }

  /**
   * Returns the scenario key of an instance group, prefixed with its cluster's name if the scenario has
   * several clusters.
   */
  #keyOf(group: number): string {
    const { groups, clusters } = this.#model;
    const prefix = `${clusters[groups[group].cluster].name}/`;
    const words = groups[group].name.replace(prefix, "").split("-");
    const start = words.findIndex((_, i) => this.#tenants.has(words.slice(0, i).join("-")));
    return `${clusters.length > 1 ? prefix : ""}${words.slice(Math.max(0, start)).join("-")}`;
  }
}
