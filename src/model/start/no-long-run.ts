/** Finds the failures that have no long run. They do not occur before time 0. */
import { type Distribution, isExponential, isNever, mean } from "../../kernel/distributions.ts";
import type { FailureProcess } from "../failures.ts";
import type { Model } from "../model.ts";

/**
 * Returns the indexes of the failure processes that may never be repaired, that may never fail again, or
 * whose rate depends on the calendar age.
 */
export function processesWithoutLongRun(model: Model): Set<number> {
  const { processes, commonCauses, operatorErrors, badChanges } = model;
  const isTransient = ({ lifetime, age }: FailureProcess): boolean =>
    age !== undefined || (mean(lifetime) === Infinity && mayFail(lifetime));
  const mayStayFailed = (process: number): boolean => {
    const { repair, resetBy, endsWithPod, noticed, tested } = processes[process];
    if (resetBy !== undefined || endsWithPod) return false;
    return mean(repair) === Infinity || (tested === undefined && mean(noticed ?? repair) === Infinity);
  };
  const all = [...processes.keys()];
  return new Set([
    ...all.filter((process) => isTransient(processes[process])),
    ...all.filter((i) => (mayFail(processes[i].lifetime) || processes[i].atStart) && mayStayFailed(i)),
    ...commonCauses.flatMap(({ jointFailure, processes: victims }) =>
      victims.filter((i) => (jointFailure ? mean(jointFailure.repair) === Infinity : mayStayFailed(i))),
    ),
    ...operatorErrors.flatMap(({ processes: victims }) => victims.filter(mayStayFailed)),
    ...badChanges.flatMap(({ rollback, processes: victims }) => (mean(rollback) === Infinity ? victims : [])),
  ]);
}

function mayFail(lifetime: Distribution): boolean {
  return !isNever(lifetime) && !(isExponential(lifetime) && mean(lifetime) === Infinity);
}
