/** Reserves the CPU and memory that the target platform and its datastore use on each host. */

import { platformOverhead } from "../../catalog/production.ts";
import { parseNumberWithUnit } from "../../text/units.ts";
import { asMap, valueAt } from "../paths.ts";
import { choiceName, expandCountShorthandEntries, type TranslationDraft } from "./draft.ts";

const GIB = 2 ** 30;

/**
 * Sets `reserved` on the hosts of each cluster that uses the target platform, keeping any amount that the
 * scenario already sets. `compact` names the clusters whose dedicated controller hosts the variant removed.
 */
export function reservePlatformOverheads(draft: TranslationDraft, compact: readonly string[]): void {
  const { target, setup } = draft;
  for (const [name, cluster] of draft.clusters.filter(
    ([, { platform }]) => choiceName(platform) === target.name,
  )) {
    const instances = expandCountShorthandEntries(cluster, "instances").map(([, group]) => group);
    const usual = cluster.storage ?? valueAt(target.cluster, ["storage", "value"]);
    const datastores = [usual, ...instances.map(({ storage }) => storage)]
      .map(choiceName)
      .map((each) => (each === "replicated" ? Object.keys(setup.datastores)[0] : each));
    let mostCores = 0;
    for (const [key, group] of expandCountShorthandEntries(cluster, "hosts")) {
      const [cpu, size] = ["cpu", "memory"].map(
        (kind) => group[kind] ?? valueAt(target.hosts, [kind, "value"]),
      );
      const memory = parseNumberWithUnit(String(size), "size");
      // Skip a host group with an invalid size, which schema validation reports later.
      if (key === "controllers" || typeof cpu !== "number" || "problem" in memory) continue;
      const used = platformOverhead(setup, datastores, { cpu, memory: memory.value }, compact.includes(name));
      const reserved = {
        cpu: Number(used.cpu.toFixed(1)),
        memory: `${Number((used.memory / GIB).toFixed(1))}GiB`,
        ...asMap(group.reserved),
      };
      group.reserved = reserved;
      mostCores = Math.max(mostCores, Math.floor(cpu - reserved.cpu));
      draft.note(
        "assumed",
        `On a host with ${cpu} cores and ${size}, the platform uses ${reserved.cpu} ${reserved.cpu === 1 ? "core" : "cores"} and ${reserved.memory}.`,
      );
    }
    for (const [key, group] of expandCountShorthandEntries(cluster, "instances").filter(
      ([, { cpu }]) => mostCores > 0 && Number(cpu) > mostCores,
    )) {
      // A real VM can use every hardware thread, but a simulated VM is limited to its host's unreserved cores
      // (`mostCores`). Shrink a larger VM to that limit, unless its vCPU count is more than twice the limit.
      if (Number(group.cpu) > 2 * mostCores) continue;
      const nodes = expandCountShorthandEntries(draft.scenario, "clusters")
        .flatMap(([, other]) => expandCountShorthandEntries(other, "hosts"))
        .flatMap(([, node]) =>
          Number(node.cpu) > mostCores && JSON.stringify(node.instances)?.includes(key) ? [node] : [],
        );
      for (const each of [group, ...nodes]) each.cpu = mostCores;
      if (Number(asMap(group.reserved).cpu) > mostCores) asMap(group.reserved).cpu = mostCores;
      draft.note("assumed", `Larger VMs count with the ${mostCores} cores that a host has left.`);
    }
  }
}
