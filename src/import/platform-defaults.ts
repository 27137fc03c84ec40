import { parseScenario, type Scenario } from "../scenario/index.ts";

const known = new Map<string, Scenario["clusters"][string]>();

/** A cluster of a platform of which nothing is said, with the hosts `any`: what holds unless the estate says otherwise. */
export function defaultsOf(platform: string): Scenario["clusters"][string] {
  const text = `clusters: {any: {platform: ${platform}, hosts: {any: 3}}}`;
  const cluster = known.get(platform) ?? parseScenario(text, "defaults.yaml").scenario.clusters.any;
  known.set(platform, cluster);
  return cluster;
}
