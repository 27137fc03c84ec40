/**
 * Adds fault injection points to a model, so that any host, instance or failure domain can be failed on
 * request. An unused injection point does not change a replication.
 */

import type { FailureProcess } from "../failures.ts";
import type { Model } from "../model.ts";
import { FaultInjectionBuilder } from "./injection-builder.ts";

/** The name of the cause to which injected failures are attributed. */
export const INJECTED_CAUSE = "by hand";

/**
 * Returns a copy of `model` in which any host, instance or failure domain can be failed by hand. Each gets an
 * extra failure mode that never occurs spontaneously. The new modes are appended to `processes`: first those
 * of hosts, then instances, then domains. Their failures are all attributed to a new cause, "by hand".
 */
export function withInjectableFailures(model: Model): Model {
  const builder = new FaultInjectionBuilder(model, INJECTED_CAUSE);
  for (const index of model.hosts.keys()) builder.addProcess({ kind: "host", index });
  for (const index of model.instances.keys())
    builder.addProcess({ kind: "instance", index }, scopeOfInjection(model, index));
  for (const index of model.domains.keys()) builder.addProcess({ kind: "domain", index });
  return builder.build();
}

/**
 * Returns the scope of an injected failure of `instance`: the whole guest for a VM, but only the process for
 * a pod, whose node keeps running.
 */
export function scopeOfInjection(
  { groups, instances }: Pick<Model, "groups" | "instances">,
  instance: number,
): Pick<FailureProcess, "scope"> {
  return { scope: groups[instances[instance].group].workload === undefined ? "machine" : "process" };
}
