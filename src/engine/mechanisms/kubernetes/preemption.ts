/**
 * Preemption as in kube-scheduler (pkg/scheduler/framework/preemption). On each node that could take the pod,
 * the scheduler first assumes that all pods of lower priority are gone. It then spares as many of them as
 * possible: first those that a disruption budget protects, and then the rest by descending priority. It
 * chooses the node whose victims have the lowest `cost`, so budgets influence the choice but do not prevent
 * preemption.
 */
import { NONE } from "../../../kernel/none.ts";
import type { WorkloadSet } from "../../../model/kubernetes.ts";
import { fitsInto } from "../../state/capacity-index.ts";
import type { MechanismContext } from "../context.ts";
import type { NodeRanking } from "./node-ranking.ts";
import { type PodTable, replicaOfPod } from "./pod-table.ts";

/** A node, and the pods that must leave it to make room. */
export interface PreemptionCandidate {
  readonly node: number;
  readonly victims: readonly number[];
  /** The criteria by which preemptions are compared, in order of importance. Lower values are better. */
  readonly cost: readonly number[];
}

/** Returns the best way to make room for the pending `pod`, or undefined if there is none. */
export function findPreemption(
  context: MechanismContext,
  pods: PodTable,
  ranking: NodeRanking,
  pod: number,
): PreemptionCandidate | undefined {
  const { model, state } = context;
  const first = model.clusters[state.clusterOf(replicaOfPod(pod))].hosts[0];
  const round = ranking.nextRound();
  ranking.filter(pod);
  let best: PreemptionCandidate | undefined;
  for (let i = 0; i < ranking.count; i++) {
    const found = preemptionOn(context, pods, pod, first + ranking.candidates[i], round);
    if (found !== undefined && (best === undefined || isCheaper(found.cost, best.cost))) best = found;
  }
  return best;
}

function isCheaper(cost: readonly number[], other: readonly number[]): boolean {
  const first = cost.findIndex((value, i) => value !== other[i]);
  return first !== NONE && cost[first] < other[first];
}

function preemptionOn(
  { model, state }: MechanismContext,
  pods: PodTable,
  pod: number,
  node: number,
  round: number,
): PreemptionCandidate | undefined {
  const priorityOf = (other: number): number => pods.workloadOf(replicaOfPod(other)).priority;
  const { cores, memory, cluster } = model.hosts[node];
  const free = {
    cpu: cores - pods.cpu[node],
    memory: memory - pods.memory[node],
    pods: model.clusters[cluster].placement.maxPerHost - pods.onNode.lengthAt(node),
  };
  const released = new Set<number>();
  const release = (other: number, sign: 1 | -1): void => {
    released[sign === 1 ? "add" : "delete"](other);
    const { reservedCpu, reservedMemory } = state.groupOf(replicaOfPod(other));
    free.cpu += sign * reservedCpu;
    free.memory += sign * reservedMemory;
    free.pods += sign;
  };
  const { reservedCpu, reservedMemory } = state.groupOf(replicaOfPod(pod));
  const fits = (): boolean =>
    free.pods > 0 &&
    fitsInto(free.cpu, reservedCpu) &&
    fitsInto(free.memory, reservedMemory) &&
    pods.lackingResource(pod, node, (other) => !released.has(other)) === undefined;
  const lower = pods.shuffledOn(node).filter((other) => priorityOf(other) < priorityOf(pod));
  for (const other of lower) release(other, 1);
  if (!fits()) return undefined;
  const living = lower
    .filter((other) => pods.isTerminating[other] === 0)
    .sort((a, b) => priorityOf(b) - priorityOf(a));
  const guarded = protectedAmong(pods, living);
  const victims = [...guarded, ...living.filter((other) => !guarded.includes(other))].filter((other) => {
    release(other, -1);
    if (fits()) return false;
    release(other, 1);
    return true;
  });
  const priorities = victims.map(priorityOf);
  const cost = [
    victims.filter((victim) => guarded.includes(victim)).length,
    Math.max(...priorities),
    // Upstream adds a large constant to each priority before summing, so that fewer victims always cost less.
    // Comparing the number of victims before the sum has the same effect.
    victims.length,
    priorities.reduce((sum, priority) => sum + priority, 0),
    -state.ranks.tieBreak(node, round),
  ];
  return { node, victims, cost };
}

/**
 * Returns the pods in `candidates` whose eviction would violate their disruption budget, assuming that all
 * candidates are evicted in the order given.
 */
function protectedAmong(pods: PodTable, candidates: readonly number[]): number[] {
  const evicted = new Map<number | WorkloadSet, number>();
  return candidates.filter((pod) => {
    const { budget } = pods.workloadOf(replicaOfPod(pod));
    const group = budget?.among ?? pods.groupOf(pod);
    const count = (evicted.get(group) ?? 0) + 1;
    evicted.set(group, count);
    return budget !== undefined && pods.readyInBudget(pod) - count < budget.minAvailable;
  });
}
