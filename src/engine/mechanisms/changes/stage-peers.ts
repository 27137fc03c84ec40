/** Finds the components whose state decides whether a rollout may update its next target. */
import type { RolloutStage } from "../../../model/changes.ts";
import type { Model } from "../../../model/model.ts";
import type { ComponentNumbering } from "../../../model/parts.ts";
import { requirementsServedByComponent } from "../../../model/structure/needs.ts";

/**
 * Returns, by change and stage, the components that count toward the `atOnce` limit when they are down. These
 * are the stage's targets, all instances in a target's group, and components of the same kind that can
 * replace a target in a k-of-n requirement. Because the whole group counts, a canary instance that is still
 * down from an earlier stage delays the rollout.
 */
export function atOnceLimitPeersByStage(model: Model, parts: ComponentNumbering): ReadonlySet<number>[][] {
  const needs = requirementsServedByComponent(model, parts);
  const ranges = {
    instance: [parts.firstInstance, parts.firstDomain],
    domain: [parts.firstDomain, parts.firstQuorum],
    service: [parts.firstService, parts.firstService + model.services.length],
  };
  const peersOf = ({ kind, subjects }: RolloutStage): Set<number> => {
    if (kind === "host") return new Set();
    const [first, end] = ranges[kind];
    const peers = new Set(subjects.map((subject) => first + subject));
    const lists = new Set(
      [...peers]
        .flatMap((part) => needs[part])
        .flatMap(({ need, parts: all }) => (need < all.length ? [all] : [])),
    );
    for (const list of lists) for (const part of list) if (part >= first && part < end) peers.add(part);
    if (kind !== "instance") return peers;
    const { group } = model.instances[subjects[0]];
    model.instances.forEach((instance, index) => {
      if (instance.group === group) peers.add(first + index);
    });
    return peers;
  };
  return model.changes.map(({ stages }) => stages.map(peersOf));
}
