/**
 * The life of an instance: started at a host it takes its start time to do its work; lost with its host, or powered
 * off on purpose. It is available while it runs, can be reached, has its storage, and is not broken itself.
 */

import { sample } from "../../kernel/distributions.ts";
import { HOST_UP, LOST, OFF, RUNNING, STARTING } from "../state/state.ts";
import type { Context } from "./context.ts";

export class Instances {
  private readonly context: Context;
  private readonly startTimer: number;
  private readonly startStream: Int32Array;
  /** By instance: 1 while it starts and will not get to its end. */
  private readonly getsStuck: Uint8Array;

  constructor(context: Context) {
    this.context = context;
    const { model, engine } = context;
    this.startTimer = engine.timers.block(model.instances.length, (instance) => this.started(instance));
    this.startStream = Int32Array.from(model.instances, ({ name }) => engine.stream(`${name}|start`));
    this.getsStuck = engine.arrays.uint8(model.instances.length);
  }

  /**
   * Powers an instance on at a host after `handling` s, moving it there if it was lost elsewhere. If it `getsStuck`, it does not
   * do its work when it should, and somebody must look at it.
   */
  startOn(instance: number, host: number, handling: number, getsStuck = false): void {
    const { state, engine, events } = this.context;
    const start = sample(state.groupOf(instance).start, engine.streams, this.startStream[instance]);
    if (state.hostOf[instance] !== host) {
      state.detach(instance);
      state.attach(instance, host);
    }
    state.setPhase(instance, STARTING);
    this.getsStuck[instance] = getsStuck ? 1 : 0;
    events.instanceStarting(instance);
    engine.queue.schedule(this.startTimer + instance, engine.queue.now + handling + start);
  }

  /** Puts a running instance on a host at once, as the state a replication begins with. */
  beginOn(instance: number, host: number): void {
    const { state } = this.context;
    state.attach(instance, host);
    state.setPhase(instance, RUNNING);
  }

  /** The instance is gone with its host, or killed. It stays on that host's books until somebody is to restart it. */
  lose(instance: number): void {
    this.stop(instance, LOST);
    this.context.events.instanceLost(instance);
  }

  /** Shut down on purpose, to be started again when its host is back. */
  powerOff(instance: number): void {
    this.context.events.instanceStopping(instance);
    this.stop(instance, OFF);
    this.context.events.instanceLost(instance);
  }

  /** Something in the guest is broken that no restart cures, or is repaired. */
  faultChanged(instance: number, isFailed: boolean): void {
    this.context.state.faults[instance] += isFailed ? 1 : -1;
    this.refresh(instance);
  }

  /** All that run or start on a host are lost. */
  loseAllOn(host: number): void {
    const { state } = this.context;
    for (let instance = state.firstOn[host]; instance >= 0; instance = state.nextOn[instance]) {
      if (state.phase[instance] >= STARTING) this.lose(instance);
    }
  }

  /** Recomputes the availability of all on a host after its network or storage changed. */
  refreshAllOn(host: number): void {
    const { state } = this.context;
    for (let instance = state.firstOn[host]; instance >= 0; instance = state.nextOn[instance])
      this.refresh(instance);
  }

  /** Recomputes whether an instance is available, and tells when that changed. */
  refresh(instance: number): void {
    const { state, parts, events } = this.context;
    const host = state.hostOf[instance];
    const isStalled = state.stalled[host] === 1 && state.groupOf(instance).hangsWithHost;
    const isRunning = state.phase[instance] === RUNNING && state.hostPhase[host] === HOST_UP;
    const hangs = isRunning && (isStalled || state.volumeDown[instance] === 1);
    if (hangs !== (state.hangs[instance] === 1)) {
      state.hangs[instance] = hangs ? 1 : 0;
      events.disksHang(instance, hangs);
    }
    const isAvailable =
      isRunning &&
      !state.isCutOff(host) &&
      !hangs &&
      state.faults[instance] === 0 &&
      state.isResuming[instance] === 0 &&
      state.paused[instance] === 0;
    if (isAvailable === (state.available[instance] === 1)) return;
    state.available[instance] = isAvailable ? 1 : 0;
    events.partChanged(parts.firstInstance + instance, isAvailable);
  }

  private started(instance: number): void {
    const { state, events } = this.context;
    if (this.getsStuck[instance] === 1) {
      events.startStuck(instance);
      return;
    }
    state.setPhase(instance, RUNNING);
    events.instanceRunning(instance);
  }

  private stop(instance: number, phase: typeof OFF | typeof LOST): void {
    const { state, engine } = this.context;
    engine.queue.cancel(this.startTimer + instance);
    state.setPhase(instance, phase);
    this.refresh(instance);
  }
}
