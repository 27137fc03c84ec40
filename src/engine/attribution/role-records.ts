/** Records why a service has no primary, so that its downtime can be attributed. */
import { NONE } from "../../kernel/none.ts";
import type { PrimaryWaitReason } from "../../model/service-data.ts";
import { PRIMARY_WAIT_REASONS } from "../../model/service-data.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import {
  ELECTION_PHASE,
  MANAGEMENT_PHASE,
  OPERATOR_PHASE,
  RESTORE_PHASE,
  type RecoveryPhase,
} from "./phases.ts";

const PHASE_OF_WAIT: Readonly<Record<PrimaryWaitReason, RecoveryPhase>> = {
  failover: ELECTION_PHASE,
  switchover: ELECTION_PHASE,
  standby: ELECTION_PHASE,
  responders: OPERATOR_PHASE,
  dependency: MANAGEMENT_PHASE,
  restore: RESTORE_PHASE,
  restart: ELECTION_PHASE,
};

/**
 * Records, for each service without a primary, which incident took the primary down and what the failover is
 * waiting for.
 */
export class PrimaryLossRecords {
  /** For each service that has no primary, the incident in which the primary was lost. */
  readonly incident: Int32Array;
  /** For each service that has no primary, the component that was its last primary. */
  readonly primary: Int32Array;
  readonly phase: Uint8Array;
  /**
   * For each service, what it is waiting for before it has a primary again, as an index into
   * `PRIMARY_WAIT_REASONS`. The value is -1 while it has a primary.
   */
  private readonly wait: Int32Array;
  private readonly awaited: ReadonlyMap<number, Partial<Record<PrimaryWaitReason, readonly number[]>>>;

  constructor({ model, engine: { arrays }, parts }: MechanismContext) {
    const count = model.data === undefined ? 0 : model.services.length;
    this.incident = arrays.int32(count);
    this.primary = arrays.int32(count);
    this.phase = arrays.uint8(count);
    this.wait = arrays.int32(count).fill(NONE);
    this.awaited = new Map(
      model.data?.map(({ service, members, failover }) => [
        service,
        {
          standby: members.map((part) => parts.of(part)),
          dependency: failover.needs.map((part) => parts.of(part)),
        },
      ]),
    );
  }

  isWaiting(service: number): boolean {
    return service < this.wait.length && this.wait[service] !== NONE;
  }

  /**
   * Returns whether the failover of `service` is waiting for a standby, because no available member has the
   * data.
   */
  awaitsStandby(service: number): boolean {
    return PRIMARY_WAIT_REASONS[this.wait[service]] === "standby";
  }

  /**
   * Returns the components that the failover of `service` is waiting for. These are the service's members
   * while it waits for a standby, and `failover.needs` while it waits for a dependency. The list can include
   * components that are up.
   */
  awaitedBy(service: number): readonly number[] {
    return this.awaited.get(service)?.[PRIMARY_WAIT_REASONS[this.wait[service]]] ?? [];
  }

  waiting(service: number, wait: PrimaryWaitReason, primary: number, incident: number): void {
    // If responders perform the failover manually, the service stays in the `OPERATOR_PHASE` phase during the
    // failover.
    const isManual = wait === "failover" && this.isWaiting(service) && this.phase[service] === OPERATOR_PHASE;
    this.incident[service] = incident;
    this.primary[service] = primary;
    this.phase[service] = isManual ? OPERATOR_PHASE : PHASE_OF_WAIT[wait];
    this.wait[service] = PRIMARY_WAIT_REASONS.indexOf(wait);
  }

  held(service: number): void {
    this.wait[service] = NONE;
  }
}
