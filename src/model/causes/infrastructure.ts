/**
 * Separates infrastructure causes of downtime from the others: software failures, bad changes, operator
 * errors, and planned work on instances and services.
 */

import { fixed, isNever } from "../../kernel/distributions.ts";
import type { RolloutStage } from "../changes.ts";
import { isSoftwareDomain } from "../domains.ts";
import type { FailureProcess } from "../failures.ts";
import type { Model } from "../model.ts";
import { builtInCauseIndex } from "../parts.ts";

const NEVER = fixed(Number.POSITIVE_INFINITY);

/**
 * Returns whether a step of a rollout works on instances or services. Downtime from such work is reported
 * under the cause "rollout", and downtime from work on hosts or failure domains under "maintenance".
 */
export function isSoftwareStage({ kind }: RolloutStage): boolean {
  return kind === "instance" || kind === "service";
}

function isSoftware({ domains }: Model, { owner, subject }: FailureProcess): boolean {
  return owner === "domain" ? isSoftwareDomain(domains[subject]) : owner !== "host";
}

/**
 * Returns the causes of downtime that are not infrastructure (such as software failures and operator errors),
 * as indices into `causeNames`. Scripted events and replayed failure traces count as infrastructure.
 */
export function nonInfrastructureCauses(model: Model): number[] {
  const { processes, commonCauses, changes, badChanges, operatorErrors } = model;
  const sources = [
    ...processes.filter((process) => isSoftware(model, process) && !isNever(process.lifetime)),
    ...commonCauses.filter((commonCause) => isSoftware(model, processes[commonCause.processes[0]])),
    ...badChanges,
    ...operatorErrors,
  ];
  const hasRollouts = changes.some(({ stages }) => stages.some(isSoftwareStage));
  return [
    ...new Set(sources.map(({ cause }) => cause)),
    ...(hasRollouts ? [builtInCauseIndex(model, "rollout")] : []),
  ];
}

/**
 * Returns a copy of `model` in which only infrastructure can cause downtime. Infrastructure means hosts and
 * non-software failure domains, such as racks and switches. Their failures and maintenance remain. Software
 * failures, rollouts to instances and services, faulty patches and operator errors are removed.
 */
export function infrastructureOnlyModel(model: Model): Model {
  const { processes, commonCauses, changes } = model;
  return {
    ...model,
    // A service's failure to come up after a cold start is kept, because it counts as part of the
    // infrastructure outage that caused the cold start.
    processes: processes.map((process) =>
      isSoftware(model, process) && !(process.owner === "service" && process.atStart)
        ? { ...process, lifetime: NEVER, age: undefined, atStart: undefined }
        : process,
    ),
    commonCauses: commonCauses.filter(
      (commonCause) => !isSoftware(model, processes[commonCause.processes[0]]),
    ),
    changes: changes.map((change) => ({
      ...change,
      stages: change.stages.filter((stage) => !isSoftwareStage(stage)),
    })),
    badChanges: [],
    operatorErrors: [],
  };
}
