/**
 * Failure domains as a graph: a domain fails when one of its own processes has failed or a requirement of its own is
 * unmet (fewer than `need` of the domains in it are up); a host then suffers the requirement's effect. Each requirement
 * keeps a count of the domains that are up, so a change costs as much as there are requirements it touches.
 *
 * A domain that has again what it needs takes its time to start (a switch, an array), and only then is there for what needs it:
 * so things come back in the order of their needs. A repair includes the start.
 *
 * A requirement can be unmet for a while before anything follows (a battery, a room that warms up); if it is met again
 * in time, nothing does. How long a full reserve lasts is drawn anew each time, for each host or domain by itself.
 */

import { type Distribution, sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import type { Dependent } from "../../../model/dependents.ts";
import type { Requirement } from "../../../model/domains.ts";
import { EFFECTS, type Effect, type Slowness } from "../../../model/effects.ts";
import { flatten, type Lists } from "../../../model/lists.ts";
import type { Context } from "../context.ts";
import { Reserves } from "./reserves.ts";
import { Slowdowns } from "./slowdowns.ts";

export class Dependencies {
  private readonly context: Context;
  /** Requirements of all domains, then of all hosts. */
  private readonly need: Int32Array;
  private readonly ownerIsHost: Uint8Array;
  private readonly owner: Int32Array;
  /** Place among the requirements of its owner. */
  private readonly position: Int32Array;
  /** The first requirement of each domain, and of each host. */
  private readonly firstOf: Readonly<Record<Dependent["owner"], Int32Array>>;
  private readonly effects: readonly Effect[];
  private readonly slow: readonly (Slowness | undefined)[];
  /** Requirements each domain is named in. */
  private readonly requirementsOn: Lists;
  private readonly up: Int32Array;
  /** How long each may be unmet. */
  private readonly after: readonly (Distribution | undefined)[];
  private readonly afterTimer: number;
  private readonly afterStream: Int32Array;
  /** Whether what runs on the owner is shut down in good order first. */
  private readonly isInOrder: readonly boolean[];
  /** The batteries that carry each; by domain, the requirements that it carries, and its own failed processes. */
  private readonly batteries: readonly (readonly number[] | undefined)[];
  private readonly carriedBy: Lists;
  private readonly faults: Int32Array;
  private readonly reserves: Reserves;
  /** 1 while the owner suffers because the requirement is unmet. */
  private readonly hasStruck: Uint8Array;
  /** Why a domain is down: failed processes and unmet requirements; or none is left, and it starts. */
  private readonly reasons: Int32Array;
  private readonly isStarting: Uint8Array;
  private readonly startTimer: number;
  private readonly startStream: Int32Array;
  /** How many reasons each host has to suffer an effect. */
  private readonly reasonsFor: ReadonlyMap<Effect, Int32Array>;
  private readonly slowdowns: Slowdowns;

  constructor(context: Context) {
    this.context = context;
    const { model, engine } = context;
    const ofDomains = model.domains.flatMap((domain, owner) =>
      domain.requirements.map((requirement, position) => ({ ...requirement, isHost: 0, owner, position })),
    );
    const ofHosts = model.hosts.flatMap((host, owner) =>
      host.requirements.map((requirement, position) => ({ ...requirement, isHost: 1, owner, position })),
    );
    const all = [...ofDomains, ...ofHosts];
    this.need = Int32Array.from(all, ({ need }) => need);
    this.ownerIsHost = Uint8Array.from(all, ({ isHost }) => isHost);
    this.owner = Int32Array.from(all, ({ owner }) => owner);
    this.position = Int32Array.from(all, ({ position }) => position);
    this.firstOf = { domain: new Int32Array(model.domains.length), host: new Int32Array(model.hosts.length) };
    all.forEach(({ isHost, owner, position }, requirement) => {
      if (position === 0) this.firstOf[isHost === 1 ? "host" : "domain"][owner] = requirement;
    });
    this.effects = all.map(({ effect }) => effect);
    this.slow = all.map(({ slow }) => slow);
    this.up = engine.arrays.int32(all.length);
    this.after = all.map(({ after }) => after);
    this.isInOrder = all.map(({ inOrder = false, isHost }) => inOrder && isHost === 1);
    this.afterTimer = engine.timers.block(all.length, (requirement) => {
      this.strike(requirement);
      context.events.reserveExhausted();
    });
    this.afterStream = Int32Array.from(all, (requirement) => {
      const owners = requirement.isHost === 1 ? model.hosts : model.domains;
      if (requirement.after === undefined) return NONE;
      return engine.stream(`${owners[requirement.owner].name}|without ${this.nameOf(requirement)}`);
    });
    this.reserves = new Reserves(engine, all);
    this.hasStruck = engine.arrays.uint8(all.length);
    const requirementsOn: number[][] = model.domains.map(() => []);
    const carriedBy: number[][] = model.domains.map(() => []);
    all.forEach(({ domains, batteries = [] }, requirement) => {
      for (const battery of batteries) carriedBy[battery].push(requirement);
      this.up[requirement] = domains.length;
      for (const domain of domains) requirementsOn[domain].push(requirement);
    });
    this.requirementsOn = flatten(requirementsOn);
    this.batteries = all.map(({ batteries }) => batteries);
    this.carriedBy = flatten(carriedBy);
    this.faults = engine.arrays.int32(model.domains.length);
    this.reasons = engine.arrays.int32(model.domains.length);
    this.isStarting = engine.arrays.uint8(model.domains.length);
    this.startTimer = engine.timers.block(model.domains.length, (domain) => this.started(domain));
    this.startStream = Int32Array.from(model.domains, ({ name }) => engine.stream(`${name}|start`));
    this.reasonsFor = new Map(EFFECTS.map((effect) => [effect, engine.arrays.int32(model.hosts.length)]));
    this.slowdowns = new Slowdowns(context);
  }

  isUp(domain: number): boolean {
    return this.reasons[domain] === 0 && this.isStarting[domain] === 0;
  }

  /** Whether a host or domain suffers now because this requirement is unmet. */
  isFelt({ owner, subject, position }: Dependent): boolean {
    return this.hasStruck[this.firstOf[owner][subject] + position] === 1;
  }

  /** A process of a domain has failed: if it is the last battery of something that is being carried, that is over. */
  processFailed(domain: number): void {
    this.faults[domain]++;
    this.domainFault(domain);
    const { start, items } = this.carriedBy;
    for (let i = start[domain]; i < start[domain + 1]; i++) {
      const requirement = items[i];
      const isCarried = this.up[requirement] < this.need[requirement] && this.hasStruck[requirement] === 0;
      if (!isCarried || !this.isFlat(requirement)) continue;
      this.context.engine.queue.cancel(this.afterTimer + requirement);
      this.strike(requirement);
    }
  }

  processRepaired(domain: number): void {
    this.faults[domain]--;
    this.domainRepaired(domain, false);
  }

  private isFlat(requirement: number): boolean {
    return this.batteries[requirement]?.every((battery) => this.faults[battery] > 0) ?? false;
  }

  /** One more reason for a domain to be down: a process of its own, or a domain it needs. */
  domainFault(domain: number): void {
    if (++this.reasons[domain] > 1) return;
    if (this.isStarting[domain] === 1) {
      this.isStarting[domain] = 0;
      this.context.engine.queue.cancel(this.startTimer + domain);
      return;
    }
    this.context.events.partChanged(this.context.parts.firstDomain + domain, false);
    const { start, items } = this.requirementsOn;
    for (let i = start[domain]; i < start[domain + 1]; i++) {
      const requirement = items[i];
      if (--this.up[requirement] === this.need[requirement] - 1) this.becameUnmet(requirement);
    }
  }

  /** One reason less: a process of its own, whose repair includes the start; or it `starts`, having what it needs again. */
  domainRepaired(domain: number, starts: boolean): void {
    // What fails as the power comes back keeps it down.
    if (starts && this.reasons[domain] === 1) this.context.events.domainSupplied(domain);
    if (--this.reasons[domain] > 0) return;
    const { model, engine, events } = this.context;
    const { start } = model.domains[domain];
    const duration = starts && start ? sample(start, engine.streams, this.startStream[domain]) : 0;
    if (duration === 0) {
      this.cameUp(domain);
      return;
    }
    this.isStarting[domain] = 1;
    events.domainStarting(domain);
    engine.queue.schedule(this.startTimer + domain, engine.queue.now + duration);
  }

  private started(domain: number): void {
    this.isStarting[domain] = 0;
    this.cameUp(domain);
  }

  private cameUp(domain: number): void {
    this.context.events.partChanged(this.context.parts.firstDomain + domain, true);
    const { start, items } = this.requirementsOn;
    for (let i = start[domain]; i < start[domain + 1]; i++) {
      const requirement = items[i];
      if (++this.up[requirement] === this.need[requirement]) this.becameMet(requirement);
    }
  }

  /** One more reason for a host to suffer an effect: an unmet requirement, or something of the host that failed. */
  hostAffected(host: number, effect: Effect, slow?: Slowness): void {
    if (slow !== undefined) this.slowdowns.begin(host, slow);
    if (++this.reasonsOf(effect)[host] === 1) this.context.events.effectBegan(host, effect);
  }

  hostReleased(host: number, effect: Effect, slow?: Slowness): void {
    if (slow !== undefined) this.slowdowns.end(host, slow);
    if (--this.reasonsOf(effect)[host] === 0) this.context.events.effectEnded(host, effect);
  }

  private becameUnmet(requirement: number): void {
    const after = this.after[requirement];
    if (after === undefined) {
      this.strike(requirement);
      return;
    }
    const { queue, streams } = this.context.engine;
    const lasts = sample(after, streams, this.afterStream[requirement]);
    const duration = this.reserves.begin(requirement, lasts);
    if (duration === 0 || this.isFlat(requirement)) this.strike(requirement);
    else queue.schedule(this.afterTimer + requirement, queue.now + duration);
  }

  private strike(requirement: number): void {
    this.hasStruck[requirement] = 1;
    if (this.after[requirement] !== undefined) this.tellFelt(requirement, true);
    const owner = this.owner[requirement];
    if (this.isInOrder[requirement]) this.context.events.hostShuttingDown(owner);
    if (this.ownerIsHost[requirement] === 0) this.domainFault(owner);
    else this.hostAffected(owner, this.effects[requirement], this.slow[requirement]);
  }

  private becameMet(requirement: number): void {
    const hasStruck = this.hasStruck[requirement] === 1;
    this.context.engine.queue.cancel(this.afterTimer + requirement);
    if (this.after[requirement] !== undefined) this.reserves.end(requirement, hasStruck);
    if (!hasStruck) return;
    this.hasStruck[requirement] = 0;
    if (this.after[requirement] !== undefined) this.tellFelt(requirement, false);
    const owner = this.owner[requirement];
    if (this.ownerIsHost[requirement] === 0) this.domainRepaired(owner, true);
    else this.hostReleased(owner, this.effects[requirement], this.slow[requirement]);
  }

  private tellFelt(requirement: number, isFelt: boolean): void {
    const { parts, events } = this.context;
    const owner = this.owner[requirement];
    const part = this.ownerIsHost[requirement] === 1 ? owner : parts.firstDomain + owner;
    events.requirementFelt(part, this.position[requirement], isFelt);
  }

  /** What is required, as a name: "1 of feed-a, feed-b". */
  private nameOf({ need, domains }: Requirement): string {
    return `${need} of ${domains.map((domain) => this.context.model.domains[domain].name).join(", ")}`;
  }

  private reasonsOf(effect: Effect): Int32Array {
    const reasons = this.reasonsFor.get(effect);
    if (reasons === undefined) throw new Error(`unknown effect ${effect}`);
    return reasons;
  }
}
