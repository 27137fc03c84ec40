/** Warns if shared storage that the scenario does not describe spans several rooms, zones or sites. */
import type { Cluster } from "../model/clusters.ts";
import type { Model } from "../model/model.ts";
import { transitiveDependencies } from "../model/structure/terms.ts";
import { hostsOnUndescribedStorage } from "../model/structure/undescribed-storage.ts";
import { ancestorDomainsOf } from "../scenario/compile/domains/domain-graph.ts";
import type { ResolvedScenario } from "../scenario/index.ts";
import { isManagementPlaneName } from "../scenario/schema/management.ts";
import type { ScenarioFinding } from "./warning.ts";

/**
 * The kinds of locations whose loss would also take down a storage array inside them, from the largest to the
 * smallest.
 */
const LOCATIONS = ["site", "zone", "room"];

/**
 * Warns about clusters whose undescribed shared storage spans several rooms, zones or sites. Scenarios in the
 * 0.1.0 format get no warning, because that format cannot express the remedies.
 */
export function undescribedStorageWarnings({ legacy }: ResolvedScenario, model: Model): ScenarioFinding[] {
  const { domains, hosts, clusters } = model;
  if (legacy !== undefined) return [];
  return clusters.flatMap((cluster): ScenarioFinding[] => {
    if (!hasOwnSharedDisks(model, cluster)) return [];
    const direct = new Set(
      hostsOnUndescribedStorage(model, cluster).flatMap((host) =>
        hosts[host].requirements.flatMap((requirement) => (requirement.isIn ? requirement.domains : [])),
      ),
    );
    const enclosing = [
      ...new Set([...direct].flatMap((domain) => [domain, ...ancestorDomainsOf(domains, domain)])),
    ];
    const ofKind = (kind: string): number[] => enclosing.filter((domain) => domains[domain].level === kind);
    const kind = LOCATIONS.find((each) => ofKind(each).length > 1);
    if (kind === undefined) return [];
    const spanned = ofKind(kind);
    const figures = {
      domain_kind: kind,
      domains: spanned.length,
      example: domains[Math.min(...spanned)].name,
    };
    const path = ["clusters", cluster.name, "storage"];
    return [{ code: "undescribed-storage", parts: [cluster.name], figures, path }];
  });
}

/**
 * Returns whether any instance of the cluster uses shared storage. Built-in appliances such as vCenter do not
 * count.
 */
function hasOwnSharedDisks(model: Model, { instances, management }: Cluster): boolean {
  const isBuiltIn = isManagementPlaneName(model.services[management]?.name ?? "");
  const parts = isBuiltIn ? transitiveDependencies(model, { kind: "service", index: management }) : [];
  const appliances = new Set(parts.flatMap(({ kind, index }) => (kind === "instance" ? index : [])));
  return instances.some(
    (instance) =>
      model.groups[model.instances[instance].group].storage === "shared" && !appliances.has(instance),
  );
}
