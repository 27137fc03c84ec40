/** Records what happens to pods, VMs and services during one question. */
import type { Obstacle } from "../../engine/mechanisms/changes/obstacles.ts";
import type { Context } from "../../engine/mechanisms/context.ts";
import { Listener } from "../../engine/mechanisms/dispatcher.ts";
import { type PodTable, replicaOf } from "../../engine/mechanisms/kubernetes/pod-table.ts";

export class QuestionWatch extends Listener {
  /** The longest finished outage of each component that has gone down, in seconds. */
  readonly longest = new Map<number, number>();
  /** The start of the outage of each component that has gone down and is still down. */
  readonly downSince = new Map<number, number>();
  /** The fewest ready pods in the workload of each group whose number has changed. */
  readonly fewest = new Map<number, number>();
  /** The replicas whose pod has been deleted, and the VMs that have moved. */
  readonly displaced = new Set<number>();
  readonly drained = new Set<number>();
  readonly obstacles = new Map<number, Obstacle>();
  private readonly context: Context;
  private readonly pods: PodTable | undefined;
  /** For each group of pods, all groups of its workload. */
  private readonly siblings: ReadonlyMap<number, readonly number[]>;

  constructor(context: Context, pods: PodTable | undefined, workloads: readonly (readonly number[])[]) {
    super();
    this.siblings = new Map(workloads.flatMap((groups) => groups.map((group) => [group, groups])));
    this.context = context;
    this.pods = pods;
  }

  /** Returns the ready pods of the workload that `group` belongs to. */
  readyWith(group: number): number {
    const { readyIn } = this.pods as PodTable;
    return (this.siblings.get(group) ?? [group]).reduce((sum, each) => sum + readyIn[each], 0);
  }

  clear(): void {
    for (const records of [
      this.longest,
      this.downSince,
      this.fewest,
      this.displaced,
      this.drained,
      this.obstacles,
    ])
      records.clear();
  }

  override partChanged(part: number, up: boolean): void {
    const { now } = this.context.engine.queue;
    const since = up ? this.downSince.get(part) : now;
    if (since === undefined) return;
    this.longest.set(part, Math.max(now - since, this.longest.get(part) ?? 0));
    if (up) this.downSince.delete(part);
    else this.downSince.set(part, now);
  }

  override podReadinessChanged(pod: number): void {
    const pods = this.pods as PodTable;
    const group = pods.groupOf(pod);
    this.fewest.set(group, Math.min(this.readyWith(group), this.fewest.get(group) ?? Infinity));
  }

  override podDeleted(pod: number): void {
    this.displaced.add(replicaOf(pod));
  }

  override instanceMoved(instance: number): void {
    this.displaced.add(instance);
  }

  override drainEnded(node: number): void {
    this.drained.add(node);
  }

  override hostTakenOut(host: number): void {
    this.drained.add(host);
  }

  override drainBlocked(host: number, obstacle: Obstacle): void {
    this.obstacles.set(host, obstacle);
  }
}
