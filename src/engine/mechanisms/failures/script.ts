/**
 * Runs the scenario's script, which fails components, crashes guests and starts host maintenance at fixed
 * times. Each entry is one incident. Each scripted failure is tracked and repaired separately, so a component
 * that several entries take down stays down until the last of them ends.
 */

import { INSTANCE_STARTING } from "../../state/phases.ts";
import type { MaintenanceRequests } from "../changes/maintenance-requests.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { Kubectl } from "../kubernetes/kubectl.ts";
import type { Failures } from "./failures.ts";
import type { DomainImpairments } from "./impairments.ts";

export class ScriptRunner implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly failures: Failures;
  private readonly impairments: DomainImpairments;
  private readonly maintenance: MaintenanceRequests;
  private readonly kubectl: Kubectl | undefined;
  private readonly timer: number;

  constructor(
    context: MechanismContext,
    failures: Failures,
    impairments: DomainImpairments,
    maintenance: MaintenanceRequests,
    kubectl: Kubectl | undefined,
  ) {
    this.kubectl = kubectl;
    this.context = context;
    this.failures = failures;
    this.impairments = impairments;
    this.maintenance = maintenance;
    const { model, engine } = context;
    this.timer = engine.timers.initiatingEvents(model.script.length, (event) => this.run(event));
  }

  start(): void {
    const { model, engine } = this.context;
    model.script.forEach(({ at }, event) => {
      engine.queue.schedule(this.timer + event, at);
    });
  }

  /** Runs the script entry with index `event` now. */
  run(event: number): void {
    const { model, parts, state, events } = this.context;
    const { cause, part, processes, instances, maintenance, work, action } = model.script[event];
    // Each host's maintenance opens its own incident, so a scripted maintenance event needs no incident for
    // itself.
    for (const host of maintenance) this.maintenance.request(host, work);
    if (maintenance.length > 0) return;
    events.incidentOpened(cause, part.kind === "cluster" ? parts.firstCluster + part.index : parts.of(part));
    if (action !== undefined) this.kubectl?.run(event);
    for (const process of processes) this.failures.inject(process);
    this.impairments.begin(event);
    for (const instance of instances) {
      if (state.phase[instance] >= INSTANCE_STARTING) events.guestLost(instance);
    }
  }
}
