/** Suggests a next step for a root cause of downtime that no change in the catalog can remove. */
import type { Model } from "../../model/model.ts";

const BY_KIND: readonly (readonly [kinds: string, consideration: string])[] = [
  ["site zone room row rack", "a copy of each dependency in another KIND, and quorums over three"],
  ["feed battery generator power-supply", "two independent power paths, with regular load tests"],
  ["cooling", "redundant cooling, and a controlled shutdown"],
  ["switch router network load-balancer management", "a second network path that shares no device"],
  ["site-link", "a second link on another route"],
  ["array controller datastore-software", "replicas of the application on separate storage"],
  ["backup", "a second backup location, and rehearsed restores"],
  ["host", "replicas or a standby on separate hosts, with automatic failover"],
  ["instance", "a redundant instance, and health checks that restart it"],
  ["service software", "earlier alerts and rehearsed runbooks"],
  ["release", "canary releases that stop and roll back by themselves"],
  ["error", "automating that work, with checks before each step"],
  [
    "maintenance rollout warning",
    "a replica that serves during planned work, or an agreed maintenance window",
  ],
  ["rebalancing", "a less aggressive balancer, or exempting sensitive VMs"],
  ["load started", "more capacity, or lower priorities for other workloads"],
];

/**
 * Returns a sentence that suggests how to mitigate a root cause. `kind` is a result of `rootCauseCategoryOf`,
 * such as a kind of domain.
 */
export function mitigationHintFor(kind: string): string {
  const [, consideration = "redundancy that does not share this cause, and a faster repair"] =
    BY_KIND.find(([kinds]) => kinds.split(" ").includes(kind)) ?? [];
  return `Consider ${consideration.replace("KIND", kind)}.`;
}

/**
 * Returns the kind of component that fails in the root cause `name`, or "release" for a bad change and
 * "error" for an operator error. For any other cause, returns the last word of its name.
 */
export function rootCauseCategoryOf(
  { causes, processes, badChanges, operatorErrors, domains }: Model,
  name: string,
): string {
  const isOfCause = ({ cause }: { readonly cause: number }): boolean => causes[cause] === name;
  if (badChanges.some(isOfCause)) return "release";
  if (operatorErrors.some(isOfCause)) return "error";
  const process = processes.find(isOfCause);
  if (process === undefined) return name.slice(name.lastIndexOf(" ") + 1);
  return process.owner === "domain" ? domains[process.subject].level : process.owner;
}
