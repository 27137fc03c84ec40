/**
 * The terms of services as they are now. A term can have thousands of parts, so only those are explained anew whose reasons have
 * changed, and only when somebody asks. No state of the simulation: when that goes back to an earlier one, all is forgotten.
 */
import { NONE } from "../../kernel/none.ts";
import { flatten, type Lists } from "../../model/lists.ts";
import type { Model } from "../../model/model.ts";
import type { Parts } from "../../model/parts.ts";
import { Members, TANGLED, UP } from "./members.ts";
import { NOTHING, type Phase } from "./phases.ts";
import type { Reasons } from "./reasons.ts";

export interface Term {
  readonly need: number;
  readonly members: Members;
  /** Number of the members: terms over the same parts have them in common. */
  readonly index: number;
}

/** Of a part that is down. */
export interface Explainer {
  /** An incident, or TANGLED. */
  culpritOf(part: number): number;
  /** Of one that is tangled: a number that only those have of which the same is to be said. */
  kinOf(part: number): number;
  /** The part with which an incident began. */
  originOf(incident: number): number;
  phaseOf(part: number): Phase;
}

export class Terms {
  private readonly parts: Parts;
  private readonly reasons: Reasons;
  private readonly explainer: Explainer;
  private readonly ofService: readonly (readonly Term[])[];
  private readonly ofCluster: readonly Term[];
  private readonly members: Members[] = [];
  /** By members: 1 while they are kept up to date. */
  private readonly isKnown: Uint8Array;
  /** By part: members and position, for each time it occurs. */
  private readonly occurrences: Lists;
  /** By host: the instances (parts) that were explained by it. */
  private readonly explainedBy: number[][];
  /** By part: the host in whose list it was put last, or -1 when that has been emptied. */
  private readonly listedAt: Int32Array;

  constructor(model: Model, parts: Parts, reasons: Reasons, explainer: Explainer) {
    this.parts = parts;
    this.reasons = reasons;
    this.explainer = explainer;
    const occurrences = Array.from({ length: parts.count }, (): number[] => []);
    const indices = new Map<string, number>();
    const termOf = (need: number, own: Int32Array): Term => {
      const key = own.join();
      const index = indices.get(key) ?? this.members.length;
      if (index === this.members.length) {
        indices.set(key, index);
        this.members.push(new Members(own));
        for (const [position, part] of own.entries()) occurrences[part].push(index, position);
      }
      return { need, members: this.members[index], index };
    };
    this.ofService = model.services.map(({ terms }) =>
      terms.map((term) =>
        termOf(
          term.need,
          Int32Array.from(term.parts, (part) => parts.of(part)),
        ),
      ),
    );
    this.ofCluster = model.clusters.map(({ hosts }) => termOf(hosts.length, Int32Array.from(hosts)));
    this.occurrences = flatten(occurrences);
    this.isKnown = new Uint8Array(this.members.length);
    this.explainedBy = model.hosts.map(() => []);
    this.listedAt = new Int32Array(parts.count).fill(NONE);
  }

  /** Takes note of what has changed since the last call. */
  update(): void {
    this.reasons.moment++;
    const { changes } = this.reasons;
    if (changes.takeAll()) this.isKnown.fill(0);
    for (let part = changes.take(); part !== NONE; part = changes.take()) {
      if (part < this.parts.firstInstance) this.hostChanged(part);
      const { start, items } = this.occurrences;
      for (let i = start[part]; i < start[part + 1]; i += 2) {
        if (this.isKnown[items[i]] === 1) this.explain(this.members[items[i]], items[i + 1]);
      }
    }
  }

  /** The terms of a service as of the last `update`. */
  of(service: number): readonly Term[] {
    const terms = this.ofService[service];
    for (let i = 0; i < terms.length; i++)
      if (this.isKnown[terms[i].index] === 0) this.explainAll(terms[i].index);
    return terms;
  }

  /** The same of all hosts of a cluster. */
  hostsOf(cluster: number): Members {
    const { members, index } = this.ofCluster[cluster];
    if (this.isKnown[index] === 0) this.explainAll(index);
    return members;
  }

  private explainAll(index: number): void {
    const members = this.members[index];
    this.isKnown[index] = 1;
    for (let position = 0; position < members.parts.length; position++) this.explain(members, position);
  }

  private explain(members: Members, position: number): void {
    const part = members.parts[position];
    const culprit = this.reasons.up[part] === 1 ? UP : this.explainer.culpritOf(part);
    if (culprit !== UP && part >= this.parts.firstInstance && part < this.parts.firstDomain)
      this.hangOnHost(part);
    if (culprit === UP) members.set(position, UP, NONE, NOTHING);
    else if (culprit === TANGLED) members.setTangled(position, this.explainer.kinOf(part));
    else members.set(position, culprit, this.explainer.originOf(culprit), this.explainer.phaseOf(part));
  }

  private hangOnHost(part: number): void {
    const host = this.reasons.instanceHost[part - this.parts.firstInstance];
    if (host === NONE || this.listedAt[part] === host) return;
    this.listedAt[part] = host;
    this.explainedBy[host].push(part);
  }

  private hostChanged(host: number): void {
    const instances = this.explainedBy[host];
    for (let part = instances.pop(); part !== undefined; part = instances.pop()) {
      if (this.listedAt[part] === host) this.listedAt[part] = NONE;
      this.reasons.changes.add(part);
    }
  }
}
