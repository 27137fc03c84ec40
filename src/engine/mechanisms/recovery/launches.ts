/** Powers on an instance whose host has been chosen, and draws the delays and failures of that start. */

import { sample } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import { INSTANCE_LOST } from "../../state/phases.ts";
import type { MechanismContext } from "../context.ts";
import type { InstanceLifecycle } from "../instances.ts";
import type { AntiAffinityRaces } from "../placement/group-races.ts";
import type { ManualStartTracker } from "../responders/people.ts";
import type { RestartLimiter } from "./power-ons.ts";
import { StuckStartSampler } from "./start-failures.ts";
import type { StartRecords } from "./start-records.ts";
import type { StartRetries } from "./start-retries.ts";
import type { RestartQueues } from "./waiting-list.ts";

export interface InstanceLauncherDeps {
  readonly instances: InstanceLifecycle;
  readonly people: ManualStartTracker;
  readonly races: AntiAffinityRaces;
  readonly powerOns: RestartLimiter;
  readonly records: StartRecords;
  readonly retries: StartRetries;
  readonly waiting: RestartQueues;
}

export class InstanceLauncher {
  private readonly context: MechanismContext;
  private readonly deps: InstanceLauncherDeps;
  private readonly records: StartRecords;
  private readonly startFailures: StuckStartSampler;

  constructor(context: MechanismContext, deps: InstanceLauncherDeps) {
    this.context = context;
    this.deps = deps;
    this.records = deps.records;
    this.startFailures = new StuckStartSampler(context);
  }

  /**
   * Starts `instance` on `host` after the time that the platform needs to prepare a restart. An instance with
   * ephemeral disks loses them if it changes hosts. `wait` is an additional delay until `host` has free
   * capacity, in seconds.
   */
  startHandled(instance: number, host: number, wait = 0): void {
    const lostOn = this.records.lostOn[instance];
    const isRecreated =
      this.records.isNew[instance] === 0 &&
      this.context.state.groupOf(instance).storage === "ephemeral" &&
      lostOn !== host;
    const handling = this.deps.powerOns.begin(instance, host, lostOn);
    if (lostOn !== host) this.deps.races.moveBegan(instance, handling);
    this.startOn(instance, host, handling + wait + this.drawReleaseTime(instance, lostOn));
    if (isRecreated) this.context.events.instanceDiskLost(instance);
  }

  /**
   * Returns the seconds until the pod and the volumes of `instance` are released after Kubernetes deletes the
   * Node object of its failed host `lostOn`. Returns 0 if that host is connected or the platform does not
   * delete Nodes.
   */
  private drawReleaseTime(instance: number, lostOn: number): number {
    const { model, state, engine } = this.context;
    const { cluster, migratable, hangsWithHost } = state.groupOf(instance);
    const { podRemoval, forcedDetach = 0 } = model.clusters[cluster].recovery;
    if (podRemoval === undefined || forcedDetach === 0 || lostOn === NONE || state.isConnected(lostOn))
      return 0;
    // A VM that uses shared storage and cannot live-migrate is assumed to have a ReadWriteOnce volume,
    // because a scenario describes such a volume by those two properties.
    const detach = hangsWithHost && !migratable ? forcedDetach : 0;
    return sample(podRemoval, engine.streams, this.deps.retries.stream[instance]) + detach;
  }

  startOn(instance: number, host: number, handling: number): void {
    this.records.started(instance, this.drawStartFailure(instance));
    this.deps.people.release(instance);
    this.deps.retries.cancel(instance);
    // The next scan removes the instance from the restart queue.
    this.deps.waiting.unpark(instance);
    this.deps.instances.startOn(instance, host, handling, this.records.stuckBy[instance] !== NONE);
  }

  /**
   * Draws whether this start of `instance` gets stuck, and returns the index of the start-failure mode, or
   * `NONE` if the start succeeds. Only a start after a crash can get stuck, and not if responders have just
   * fixed the guest.
   */
  private drawStartFailure(instance: number): number {
    const { state } = this.context;
    if (state.phase[instance] !== INSTANCE_LOST || this.records.stuckBy[instance] !== NONE) return NONE;
    if (this.records.isNew[instance] === 1 || this.records.wasShutDown[instance] === 1) return NONE;
    return this.startFailures.draw(instance, this.records.hasTimedOut[instance] === 1);
  }

  /**
   * Makes the current start of `instance` get stuck. The failure mode is one that follows a disk timeout if
   * `ofTimeout` is true, and otherwise one that can follow any crash (see `stuckStartChance`).
   */
  forceStuck(instance: number, ofTimeout: boolean): void {
    if (!ofTimeout && this.records.stuckBy[instance] !== NONE) return;
    this.records.journal.changing(instance);
    this.records.stuckBy[instance] = this.startFailures.drawGivenStuck(instance, ofTimeout);
    this.deps.instances.makeStartStuck(instance);
  }
}
