/** Provides small runs of each kind, and a way to compare their results folders. */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";

/**
 * A scenario with rare-event branches, a placement rule, a quorum with the same name as its service, and a
 * variant.
 */
export const SITE = `horizon: 90d
domains: {rack: {count: 3, failures: {outage: {mtbf: 2y, repair: 1h..4h}}}}
clusters:
  prod:
    platform: vsphere
    management: none
    rebalancing: none
    hosts: {esx: {count: 4, cpu: 8, memory: 64GiB, in: rack, failures: {crash: {mtbf: 60d}}}}
    instances: {voter: {count: 3, apart: host, spread: rack}}
services:
  etcd: {quorum: {etcd: voter}, objective: 99%}
variants:
  five: {clusters.prod.hosts.esx.count: 5}
`;

/** The arguments of each command, apart from the scenario file and `-n`. */
export const COMMANDS = {
  run: ["run"],
  compare: ["compare"],
  sweep: ["sweep", "--set", "clusters.prod.hosts.esx.count=4,5,6"],
};

/**
 * Returns the hash of each result file in `folder`, by file name. It ignores the timing in run.json, and the
 * request, checksums and temporary files. `replacer` edits run.json as in `JSON.stringify`.
 */
export function resultIn(
  folder: string,
  replacer?: (key: string, value: unknown) => unknown,
): Record<string, string> {
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" }).sort();
  const files = names.filter(
    (name) =>
      !/^unfinished|SHA256SUMS|request\.json|\.tmp$/.test(name) && statSync(join(folder, name)).isFile(),
  );
  const hashOf = (name: string) => {
    const bytes = readFileSync(join(folder, name));
    const content = name.endsWith("run.json")
      ? JSON.stringify({ ...JSON.parse(String(bytes)), timing: 0 }, replacer)
      : bytes;
    return createHash("sha256").update(content).digest("hex").slice(0, 12);
  };
  return Object.fromEntries(files.map((name) => [name, hashOf(name)]));
}
