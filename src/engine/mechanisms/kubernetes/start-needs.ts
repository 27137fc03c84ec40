/** Holds back the start of pods while a service, domain or node agent that they need for it is down. */
import { BitSet } from "../../../kernel/bit-set.ts";
import { NONE } from "../../../kernel/none.ts";
import type { Context } from "../context.ts";
import { type PodTable, replicaOf } from "./pod-table.ts";

export class StartNeeds {
  private readonly context: Context;
  private readonly pods: PodTable;
  /** Maps each component that some pod needs to its position in `isUp`. */
  private readonly positions = new Map<number, number>();
  private readonly isUp: Uint8Array;
  private readonly waiting: BitSet;
  private readonly retryTimer: number;

  /** `retry` is called for each pod that was held back, once something that pods need has returned. */
  constructor(context: Context, pods: PodTable, retry: (pod: number) => void) {
    this.context = context;
    this.pods = pods;
    const { model, engine, parts } = context;
    const needed = model.groups.flatMap(({ workload }) => workload?.startNeeds ?? []);
    for (const part of new Set(needed.map((need) => parts.of(need))))
      this.positions.set(part, this.positions.size);
    this.isUp = engine.arrays.uint8(this.positions.size);
    this.waiting = new BitSet(needed.length && pods.status.length, (length) => engine.arrays.int32(length));
    this.retryTimer = engine.timers.block(Math.min(1, needed.length), () => {
      for (let pod = this.waiting.next(0); pod !== NONE; pod = this.waiting.next(pod + 1)) {
        this.waiting.set(pod, false);
        retry(pod);
      }
    });
  }

  /** Returns the component for which `pod` must now wait, or -1 if it may start. */
  hold(pod: number): number {
    const { startNeeds } = this.pods.workloadOf(replicaOf(pod));
    if (startNeeds === undefined) return NONE;
    for (const need of startNeeds) {
      if (need.node !== undefined && need.node !== this.pods.node[pod]) continue;
      const part = this.context.parts.of(need);
      if (need.isForNewPods && this.pods.hasStarted[pod] === 1) continue;
      if (
        need.node === undefined
          ? this.isUp[this.positions.get(part) as number] === 1
          : this.context.state.available[need.index] === 1
      )
        continue;
      this.waiting.set(pod, true);
      return part;
    }
    return NONE;
  }

  partChanged(part: number, isUp: boolean): void {
    const position = this.positions.get(part);
    if (position === undefined) return;
    const { queue } = this.context.engine;
    this.isUp[position] = isUp ? 1 : 0;
    if (isUp && this.waiting.count > 0) queue.schedule(this.retryTimer, queue.now);
  }
}
