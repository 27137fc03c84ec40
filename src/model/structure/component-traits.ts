/** Describes all that the model says about an instance, quorum or service, apart from its name and index. */

import { entryIn } from "../../kernel/entry-in.ts";
import type { Model } from "../model.ts";
import type { ComponentRef } from "../services.ts";
import { servicesReachedFrom } from "./graph/reach.ts";

/** Returns the name by which a description refers to another component. */
type Labeler = (part: ComponentRef) => string;

export class ComponentTraits {
  readonly #model: Model;
  /** For each component, what other parts of the model say about it. */
  readonly #mentions = new Map<string, number[]>();
  /** A number for each distinct mention, because those of rules are long. */
  readonly #codes = new Map<string, number>();

  constructor(model: Model) {
    this.#model = model;
    this.#addFailures();
    this.#addRules();
    this.#addChanges();
    for (const [i, { management, hosts }] of model.clusters.entries())
      if (
        model.services[management]?.oneOf !== undefined &&
        servicesReachedFrom(model, hosts).includes(management)
      )
        this.#mention("service", [management], ["management", i]);
    for (const [i, { alarms }] of model.crews.entries())
      this.#mention("service", alarms ? [alarms.service] : [], ["alarms", i]);
    for (const { nestedIn, backedBy, cluster, requirements } of model.hosts)
      this.#mention("instance", [nestedIn ?? backedBy ?? []].flat(), ["host", cluster, requirements]);
    for (const [i, { backedBy = [] }] of model.domains.entries())
      for (const [term, { parts }] of backedBy.entries())
        for (const { kind, index } of parts) this.#mention(kind, [index], ["backs", i, term]);
  }

  /** Returns a value whose JSON is equal for components that the model treats alike. */
  of(part: ComponentRef, labelOf: Labeler): unknown {
    const mentions = this.#mentions.get(`${part.kind} ${part.index}`);
    if (part.kind === "instance") return [mentions, this.#instance(part.index, labelOf)];
    if (part.kind === "service") return [mentions, this.#service(part.index, labelOf)];
    const { name: _, members, ...quorum } = this.#model.quorums[part.index];
    return [mentions, quorum, members.map(labelOf)];
  }

  #instance(instance: number, labelOf: Labeler): unknown {
    const { name: _, realName: __, group: index, ...own } = this.#model.instances[instance];
    const { name: ___, workload, ...group } = this.#model.groups[index];
    const relative = ({ among }: { among?: readonly number[] }): unknown =>
      among?.map((other) => (other === index ? "own" : other));
    const pods = workload && {
      ...workload,
      blockages: workload.blockages?.length,
      startNeeds: workload.startNeeds?.map((need) => ({ ...need, index: labelOf(need) })),
      constraints: workload.constraints.map((each) => ({ ...each, among: relative(each) })),
      budget: workload.budget && { ...workload.budget, among: relative(workload.budget) },
    };
    return [own, group, pods];
  }

  #service(service: number, labelOf: Labeler): unknown {
    const { name: _, terms, calls, cycleLead, ...own } = this.#model.services[service];
    const serviceLabel = (index: number): string => labelOf({ kind: "service", index });
    const data = this.#model.data?.find((each) => each.service === service);
    return [
      own,
      terms.map(({ need, parts }) => [need, parts.map(labelOf)]),
      calls?.map((call) => ({ ...call, service: serviceLabel(call.service) })),
      cycleLead === undefined ? undefined : serviceLabel(cycleLead),
      data && {
        ...data,
        service: undefined,
        members: data.members.map(labelOf),
        failover: {
          ...data.failover,
          needs: data.failover.needs.map(labelOf),
          locks: data.failover.locks?.map(labelOf),
        },
      },
    ];
  }

  #addFailures(): void {
    const { processes, commonCauses, script, traces, operatorErrors } = this.#model;
    const mentionOwners = (some: Iterable<number>, fact: unknown): void => {
      for (const process of some) this.#mention(processes[process].owner, [processes[process].subject], fact);
    };
    for (const { name: _, subject, ...process } of processes)
      this.#mention(process.owner, [subject], process);
    for (const { name: _, processes: victims, trigger, ...cause } of commonCauses) {
      mentionOwners(victims, [cause, victims.length, trigger]);
      if (trigger) this.#mention(trigger.owner, trigger.subjects, ["trigger", cause.cause]);
    }
    for (const [i, { processes: victims }] of traces.entries())
      for (const [outage, victim] of victims.entries()) mentionOwners([victim], ["trace", i, outage]);
    for (const { name: _, subject, processes: victims, ...error } of operatorErrors)
      this.#mention(error.owner, [subject], [error, victims.length]);
    for (const [i, { processes: victims, instances, part, action }] of script.entries()) {
      mentionOwners(victims, ["script", i]);
      this.#mention("instance", [...instances, ...(action?.subjects ?? [])], ["script", i]);
      this.#mention(part.kind, [part.index], ["script", i]);
    }
  }

  #addRules(): void {
    const { rules, affinityGroups = [] } = this.#model;
    for (const { name: _, instances, placeOfHost, allowed, ...rule } of rules)
      this.#mention("instance", instances, [rule, instances.length, placeOfHost.join(), allowed.join()]);
    for (const { instances } of affinityGroups)
      this.#mention("instance", instances, ["together", instances.length]);
  }

  /** The order of a rollout matters if it can be defective, because it stops after its first victims. */
  #addChanges(): void {
    const { changes, badChanges } = this.#model;
    for (const [change, { stages }] of changes.entries()) {
      const isOrdered = badChanges.some((defect) => defect.change === change);
      for (const [stage, { kind, subjects }] of stages.entries())
        for (const [position, subject] of subjects.entries())
          this.#mention(kind, [subject], isOrdered ? [change, stage, position] : [change]);
    }
  }

  #mention(kind: string, indexes: readonly number[], fact: unknown): void {
    if (kind === "host" || kind === "domain" || indexes.length === 0) return;
    const text = JSON.stringify(fact);
    const code = entryIn(this.#codes, text, () => this.#codes.size);
    for (const index of indexes) {
      const mentions = this.#mentions.get(`${kind} ${index}`) ?? [];
      mentions.push(code);
      this.#mentions.set(`${kind} ${index}`, mentions);
    }
  }
}
