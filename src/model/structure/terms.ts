/** The k-of-n structure of a model: what each component needs, and which single failures take it down. */
import { entryIn } from "../../kernel/entry-in.ts";
import type { Model } from "../model.ts";
import type { ComponentRef, ServiceRequirement } from "../services.ts";

type Structure = Pick<Model, "services" | "quorums">;

export function majoritySize(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/**
 * Returns the k-of-n requirements of a service, or the majority requirement of a quorum. Other components
 * have none.
 */
export function serviceOrQuorumRequirements(
  { services, quorums }: Structure,
  { kind, index }: ComponentRef,
): readonly ServiceRequirement[] {
  if (kind !== "quorum") return kind === "service" ? services[index].terms : [];
  return [{ need: majoritySize(quorums[index].members.length), parts: quorums[index].members }];
}

/** Returns the components that a service or quorum needs directly. */
export function directlyNeededComponents(model: Structure, part: ComponentRef): ComponentRef[] {
  return serviceOrQuorumRequirements(model, part).flatMap(({ parts }) => parts);
}

/**
 * Returns `root` and every component that it needs, directly or indirectly, through the requirements of
 * services and quorums. Each appears once, in breadth-first order.
 */
export function transitiveDependencies(model: Structure, root: ComponentRef): ComponentRef[] {
  const found = new Map([[`${root.kind} ${root.index}`, root]]);
  for (const outer of found.values())
    for (const part of directlyNeededComponents(model, outer)) found.set(`${part.kind} ${part.index}`, part);
  return [...found.values()];
}

/**
 * Returns a function that tests whether a component is up. It evaluates services and quorums by their k-of-n
 * requirements, and calls `isLeafUp` for hosts, instances and domains.
 */
export function componentUpPredicate(
  model: Structure,
  isLeafUp: (part: ComponentRef) => boolean,
): (part: ComponentRef) => boolean {
  const known = new Map<string, boolean>();
  const isUp = (part: ComponentRef): boolean => {
    if (part.kind !== "service" && part.kind !== "quorum") return isLeafUp(part);
    const key = `${part.kind} ${part.index}`;
    return entryIn(known, key, () =>
      serviceOrQuorumRequirements(model, part).every(({ need, parts }) => parts.filter(isUp).length >= need),
    );
  };
  return isUp;
}

/**
 * Returns the single points of failure of `terms`: the components whose loss alone leaves a k-of-n
 * requirement unmet. `pointsOf` returns the distinct single points of failure of one member of a requirement.
 */
export function singlePointsOfFailureOf(
  terms: readonly ServiceRequirement[],
  pointsOf: (part: ComponentRef) => readonly number[],
): number[] {
  const found = new Set<number>();
  for (const { need, parts } of terms) {
    const losses = new Map<number, number>();
    for (const part of parts)
      for (const point of pointsOf(part)) {
        const lost = (losses.get(point) ?? 0) + 1;
        losses.set(point, lost);
        if (parts.length - lost < need) found.add(point);
      }
  }
  return [...found];
}
