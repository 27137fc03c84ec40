/** Cold starts, in which a domain or a whole service starts after a loss of power. */
import { mean } from "../kernel/distributions.ts";
import type { FailureProcess } from "./failures.ts";
import type { Model } from "./model.ts";
import type { ComponentRef } from "./services.ts";
import { transitiveDependencies } from "./structure/terms.ts";

/**
 * Returns whether importance sampling can force `process` during a cold start. The failure must occur at the
 * start, with no delay and a chance below 1. It must belong to a service, or to a domain whose start takes
 * time.
 */
export function isForceableColdStartFailure(
  { domains }: Model,
  { owner, subject, atStart }: FailureProcess,
): boolean {
  if (atStart === undefined || atStart.after !== undefined || atStart.chance === 1) return false;
  const start = owner === "domain" ? domains[subject].start : undefined;
  return owner === "service" || (start !== undefined && mean(start) > 0);
}

/**
 * Returns the machines (hosts and instances) that must all be off before `service` needs a cold start. These
 * are normally the machines that the service needs. If the service needs only one machine, the result is
 * every host of that machine's cluster. If that cluster has a single host, the result is empty, because the
 * machine's own failure modes cover its start.
 */
export function machinesOffBeforeColdStart(model: Model, service: number): ComponentRef[] {
  const { clusters, hosts, groups, instances } = model;
  const reached = transitiveDependencies(model, { kind: "service", index: service });
  const machines = reached.filter(({ kind }) => kind === "host" || kind === "instance");
  if (machines.length !== 1) return machines;
  const [{ kind, index }] = machines;
  const around = clusters[(kind === "host" ? hosts[index] : groups[instances[index].group]).cluster].hosts;
  return around.length > 1 ? around.map((host) => ({ kind: "host", index: host })) : [];
}
