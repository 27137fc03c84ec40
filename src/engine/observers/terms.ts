/**
 * The terms of services as they are now. A term can have thousands of parts, so only those are explained anew whose reasons have
 * changed, and only when somebody asks. No state of the simulation: when that goes back to an earlier one, all is forgotten.
 */
import { NONE } from "../../kernel/none.ts";
import { flatten, type Lists } from "../../model/lists.ts";
import type { Model } from "../../model/model.ts";
import type { Parts } from "../../model/parts.ts";
import { NOTHING, type Phase } from "./phases.ts";
import type { Reasons } from "./reasons.ts";
import { Term, UP } from "./term.ts";

/** Of a part that is down. */
export interface Explainer {
  /** Or TANGLED. */
  culpritOf(part: number): number;
  phaseOf(part: number): Phase;
}

export class Terms {
  private readonly parts: Parts;
  private readonly reasons: Reasons;
  private readonly explainer: Explainer;
  private readonly ofService: readonly (readonly Term[])[];
  /** By service: 1 while its terms are kept up to date. */
  private readonly isKnown: Uint8Array;
  /** By part: service, term and position, for each time it occurs. */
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
    this.ofService = model.services.map(({ terms }, service) =>
      terms.map((term, index) => {
        const own = Int32Array.from(term.parts, (part) => parts.of(part));
        own.forEach((part, position) => {
          occurrences[part].push(service, index, position);
        });
        return new Term(term.need, own);
      }),
    );
    this.occurrences = flatten(occurrences);
    this.isKnown = new Uint8Array(model.services.length);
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
      for (let i = start[part]; i < start[part + 1]; i += 3) {
        if (this.isKnown[items[i]] === 1) this.explain(this.ofService[items[i]][items[i + 1]], items[i + 2]);
      }
    }
  }

  /** The terms of a service as of the last `update`. */
  of(service: number): readonly Term[] {
    const terms = this.ofService[service];
    if (this.isKnown[service] === 1) return terms;
    this.isKnown[service] = 1;
    for (const term of terms) {
      for (let position = 0; position < term.parts.length; position++) this.explain(term, position);
    }
    return terms;
  }

  private explain(term: Term, position: number): void {
    const part = term.parts[position];
    const culprit = this.reasons.up[part] === 1 ? UP : this.explainer.culpritOf(part);
    if (culprit !== UP && part >= this.parts.firstInstance && part < this.parts.firstDomain)
      this.hangOnHost(part);
    term.set(position, culprit, culprit < 0 ? NOTHING : this.explainer.phaseOf(part));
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
