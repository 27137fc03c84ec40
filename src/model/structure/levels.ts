/**
 * Classifies every component by its level, such as host, rack or service, so that results can be grouped by
 * level.
 */
import type { Model } from "../model.ts";

export interface ComponentLevels {
  readonly names: readonly string[];
  /**
   * For each component index, the position in `names` of that component's category, such as "host", "rack" or
   * "service".
   */
  readonly of: Int32Array;
}

/**
 * Returns a category label (its level) for every component. For a failure domain, this is its type, such as
 * "rack" or "feed". For any other component it is host, instance, quorum, service, common cause or cluster.
 */
export function componentLevelsOf(model: Model): ComponentLevels {
  const kinds: readonly string[] = [
    ...model.hosts.map(() => "host"),
    ...model.instances.map(() => "instance"),
    ...model.domains.map(({ level }) => level),
    ...model.quorums.map(() => "quorum"),
    ...model.services.map(() => "service"),
    ...model.commonCauses.map(() => "common cause"),
    ...model.clusters.map(() => "cluster"),
  ];
  const names = [...new Set(kinds)];
  const codes = new Map(names.map((name, code) => [name, code]));
  return { names, of: Int32Array.from(kinds, (kind) => codes.get(kind) ?? 0) };
}
