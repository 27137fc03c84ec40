/** Selects the gaps in the input that could change the answer to one question. */
import { replicaOf } from "../../engine/mechanisms/kubernetes/pod-table.ts";
import { grouped } from "../../text/format/grouped.ts";
import { disturbedInstances, type ProbeScene } from "./scene.ts";
import type { InputDoubt } from "./site.ts";

/**
 * Examines the state before `drained` are drained, and returns a function that lists the unknowns afterward.
 */
export function unknownsOf(scene: ProbeScene, drained: readonly number[]): () => string[] {
  const doubts = [...scene.site.doubts, ...unexplainedPods(scene, drained)];
  return () => {
    const disturbed = disturbedInstances(scene);
    const isTaken = (host: number): boolean => drained.includes(host) || scene.watch.downSince.has(host);
    const relevant = doubts.filter(
      ({ hosts, instances, needsAll }) =>
        (hosts ?? instances) === undefined ||
        hosts?.some(isTaken) ||
        instances?.[needsAll ? "every" : "some"]((instance) => disturbed.has(instance)),
    );
    return [...relevant.map(({ text }) => text), ...overcommitted(scene, disturbed)];
  };
}

/** Finds the workloads whose present troubles may recur in the successors that a question creates. */
function unexplainedPods({ site, simulation }: ProbeScene, drained: readonly number[]): InputDoubt[] {
  const { kubernetes } = simulation.mechanisms;
  if (kubernetes === undefined) return [];
  const { pods, ranking } = kubernetes;
  const evicted = drained.flatMap((node) => pods.podsOn(node)).map(replicaOf);
  return site.instances.flatMap((pod, replica) => {
    if (pod?.state === undefined || pod.workload === undefined || pod.workload.kind === "DaemonSet")
      return [];
    const instances = pods.replicasOf[pod.workload.group];
    if (pod.state === "pending")
      return ranking.refusals(pods.current[replica]).includes(undefined)
        ? {
            text: `${pod.name} is Pending although a node seems to fit, so other new pods of its workload may be too.`,
            instances,
          }
        : [];
    const healthy = instances.filter(
      (other) => evicted.includes(other) && site.instances[other]?.state === undefined,
    );
    return {
      text: `${pod.name} is not ready, and the drain may depend on whether its successor is.`,
      instances: evicted.includes(replica) ? healthy : [],
    };
  });
}

/**
 * Finds the clusters whose VMs end up with more memory than the open hosts have. Only their real use can tell
 * whether they fit.
 */
function overcommitted({ site, simulation }: ProbeScene, disturbed: ReadonlySet<number>): string[] {
  const { model, state } = simulation.context;
  const vms = [...disturbed].filter((instance) => site.instances[instance]?.workload === undefined);
  return grouped(vms, (vm) => model.clusters[state.clusterOf(vm)]).flatMap(([{ name, hosts }]) => {
    const open = hosts.filter((host) => state.isOpen(host));
    const wanted = open
      .flatMap((host) => state.instancesOn(host))
      .reduce((sum, vm) => sum + state.groupOf(vm).memory, 0);
    const share = wanted / open.reduce((sum, host) => sum + model.hosts[host].memory, 0);
    return share > 1
      ? `The VMs of ${name} would have ${Math.ceil(100 * share)} % of the remaining memory, and their real use is unknown.`
      : [];
  });
}
