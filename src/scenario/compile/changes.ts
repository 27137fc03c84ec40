/**
 * Compiles planned changes, with their bad changes and operator errors.
 */

import { mean } from "../../kernel/distributions.ts";
import { NONE } from "../../kernel/none.ts";
import type { OperatorError, PlannedChange, RolloutDefect, RolloutStage } from "../../model/changes.ts";
import { crashFlagFor } from "../../model/failures.ts";
import type { Model } from "../../model/model.ts";
import type { ChangeSpec } from "../schema/changes.ts";
import { type Compilation, NEVER } from "./compilation.ts";
import { exposedProcessesOf, processesOfMode } from "./failures/hazards.ts";
import { stagesOf } from "./stages.ts";

/** The maximum number of rollouts within the horizon. A higher number suggests a wrong unit. */
const ROLLOUTS_MAX = 1e6;

/**
 * Compiles all planned changes, such as rollouts. Call this after the components that a change can target
 * have been given their names and failure modes.
 */
export function compileChanges(
  compilation: Compilation,
): Pick<Model, "changes" | "badChanges" | "operatorErrors"> {
  const specs = Object.entries(compilation.scenario.changes ?? {});
  const changes = specs.map(([name, spec]) => changeOf(compilation, name, spec));
  return {
    changes,
    badChanges: changes.flatMap((change, index) => badChangesOf(compilation, change, index, specs[index][1])),
    operatorErrors: changes.flatMap((change, index) => operatorErrorsOf(compilation, change, index)),
  };
}

function changeOf(compilation: Compilation, name: string, spec: ChangeSpec): PlannedChange {
  const { every, first = every / 2, hours, pause = 0, atOnce, takes, blocked: whenBlocked } = spec;
  const path = ["changes", name];
  const stages = stagesOf(compilation, spec);
  if (compilation.scenario.horizon / every > ROLLOUTS_MAX)
    compilation.report(
      [...path, "every"],
      "this interval gives more than a million rollouts within the horizon; check the unit",
    );
  if (pause > 0 && stages.length === 1)
    compilation.report(
      [...path, "pause"],
      '"pause" applies between stages, but this change has only one; specify several, as in to: [canary, others]',
      true,
    );
  if (whenBlocked !== undefined && stages.length > 0 && !stages.some((stage) => drains(compilation, stage)))
    compilation.report([...path, "blocked"], '"blocked" applies only to changes to hosts; remove it', true);
  if (stages.length > 0 && stages.every((stage) => isWorkload(compilation, stage)))
    for (const key of [...(atOnce === 1 ? [] : ["atOnce"]), ...(takes === undefined ? [] : ["takes"])])
      compilation.report(
        [...path, key],
        `"${key}" does not apply to pods, whose update follows the workload's "maxSurge", "maxUnavailable" and "start"; remove it`,
        true,
      );
  const withWork = (stage: RolloutStage): RolloutStage => {
    const { kind: owner, subjects } = stage;
    if (owner === "host" || owner === "instance" || takes === undefined || mean(takes) === 0) return stage;
    const cause = compilation.cause(name);
    const work = subjects.map((subject) =>
      compilation.addProcess(path, {
        name: `${compilation.nameOf(owner, subject)}|${name}`,
        owner,
        subject,
        cause,
      }),
    );
    return { ...stage, work };
  };
  // A change that is turned off has no targets. It stays in the model, because failure modes can name it.
  const active = every === Infinity ? [] : stages.map(withWork);
  const dated = spec.first !== undefined && { isDated: true as const };
  return { name, every, first, ...dated, hours, stages: active, pause, atOnce, takes, whenBlocked };
}

function isWorkload({ instances, groups }: Compilation, { kind, subjects }: RolloutStage): boolean {
  return kind === "instance" && groups[instances[subjects[0]].group].workload !== undefined;
}

/**
 * Returns whether a stage drains its targets, which it does if they are hosts or the VMs of Kubernetes nodes.
 */
function drains({ hosts, clusters }: Compilation, { kind, subjects }: RolloutStage): boolean {
  if (kind !== "instance") return kind === "host";
  return hosts.some(
    ({ nestedIn, cluster }) => nestedIn === subjects[0] && clusters[cluster].kubernetes !== undefined,
  );
}

