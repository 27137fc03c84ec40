/** Checks that no instance serves or finishes starting without its disk. Only tests run these checks. */
import { arraysOf } from "../../../model/structure/disk-arrays.ts";
import type { MechanismContext } from "../context.ts";
import type { DomainFailurePropagator } from "../failures/dependencies.ts";

export function checkDiskInvariants(context: MechanismContext, domains: DomainFailurePropagator): void {
  for (const instance of context.model.instances.keys())
    if (context.state.available[instance] === 1) checkHasDisk(context, domains, instance);
}

/** Throws an Error if the disk of `instance` is unreachable. A destroyed array is down until its repair. */
export function checkHasDisk(
  { model, state, engine }: MechanismContext,
  domains: DomainFailurePropagator,
  instance: number,
): void {
  const store = model.stores[state.storeOf(instance)];
  // A mirror counts its votes after the other events of the same instant.
  const isCurrent =
    store?.kind === "external" || (store?.kind === "mirrored" && engine.queue.peekTime() > engine.queue.now);
  const lacksArray = isCurrent && !arraysOf(store).some((array) => domains.isUp(array));
  if (lacksArray || state.lacksDiskOn(instance, state.hostOf[instance]))
    throw new Error(`invariant broken: ${model.instances[instance].name} runs without its disk`);
}
