/**
 * Determines from the structure of a model whether the effect of a failure, such as a slowdown or a disk
 * loss, reaches any component that it can affect.
 */

import { type FailureProcess, isDefragmentation } from "../model/failures.ts";
import type { Model } from "../model/model.ts";
import { hasSiteLinksOrVoters } from "../model/sites.ts";
import {
  dependentRequirementsByDomain,
  propagatesFailureEffect,
  type RequirementWithDependent,
} from "../model/structure/dependents.ts";
import { reachableFrom } from "../scenario/compile/reach.ts";
import type { FailureEffectSpec } from "../scenario/schema/effects.ts";
import type { NoEffectReason } from "./wording/effect-catalog.ts";

export type FaultTarget = Pick<FailureProcess, "owner" | "subject">;

/**
 * Determines which components the effect of a failure can reach, in order to detect effects that do nothing.
 */
export class FailureEffectChecker {
  readonly #model: Model;
  #dependents: RequirementWithDependent[][] | undefined;
  #voters: Readonly<Record<"host" | "instance", Set<number>>> | undefined;

  constructor(model: Model) {
    this.#model = model;
  }

  /**
   * Returns the reason why a slowdown or a disk loss at the given target would have no effect, or undefined
   * if it can have one.
   */
  obstacle(
    { owner, subject }: FaultTarget,
    { slow, diskLoss }: FailureEffectSpec,
  ): NoEffectReason | undefined {
    const model = this.#model;
    if (owner === "domain" && diskLoss > 0) {
      const { isPlace } = model.domains[subject];
      const { domains, hosts } = this.#below(
        subject,
        ({ requirement }) => isPlace || requirement.effect === "down",
      );
      const hasArray = domains.some((domain) => model.domains[domain].level === "array");
      return hosts.length > 0 || (hasArray && (model.data !== undefined || hasSiteLinksOrVoters(model)))
        ? undefined
        : "no-disks";
    }
    if (isDefragmentation({ slow })) return this.#isEtcdMember({ owner, subject }) ? undefined : "no-etcd";
    if (slow === undefined || slow.network < 1 || owner === "service") return undefined;
    if (slow.cpu === 1 && slow.pause === 0) return "full-speed";
    const machines = owner === "domain" ? this.#below(subject).hosts : [subject];
    if (machines.length === 0) return model.domains[subject].between ? "link-speed" : undefined;
    const voters = this.#possibleVoters()[owner === "instance" ? owner : "host"];
    return slow.cpu < 1 || machines.some((machine) => voters.has(machine)) ? undefined : "no-quorum";
  }

  /**
   * Returns whether a scripted effect on `domain` has any consequence: it propagates to a host, slows a link,
   * or reaches one of the failed domains in `lost`.
   */
  passesOn(domain: number, { slow }: FailureEffectSpec, lost: ReadonlySet<number>): boolean {
    const { domains, hosts } = this.#below(domain);
    const isSlowed = (each: number): boolean =>
      slow !== undefined && slow.network < 1 && this.#model.domains[each].between !== undefined;
    return hosts.length > 0 || domains.some((each) => lost.has(each) || isSlowed(each));
  }

  /**
   * Returns the domains and hosts to which an effect on the domain `origin` propagates, including `origin`
   * itself. Only the dependencies that `passes` accepts are followed.
   */
  #below(
    origin: number,
    passes: (path: RequirementWithDependent) => boolean = () => true,
  ): { domains: number[]; hosts: number[] } {
    const all = this.#model.domains;
    this.#dependents ??= dependentRequirementsByDomain(all, this.#model.hosts);
    const dependents = this.#dependents;
    const next = (domain: number, owner: RequirementWithDependent["owner"]): number[] =>
      dependents[domain]
        .filter(
          (path) =>
            path.owner === owner &&
            passes(path) &&
            propagatesFailureEffect(all[origin], all[domain], path.requirement),
        )
        .map(({ subject }) => subject);
    const domains = [...reachableFrom([origin], (domain) => next(domain, "domain"))];
    return { domains, hosts: domains.flatMap((domain) => next(domain, "host")) };
  }

  #isEtcdMember({ owner, subject }: FaultTarget): boolean {
    return this.#model.quorums.some(
      ({ members, clientFailover }) =>
        clientFailover !== undefined &&
        members.some(({ kind, index }) => kind === owner && index === subject),
    );
  }

  /** Returns the machines that are quorum members or can run one, at any depth of nesting. */
  #possibleVoters(): Readonly<Record<"host" | "instance", Set<number>>> {
    if (this.#voters !== undefined) return this.#voters;
    const { quorums, hosts, instances, groups, clusters } = this.#model;
    const voters = { host: new Set<number>(), instance: new Set<number>() };
    const add = (kind: "host" | "instance", index: number | undefined): void => {
      if (index === undefined || voters[kind].has(index)) return;
      voters[kind].add(index);
      if (kind === "host") add("instance", hosts[index].nestedIn);
      else for (const host of clusters[groups[instances[index].group].cluster].hosts) add("host", host);
    };
    for (const { kind, index } of quorums.flatMap(({ members }) => members))
      if (kind === "host" || kind === "instance") add(kind, index);
    this.#voters = voters;
    return voters;
  }
}
