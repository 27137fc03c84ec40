/** Finds the placement rules on which the redundancy of a service rests. */
import type { Model } from "../model.ts";
import { serviceOrQuorumRequirements } from "./terms.ts";

/** Returns the indices of the rules that separate redundant members, or the VMs under them. */
export function rulesOfRedundantServices(model: Model): number[] {
  const { services, quorums, hosts, clusters, groups, instances, rules } = model;
  const members = new Set(
    [
      ...services.flatMap(({ terms }) => terms),
      ...quorums.flatMap((_, index) => serviceOrQuorumRequirements(model, { kind: "quorum", index })),
    ]
      .flatMap(({ need, parts }) => (need < parts.length ? parts : []))
      .flatMap(({ kind, index }) => {
        if (kind === "host") return hosts[index].nestedIn ?? [];
        return kind === "instance" ? index : [];
      }),
  );
  const used = new Set([...members].map((instance) => groups[instances[instance].group].cluster));
  for (const cluster of used)
    for (const vm of clusters[cluster].hosts.flatMap((host) => hosts[host].nestedIn ?? [])) members.add(vm);
  return [...rules.keys()].filter(
    (rule) => rules[rule].kind !== "pin" && rules[rule].instances.some((instance) => members.has(instance)),
  );
}
