/** Explains why a pod or VM has no place, in phrases such as "2 nodes lack memory, 1 is cordoned". */
import { POD_PENDING } from "../../engine/mechanisms/kubernetes/pod-table.ts";
import { NONE } from "../../kernel/none.ts";
import { grouped } from "../../text/format/grouped.ts";
import { refusalText } from "../../text/format/refusal.ts";
import type { ProbeScene } from "./scene.ts";
import { POD_SLOT } from "./site.ts";

type Predicate = (isPlural: boolean) => string;

function counted(noun: string, predicates: readonly Predicate[]): string {
  return grouped(predicates, (predicate) => predicate(true))
    .map(([, same]) => same)
    .sort((a, b) => b.length - a.length)
    .map(
      ({ length, 0: predicate }, i) =>
        `${length} ${i > 0 ? "" : `${noun}${length > 1 ? "s" : ""} `}${predicate(length > 1)}`,
    )
    .join(", ");
}

const is =
  (state: string): Predicate =>
  (isPlural) =>
    `${isPlural ? "are" : "is"} ${state}`;

/** Returns why `replica` does not run again, as a predicate. */
export function podReason({ site, simulation }: ProbeScene, replica: number): string {
  const { model, state } = simulation.context;
  const { pods, ranking } = simulation.mechanisms.kubernetes!;
  const pod = pods.current[replica];
  const cluster = state.clusterOf(replica);
  if (site.instances[replica]?.workload?.kind === "Pod") return "has no controller, so nothing replaces it";
  if (!state.isManaged(cluster)) return "is not replaced, because the Kubernetes API is down";
  if (pod === NONE) return "is not recreated until the earlier pods of its StatefulSet are ready";
  const needs = (pods.workloadOf(replica).startNeeds ?? []).flatMap(
    ({ kind, index }) => (kind === "service" && site.services.get(index)) || [],
  );
  if (pods.status[pod] !== POD_PENDING)
    return state.isServing(pods.node[pod])
      ? `cannot start, because ${[...needs, "a volume"].join(" or ")} is unavailable`
      : `is not replaced until ${site.hosts[pods.node[pod]].name} returns or is marked out of service`;
  const refusals = ranking.refusals(pod).flatMap((refusal, position): Predicate[] => {
    const { closed } = site.hosts[model.clusters[cluster].hosts[position]];
    if (refusal === "cordoned" && closed) return [is(closed)];
    const resource =
      refusal === "resource" ? pods.lackingResource(pod, model.clusters[cluster].hosts[position]) : undefined;
    return refusal
      ? [
          (isPlural) =>
            resource === POD_SLOT
              ? refusalText("pod limit", isPlural)
              : refusalText(refusal, isPlural, resource),
        ]
      : [];
  });
  return `stays Pending: ${counted("node", refusals)}`;
}

/** Returns why no other host takes `vm`, as a predicate, or undefined if one would. */
export function vmReason({ site, simulation }: ProbeScene, vm: number): string | undefined {
  const { model, state } = simulation.context;
  const rules = site.instances[vm]?.rules;
  const { placement } = simulation.mechanisms;
  const others = model.clusters[state.clusterOf(vm)].hosts.filter(
    (host) => host !== model.instances[vm].beginsOn?.[0] && !site.hosts[host].isAssumed,
  );
  const refusals = others.flatMap((host): Predicate[] => {
    if (!state.isOpen(host)) return [is(site.hosts[host].closed ?? "out of service")];
    if (!placement.obeysRules(vm, host, "must"))
      return [is(`excluded by ${rules ? `the rule ${rules.join(" or ")}` : "its zone or a placement rule"}`)];
    return placement.fits(vm, host) ? [] : [is("too full")];
  });
  return refusals.length < others.length
    ? undefined
    : `has nowhere to run: ${counted("other host", refusals) || "its cluster has no other host"}`;
}
