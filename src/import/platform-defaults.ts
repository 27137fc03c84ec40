import { parseScenario, type Scenario } from "../scenario/index.ts";

const cache = new Map<string, Scenario["clusters"][string]>();

/**
 * Returns a cluster that has only the defaults of `platform`, which apply unless estate.yaml overrides them.
 * The cluster's single host group is named `any`.
 */
export function defaultsOf(platform: string): Scenario["clusters"][string] {
  const text = `clusters: {any: {platform: ${platform}, hosts: {any: 3}}}`;
  const cluster = cache.get(platform) ?? parseScenario(text, "defaults.yaml").scenario.clusters.any;
  cache.set(platform, cluster);
  return cluster;
}
