/** Simulates each failure that a design is meant to survive, including its effects on quorums and storage. */
import { PeakLoadTest, withPeakCpuDemand } from "../../engine/failure-tests/peak-load-test.ts";
import type { SampledPlacement } from "../../engine/failure-tests/sampled-placements.ts";
import { restarterAfterHostFailure } from "../../model/instances.ts";
import type { Model } from "../../model/model.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { type FailureToSurvive, listFailuresToSurvive } from "../../warnings/overload/design-failures.ts";
import { hostSetsWithConfinedInstances } from "../../warnings/overload/overload.ts";
import {
  type ClusterToSize,
  clusterIndexInModel,
  findClusterInModel,
  locationLossesToSurvive,
} from "./design.ts";
import { controlPlaneQuorums } from "./machines.ts";
import type { FailureTestOutcome } from "./sizing.ts";

/** Returns, for each of `clusters`, the worst outcome of each kind of failure. */
export function worstFailureOutcomes(
  original: Model,
  clusters: readonly ClusterToSize[],
): FailureTestOutcome[][] {
  const model = withPeakCpuDemand(original);
  const test = new PeakLoadTest(model);
  const placement = test.begin(0);
  return clusters.map((sized) => {
    const outcomes = failuresOf(model, sized, placement).map((failure) =>
      outcomeOf(model, sized, test, placement, failure),
    );
    return groupByKey(outcomes, ({ failure }) => failure).map(
      ([, same]) =>
        same.toSorted((a, b) => Number(a.survives) - Number(b.survives) || b.vms_down - a.vms_down)[0],
    );
  });
}

/** Returns why the platform would not restart `vm` on another host, or null if it would. */
function obstacleOf({ instances, groups, clusters }: Model, vm: number): FailureTestOutcome["cause"] {
  const group = groups[instances[vm].group];
  const { hosts, recovery } = clusters[group.cluster];
  if (hosts.length === 1) return "single host";
  if (restarterAfterHostFailure(group, recovery) === "automatic") return null;
  return group.storage === "local" ? "local disks" : "no HA";
}

/**
 * Returns the failures to try, each of which is the loss of one of these:
 * - The fullest hosts.
 * - For each reason that can prevent a restart, the host of one VM to which that reason applies.
 * - The host of one VM that can restart.
 * - Each host that is the only allowed host of some VM.
 * - As many controllers at once as the cluster must be able to lose.
 * - Each location.
 */
function failuresOf(model: Model, sized: ClusterToSize, placement: SampledPlacement): FailureToSurvive[] {
  const cluster = findClusterInModel(model, sized);
  const needed = { instances: new Set(cluster.instances), clusters: [clusterIndexInModel(model, sized)] };
  const fullest = listFailuresToSurvive(model, needed, placement, sized.failures).filter(
    ({ basis }) => basis === "host" || basis === "reserve",
  );
  const exposed = [
    ...groupByKey(cluster.instances, (vm) => obstacleOf(model, vm)).map(([, [vm]]) => vm),
    ...hostSetsWithConfinedInstances(model, cluster.hosts, cluster.instances).flatMap(
      ({ hosts, instances }) => (hosts.length === 1 ? instances.slice(0, 1) : []),
    ),
  ];
  const sets = [...new Set(exposed.map((vm) => placement[vm]))]
    .filter((host) => host >= 0)
    .map((host) => [host]);
  if (cluster.controllers?.length) sets.push(cluster.controllers.slice(0, Math.max(1, sized.failures)));
  return [
    ...fullest,
    ...sets.map(
      (hosts): FailureToSurvive => ({
        basis: "host",
        name: hosts.map((host) => model.hosts[host].name).join(" and "),
        points: hosts.map((index) => ({ kind: "host", index })),
        events: [],
        hosts: new Set(hosts),
      }),
    ),
    ...locationLossesToSurvive(model, cluster),
  ];
}

function outcomeOf(
  model: Model,
  sized: ClusterToSize,
  test: PeakLoadTest,
  placement: SampledPlacement,
  failure: FailureToSurvive,
): FailureTestOutcome {
  const cluster = findClusterInModel(model, sized);
  const { hosts, name } = failure;
  const [plane] = test.run(
    failure,
    controlPlaneQuorums(model, cluster).length > 0 && cluster.hosts.length > 1 ? [cluster.management] : [],
  );
  const { available, volumeDown, stalled } = test.state;
  const isStalled = cluster.hosts.some((host) => stalled[host] === 1);
  // A VM also counts as down if it runs again only because someone restarted it by hand.
  const down = cluster.instances.filter(
    (vm) => available[vm] === 0 || (hosts.has(placement[vm]) && obstacleOf(model, vm)),
  );
  const causes = down.map(
    (vm): FailureTestOutcome["cause"] =>
      obstacleOf(model, vm) ?? (volumeDown[vm] || isStalled ? "storage" : "placement"),
  );
  const [[commonest] = [null]] = groupByKey(causes, (each) => each).sort(
    ([, a], [, b]) => b.length - a.length,
  );
  const cause = plane === "down" ? "quorum" : commonest;
  const refusal = cause === "placement" ? test.whyNoHost(down[causes.indexOf(cause)]) : undefined;
  return {
    failure: kindOf(model, failure),
    lost: name,
    survives: cause === null,
    vms_down: down.length,
    cause,
    ...(refusal && { refusal }),
  };
}

/** Names the kind of a failure, such as "rack", "host" or "2 hosts". */
function kindOf({ domains }: Model, { basis, points }: FailureToSurvive): string {
  if (basis === "domain") return domains[points[0].index].level;
  return points.length > 1 ? `${points.length} hosts` : "host";
}
