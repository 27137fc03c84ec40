/**
 * Handles services that work according to the exports but would start down in the model, by dropping their
 * calls to services that are down.
 */
import type { ComponentRef } from "../../model/services.ts";
import { componentUpPredicate } from "../../model/structure/terms.ts";
import type { LiveSiteDraft } from "./draft.ts";

/**
 * Returns a predicate that tests whether a component is up at export time, according to the live state added
 * to the draft so far.
 */
export function upAtExportPredicate(draft: LiveSiteDraft): (part: ComponentRef) => boolean {
  const { model, hosts, instances, brokenStaticPods } = draft;
  const brokenNodeVms = new Set(
    hosts.flatMap(({ broken }, host) => (broken ? model.hosts[host].nestedIn : [])),
  );
  const isHostUp = (host: number): boolean => {
    const vm = model.hosts[host].nestedIn;
    return !hosts[host].broken && (vm === undefined || isInstanceUp(vm));
  };
  const isInstanceUp = (instance: number): boolean => {
    const { beginsOn } = model.instances[instance];
    if (brokenNodeVms.has(instance) || instances[instance]?.state !== undefined) return false;
    return beginsOn === undefined || beginsOn.some(isHostUp);
  };
  return componentUpPredicate(model, ({ kind, index }) => {
    if (kind === "domain") return !brokenStaticPods.some(({ domain }) => domain === index);
    return kind === "host" ? isHostUp(index) : isInstanceUp(index);
  });
}

/**
 * For each service that has a ready pod, removes its calls to services that are down. Otherwise the caller
 * would be down from the start, and the loss of its own pods would go unnoticed.
 */
export function dropCallsToDownServices(draft: LiveSiteDraft): void {
  const { services } = draft.model;
  const isUp = upAtExportPredicate(draft);
  const isReadyPod = ({ kind, index }: ComponentRef): boolean =>
    kind === "instance" && draft.instances[index]?.workload !== undefined && !draft.instances[index].state;
  const visited = new Set<number>();
  const visit = (index: number): void => {
    if (visited.has(index)) return;
    visited.add(index);
    const parts = services[index].terms.flatMap((term) => term.parts);
    // The callees are corrected first, because `isUp` caches its answers and would keep an outdated one.
    for (const part of parts) if (part.kind === "service") visit(part.index);
    if (!parts.some(isReadyPod)) return;
    const terms = services[index].terms.filter(
      (term) =>
        term.parts.some(({ kind }) => kind !== "service") || term.parts.filter(isUp).length >= term.need,
    );
    services[index] = { ...services[index], terms };
  };
  for (const index of services.keys()) visit(index);
}
