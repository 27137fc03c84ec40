/**
 * A fast path for outage attribution that finds the sole cause of a host or instance being down. If exactly
 * one incident keeps it down, the fault-tree walk would find only that incident and the counterfactual check
 * would succeed for its initiating component, so both can be skipped.
 */
import { NONE } from "../../kernel/none.ts";
import type { Lists } from "../../model/lists.ts";
import type { Parts } from "../../model/parts.ts";
import type { Context } from "../mechanisms/context.ts";
import type { ClusterState } from "../state/state.ts";
import { MULTI_CAUSE } from "./members.ts";
import { CAPACITY, NO_PHASE, STORAGE } from "./phases.ts";
import { BY_HOST, BY_STALL, BY_VOLUME, type Reasons } from "./reasons.ts";

export class SoleCauses {
  private readonly parts: Parts;
  private readonly state: ClusterState;
  private readonly reasons: Reasons;
  /** Holds 1 for each host whose cluster contains a nested host, that is, a host that is itself a VM. */
  private readonly isNested: Uint8Array;
  /**
   * The cached sole cause of each host and domain, indexed by component. For a host that is up, it is the
   * cause of the host's loss of storage.
   */
  private readonly answer: Int32Array;
  /** The value of `Reasons.moment` for which each entry of `answer` is valid. */
  private readonly moment: Float64Array;
  /** An upper bound on cluster and volume numbers, used as a radix when building equivalence-class keys. */
  private readonly keyRadix: number;

  constructor({ model, parts, state }: Context, reasons: Reasons) {
    this.parts = parts;
    this.state = state;
    this.reasons = reasons;
    const isNested = model.clusters.map(({ hosts }) =>
      hosts.some((host) => model.hosts[host].nestedIn !== undefined),
    );
    this.isNested = Uint8Array.from(model.hosts, ({ cluster }) => (isNested[cluster] ? 1 : 0));
    this.keyRadix = model.clusters.length + model.stores.length + model.instances.length;
    this.answer = new Int32Array(parts.count);
    this.moment = new Float64Array(parts.count);
  }

  /**
   * Returns the only incident that keeps `part` down. Returns `MULTI_CAUSE` if there are several, or if the
   * answer depends on more than the component itself, its host and their failure domains.
   */
  of(part: number): number {
    const { firstInstance, firstDomain } = this.parts;
    if (part < firstInstance) return this.isNested[part] === 1 ? MULTI_CAUSE : this.cachedCause(part);
    return part < firstDomain ? this.ofInstance(part - firstInstance) : MULTI_CAUSE;
  }

  /**
   * Returns the equivalence-class key of a component that has no sole cause. Instances share a key if the
   * same incident took them down and they wait for the same thing: capacity or the management plane in their
   * cluster, or a shared volume. Every other component gets a unique negative key.
   */
  kinOf(part: number): number {
    const { reasons, parts } = this;
    const instance = part - parts.firstInstance;
    if (instance < 0 || part >= parts.firstDomain || reasons.hasFault(instance)) return ~part;
    const phase = reasons.instancePhase[instance];
    const incident = phase === NO_PHASE ? reasons.downIncident[part] : reasons.instanceIncident[instance];
    const isByVolume = phase === NO_PHASE ? reasons.unavailableBy(instance) === BY_VOLUME : phase === STORAGE;
    const isByCluster =
      phase === CAPACITY || (reasons.waitsForManagement(instance) && !reasons.waitsForItsHost(instance));
    const awaited = isByVolume
      ? reasons.volumeOf(instance)
      : isByCluster
        ? this.state.clusterOf(instance)
        : NONE;
    if (incident === NONE || awaited === NONE) return ~part;
    return (incident * this.keyRadix + awaited) * (NO_PHASE + 1) + phase;
  }

  private ofInstance(instance: number): number {
    const reasons = this.reasons;
    const host = reasons.instanceHost[instance];
    const phase = reasons.instancePhase[instance];
    const { store } = this.state.groupOf(instance);
    if (host === NONE || this.isNested[host] === 1 || reasons.hasFault(instance)) return MULTI_CAUSE;
    if (phase === NO_PHASE) {
      const by = reasons.unavailableBy(instance);
      if (by === BY_HOST || by === BY_STALL) return this.cachedCause(host);
      if (by === BY_VOLUME && store >= 0) return MULTI_CAUSE;
      return orMultiCause(reasons.downIncident[this.parts.firstInstance + instance]);
    }
    if (phase === CAPACITY || phase === STORAGE) return MULTI_CAUSE;
    if (reasons.waitsForManagement(instance)) return MULTI_CAUSE;
    const lossCause = orMultiCause(reasons.instanceIncident[instance]);
    return reasons.up[host] === 0 && reasons.waitsForItsHost(instance)
      ? mergeCauses(lossCause, this.cachedCause(host))
      : lossCause;
  }

  /** Returns the sole cause of a host or domain, computing it at most once per `Reasons.moment`. */
  private cachedCause(part: number): number {
    if (this.moment[part] !== this.reasons.moment) {
      this.moment[part] = this.reasons.moment;
      this.answer[part] = part < this.parts.firstInstance ? this.ofHost(part) : this.ofDomain(part);
    }
    return this.answer[part];
  }

  private ofHost(host: number): number {
    const { up, stalledBy, unreachableBy, downIncident } = this.reasons;
    if (up[host] === 1) {
      const cause = this.causeAmong(stalledBy, host, this.reasons.shortfallOf(host).stalled);
      return cause === NONE ? MULTI_CAUSE : cause;
    }
    const cause = this.causeAmong(unreachableBy, host, this.reasons.shortfallOf(host).unreachable);
    const isExplained = cause !== NONE && !this.reasons.isBootingOrInMaintenance(host);
    return isExplained ? cause : mergeCauses(cause, orMultiCause(downIncident[host]));
  }

  private ofDomain(part: number): number {
    const { processesOfDomain, downIncident } = this.reasons;
    const cause = this.causeAmong(
      processesOfDomain,
      part - this.parts.firstDomain,
      this.reasons.shortfallOf(part).domains,
    );
    return cause === NONE ? orMultiCause(downIncident[part]) : cause;
  }

  /**
   * Returns the sole cause among the failed processes of `owner` and the down domains in `lacking` (component
   * indices). Returns -1 if there is no cause, and `MULTI_CAUSE` if there are several.
   */
  private causeAmong({ start, items }: Lists, owner: number, lacking: readonly number[]): number {
    const { processIncident } = this.reasons;
    let cause = NONE;
    for (let i = start[owner]; i < start[owner + 1]; i++) {
      if (processIncident[items[i]] !== NONE) cause = mergeCauses(cause, processIncident[items[i]]);
    }
    for (let i = 0; i < lacking.length; i++) cause = mergeCauses(cause, this.cachedCause(lacking[i]));
    return cause;
  }
}

function orMultiCause(incident: number): number {
  return incident === NONE ? MULTI_CAUSE : incident;
}

/**
 * Merges the cause found so far (`first`, or -1 if none) with another. Different causes give `MULTI_CAUSE`.
 */
function mergeCauses(first: number, second: number): number {
  return first === NONE || first === second ? second : MULTI_CAUSE;
}
