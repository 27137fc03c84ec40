/**
 * Lists the quorums and workloads that a question leaves one failure away from an outage. Drained nodes count
 * as powered off, because that is usually the purpose of a drain.
 */
import type { ComponentRef } from "../../model/services.ts";
import { majoritySize } from "../../model/structure/terms.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { formatAbridgedNameList } from "../../text/format/name-list.ts";
import { createFinding, type WhatIfFinding } from "./answer.ts";
import { isComponentUp, type QuestionSimulationState } from "./rehearsal-state.ts";
import type { LiveSite } from "./site.ts";

const NAMES_MAX = 3;

/** A quorum or a workload, which works while `need` of its members are up. */
interface RedundantSet {
  readonly name: string;
  readonly members: readonly ComponentRef[];
  readonly need: number;
  readonly noun: "members" | "pods";
}

/**
 * Returns a finding for each quorum or workload that has lost its redundancy. `when` goes into the finding's
 * text, to say when the redundancy is missing.
 */
export function exposureFindings(
  rehearsal: QuestionSimulationState,
  when: "afterward" | "during the reboot",
): WhatIfFinding[] {
  const quorums = rehearsal.simulation.context.model.quorums.map(
    ({ name, members }): RedundantSet => ({
      name,
      members,
      need: majoritySize(members.length),
      noun: "members",
    }),
  );
  // Skip quorums that include a controller host that the import only assumed, because the exports do not show
  // where it runs.
  const isKnown = ({ members }: RedundantSet): boolean =>
    !members.some(({ kind, index }) => kind === "host" && rehearsal.site.hosts[index].isAssumed);
  return [...quorums.filter(isKnown), ...replicatedWorkloads(rehearsal)]
    .filter(({ members }) => members.some((member) => isAffected(rehearsal, member)))
    .flatMap((set) => {
      const exposure = exposureOf(rehearsal, set, when);
      const checks = [set.noun === "members" ? "quorum" : "services"];
      return exposure ? { ...exposure, checks, lasts: when === "afterward" } : [];
    });
}

/** Returns the workloads with several replicas whose number of ready pods has changed. */
function replicatedWorkloads({ site, simulation, recorder }: QuestionSimulationState): RedundantSet[] {
  return [...recorder.fewestReady.keys()].flatMap((group): RedundantSet[] => {
    const replicas = simulation.mechanisms.kubernetes?.pods.replicasOf[group] ?? [];
    const { namespace, name, kind } = site.instances[replicas[0]]?.workload ?? {};
    if (replicas.length < 2 || kind === "DaemonSet") return [];
    const members = replicas.map((index): ComponentRef => ({ kind: "instance", index }));
    return [{ name: `${namespace}/${name}`, members, need: podsNeeded(site, replicas), noun: "pods" }];
  });
}

/** Returns how many of a workload's `replicas` its service needs, which for a quorum is the majority. */
function podsNeeded(site: LiveSite, replicas: readonly number[]): number {
  const needs = knownNeeds.getOrInsertComputed(site, () => needsByInstances(site));
  return needs.get(keyOf(replicas)) ?? 1;
}

const knownNeeds = new WeakMap<LiveSite, Map<string, number>>();

const keyOf = (instances: readonly number[]): string => instances.toSorted((a, b) => a - b).join();

/** Returns the `need` of the first requirement that lists each set of instances. */
function needsByInstances({ model, services }: LiveSite): Map<string, number> {
  const terms = [...services.keys()]
    .flatMap((service) => model.services[service].terms)
    .filter(({ parts }) => parts.every(({ kind }) => kind === "instance"));
  return new Map(terms.toReversed().map(({ need, parts }) => [keyOf(parts.map(({ index }) => index)), need]));
}

function exposureOf(
  rehearsal: QuestionSimulationState,
  { name, members, need, noun }: RedundantSet,
  when: string,
): WhatIfFinding | undefined {
  const up = members.filter((member) => isComponentUp(rehearsal, member));
  // A quorum or workload that is already down is not reported as exposed, because `outageFindings` reports
  // its outage.
  if (up.length < need) return undefined;
  const remaining = up.filter((member) => !isDrained(rehearsal, member));
  const time = remaining.length < up.length ? "once the drained nodes are off" : when;
  const count = `has ${remaining.length} of ${members.length} ${noun} ${time}`;
  if (remaining.length < need) return createFinding("exposed", name, `${count}, which stops it`);
  const fatalMachines = groupByKey(remaining, (member) => physicalMachineOf(rehearsal, member))
    .filter(([, together]) => remaining.length - together.length < need)
    .map(([machine]) => machine);
  if (fatalMachines.length === 0) return undefined;
  const link = remaining.length > need ? "but several share a host, so" : "and";
  const any = fatalMachines.length > 2 ? "any of " : "";
  const loss = `the loss of ${any}${formatAbridgedNameList(fatalMachines, NAMES_MAX, " or ")} would stop it`;
  return createFinding("exposed", name, `${count}, ${link} ${loss}`);
}

/** Returns whether the question has drained, moved or interrupted `member`. */
function isAffected(rehearsal: QuestionSimulationState, member: ComponentRef): boolean {
  const hasGoneDown = rehearsal.recorder.longestOutage.has(rehearsal.simulation.context.parts.of(member));
  return hasGoneDown || isDrained(rehearsal, member) || hasMoved(rehearsal, member);
}

/** Returns whether `member` is a drained host or node, or the VM in which a drained node runs. */
function isDrained(
  { simulation, recorder }: QuestionSimulationState,
  { kind, index }: ComponentRef,
): boolean {
  if (kind === "host") return recorder.drained.has(index);
  const { hosts } = simulation.context.model;
  return [...recorder.drained.keys()].some((node) => hosts[node].nestedIn === index);
}

/** Returns whether `member` has moved, either itself or with the VM of its node. */
function hasMoved({ simulation, recorder }: QuestionSimulationState, { kind, index }: ComponentRef): boolean {
  if (kind === "domain") return false;
  if (kind === "instance" && recorder.displaced.has(index)) return true;
  const { model, state } = simulation.context;
  const host = kind === "host" ? index : state.hostOf[index];
  const vm = model.hosts[host]?.nestedIn;
  return vm !== undefined && recorder.displaced.has(vm);
}

/** Names the machine that `member` runs on. For a pod on a virtual node, that is the hypervisor. */
function physicalMachineOf(rehearsal: QuestionSimulationState, { kind, index }: ComponentRef): string {
  const { model, state } = rehearsal.simulation.context;
  if (kind === "domain") return model.domains[index].name;
  const host = kind === "host" ? index : state.hostOf[index];
  const vm = model.hosts[host].nestedIn;
  if (vm === undefined) return rehearsal.site.hosts[host].name;
  return physicalMachineOf(rehearsal, { kind: "instance", index: vm });
}
