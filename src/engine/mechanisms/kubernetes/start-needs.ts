/**
 * Delays the start of pods while one of their start dependencies (a service, domain or node agent) is down.
 * If the dependency itself needs those pods (a start deadlock), responders bypass the dependency until it is
 * up, for example by deleting a webhook's configuration.
 */
import { BitSet } from "../../../kernel/bit-set.ts";
import { sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import type { PodStartDependency } from "../../../model/kubernetes.ts";
import { circularStartDependencies } from "../../../model/structure/start-cycles.ts";
import type { MechanismContext } from "../context.ts";
import type { Responders } from "../responders/responders.ts";
import { type PodTable, replicaOfPod } from "./pod-table.ts";

export class PodStartGate {
  private readonly context: MechanismContext;
  private readonly pods: PodTable;
  private readonly responders: Responders;
  /** Maps each component that some pod needs to its position in `isMet`. */
  private readonly positions = new Map<number, number>();
  /** For each component in `positions`, 1 while it is up or bypassed. */
  private readonly isMet: Uint8Array;
  /**
   * For each component in `positions`, the replica that most recently called responders to bypass the
   * component, because the replica's start was deadlocked.
   */
  private readonly caller: Int32Array;
  private readonly circular: ReadonlySet<PodStartDependency>;
  private readonly waiting: BitSet;
  private readonly retryTimer: number;
  private readonly bypassTimer: number;
  private readonly stream: number;

  /** `retry` is called for each waiting pod whenever a start dependency comes up or is bypassed. */
  constructor(
    context: MechanismContext,
    pods: PodTable,
    responders: Responders,
    retry: (pod: number) => void,
  ) {
    this.context = context;
    this.pods = pods;
    this.responders = responders;
    const { model, engine, parts, events } = context;
    const needed = model.groups.flatMap(({ workload }) => workload?.startNeeds ?? []);
    for (const part of new Set(needed.map((need) => parts.of(need))))
      this.positions.set(part, this.positions.size);
    this.isMet = engine.arrays.uint8(this.positions.size);
    this.caller = engine.arrays.int32(this.positions.size);
    this.circular = circularStartDependencies(model);
    this.stream = this.circular.size === 0 ? NONE : engine.stream("start deadlocks");
    this.waiting = new BitSet(needed.length && pods.status.length, (length) => engine.arrays.int32(length));
    this.retryTimer = engine.timers.block(Math.min(1, needed.length), () => {
      for (let pod = this.waiting.next(0); pod !== NONE; pod = this.waiting.next(pod + 1)) {
        this.waiting.set(pod, false);
        retry(pod);
      }
    });
    this.bypassTimer = engine.timers.block(this.positions.size, (position) => {
      events.noted("dependency bypassed", this.caller[position]);
      this.setMet(position, true);
    });
  }

  /**
   * Returns the component for which `pod` must wait, or -1 if it may start. A waiting pod is retried later.
   * `isSetUp` is true for a container restart within an existing pod, which needs no node agent because the
   * pod's volumes and network remain.
   */
  hold(pod: number, isSetUp: boolean): number {
    const { startNeeds } = this.pods.workloadOf(replicaOfPod(pod));
    if (startNeeds === undefined) return NONE;
    const { parts, state } = this.context;
    for (const need of startNeeds) {
      if (
        need.node !== undefined &&
        (isSetUp || need.node !== this.pods.node[pod] || state.available[need.index] === 1)
      )
        continue;
      if (need.isForNewPods && this.pods.hasStarted[pod] === 1) continue;
      const position = this.positions.get(parts.of(need)) as number;
      if (this.isMet[position] === 1) continue;
      this.waiting.set(pod, true);
      if (this.circular.has(need)) this.callResponders(position, replicaOfPod(pod));
      return parts.of(need);
    }
    return NONE;
  }

  partChanged(part: number, isUp: boolean): void {
    const position = this.positions.get(part);
    if (position !== undefined) this.setMet(position, isUp);
  }

  private setMet(position: number, isMet: boolean): void {
    const { queue } = this.context.engine;
    this.isMet[position] = isMet ? 1 : 0;
    if (!isMet) return;
    queue.cancel(this.bypassTimer + position);
    if (this.waiting.count > 0) queue.schedule(this.retryTimer, queue.now);
  }

  private callResponders(position: number, replica: number): void {
    const { model, state, engine } = this.context;
    const { queue, streams } = engine;
    const cluster = state.clusterOf(replica);
    const repair = model.clusters[cluster].kubernetes?.deadlockRepair;
    if (repair === undefined || queue.isPending(this.bypassTimer + position)) return;
    this.caller[position] = replica;
    const arrival = this.responders.taskFrom(cluster, queue.incident, queue.now);
    queue.schedule(this.bypassTimer + position, arrival + sample(repair, streams, this.stream));
  }
}
