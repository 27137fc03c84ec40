/**
 * The culprit of a host or instance that is down: the part whose failures, and no others, keep it so. Where there is one, the fault
 * tree finds that alone below it, and it would be up without that; so neither has to be asked.
 */
import { NONE } from "../../kernel/none.ts";
import type { Effect } from "../../model/effects.ts";
import type { Lists } from "../../model/lists.ts";
import type { Parts } from "../../model/parts.ts";
import type { Context } from "../mechanisms/context.ts";
import type { ClusterState } from "../state/state.ts";
import type { Incidents } from "./incidents.ts";
import { CAPACITY, NOTHING, STORAGE } from "./phases.ts";
import { BY_HOST, BY_STALL, BY_VOLUME, type Reasons, STALLED, UNREACHABLE } from "./reasons.ts";
import { TANGLED } from "./term.ts";

export class Culprits {
  private readonly parts: Parts;
  private readonly state: ClusterState;
  private readonly reasons: Reasons;
  private readonly incidents: Incidents;
  /** By host: 1 if any of its cluster is an instance. */
  private readonly isNested: Uint8Array;
  /** By host and domain (parts): the answer, and the moment it is of. That of a host which is up is about its storage. */
  private readonly answer: Int32Array;
  private readonly moment: Float64Array;

  constructor({ model, parts, state }: Context, reasons: Reasons, incidents: Incidents) {
    this.parts = parts;
    this.state = state;
    this.reasons = reasons;
    this.incidents = incidents;
    const isNested = model.clusters.map(({ hosts }) =>
      hosts.some((host) => model.hosts[host].nestedIn !== undefined),
    );
    this.isNested = Uint8Array.from(model.hosts, ({ cluster }) => (isNested[cluster] ? 1 : 0));
    this.answer = new Int32Array(parts.count);
    this.moment = new Float64Array(parts.count);
  }

  /** TANGLED where there are several, or more than the part itself, its host and domains have a say. */
  of(part: number): number {
    const { firstInstance, firstDomain } = this.parts;
    if (part < firstInstance) return this.isNested[part] === 1 ? TANGLED : this.known(part);
    return part < firstDomain ? this.ofInstance(part - firstInstance) : TANGLED;
  }

  private ofInstance(instance: number): number {
    const reasons = this.reasons;
    const host = reasons.instanceHost[instance];
    const phase = reasons.instancePhase[instance];
    const { store } = this.state.groupOf(instance);
    if (host === NONE || this.isNested[host] === 1 || reasons.isBroken(instance)) return TANGLED;
    if (phase === NOTHING) {
      const by = reasons.unavailableBy(instance);
      if (by === BY_HOST || by === BY_STALL) return this.known(host);
      if (by === BY_VOLUME && store >= 0) return TANGLED;
      return this.ofIncident(reasons.downIncident[this.parts.firstInstance + instance]);
    }
    if (phase === CAPACITY || phase === STORAGE) return TANGLED;
    if (reasons.waitsForManagement(instance)) return TANGLED;
    const own = this.ofIncident(reasons.instanceIncident[instance]);
    return reasons.up[host] === 0 && reasons.waitsForItsHost(instance) ? both(own, this.known(host)) : own;
  }

  /** Of a host or domain, found once in a moment. */
  private known(part: number): number {
    if (this.moment[part] !== this.reasons.moment) {
      this.moment[part] = this.reasons.moment;
      this.answer[part] = part < this.parts.firstInstance ? this.ofHost(part) : this.ofDomain(part);
    }
    return this.answer[part];
  }

  private ofHost(host: number): number {
    const { up, stalledBy, unreachableBy, downIncident } = this.reasons;
    if (up[host] === 1) {
      const culprit = this.behind(host, stalledBy, host, STALLED);
      return culprit === NONE ? TANGLED : culprit;
    }
    const culprit = this.behind(host, unreachableBy, host, UNREACHABLE);
    const isExplained = culprit !== NONE && !this.reasons.isOnItsWayBack(host);
    return isExplained ? culprit : both(culprit, this.ofIncident(downIncident[host]));
  }

  private ofDomain(part: number): number {
    const { processesOfDomain, downIncident } = this.reasons;
    const culprit = this.behind(part, processesOfDomain, part - this.parts.firstDomain);
    return culprit === NONE ? this.ofIncident(downIncident[part]) : culprit;
  }

  /** Of the failed processes of an owner and of what it lacks, with one of these effects; -1 where there is nothing. */
  private behind(
    part: number,
    { start, items }: Lists,
    owner: number,
    effects?: ReadonlySet<Effect>,
  ): number {
    const { processIncident, up } = this.reasons;
    const { firstDomain } = this.parts;
    let culprit = NONE;
    for (let i = start[owner]; i < start[owner + 1]; i++) {
      if (processIncident[items[i]] !== NONE)
        culprit = both(culprit, this.ofIncident(processIncident[items[i]]));
    }
    for (const { effect, domains } of this.reasons.felt(part)) {
      if (effects?.has(effect) === false) continue;
      for (const domain of domains) {
        if (up[firstDomain + domain] === 0) culprit = both(culprit, this.known(firstDomain + domain));
      }
    }
    return culprit;
  }

  private ofIncident(incident: number): number {
    return incident === NONE ? TANGLED : this.incidents.partOf(incident);
  }
}

/** Of what was found so far, or -1, and one more. */
function both(first: number, second: number): number {
  return first === NONE || first === second ? second : TANGLED;
}
