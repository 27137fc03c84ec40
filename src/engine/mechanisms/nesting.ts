/**
 * Nesting: a host of an inner cluster is an instance of an outer one, to any depth. While the instance does not run the
 * host is down; while it runs and cannot be reached, hangs or is paused, the host is cut off, like a machine that hangs.
 * From there on everything is as with any host: the inner cluster has its own detection, restarts, storage, rules.
 */
import { NONE } from "../../kernel/none.ts";
import { hostsThatAreInstances } from "../../model/nesting.ts";
import { RUNNING } from "../state/state.ts";
import type { Context } from "./context.ts";
import type { QuorumGroups } from "./quorum.ts";

/** What the state of its instance does to a host. */
const NOTHING = 0;
const CUT_OFF = 1;
const DOWN = 2;
const EFFECTS = ["cut-off", "cut-off", "down"] as const;

export class Nesting {
  private readonly context: Context;
  private readonly quorums: QuorumGroups;
  /** By instance: the host that it is, or -1. */
  private readonly innerHost: Int32Array;
  /** By host: what its instance's state does to it now. */
  private readonly effect: Uint8Array;

  constructor(context: Context, quorums: QuorumGroups) {
    this.context = context;
    this.quorums = quorums;
    this.innerHost = hostsThatAreInstances(context.model);
    this.effect = context.engine.arrays.uint8(context.model.hosts.length);
  }

  /** The host that an instance is, or -1. */
  hostIn(instance: number): number {
    return this.innerHost[instance];
  }

  /** A running instance can be used again, or not. One that is not running is told of by `instanceChanged` later. */
  availabilityChanged(instance: number): void {
    if (this.context.state.phase[instance] === RUNNING) this.instanceChanged(instance);
  }

  /** What an instance does has changed: so does what the host can do that it is. */
  instanceChanged(instance: number): void {
    const host = this.innerHost[instance];
    if (host === NONE) return;
    const { state, events } = this.context;
    const { phase, available } = state;
    const whileRunning = available[instance] === 1 ? NOTHING : CUT_OFF;
    const effect = phase[instance] === RUNNING ? whileRunning : DOWN;
    const before = this.effect[host];
    if (effect === before) return;
    this.effect[host] = effect;
    // The new one begins before the old one ends, so that the host does not seem well in between.
    if (effect !== NOTHING) events.outerInstanceFailed(host, EFFECTS[effect]);
    if (before !== NOTHING) events.outerInstanceRecovered(host, EFFECTS[before]);
  }

  /** An instance stood still, s, and all inside it with it. */
  instanceStunned(instance: number, pause: number): void {
    const { state, parts } = this.context;
    this.quorums.memberStunned(parts.firstInstance + instance, pause);
    const host = this.innerHost[instance];
    if (host === NONE) return;
    // Parts begin with the hosts.
    this.quorums.memberStunned(host, pause);
    for (let inner = state.firstOn[host]; inner >= 0; inner = state.nextOn[inner]) {
      this.instanceStunned(inner, pause);
    }
  }

  /** An instance is about to be shut down in good order, and all inside it with it. */
  instanceStopping(instance: number): void {
    const { state, parts } = this.context;
    this.quorums.memberStopping(parts.firstInstance + instance);
    const host = this.innerHost[instance];
    if (host === NONE) return;
    this.quorums.memberStopping(host);
    for (let inner = state.firstOn[host]; inner >= 0; inner = state.nextOn[inner]) {
      this.instanceStopping(inner);
    }
  }
}
