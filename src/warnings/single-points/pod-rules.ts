/**
 * Suggests placement rules that limit how many pods of a workload share one node, hypervisor or domain. If
 * the nodes are VMs, there are two options:
 * - A rule for the VMs, which the platform enforces whenever it moves a VM.
 * - A rule for the pods, which Kubernetes checks only when it schedules a pod.
 */

import { sampledPlacements } from "../../engine/failure-tests/sampled-placements.ts";
import type { Workload } from "../../model/kubernetes.ts";
import type { Model } from "../../model/model.ts";
import { formatCountWithNoun } from "../../text/format/format.ts";
import { allowedNodesFor } from "../kubernetes/pod-clusters.ts";
import { VmMoveAnalyzer } from "../kubernetes/vm-moves.ts";
import { adviceToSetRules, type PlacementRuleAdvice } from "./rule-advice.ts";
import { type HostOrDomainId, SinglePointFinder } from "./single-points.ts";

/**
 * The helper functions that `PodRuleAdvisor` borrows from `PlacementRuleAdvisor`, which gives the advice for
 * VMs.
 */
export interface GroupAndDomainLookups {
  /** Returns the key of an instance group in the scenario. */
  readonly keyOf: (group: number) => string;
  readonly sizeOf: (group: number) => number;
  /**
   * Returns how many domains of the kind `level` contain at least one of the `eligible` hosts. Returns
   * undefined if a rule cannot refer to that kind, because one of `hosts` is not in exactly one such domain.
   */
  readonly countDomains: (
    hosts: readonly number[],
    eligible: readonly number[],
    level: string,
  ) => number | undefined;
}

/** The number of initial placements that are sampled to count how many domains the nodes are spread over. */
const PLACEMENTS = 200;
const UNTIL_MOVED = "which holds only until a VM moves";

/**
 * Suggests the placement rules that keep one node, hypervisor or domain from taking down a Kubernetes
 * workload.
 */
export class PodRuleAdvisor {
  readonly #model: Model;
  readonly #words: GroupAndDomainLookups;
  readonly #moves: VmMoveAnalyzer;
  readonly #points: SinglePointFinder;

  constructor(model: Model, words: GroupAndDomainLookups) {
    this.#model = model;
    this.#words = words;
    this.#moves = new VmMoveAnalyzer(model);
    this.#points = new SinglePointFinder(model);
  }

