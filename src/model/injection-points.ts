/**
 * Adds fault injection points to a model, so that any host, instance or failure domain can be failed on
 * request. An unused injection point does not change a replication.
 */
import { fixed } from "../kernel/distributions.ts";
import type { FailureProcess } from "./failures.ts";
import type { Model } from "./model.ts";

/** The name of the cause to which injected failures are attributed. */
export const INJECTED_CAUSE = "by hand";

const NEVER = fixed(Number.POSITIVE_INFINITY);

/**
 * Returns a copy of `model` in which any host, instance or failure domain can be failed by hand. Each gets an
 * extra failure mode that never occurs spontaneously. The new modes are appended to `processes`: first those
 * of hosts, then instances, then domains. Their failures are all attributed to a new cause, "by hand".
 */
export function withInjectionPoints(model: Model): Model {
  const shared = { cause: model.causes.length, lifetime: NEVER, repair: NEVER, crew: -1, diskLoss: 0 };
  const pointsFor = (owner: FailureProcess["owner"], components: readonly unknown[]) =>
    components.map(
      (_, subject): FailureProcess => ({
        name: `|${owner}|${subject}`,
        owner,
        subject,
        ...shared,
        ...(owner === "instance" && scopeOfInjection(model, subject)),
      }),
    );
  return {
    ...model,
    causes: [...model.causes, INJECTED_CAUSE],
    processes: [
      ...model.processes,
      ...pointsFor("host", model.hosts),
      ...pointsFor("instance", model.instances),
      ...pointsFor("domain", model.domains),
    ],
  };
}

/** Returns the scope of an injected failure of `instance`. It takes a VM's machine, but not a pod's node. */
export function scopeOfInjection(
  { groups, instances }: Pick<Model, "groups" | "instances">,
  instance: number,
): Pick<FailureProcess, "scope"> {
  return { scope: groups[instances[instance].group].workload === undefined ? "machine" : "process" };
}
