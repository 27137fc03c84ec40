/**
 * Compiles the key `to` of a planned change into rollout stages: batches of targets that are changed in turn.
 */

import type { RolloutStage } from "../../model/changes.ts";
import type { FailureOwnerKind } from "../../model/failures.ts";
import type { ChangeSpec } from "../schema/changes.ts";
import type { ComponentReference, NameAtPath } from "../schema/reference.ts";
import type { Compilation } from "./compilation.ts";
import { instanceGroupsOf } from "./groups.ts";
import type { NameMatch } from "./names.ts";

const TARGET_KINDS: readonly FailureOwnerKind[] = ["host", "instance", "domain", "service"];

/**
 * Returns the rollout stages of a change. A target belongs only to the first stage that names it, so
 * `[esx-01, prod]` means one host and then the other hosts.
 */
export function stagesOf(compilation: Compilation, { to, atOnce }: ChangeSpec): RolloutStage[] {
  const taken = new Set<string>();
  return to
    .flatMap((reference) => stagesFor(compilation, reference, atOnce))
    .flatMap(({ kind, subjects: targets }) => {
      const subjects = [...new Set(targets)].filter((subject) => !taken.has(`${kind} ${subject}`));
      for (const subject of subjects) taken.add(`${kind} ${subject}`);
      return subjects.length === 0 ? [] : [{ kind, subjects }];
    });
}

/**
 * Returns the stages for one entry under `to`. A set of identical services is split into stages of `atOnce`
 * services. An instance group with one copy per service (key `per`) gets one stage per copy.
 */
function stagesFor(compilation: Compilation, reference: ComponentReference, atOnce: number): RolloutStage[] {
  const { names, amount, path } = reference;
  const perService =
    names.length === 1 && amount === undefined ? stagesPerService(compilation, names[0]) : [];
  if (perService.length > 0) return perService;
  const withAmount = names.find((name) => /^[\d.]+ ?%? of /.test(name));
  if (withAmount !== undefined) {
    compilation.report(
      path,
      "a stage has one amount, which applies to each of its names, as in 50% of a + b",
    );
    return [];
  }
  const targets = names.flatMap((name) => targetsOf(compilation, { name, path }, reference));
  if (targets.length < names.length) return [];
  const [{ kind }] = targets;
  const subjects = targets.flatMap((each) => each.subjects);
  const problem = problemWith(compilation, targets);
  if (problem !== undefined) {
    compilation.report(path, problem);
    return [];
  }
  const size = kind === "service" ? atOnce : Math.max(1, subjects.length);
  return Array.from({ length: Math.ceil(subjects.length / size) }, (_, i) => ({
    kind,
    subjects: subjects.slice(i * size, (i + 1) * size),
  }));
}

function stagesPerService({ names, scenario }: Compilation, name: string): RolloutStage[] {
  if (names.has(name, ["host"])) return [];
  return Object.keys(scenario.clusters).flatMap((cluster) =>
    instanceGroupsOf(scenario, cluster)
      .filter(({ key, spec }) => spec.per !== undefined && [key, `${cluster}/${key}`].includes(name))
      .map(
        (group): RolloutStage => ({
          kind: "instance",
          subjects: names.indicesOf(`${cluster}/${group.name}`, ["instance"]),
        }),
      ),
  );
}

/**
 * Returns what one name contributes to a stage. An amount counts the copies of a cluster, or else components.
 */
function targetsOf(
  compilation: Compilation,
  name: NameAtPath,
  reference: ComponentReference,
): RolloutStage[] {
  const { names, hosts, copies } = compilation;
  const isHost = names.has(name.name, ["host"]);
  const kinds: readonly FailureOwnerKind[] = isHost ? ["host"] : TARGET_KINDS;
  const others = reference.names.filter((other) => other !== name.name && names.has(other, TARGET_KINDS));
  const suits = ({ kind }: NameMatch): boolean =>
    others.every((other) => kind !== "instance" && names.has(other, [kind]));
  const found = names.find(name, kinds, "cluster, host, instance, domain or service", { reference, suits });
  if (found === undefined) return [];
  const countsCopies =
    isHost && found.entry !== undefined && copies.entryOfCluster(name.name.split("/")[0]) === undefined;
  const units = [
    ...Map.groupBy(found.indices, (index) => (countsCopies ? hosts[index].cluster : index)).values(),
  ];
  const subjects = units.slice(0, names.needOf(reference, units.length)).flat();
  return [{ kind: found.kind as FailureOwnerKind, subjects }];
}

function problemWith(
  { instances, groups }: Compilation,
  targets: readonly RolloutStage[],
): string | undefined {
  const [{ kind }] = targets;
  if (targets.some((each) => each.kind !== kind))
    return "a stage has one kind of target; list hosts, instances, domains and services as separate stages";
  if (kind !== "instance") return undefined;
  const clusters = targets.flatMap(({ subjects }) =>
    subjects.map((each) => groups[instances[each].group].cluster),
  );
  return targets.length > 1 || new Set(clusters).size > 1
    ? "a stage of instances holds one group of one cluster; list several stages, or name their hosts or services"
    : undefined;
}
