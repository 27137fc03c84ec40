/** Changes: what they work on, in stages; what they can bring to it; and the mistakes of those who do the work. */
import { mean } from "../../kernel/distributions.ts";
import type { Change, Flaw, Mistake, Stage } from "../../model/changes.ts";
import type { Owner } from "../../model/failures.ts";
import type { Model } from "../../model/model.ts";
import type { Change as Given } from "../schema/changes.ts";
import type { Name } from "../schema/reference.ts";
import { type Compilation, NEVER } from "./compilation.ts";
import { groupsOf } from "./groups.ts";

/** More rounds than this within the horizon is taken for a wrong unit. */
const MOST_ROUNDS = 1e6;

/** All that can be worked on must have its name and its failure processes. */
export function compileChanges(compilation: Compilation): Pick<Model, "changes" | "flaws" | "mistakes"> {
  const written = Object.entries(compilation.scenario.changes ?? {});
  const changes = written.map(([name, given]) => changeOf(compilation, name, given));
  return {
    changes,
    flaws: changes.flatMap((change, index) => flawsOf(compilation, change, index, written[index][1])),
    mistakes: changes.flatMap((change, index) => mistakesOf(compilation, change, index)),
  };
}

function changeOf(compilation: Compilation, name: string, given: Given): Change {
  const { every, first = every / 2, hours, pause = 0, atOnce, takes, blocked: whenBlocked } = given;
  const path = ["changes", name];
  const stages = stagesOf(compilation, given);
  if (compilation.scenario.horizon / every > MOST_ROUNDS)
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
  if (whenBlocked !== undefined && stages.length > 0 && stages.every(({ kind }) => kind !== "host"))
    compilation.report([...path, "blocked"], '"blocked" applies only to changes to hosts; remove it', true);
  const withWork = (stage: Stage): Stage => {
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
  return { name, every, first, hours, stages: stages.map(withWork), pause, atOnce, takes, whenBlocked };
}

/** What an earlier stage had is not worked on again: `[esx-01, prod]` is one host, then the others. */
function stagesOf(compilation: Compilation, { to, atOnce }: Given): Stage[] {
  const taken = new Set<string>();
  return to
    .flatMap((name) => stagesCalled(compilation, name, atOnce))
    .flatMap(({ kind, subjects: all }) => {
      const subjects = all.filter((subject) => !taken.has(`${kind} ${subject}`));
      for (const subject of subjects) taken.add(`${kind} ${subject}`);
      return subjects.length === 0 ? [] : [{ kind, subjects }];
    });
}

/** Services alike are a stage for each `atOnce` of them, instances that are `per` service one for each service. */
function stagesCalled({ names, scenario }: Compilation, name: Name, atOnce: number): Stage[] {
  const perService = Object.keys(scenario.clusters).flatMap((cluster) =>
    groupsOf(scenario, cluster)
      .filter(({ key, given }) => given.per !== undefined && [key, `${cluster}/${key}`].includes(name.name))
      .map(
        (group): Stage => ({
          kind: "instance",
          subjects: names.indicesOf(`${cluster}/${group.name}`, ["instance"]),
        }),
      ),
  );
  const isHost = names.has(name.name, ["host"]);
  if (!isHost && perService.length > 0) return perService;
  const kinds: Owner[] = isHost ? ["host"] : ["host", "instance", "domain", "service"];
  const found = names.find(name, kinds, "cluster, host, instance, domain or service");
  if (found === undefined) return [];
  const size = found.kind === "service" ? atOnce : Math.max(1, found.indices.length);
  return Array.from({ length: Math.ceil(found.indices.length / size) }, (_, i) => ({
    kind: found.kind as Owner,
    subjects: found.indices.slice(i * size, (i + 1) * size),
  }));
}

function flawsOf(
  compilation: Compilation,
  { name, stages }: Change,
  change: number,
  { failures = {} }: Given,
): Flaw[] {
  return Object.entries(failures).map(([failure, { chance: probability, after, noticed, repair, by }]) => {
    const called = `${name} ${failure}`;
    const cause = compilation.cause(called);
    const crew = compilation.crewOf("change", by);
    const processes = stages.flatMap(({ kind: owner, subjects }) =>
      subjects.map((subject) =>
        compilation.addProcess(["changes", name, "failures", failure], {
          name: `${compilation.nameOf(owner, subject)} ${called}`,
          owner,
          subject,
          cause,
          crew,
          ...(owner === "host" ? { repair } : { noticed: NEVER }),
        }),
      ),
    );
    return { name: called, change, probability, cause, processes, after, noticed, rollback: repair, crew };
  });
}

/** Failures that are set off by work: of what is worked on, of another like it, or of a thing that the change is not about. */
function mistakesOf(compilation: Compilation, { name, stages }: Change, change: number): Mistake[] {
  return [...compilation.processGroups.values()].flatMap(({ given: { trigger }, processes: all }) => {
    if (trigger?.when.name !== name) return [];
    const { chance: probability, after, hitsAnother } = trigger;
    const first = compilation.processes[all[0]];
    const processOf = new Map(all.map((process) => [compilation.processes[process].subject, process]));
    const theirs = stages.filter(
      ({ kind, subjects }) => kind === first.owner && subjects.some((one) => processOf.has(one)),
    );
    const isElsewhere = hitsAnother || theirs.length === 0;
    const cause = compilation.cause("operator error");
    return (theirs.length > 0 ? theirs : stages).flatMap(({ kind: owner, subjects }) =>
      subjects.flatMap((subject): Mistake[] => {
        const own = isElsewhere
          ? ofItsService(compilation, all, compilation.nameOf(owner, subject))
          : processOf.get(subject);
        const of = hitsAnother || (isElsewhere && own === undefined) ? "another" : "itself";
        const processes = of === "another" ? all : [own ?? []].flat();
        const called = `${compilation.nameOf(owner, subject)}|${first.name}`;
        return processes.length === 0
          ? []
          : [{ name: called, change, owner, subject, probability, after, cause, of, processes }];
      }),
    );
  });
}

/** Of these processes of services the only one, or that of the service which the instance of this name is `per`. */
function ofItsService(
  { processes, services }: Compilation,
  all: readonly number[],
  workedOn: string,
): number | undefined {
  if (processes[all[0]].owner !== "service") return undefined;
  return all.find(
    (process) => all.length === 1 || workedOn.includes(`/${services[processes[process].subject].name}-`),
  );
}
