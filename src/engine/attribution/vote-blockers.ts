/** Lists what keeps a datastore from having its votes, and a host from reaching its cluster's other sites. */
import { NONE } from "../../kernel/none.ts";
import type { DatastoreArbitration } from "../../model/arbitration.ts";
import type { Datastore } from "../../model/datastores.ts";
import type { Model } from "../../model/model.ts";
import type { ComponentNumbering } from "../../model/parts.ts";
import { SiteIndex } from "../../model/structure/site-index.ts";
import { majoritySize } from "../../model/structure/terms.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import type { ClusterState } from "../state/state.ts";
import { type BlockerStack, INCIDENT, NODE } from "./blocker-stack.ts";
import { REPAIR_PHASE } from "./phases.ts";
import { type DownReasonRecords, NOT_BLOCKED } from "./reasons.ts";

/** The components of which one must be up for a vote: the hosts of a side, its array, or a tiebreaker. */
type Voter = readonly number[];

interface Votes {
  readonly rules: DatastoreArbitration;
  /** The sides, with the preferred one first. A single array is one side, and monitors alone have none. */
  readonly sides: readonly Voter[];
  readonly witnesses: readonly Voter[];
  readonly monitors: readonly Voter[];
}

export class VoteBlockers {
  private readonly model: Model;
  private readonly parts: ComponentNumbering;
  private readonly state: ClusterState;
  private readonly reasons: DownReasonRecords;
  private readonly stack: BlockerStack;
  private readonly sites: SiteIndex;
  private readonly votesOf: readonly (Votes | undefined)[];
  /** For each cluster, one of its hosts in each linked site. */
  private readonly delegatesOf: readonly (readonly number[])[];

  constructor({ model, parts, state }: MechanismContext, reasons: DownReasonRecords, stack: BlockerStack) {
    this.model = model;
    this.parts = parts;
    this.state = state;
    this.reasons = reasons;
    this.stack = stack;
    this.sites = new SiteIndex(model);
    this.votesOf = model.stores.map((store) => votesOf(store, parts));
    this.delegatesOf = model.clusters.map(({ hosts }) =>
      [...Map.groupBy(hosts, (host) => this.siteOf(host))]
        .filter(([site]) => site !== NONE)
        .sort(([a], [b]) => a - b)
        .map(([, [first]]) => first),
    );
  }

  /**
   * Adds the blockers of the votes of `store`, if any vote is lacking. `cutOffHost` is the host of a client
   * on the losing side of a partition, or else -1.
   */
  add(store: number, cutOffHost: number): void {
    const { stack } = this;
    const votes = this.votesOf[store];
    if (votes === undefined) return;
    const [connected = NONE] = this.connectedSites(this.model.stores[store].cluster);
    const clientSite = cutOffHost === NONE ? connected : this.siteOf(cutOffHost);
    if (votes.sides.length === 0) {
      this.addMonitors(votes, clientSite, false);
      return;
    }
    const either = stack.open();
    for (const [side, holders] of votes.sides.entries()) {
      const all = stack.open();
      this.addVoter(holders, clientSite);
      this.addVotesOfSide(store, votes, side, NOT_BLOCKED);
      stack.close(all);
    }
    this.closeIfAll(either, votes.sides.length);
  }

  /** Adds the failed links that separate the witness of `store` from a side that takes part in the vote. */
  addLinksOfWitness(store: number): void {
    const { stack } = this;
    const all = stack.open();
    for (const [witness] of this.votesOf[store]?.witnesses ?? [])
      for (const site of this.connectedSites(this.model.stores[store].cluster))
        this.addCutLinks(site, this.siteOf(witness));
    stack.close(all);
  }

  /**
   * Adds the blockers of a host on the losing side of a partition. The host would be connected without the
   * failed links, or if its side had the votes and won a tie.
   */
  addPartition(host: number): void {
    const { stack, reasons } = this;
    const { cluster } = this.model.hosts[host];
    const incident = reasons.partitionedBy[host];
    const either = stack.open(REPAIR_PHASE);
    const links = stack.open();
    for (const other of this.connectedSites(cluster)) this.addCutLinks(this.siteOf(host), other);
    const hasCutLinks = stack.top > links + 1;
    // Without such a link, the host was left out for being down, is nested, or cannot reach its storage.
    const earlier = reasons.downBeforePartition[host];
    if (!hasCutLinks) stack.add(INCIDENT, earlier === NONE ? incident : earlier);
    stack.close(links);
    const lacking = stack.open();
    let winsTie = false;
    for (const [store, votes] of this.votesOf.entries()) {
      if (!hasCutLinks || votes === undefined || this.model.stores[store].cluster !== cluster) continue;
      const side = votes.rules.sides.findIndex(({ hosts }) => hosts.includes(host));
      if (side === NONE || (side === 1 && reasons.isOusted[host] === 0)) continue;
      winsTie = true;
      this.addVotesOfSide(store, votes, side, incident);
    }
    if (winsTie && stack.top === lacking + 1 && reasons.tieLostIn[cluster] !== NONE)
      stack.add(INCIDENT, reasons.tieLostIn[cluster]);
    stack.close(lacking);
    stack.close(either, 1);
  }

