/** Defines the handlers that run when a failure occurs, is noticed or is repaired. */

import { isNever } from "../../kernel/distributions.ts";
import { NONE } from "../../kernel/none.ts";
import type { FailureEffect, SlowedHostCapacity } from "../../model/effects.ts";
import { isDefragmentation } from "../../model/failures.ts";
import type { Mechanisms } from "../mechanisms/all.ts";
import type { MechanismContext } from "../mechanisms/context.ts";
import type { EventHandlers } from "../mechanisms/dispatcher.ts";

export function failureEventHandlers(
  { model, parts, path }: MechanismContext,
  mechanisms: Mechanisms,
): EventHandlers {
  const { failures, dependencies, destruction, hosts, instances, restart, hiddenFaults } = mechanisms;
  const { quorums, services, nesting, stuns } = mechanisms;

  /**
   * Applies a failure of the host itself, or of the VM that backs a nested host. `effect` is what the failure
   * does to the host, such as "down".
   */
  function hostFailed(host: number, effect: FailureEffect, slow?: SlowedHostCapacity): void {
    if (effect === "down") hosts.fault(host);
    else dependencies.hostAffected(host, effect, slow);
  }

  /**
   * Undoes `hostFailed` after a repair. The repair time includes the reboot, so the host does not boot
   * separately as it does when power returns.
   */
  function hostRepaired(host: number, effect: FailureEffect, slow?: SlowedHostCapacity): void {
    if (effect === "down") hosts.repaired(host, false);
    else dependencies.hostReleased(host, effect, slow);
  }

  /**
   * For each failure process, the host that it takes down, or `NONE`. This table lets the common case of a
   * host crash skip reading `model.processes`.
   */
  const crashedHost = Int32Array.from(model.processes, ({ owner, subject, effect = "down" }) =>
    owner === "host" && effect === "down" ? subject : NONE,
  );

  const namedByScript = new Set(model.script.flatMap(({ mode, processes }) => (mode ? processes : [])));

  /**
   * Returns whether `process` counts as a random failure. It does if it can occur spontaneously, or if the
   * script names its failure mode to imitate a spontaneous failure.
   */
  function isRandom(process: number): boolean {
    const { lifetime, atStart } = model.processes[process];
    return !isNever(lifetime) || (namedByScript.has(process) && atStart === undefined);
  }

  return {
    warmUpEnded() {
      failures.warmUpEnded();
      if (path.branch !== NONE) return;
      failures.redrawMemorylessClocks();
      mechanisms.commonCauses.redrawMemorylessClocks();
      mechanisms.traces.redrawBlocks();
    },

    faultHidden: (process) => hiddenFaults.faultHidden(process),
    domainSupplied: (domain) => failures.powerReturned(parts.firstDomain + domain),
    outerInstanceFailed: (host, effect) => hostFailed(host, effect),
    outerInstanceRecovered: (host, effect) => hostRepaired(host, effect),
    domainDestroyed: (process) => destruction.begin(process),
    reserveExhausted: () => destruction.reserveExhausted(),

    processFailed(process) {
      if (crashedHost[process] !== NONE) return hosts.fault(crashedHost[process]);
      const { owner, subject, effect = "down", slow, isInherited } = model.processes[process];
      if (isDefragmentation({ slow })) return stuns.defragmentationBegan(process);
      if (owner === "host" && effect === "stall" && !isInherited) quorums.hostStorageChanged(subject, true);
      if (owner === "host") hostFailed(subject, effect, slow);
      else if (owner === "instance" && slow !== undefined) nesting.instanceDiskStalled(subject, slow.pause);
      else if (owner === "instance" && effect === "stall") stuns.processFailed(process);
      else if (owner === "instance") instances.faultChanged(subject, true);
      else if (owner === "service") services.faultChanged(subject, true, isRandom(process));
      else dependencies.processFailed(subject);
    },

    processRepaired(process) {
      if (crashedHost[process] !== NONE) return hostRepaired(crashedHost[process], "down");
      const { owner, subject, effect = "down", slow, isInherited } = model.processes[process];
      if (isDefragmentation({ slow })) return stuns.defragmentationEnded(process);
      if (owner === "instance" && slow !== undefined) return;
      if (owner === "host" && effect === "stall" && !isInherited) quorums.hostStorageChanged(subject, false);
      if (owner === "host") hostRepaired(subject, effect, slow);
      else if (owner === "instance" && effect === "stall") stuns.processRepaired(process);
      else if (owner === "instance") instances.faultChanged(subject, false);
      else if (owner === "service") services.faultChanged(subject, false, isRandom(process));
      else {
        destruction.processRepaired(process);
        dependencies.processRepaired(subject);
      }
    },

    faultNoticed(process) {
      const { subject, resetBy } = model.processes[process];
      if (resetBy !== undefined) restart.guestCrashed(subject, resetBy);
    },
  };
}
