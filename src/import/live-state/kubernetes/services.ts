/** Selects the services of a Kubernetes cluster whose outages `whatif` reports. */
import type { LiveSite } from "../../../analysis/whatif/site.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import type { InventoryService } from "../../applications.ts";
import type { RunningWorkload } from "../../formats/workloads/controllers.ts";
import type { GeneratedKubernetesCluster } from "../../write/workloads.ts";
import type { LiveCluster, LivePod } from "./live-cluster.ts";

/**
 * Registers the cluster's services for reporting. Returns a function that gives, for a pod, the model indexes
 * of the services that its workload belongs to.
 */
export function addReportedServices(
  { draft }: LiveCluster,
  { proposals }: GeneratedKubernetesCluster,
  services: readonly InventoryService[],
  running: readonly RunningWorkload[],
): (pod: LivePod) => number[] {
  const memberships: { id: number; index: number }[] = [];
  for (const service of services) {
    const { members, isPart, namespace, quorumGuess, isReplicationUnknown } = service;
    const index = draft.serviceNamed(proposals.nameOf(service));
    const isTransient = members.length > 0 && members.every((id) => running[id].workload.transient);
    if (index < 0 || isPart || isTransient) continue;
    const name = `${namespace}/${service.name}`;
    draft.services.set(index, name);
    memberships.push(...members.map((id) => ({ id, index })));
    if (isReplicationUnknown)
      draft.assumptions.push({
        check: "services",
        unless: `one replica of ${name} suffices. If so, add --ignore unknown-replication`,
        hasRemedy: true,
        waiver: "unknown-replication",
        lift: (site) => withAnyReplica(site, index),
      });
    else if (quorumGuess !== undefined)
      draft.assumptions.push({
        check: "services",
        unless: `${name} is no quorum, which only ${quorumGuess} suggests`,
        lift: (site) => withAnyReplica(site, index),
      });
  }
  const byWorkload = new Map(groupByKey(memberships, ({ id }) => id));
  return ({ imported }) => byWorkload.get(imported.id)?.map(({ index }) => index) ?? [];
}

function withAnyReplica(site: LiveSite, index: number): LiveSite {
  const services = [...site.model.services];
  const terms = services[index].terms.map((term) =>
    term.parts[0].kind === "instance" ? { ...term, need: 1 } : term,
  );
  services[index] = { ...services[index], terms };
  return { ...site, model: { ...site.model, services } };
}