  /**
   * A side needs the monitors, a second vote, and the owner of the data. If it was cut off in the incident
   * `lostIn`, the consequences of that are left out.
   */
  private addVotesOfSide(store: number, votes: Votes, side: number, lostIn: number): void {
    const { stack, reasons } = this;
    if (votes.sides.length === 1) return;
    const site = this.siteOf(votes.sides[side][0]);
    const other = votes.sides[1 - side];
    const owner = reasons.ownerIncident[store] === lostIn ? NONE : reasons.dataOwner[store];
    this.addMonitors(votes, site, lostIn !== NOT_BLOCKED);
    if (owner === 1 - side) {
      const either = stack.open();
      this.addVoter(other, site);
      stack.add(INCIDENT, reasons.ownerIncident[store]);
      this.closeIfAll(either, 2);
    }
    if (owner === side && votes.rules.ownerHasMajority) return;
    const any = stack.open();
    for (const voter of [other, ...votes.witnesses]) this.addVoter(voter, site);
    this.closeIfAll(any, 1 + votes.witnesses.length);
  }

  private addMonitors({ monitors }: Votes, site: number, ignoresPartition: boolean): void {
    if (monitors.length === 0) return;
    const lacking = this.stack.open();
    for (const monitor of monitors)
      if (!ignoresPartition || !this.reasons.isOnlyPartitioned(monitor[0])) this.addVoter(monitor, site);
    this.stack.closeBeyond(lacking, monitors.length - majoritySize(monitors.length));
  }

  /** Adds one blocker if `voter` is down, or cannot be reached from `site`. */
  private addVoter(voter: Voter, site: number): void {
    const all = this.stack.open();
    this.addIfAllDown(voter);
    this.addCutLinks(site, this.siteOf(voter[0]));
    this.stack.close(all);
  }

  /** Closes a group of `count` alternatives if each of them is blocked, and otherwise removes it. */
  private closeIfAll(group: number, count: number): void {
    this.stack.closeBeyond(group, count - 1);
  }

  private addIfAllDown(alternatives: readonly number[]): void {
    if (alternatives.some((part) => this.reasons.up[part] === 1)) return;
    const any = this.stack.open();
    for (const part of alternatives) this.stack.add(NODE, part);
    this.stack.close(any, 1);
  }

  private addCutLinks(a: number, b: number): void {
    if (a === b || a === NONE || b === NONE) return;
    const { links = [] } = this.sites.pairs[this.sites.pairOf(a, b)] ?? {};
    this.addIfAllDown(links.map((link) => this.parts.firstDomain + link));
  }

  /** Returns the sites with hosts of `cluster` on the side on which it continues. */
  private connectedSites(cluster: number): number[] {
    return this.delegatesOf[cluster]
      .filter((host) => this.reasons.partitionedBy[host] === NOT_BLOCKED)
      .map((host) => this.siteOf(host));
  }

  /** Returns the domain index of the linked site in which `part` is now, or -1. */
  private siteOf(part: number): number {
    const { firstDomain, firstInstance } = this.parts;
    if (part >= firstDomain) return this.sites.ofDomain[part - firstDomain];
    const host = part < firstInstance ? part : this.state.hostOf[part - firstInstance];
    return host === NONE ? NONE : this.sites.ofHost[host];
  }
}

function votesOf(store: Datastore, parts: ComponentNumbering): Votes | undefined {
  if (store.kind === "external" || store.arbitration === undefined) return undefined;
  const rules = store.arbitration;
  const sides =
    store.kind === "mirrored"
      ? store.arrays.map((array) => [parts.firstDomain + array])
      : rules.sides.map(({ hosts }) => hosts);
  return {
    rules,
    sides,
    witnesses: rules.witness === undefined ? [] : [[parts.of(rules.witness)]],
    monitors: rules.monitors.map((monitor) => [parts.of(monitor)]),
  };
}
