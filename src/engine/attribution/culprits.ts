/**
 * The culprit of a host or instance that is down: the incident that, and no other, keeps it so. Where there is one, the fault
 * tree finds that alone below it, and it would be up without the part that it began with; so neither has to be asked.
 */
import { NONE } from "../../kernel/none.ts";
import type { Lists } from "../../model/lists.ts";
import type { Parts } from "../../model/parts.ts";
import type { Context } from "../mechanisms/context.ts";
import type { ClusterState } from "../state/state.ts";
import { TANGLED } from "./members.ts";
import { CAPACITY, NOTHING, STORAGE } from "./phases.ts";
import { BY_HOST, BY_STALL, BY_VOLUME, type Reasons } from "./reasons.ts";

export class Culprits {
  private readonly parts: Parts;
  private readonly state: ClusterState;
  private readonly reasons: Reasons;
  /** By host: 1 if any of its cluster is an instance. */
  private readonly isNested: Uint8Array;
  /** By host and domain (parts): the answer, and the moment it is of. That of a host which is up is about its storage. */
  private readonly answer: Int32Array;
  private readonly moment: Float64Array;
  /** More than the number of any cluster or volume. */
  private readonly awaitable: number;

  constructor({ model, parts, state }: Context, reasons: Reasons) {
    this.parts = parts;
    this.state = state;
    this.reasons = reasons;
    const isNested = model.clusters.map(({ hosts }) =>
      hosts.some((host) => model.hosts[host].nestedIn !== undefined),
    );
    this.isNested = Uint8Array.from(model.hosts, ({ cluster }) => (isNested[cluster] ? 1 : 0));
    this.awaitable = model.clusters.length + model.stores.length + model.instances.length;
    this.answer = new Int32Array(parts.count);
    this.moment = new Float64Array(parts.count);
  }

  /** TANGLED where there are several, or more than the part itself, its host and domains have a say. */
  of(part: number): number {
    const { firstInstance, firstDomain } = this.parts;
    if (part < firstInstance) return this.isNested[part] === 1 ? TANGLED : this.known(part);
    return part < firstDomain ? this.ofInstance(part - firstInstance) : TANGLED;
  }

  /**
   * Of a tangled part. Instances are of a kin when one incident took them down and they wait for the same: room or management in their
   * cluster, or a volume that they have in common. Any other part has a negative number of its own.
   */
  kinOf(part: number): number {
    const { reasons, parts } = this;
    const instance = part - parts.firstInstance;
    if (instance < 0 || part >= parts.firstDomain || reasons.isBroken(instance)) return ~part;
    const phase = reasons.instancePhase[instance];
    const incident = phase === NOTHING ? reasons.downIncident[part] : reasons.instanceIncident[instance];
    const isByVolume = phase === NOTHING ? reasons.unavailableBy(instance) === BY_VOLUME : phase === STORAGE;
    const isByCluster =
      phase === CAPACITY || (reasons.waitsForManagement(instance) && !reasons.waitsForItsHost(instance));
    const awaited = isByVolume
      ? reasons.volumeOf(instance)
      : isByCluster
        ? this.state.clusterOf(instance)
        : NONE;
    if (incident === NONE || awaited === NONE) return ~part;
    return (incident * this.awaitable + awaited) * (NOTHING + 1) + phase;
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
      return orTangled(reasons.downIncident[this.parts.firstInstance + instance]);
    }
    if (phase === CAPACITY || phase === STORAGE) return TANGLED;
    if (reasons.waitsForManagement(instance)) return TANGLED;
    const own = orTangled(reasons.instanceIncident[instance]);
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
      const culprit = this.behind(stalledBy, host, this.reasons.lackOf(host).stalled);
      return culprit === NONE ? TANGLED : culprit;
    }
    const culprit = this.behind(unreachableBy, host, this.reasons.lackOf(host).unreachable);
    const isExplained = culprit !== NONE && !this.reasons.isOnItsWayBack(host);
    return isExplained ? culprit : both(culprit, orTangled(downIncident[host]));
  }

  private ofDomain(part: number): number {
    const { processesOfDomain, downIncident } = this.reasons;
    const culprit = this.behind(
      processesOfDomain,
      part - this.parts.firstDomain,
      this.reasons.lackOf(part).domains,
    );
    return culprit === NONE ? orTangled(downIncident[part]) : culprit;
  }

  /** Of the failed processes of an owner and of the domains (parts) it lacks; -1 where there is nothing. */
  private behind({ start, items }: Lists, owner: number, lacking: readonly number[]): number {
    const { processIncident } = this.reasons;
    let culprit = NONE;
    for (let i = start[owner]; i < start[owner + 1]; i++) {
      if (processIncident[items[i]] !== NONE) culprit = both(culprit, processIncident[items[i]]);
    }
    for (let i = 0; i < lacking.length; i++) culprit = both(culprit, this.known(lacking[i]));
    return culprit;
  }
}

function orTangled(incident: number): number {
  return incident === NONE ? TANGLED : incident;
}

/** Of what was found so far, or -1, and one more. */
function both(first: number, second: number): number {
  return first === NONE || first === second ? second : TANGLED;
}
