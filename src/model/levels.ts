/**
 * Classifies every component by its level, such as host, rack or service, so that results can be grouped by
 * level.
 */
import type { Model } from "./model.ts";

export interface Levels {
  readonly names: readonly string[];
  /**
   * For each component, numbered as in the class `Parts`, the index of its level (such as host or rack) in
   * `names`.
   */
  readonly of: Int32Array;
}

/**
 * Returns the level of every component. A failure domain has its own level, such as "rack" or "feed". The
 * level of any other component is its kind: host, instance, quorum, service, common cause or cluster.
 */
export function levelsOf(model: Model): Levels {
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
