/**
 * Detects the cold start of a service, which begins when the first of its machines returns after all were
 * off.
 */
import { machinesOffBeforeColdStart } from "../../../model/cold-starts.ts";
import {
  groupPositionsByKey,
  listIndexByPosition,
  type PackedLists,
  packLists,
} from "../../../model/lists.ts";
import { HOST_UP, INSTANCE_RUNNING } from "../../state/phases.ts";
import type { Mechanism, MechanismContext } from "../context.ts";
import type { Failures } from "./failures.ts";

export class ColdStartDetector implements Mechanism {
  readonly hasUnfinishedWork = false;
  private readonly context: MechanismContext;
  private readonly failures: Failures;
  /**
   * For each service that can fail to start, the component indices of the hosts and instances that it runs
   * on.
   */
  private readonly machines: PackedLists;
  /** For each host or instance, the indexes at which it appears in `machines.items`. */
  private readonly positions: PackedLists;
  private readonly serviceAt: Int32Array;
  private readonly isCold: Uint8Array;

  constructor(context: MechanismContext, failures: Failures) {
    this.context = context;
    this.failures = failures;
    const { model, parts, engine } = context;
    const machines = model.services.map((): number[] => []);
    for (const { owner, subject, atStart } of model.processes)
      if (owner === "service" && atStart)
        machines[subject] = machinesOffBeforeColdStart(model, subject).map((part) => parts.of(part));
    this.machines = packLists(machines);
    this.positions = groupPositionsByKey(parts.firstDomain, this.machines.items);
    this.serviceAt = listIndexByPosition(this.machines);
    this.isCold = engine.arrays.uint8(model.services.length);
  }

  machineLost(part: number): void {
    const { start, items } = this.positions;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const service = this.serviceAt[items[i]];
      if (this.areAllOff(service)) this.isCold[service] = 1;
    }
  }

  machineReturning(part: number): void {
    const { start, items } = this.positions;
    for (let i = start[part]; i < start[part + 1]; i++) {
      const service = this.serviceAt[items[i]];
      if (this.isCold[service] === 0) continue;
      this.isCold[service] = 0;
      this.failures.powerReturned(this.context.parts.firstService + service);
    }
  }

  private areAllOff(service: number): boolean {
    const { state, parts } = this.context;
    const { start, items } = this.machines;
    for (let i = start[service]; i < start[service + 1]; i++) {
      const instance = items[i] - parts.firstInstance;
      if (instance < 0 ? state.hostPhase[items[i]] === HOST_UP : state.phase[instance] === INSTANCE_RUNNING)
        return false;
    }
    return true;
  }
}
