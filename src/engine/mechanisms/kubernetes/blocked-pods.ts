/** Takes running pods out of service while a dependency that they need in order to serve traffic is down. */

import { NONE } from "../../../kernel/none.ts";
import { INSTANCE_RUNNING } from "../../state/phases.ts";
import type { MechanismContext } from "../context.ts";
import type { Failures } from "../failures/failures.ts";
import type { PodTable } from "./pod-table.ts";
import { LonghornShareManagers, type ShareManagerDeps } from "./share-managers.ts";

/** Takes running pods out of service while a node agent or shared volume that they need is down. */
export class PodServingGate {
  readonly shares: LonghornShareManagers;
  private readonly context: MechanismContext;
  private readonly pods: PodTable;
  private readonly failures: Failures;
  /**
   * For each instance, the failure process (from `Workload.blockages`) that is injected to take the instance
   * out of service while one of its dependencies is down, or -1.
   */
  private readonly blockage: Int32Array;
  /**
   * Maps each node agent that some pod needs in order to serve traffic to the node that the agent runs on.
   */
  private readonly nodeOfAgent = new Map<number, number>();
  /**
   * The ID of the first timer in a block with one timer per instance. Each timer checks its replica's
   * dependencies after the other events of the current instant.
   */
  private readonly timer: number;

  constructor(context: MechanismContext, deps: ShareManagerDeps, failures: Failures) {
    this.context = context;
    this.pods = deps.pods;
    this.shares = new LonghornShareManagers(context, deps, (replica) => this.check(replica));
    this.failures = failures;
    const { model, engine } = context;
    this.blockage = new Int32Array(model.instances.length).fill(NONE);
    for (const { workload } of model.groups) {
      for (const process of workload?.blockages ?? [])
        this.blockage[model.processes[process].subject] = process;
      for (const { index, node = NONE, isForServing } of workload?.startNeeds ?? [])
        if (isForServing) this.nodeOfAgent.set(index, node);
    }
    const isUsed = this.blockage.some((process) => process !== NONE);
    this.timer = engine.timers.block(isUsed ? model.instances.length : 0, (replica) => this.update(replica));
  }

  /**
   * Call this when `instance` goes down or comes up. If it is a node agent that pods need, schedules a check
   * of the pods on its node.
   */
  availabilityChanged(instance: number): void {
    const node = this.nodeOfAgent.get(instance);
    if (node !== undefined) for (const replica of this.context.state.instancesOn(node)) this.check(replica);
  }

  /**
   * Schedules a check of whether `replica` has what it needs in order to serve. Call this after its pod has
   * started, stopped or been replaced.
   */
  check(replica: number): void {
    const { queue } = this.context.engine;
    if (this.blockage[replica] !== NONE && !queue.isPending(this.timer + replica))
      queue.schedule(this.timer + replica, queue.now);
  }

  private update(replica: number): void {
    const { model, state } = this.context;
    if (
      state.phase[replica] === INSTANCE_RUNNING &&
      (this.shares.isAway(model.instances[replica].group) || this.lacksAgent(replica))
    )
      this.failures.injectUntil(this.blockage[replica], Infinity);
    else this.failures.repairNow(this.blockage[replica]);
  }

  private lacksAgent(replica: number): boolean {
    const { hostOf, available } = this.context.state;
    const { startNeeds = [] } = this.pods.workloadOf(replica);
    return startNeeds.some(
      ({ index, node, isForServing }) => isForServing && node === hostOf[replica] && available[index] === 0,
    );
  }
}
