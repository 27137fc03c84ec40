/** Separates the faults and bad releases of a service itself from everything that its platform causes. */
import { fixed, isNever } from "../../kernel/distributions.ts";
import type { Model } from "../model.ts";
import { FailureSourceNumbers } from "../source-numbers.ts";

const NEVER = fixed(Number.POSITIVE_INFINITY);

/**
 * Returns the indices of the services that something else depends on: another service, a cluster, a pod, a
 * failover or a team's alerting.
 */
export function neededServices({ services, data = [], clusters, groups, crews }: Model): Set<number> {
  const parts = [
    ...services.flatMap(({ terms }) => terms.flatMap((term) => term.parts)),
    ...data.flatMap(({ failover }) => failover.needs),
    ...groups.flatMap(({ workload }) => workload?.startNeeds ?? []),
  ];
  return new Set([
    ...parts.flatMap(({ kind, index }) => (kind === "service" ? index : [])),
    ...services.flatMap(({ cycleLead }, service) => (cycleLead === undefined ? [] : service)),
    ...clusters.map(({ management }) => management),
    ...crews.flatMap(({ alarms }) => alarms?.service ?? []),
  ]);
}

/** Returns the names of the services whose own faults affect no other component. */
export function servicesWithIsolatedFaults(model: Model): string[] {
  const { processes, badChanges, commonCauses, services } = model;
  const needed = neededServices(model);
  const released = new Set(badChanges.flatMap((change) => change.processes));
  const shared = new Set(commonCauses.flatMap((cause) => cause.processes));
  const own = [...processes.entries()].filter(([, { owner }]) => owner === "service");
  return services.flatMap(({ name }, service) => {
    const ofService = own.filter(([, { subject }]) => subject === service);
    const fails = ofService.some(([process, { lifetime }]) => !isNever(lifetime) || released.has(process));
    return fails && !needed.has(service) && !ofService.some(([process]) => shared.has(process)) ? name : [];
  });
}

/**
 * Returns a copy of `model` in which the services `names` neither fail by themselves nor get bad releases.
 */
export function withoutServiceSoftwareFaults(model: Model, names: readonly string[]): Model {
  if (names.length === 0) return model;
  const isOwn = ownProcessTest(model, names);
  return {
    ...model,
    processes: model.processes.map((process, i) =>
      isOwn(i) ? { ...process, lifetime: NEVER, age: undefined } : process,
    ),
    badChanges: model.badChanges.filter(({ processes }) => !processes.every(isOwn)),
  };
}

/**
 * Returns the numbers (see `FailureSourceNumbers`) of the named services' software faults and bad releases.
 */
export function softwareFaultSourceNumbers(model: Model, names: readonly string[]): Set<number> {
  const isOwn = ownProcessTest(model, names);
  const { firstBadChange } = new FailureSourceNumbers(model);
  const releases = model.badChanges.flatMap(({ processes }, i) =>
    processes.every(isOwn) ? firstBadChange + i : [],
  );
  return new Set([...[...model.processes.keys()].filter(isOwn), ...releases]);
}

function ownProcessTest(
  { processes, services }: Model,
  names: readonly string[],
): (process: number) => boolean {
  return (process) =>
    processes[process].owner === "service" && names.includes(services[processes[process].subject].name);
}
