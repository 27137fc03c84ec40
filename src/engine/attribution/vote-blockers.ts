/** Lists what keeps a stretched datastore from having two of its three votes: two sides and a witness. */
import { NONE } from "../../kernel/none.ts";
import type { Datastore } from "../../model/datastores.ts";
import type { Model } from "../../model/model.ts";
import type { ComponentNumbering } from "../../model/parts.ts";
import { enclosingSite, linkedSites, siteOfDomain } from "../../model/sites.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import type { ClusterState } from "../state/state.ts";
import { type BlockerStack, NODE } from "./blocker-stack.ts";

/** The components of which one must be up for a vote: the hosts of a side, its array, or the witness. */
type Voter = readonly number[];

export class VoteBlockers {
  private readonly model: Model;
  private readonly parts: ComponentNumbering;
  private readonly state: ClusterState;
  private readonly up: Uint8Array;
  private readonly stack: BlockerStack;
  private readonly sites: readonly number[];
  /** For each datastore, its two sides and then its witness, or nothing if it votes in another way. */
  private readonly votersOf: readonly (readonly Voter[])[];

  constructor({ model, parts, state }: MechanismContext, up: Uint8Array, stack: BlockerStack) {
    this.model = model;
    this.parts = parts;
    this.state = state;
    this.up = up;
    this.stack = stack;
    this.sites = linkedSites(model.domains);
    this.votersOf = model.stores.map((store) => votersOf(store, parts));
  }

  /** Adds the blockers of the votes of `store`. Returns false, and adds nothing, if no vote is lacking. */
  add(store: number): boolean {
    const { stack } = this;
    if (this.votersOf[store].length === 0) return false;
    const [first, second, witness] = this.votersOf[store];
    const either = stack.open();
    const isLacking = this.addSide(first, [second, witness]) && this.addSide(second, [first, witness]);
    if (isLacking) stack.close(either, 1);
    else stack.top = either;
    return isLacking;
  }

  /** A side can continue if it is up and reaches one of the `others`. Returns whether anything blocks it. */
  private addSide(side: Voter, others: readonly Voter[]): boolean {
    const { stack } = this;
    const all = stack.open();
    this.addIfAllDown(side);
    const any = stack.open();
    for (const other of others) {
      const reached = stack.open();
      this.addIfAllDown(other);
      this.addIfAllDown(this.linksBetween(this.siteOf(side[0]), this.siteOf(other[0])));
      stack.close(reached);
    }
    if (stack.sizeOf(any) === others.length) stack.close(any, 1);
    else stack.top = any;
    stack.close(all);
    return stack.top > all;
  }

  private addIfAllDown(alternatives: readonly number[]): void {
    if (alternatives.some((part) => this.up[part] === 1)) return;
    const any = this.stack.open();
    for (const part of alternatives) this.stack.add(NODE, part);
    this.stack.close(any, 1);
  }

  private linksBetween(a: number, b: number): number[] {
    return this.model.domains.flatMap(({ between }, link) =>
      a !== b && between?.includes(a) && between.includes(b) ? [this.parts.firstDomain + link] : [],
    );
  }

  /** Returns the domain index of the linked site in which `part` is now, or -1. */
  private siteOf(part: number): number {
    const { domains, hosts } = this.model;
    const { firstDomain, firstInstance } = this.parts;
    if (part >= firstDomain) return siteOfDomain(domains, part - firstDomain, this.sites);
    const host = part < firstInstance ? part : this.state.hostOf[part - firstInstance];
    return host === NONE ? NONE : enclosingSite(domains, hosts[host].requirements, this.sites);
  }
}

function votersOf(store: Datastore, parts: ComponentNumbering): Voter[] {
  if (store.kind === "external" || store.arbitration === undefined) return [];
  const { sides, witness, monitors } = store.arbitration;
  if (sides.length !== 2 || witness === undefined || monitors.length > 0) return [];
  const holders =
    store.kind === "mirrored"
      ? store.arrays.map((array) => [parts.firstDomain + array])
      : sides.map(({ hosts }) => hosts);
  return [...holders, [parts.of(witness)]];
}