function badChangesOf(
  compilation: Compilation,
  { name, stages }: PlannedChange,
  change: number,
  { failures = {} }: ChangeSpec,
): RolloutDefect[] {
  return Object.entries(failures).map(([failure, spec]) => {
    const { chance: probability, dormant, after, noticed, repair = NEVER, by, mode } = spec;
    const fullName = `${name} ${failure}`;
    const cause = compilation.cause(fullName);
    const delays = { after, noticed, ...(dormant !== undefined && mean(dormant) > 0 && { dormant }) };
    const defect = { name: fullName, change, probability, cause };
    const targets = stages.flatMap(({ kind: owner, subjects }) =>
      subjects.map((subject) => ({ owner, subject })),
    );
    if (mode !== undefined) {
      if (targets.some(({ owner }) => owner !== "host"))
        compilation.report(mode.path, '"mode" applies only to changes to hosts; specify "repair" instead');
      const processes = processesOfMode(compilation, targets, mode);
      const { repair: rollback = NEVER, crew = NONE } = compilation.processes[processes[0]] ?? {};
      return { ...defect, processes, ...delays, rollback, crew };
    }
    const crew = compilation.crewOf(by);
    const processes = targets.map(({ owner, subject }) =>
      compilation.addProcess(["changes", name, "failures", failure], {
        name: `${compilation.nameOf(owner, subject)} ${fullName}`,
        owner,
        subject,
        cause,
        crew,
        ...crashFlagFor(owner, failure),
        ...(owner === "host" ? { repair } : { noticed: NEVER }),
      }),
    );
    return { ...defect, processes, ...delays, rollback: repair, crew };
  });
}

/**
 * Returns the operator errors that a planned change triggers. An error fails the component being changed, a
 * peer of that component, or a component that the change does not target at all.
 */
function operatorErrorsOf(
  compilation: Compilation,
  { name, stages }: PlannedChange,
  change: number,
): OperatorError[] {
  const ofModes = [...compilation.processGroups.values()].flatMap(({ spec: { trigger }, processes }) =>
    trigger?.when.name === name ? [{ ...trigger, processes }] : [],
  );
  const ofHazards = Object.values(compilation.scenario.hazards ?? {})
    .filter(({ when }) => when?.name === name)
    .map((spec) => ({
      ...spec,
      hitsAnother: spec.hits === "another",
      processes: exposedProcessesOf(compilation, spec),
    }));
  return [...ofModes, ...ofHazards].flatMap(
    ({ chance: probability = 1, after, hitsAnother, processes: candidates }) => {
      if (candidates.length === 0) return [];
      const first = compilation.processes[candidates[0]];
      const processOf = new Map(
        candidates.map((process) => [compilation.processes[process].subject, process]),
      );
      const matchingStages = stages.filter(
        ({ kind, subjects }) => kind === first.owner && subjects.some((subject) => processOf.has(subject)),
      );
      const isElsewhere = hitsAnother || matchingStages.length === 0;
      const cause = compilation.cause("operator error");
      return (matchingStages.length > 0 ? matchingStages : stages).flatMap(({ kind: owner, subjects }) =>
        subjects.flatMap((subject): OperatorError[] => {
          const targetProcess = isElsewhere
            ? serviceProcessFor(compilation, candidates, compilation.nameOf(owner, subject))
            : processOf.get(subject);
          const of = hitsAnother || (isElsewhere && targetProcess === undefined) ? "another" : "itself";
          const processes = of === "another" ? candidates : [targetProcess ?? []].flat();
          const fullName = `${compilation.nameOf(owner, subject)}|${first.name}`;
          return processes.length === 0
            ? []
            : [{ name: fullName, change, owner, subject, probability, after, cause, of, processes }];
        }),
      );
    },
  );
}

/**
 * Returns the service failure process among `candidates` (indexes into `processes`) that a planned change
 * triggers, or undefined if the candidates do not belong to services. A single candidate is always chosen.
 * Among several, the service's name must appear between "/" and "-" in `workedOn`, the name of the changed
 * component. For example, `prod/db-1` selects the service `db`.
 */
function serviceProcessFor(
  { processes, services }: Compilation,
  candidates: readonly number[],
  workedOn: string,
): number | undefined {
  if (processes[candidates[0]].owner !== "service") return undefined;
  return candidates.find(
    (process) =>
      candidates.length === 1 || workedOn.includes(`/${services[processes[process].subject].name}-`),
  );
}