  /**
   * Returns advice on placement rules that put at most `tolerated` pods of the workload `group` in each host
   * or domain of the same kind as `point`. The advice may be that no rule can achieve this. Returns undefined
   * if no advice can be derived for this design.
   */
  adviceFor(group: number, point: HostOrDomainId, tolerated: number): PlacementRuleAdvice | undefined {
    const { domains, hosts, groups, clusters } = this.#model;
    const cluster = clusters[groups[group].cluster];
    const nodes = allowedNodesFor(cluster, groups[group].workload as Workload);
    const host = hosts[point - domains.length];
    const isNode = host?.cluster === groups[group].cluster;
    const key = domains[point]?.level ?? (isNode ? "host" : "hypervisor");
    const physical = this.#hostsBelow(nodes);
    if (!isNode && physical.some((each) => hosts[each].nestedIn !== undefined)) return undefined;
    const available = isNode
      ? nodes.length
      : this.#countPlaces(this.#hostsBelow(cluster.hosts, true), physical, point);
    if (available === undefined) return undefined;
    const replicas = this.#words.sizeOf(group);
    const suffices = (places: number): boolean => Math.ceil(replicas / places) <= tolerated;
    if (!suffices(available))
      return {
        advice: `No rule can prevent this with only ${formatCountWithNoun(available, isNode ? "node" : key)}.`,
      };
    if (!suffices(nodes.length))
      return { advice: `No rule can prevent this with only ${formatCountWithNoun(nodes.length, "node")}.` };
    const vmGroups = [...new Set(nodes.map((node) => this.#moves.groupOf(node)))];
    const covered = isNode ? nodes.length : this.#fewestCovered(nodes, point);
    const forPods = suffices(covered) ? this.#podRule(group, key, covered) : undefined;
    if (isNode || vmGroups.every((each) => each === undefined))
      return forPods === undefined ? undefined : adviceToSetRules(forPods);
    const [vms] = vmGroups;
    const forVms =
      vmGroups.length === 1
        ? this.#vmRules(group, vms as number, nodes, point, available, tolerated)
        : undefined;
    if (forVms !== undefined)
      return adviceToSetRules(
        forPods === undefined ? forVms : `${forVms}. Or set ${forPods}, ${UNTIL_MOVED}`,
      );
    if (forPods !== undefined) return adviceToSetRules(`${forPods}, ${UNTIL_MOVED}`);
    // The nodes are in too few domains for a rule on the pods to help, so the nodes' VMs must be spread over
    // more domains first.
    const withSpread = this.#podRule(group, key, Math.min(available, nodes.length));
    if (vmGroups.length > 1 || withSpread === undefined || this.#words.sizeOf(vms as number) > nodes.length)
      return undefined;
    return adviceToSetRules(
      `${this.#vmRule(vms as number, point, available)} and ${withSpread}, ${UNTIL_MOVED}`,
    );
  }

  /**
   * Returns the physical hosts that `nodes` can occupy. A physical node contributes itself, and a node that
   * is a VM contributes every host on which that VM can run.
   */
  #hostsBelow(nodes: readonly number[], ignoresAffinity = false): number[] {
    const { groups, clusters } = this.#model;
    const vmGroups = new Set(nodes.flatMap((node) => this.#moves.groupOf(node) ?? []));
    const below = [...vmGroups].flatMap((group) =>
      ignoresAffinity ? clusters[groups[group].cluster].hosts : this.#moves.hostsOf(group),
    );
    return [...new Set([...nodes.filter((node) => this.#moves.groupOf(node) === undefined), ...below])];
  }

  #countPlaces(
    all: readonly number[],
    eligible: readonly number[],
    point: HostOrDomainId,
  ): number | undefined {
    const level = this.#model.domains[point]?.level;
    return level === undefined ? eligible.length : this.#words.countDomains(all, eligible, level);
  }

  /**
   * Returns the number of distinct hosts or domains that contain the Kubernetes `nodes`, counting only those
   * of the same kind as `point`. The result is the minimum over the sampled initial placements.
   */
  #fewestCovered(nodes: readonly number[], point: HostOrDomainId): number {
    const points = this.#points;
    const family = points.familyOf(point);
    const counts = sampledPlacements(this.#model, PLACEMENTS).map((placement) => {
      const around = nodes.flatMap((index) => points.of({ kind: "host", index }, placement, false));
      return new Set(around.filter((each) => points.familyOf(each) === family)).size;
    });
    return Math.min(...counts);
  }

  /**
   * Returns the text of a rule that spreads the workload `group` over `places` domains of the topology `key`.
   * Returns undefined if the workload already has such a rule.
   */
  #podRule(group: number, key: string, places: number): string | undefined {
    const { groups, clusters } = this.#model;
    const { constraints, kind } = groups[group].workload as Workload;
    const topologies = clusters[groups[group].cluster].nodes?.topologies ?? [];
    const required = constraints.filter((rule) => rule.isRequired && rule.kind !== "affinity");
    if (required.some(({ topology, maxSkew }) => topologies[topology].name === key && maxSkew === 1))
      return undefined;
    const on = `on ${this.#words.keyOf(group)}`;
    // Suggest `spread` if there are too few domains for `apart`. A Deployment needs one extra domain for the
    // surge pod of an update.
    if (this.#words.sizeOf(group) + Number(kind === "Deployment") > places)
      return `spread: {over: ${key}, strict: true} ${on}`;
    const kept = required
      .filter((constraint) => constraint.kind === "anti-affinity")
      .map(({ topology }) => topologies[topology].name)
      .filter((name) => name !== "host");
    return `apart: ${kept.length === 0 ? key : `[${[...kept, key].join(", ")}]`} ${on}`;
  }

  /**
   * Returns the text of the suggested placement rules. One rule spreads a workload's pods over nodes. The
   * other spreads the nodes' VMs over hosts or domains of the same kind as `point`. Returns undefined if
   * these rules would not suffice, or if both already exist.
   */
  #vmRules(
    group: number,
    vms: number,
    nodes: readonly number[],
    point: HostOrDomainId,
    places: number,
    tolerated: number,
  ): string | undefined {
    const perNode = Math.ceil(this.#words.sizeOf(group) / nodes.length);
    const perPlace = Math.min(nodes.length, Math.ceil(this.#words.sizeOf(vms) / places));
    if (perNode * perPlace > tolerated) return undefined;
    const { constraints } = this.#model.groups[group].workload as Workload;
    const isApart = constraints.some(({ kind, isRequired }) => isRequired && kind === "anti-affinity");
    const isSeparated = point >= this.#model.domains.length && this.#moves.mostPerHost(vms) <= perPlace;
    const rules = [
      isSeparated ? undefined : this.#vmRule(vms, point, places),
      isApart ? undefined : this.#podRule(group, "host", nodes.length),
    ];
    return rules.filter((rule) => rule !== undefined).join(" and ") || undefined;
  }

  #vmRule(vms: number, point: HostOrDomainId, places: number): string {
    const domain = this.#model.domains[point];
    const level = domain?.level ?? "host";
    // A VM group can have only one `apart` rule. If it already has one, suggest `spread` instead. The
    // exception is a new rule for a location, such as a rack, which implies the existing rule and can replace
    // it.
    const keepsApart = this.#moves.mostPerHost(vms) === 1 && !domain?.isPlace;
    const isApart = this.#words.sizeOf(vms) <= places && !keepsApart;
    return `${isApart ? `apart: ${level}` : `spread: {over: ${level}, strict: true}`} on ${this.#words.keyOf(vms)}`;
  }
}
