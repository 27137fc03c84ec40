/**
 * A fast path for outage attribution that finds the one incident that keeps a host or instance down. If there
 * is exactly one, two steps can be skipped. The walk of the fault tree would find only that incident, and the
 * counterfactual check (would the component be up without this failure?) would succeed.
 */

import { NONE } from "../../kernel/none.ts";
import { backingVmOf } from "../../model/hosts.ts";
import type { Model } from "../../model/model.ts";
import type { ComponentNumbering } from "../../model/parts.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import { GROUP, MEMBERS, NODE } from "./blocker-stack.ts";
import type { BlockerLists } from "./blockers.ts";
import { MULTI_CAUSE } from "./members.ts";
import type { RecoveryPhase } from "./phases.ts";
import type { DownReasonRecords } from "./reasons.ts";
import type { ServiceRequirementCache } from "./terms.ts";

/** What the fault tree, the counterfactual and the recovery phases are derived from. */
export interface AttributionSources {
  readonly model: Model;
  readonly parts: ComponentNumbering;
  readonly reasons: DownReasonRecords;
  readonly terms: ServiceRequirementCache;
  readonly blockers: BlockerLists;
  readonly soleCauses: SoleCauseFinder;
}

export class SoleCauseFinder {
  private readonly parts: ComponentNumbering;
  private readonly reasons: DownReasonRecords;
  private readonly blockers: BlockerLists;
  /** Holds 1 for each host whose cluster contains a nested host, that is, a host that is itself a VM. */
  private readonly isNested: Uint8Array;
  /** The cached cause of each host, domain and stall, and the `DownReasonRecords.moment` of that answer. */
  private readonly answer: Int32Array;
  private readonly moment: Float64Array;

  constructor({ model, parts }: MechanismContext, reasons: DownReasonRecords, blockers: BlockerLists) {
    this.parts = parts;
    this.reasons = reasons;
    this.blockers = blockers;
    const isNested = model.clusters.map(({ hosts }) =>
      hosts.some((host) => backingVmOf(model.hosts[host]) !== undefined),
    );
    this.isNested = Uint8Array.from(model.hosts, ({ cluster }) => (isNested[cluster] ? 1 : 0));
    this.answer = new Int32Array(blockers.firstCapacity);
    this.moment = new Float64Array(blockers.firstCapacity);
  }

  /**
   * Returns the incident (an initial failure and its consequences) that alone keeps the component `part`
   * down. This is a quick check that handles only simple cases, such as an instance on a failed host.
   * `MULTI_CAUSE` means that the full analysis is needed: either there are several causes, or the check could
   * not tell.
   */
  of(part: number): number {
    const instance = part - this.parts.firstInstance;
    if (instance < 0) return this.cachedCause(part);
    if (part >= this.parts.firstDomain || this.reasons.hasFault(instance)) return MULTI_CAUSE;
    const host = this.reasons.instanceHost[instance];
    return host === NONE || this.isNested[host] === 1 ? MULTI_CAUSE : this.causeOf(part);
  }

  /**
   * Returns a key that is equal for instances whose blockers have the same causes and phase, so that only one
   * of them needs to be analyzed. It is a hash of 52 bits. Any other component gets a unique negative key.
   */
  equivalenceKeyOf(part: number, phaseOf: (part: number) => RecoveryPhase): number {
    const { reasons, parts, blockers } = this;
    const instance = part - parts.firstInstance;
    if (instance < 0 || part >= parts.firstDomain || reasons.hasFault(instance)) return ~part;
    const { stack } = blockers;
    const list = blockers.list(part);
    const phase = stack.phase[stack.detail[list]];
    // A rule makes the phase depend on the instance's host, and a nested host does not announce its changes.
    const isShared = typeof phase === "number" || this.isNested[reasons.instanceHost[instance]] === 0;
    let high = reasons.instancePhase[instance];
    let low = typeof phase === "number" ? phase : isShared ? phaseOf(part) : NONE;
    for (let at = list + 1; at < stack.end[list]; at++) {
      const cause = stack.kind[at] === GROUP ? MULTI_CAUSE : this.causeOfBlocker(at);
      const shape = stack.kind[at] === GROUP ? stack.end[at] - at : blockers.nodeCount + stack.subject[at];
      const value = cause === MULTI_CAUSE ? ~shape : cause;
      high = mixed(high, value, 0x9e3779b1);
      low = mixed(low, value, 0x85ebca6b);
    }
    return isShared ? (high >>> 6) * 2 ** 26 + (low >>> 6) : ~part;
  }

  /** The other nodes get no cause, because the instances that wait for them are not told of their changes. */
  private cachedCause(node: number): number {
    const { firstInstance, firstDomain, firstQuorum } = this.parts;
    const { firstStall, firstCapacity } = this.blockers;
    const isPlainHost = node < firstInstance && this.isNested[node] === 0;
    const isDomain = node >= firstDomain && node < firstQuorum;
    if (!isPlainHost && !isDomain && (node < firstStall || node >= firstCapacity)) return MULTI_CAUSE;
    if (this.moment[node] !== this.reasons.moment) {
      this.moment[node] = this.reasons.moment;
      // The blockers of partitioned hosts can form a cycle.
      this.answer[node] = MULTI_CAUSE;
      this.answer[node] = this.causeOf(node);
    }
    return this.answer[node];
  }

  private causeOf(node: number): number {
    const { stack } = this.blockers;
    const list = this.blockers.list(node);
    let cause = NONE;
    for (let at = list + 1; at < stack.end[list] && cause !== MULTI_CAUSE; at++)
      if (stack.kind[at] !== GROUP) cause = mergeCauses(cause, this.causeOfBlocker(at));
    return orMultiCause(cause);
  }

  private causeOfBlocker(at: number): number {
    const { kind, subject } = this.blockers.stack;
    if (kind[at] === MEMBERS) return MULTI_CAUSE;
    return kind[at] === NODE ? this.cachedCause(subject[at]) : orMultiCause(subject[at]);
  }
}

function mixed(hash: number, value: number, multiplier: number): number {
  const product = Math.imul(hash ^ value, multiplier);
  return Math.imul(product ^ (product >>> 15), multiplier) + 1;
}

function orMultiCause(incident: number): number {
  return incident === NONE ? MULTI_CAUSE : incident;
}

/**
 * Combines two causes of an outage into one. Returns `second` if `first` is -1 (no cause yet) or the same
 * cause, and otherwise the marker for several causes, `MULTI_CAUSE`.
 */
function mergeCauses(first: number, second: number): number {
  return first === NONE || first === second ? second : MULTI_CAUSE;
}
