/**
 * Warns about scenario references that cover less than they seem to: a service that requires a location (such
 * as a room) but is unaffected by that location's dependencies, and a planned change that restarts VMs
 * without draining the Kubernetes nodes that run in them.
 */
import type { Model } from "../model/model.ts";
import type { Scenario } from "../scenario/index.ts";
import { DOMAIN_KINDS } from "../scenario/schema/kinds.ts";
import type { ScenarioFinding } from "./warning.ts";

export function misleadingReferenceWarnings(scenario: Scenario, model: Model): ScenarioFinding[] {
  return [...placesWithNeeds(scenario), ...undrained(model)];
}

/**
 * Finds services that require a location, such as a room, which has dependencies of its own (scenario key
 * `needs`). Losing such a dependency affects only the hosts in the location, while the location itself stays
 * up.
 */
function placesWithNeeds({ services = {}, domains = {} }: Scenario): ScenarioFinding[] {
  const references = Object.entries(services).flatMap(([service, { needs = [], quorum = {} }]) =>
    [...needs, ...Object.values(quorum).flatMap(({ members }) => members)].map(({ names, path }) => ({
      service,
      names,
      path,
    })),
  );
  return references.flatMap(({ service, names, path }) =>
    names.flatMap((name): ScenarioFinding[] => {
      const domain = domains[name] ?? domains[name.replace(/[\s-]\d+$/, "")];
      if (domain?.needs === undefined || !DOMAIN_KINDS[domain.kind].isPlace || Object.hasOwn(services, name))
        return [];
      return [{ code: "ignored-dependency", parts: [service, name], path }];
    }),
  );
}

function undrained({ changes, hosts, clusters }: Model): ScenarioFinding[] {
  return changes.flatMap(({ name, stages }): ScenarioFinding[] => {
    const restarted = new Set(stages.flatMap(({ kind, subjects }) => (kind === "instance" ? subjects : [])));
    // Look for a nested host that runs in one of the restarted VMs. Nodes of a cluster with `platform:
    // kubernetes` are exempt, because they are drained before their VMs restart.
    const inner = hosts.find(
      ({ nestedIn, cluster }) =>
        nestedIn !== undefined && restarted.has(nestedIn) && clusters[cluster].kubernetes === undefined,
    );
    if (inner === undefined) return [];
    const parts = [name, clusters[inner.cluster].name];
    return [{ code: "restart-without-drain", parts, path: ["changes", name, "to"] }];
  });
}
