/** Records how each instance was lost, and what its next start must allow for. */

import type { UndoJournal } from "../../../kernel/journal.ts";
import { NONE } from "../../../kernel/none.ts";
import { INSTANCE_RUNNING } from "../../state/phases.ts";
import type { MechanismContext } from "../context.ts";

export class StartRecords {
  /** For each instance, the host that it was running on when it was last lost, or `NONE`. */
  readonly lostOn: Int32Array;
  /** For each instance, the incident in which it was last lost. */
  readonly incident: Int32Array;
  /**
   * For each instance, 1 if it has never been powered on, because the initial placement found no capacity.
   */
  readonly isNew: Uint8Array;
  /** For each instance, 1 from its deletion by Cluster API until its successor starts. */
  readonly isDeleted: Uint8Array;
  /** For each instance, 1 while its guest needs a reset on its current host. */
  readonly hung: Uint8Array;
  /** For each instance, 1 from a disk timeout until its next start. */
  readonly hasTimedOut: Uint8Array;
  /**
   * For each instance, why its last start got stuck, as an index into the configured ways in which a start
   * can fail. It is `NONE` if the start did not get stuck.
   */
  readonly stuckBy: Int32Array;
  /** For each instance, 1 if it was shut down gracefully, in which case its next start cannot get stuck. */
  readonly wasShutDown: Uint8Array;
  /** For each instance, 1 while the platform itself is trying to start it. */
  readonly isRequested: Uint8Array;
  /**
   * For each instance, 1 if it has had to wait for a host or storage. Responders must then check the returned
   * host or storage before they start the instance.
   */
  readonly needsCheck: Uint8Array;
  /**
   * For each instance, 1 after its evacuation has failed because Nova sent another member of its
   * anti-affinity group to the same host (group-races.ts). Responders then choose its host.
   */
  readonly hasLostRace: Uint8Array;
  /** The undo log of all these arrays. */
  readonly journal: UndoJournal;
  private readonly context: MechanismContext;

  constructor(context: MechanismContext) {
    this.context = context;
    this.journal = context.engine.arrays.journal(context.model.instances.length);
    this.lostOn = this.journal.int32().fill(NONE);
    this.incident = this.journal.int32();
    this.isNew = this.journal.uint8();
    this.isDeleted = this.journal.uint8();
    this.hung = this.journal.uint8();
    this.hasTimedOut = this.journal.uint8();
    this.stuckBy = this.journal.int32().fill(NONE);
    this.wasShutDown = this.journal.uint8();
    this.isRequested = this.journal.uint8();
    this.needsCheck = this.journal.uint8();
    this.hasLostRace = this.journal.uint8();
  }

  /** Records that the running instances on `host` are being shut down gracefully. */
  hostShuttingDown(host: number): void {
    const { state } = this.context;
    for (let instance = state.firstOn[host]; instance >= 0; instance = state.nextOn[instance])
      if (state.phase[instance] === INSTANCE_RUNNING && this.hung[instance] === 0) {
        this.journal.changing(instance);
        this.wasShutDown[instance] = 1;
      }
  }

  /**
   * Records that the host of the lost `instance` has returned, so responders must check the host before a
   * manual start.
   */
  hostReturnedFor(instance: number): void {
    this.journal.changing(instance);
    this.needsCheck[instance] = 1;
  }

  /** Returns whether the guest of `instance` is hung and waiting for a reset. */
  isHung(instance: number): boolean {
    return this.hung[instance] === 1;
  }

  /** Records whether the disks of `instance` may have been damaged by a timeout. */
  setTimedOut(instance: number, hasTimedOut: boolean): void {
    this.journal.changing(instance);
    this.hasTimedOut[instance] = Number(hasTimedOut);
  }

  /** Clears the records of `instance`, which is starting. `stuckBy` is why that start will get stuck. */
  started(instance: number, stuckBy: number): void {
    this.journal.changing(instance);
    this.stuckBy[instance] = stuckBy;
    this.isNew[instance] = 0;
    this.isDeleted[instance] = 0;
    this.hasTimedOut[instance] = 0;
    this.isRequested[instance] = 0;
    this.needsCheck[instance] = 0;
    this.hasLostRace[instance] = 0;
    this.hung[instance] = 0;
    this.wasShutDown[instance] = 0;
  }
}
