/** Applies the failure settings of a 0.1.0 scenario that the current scenario format cannot express. */
import { piecewiseHazard } from "../../../kernel/distributions.ts";
import { formatKeyPath } from "../../../scenario/paths.ts";
import type { OldCluster } from "../grammar/clusters.ts";
import { hostGroupsOf } from "../old.ts";
import type { LegacyCompileContext } from "./context.ts";

type FailureSettings = Pick<OldCluster["hosts"], "failures" | "age">;

/**
 * Applies the failure settings of a 0.1.0 scenario to the compiled failure processes. Call this before the
 * compiler derives common-cause failures from those processes.
 */
export function applyFailures(context: LegacyCompileContext): void {
  for (const [name, domain] of Object.entries(context.old.domains ?? {}))
    amend(context, ["domains", name], domain);
  for (const { path, spec } of context.clusters) {
    for (const [group, hosts] of hostGroupsOf(spec.hosts)) amend(context, [...path, "hosts", group], hosts);
    for (const failure of Object.keys(spec.hosts.failures ?? {}))
      join(
        context,
        inheritingGroups(spec).map((group) => formatKeyPath([...path, "hosts", group, "failures", failure])),
      );
  }
}

/**
 * Applies two 0.1.0 settings to the compiled failure processes. `ageing.steps` makes the hazard rate a step
 * function of the component's calendar age. `diskLoss` lets a failure destroy disks even if its effect is not
 * `down`.
 */
function amend(
  { compilation }: LegacyCompileContext,
  path: readonly (string | number)[],
  { failures = {}, age = 0 }: FailureSettings,
): void {
  const { processes, processGroups } = compilation;
  for (const [name, { ageing, units = 1, diskLoss }] of Object.entries(failures)) {
    const steps = ageing?.steps;
    const lifetime =
      steps &&
      piecewiseHazard(
        steps.map(({ until = Infinity }) => until),
        steps.map(({ rate = 0, mtbf }) => units * (mtbf === undefined ? rate : 1 / mtbf)),
      );
    for (const process of processGroups.get(formatKeyPath([...path, "failures", name]))?.processes ?? [])
      processes[process] = {
        ...processes[process],
        ...(lifetime && { lifetime, age }),
        ...(diskLoss !== undefined && { diskLoss }),
      };
  }
}

/**
 * Merges entries of `processGroups`: the entries for the keys `others` are added to the entry for `first`.
 * Each entry lists the failure processes of one host group that a common cause can trigger. After the merge,
 * one common cause can hit all host groups that inherit the same failure mode from their cluster.
 */
function join(
  { compilation: { processGroups } }: LegacyCompileContext,
  [first, ...others]: readonly string[],
): void {
  const joined = processGroups.get(first);
  if (joined === undefined) return;
  for (const key of others) {
    for (const process of processGroups.get(key)?.processes ?? []) joined.processes.push(process);
    processGroups.delete(key);
  }
}

/**
 * Renames each common cause that several host groups share. The compiler names it after the first group, as
 * in "prod/esx crash ...", and the new name uses only the cluster, as in "prod crash ...".
 */
export function renameSharedCommonCauses({
  clusters,
  compilation: { commonCauses },
}: LegacyCompileContext): void {
  for (const { name, spec } of clusters) {
    const [group] = inheritingGroups(spec);
    for (const failure of group === undefined ? [] : Object.keys(spec.hosts.failures ?? {})) {
      const prefix = `${name}/${group} ${failure} `;
      commonCauses.forEach((cause, i) => {
        if (cause.name.startsWith(prefix))
          commonCauses[i] = { ...cause, name: `${name} ${failure} ${cause.name.slice(prefix.length)}` };
      });
    }
  }
}

function inheritingGroups({ hosts }: OldCluster): string[] {
  return Object.entries(hosts.groups ?? {}).flatMap(([name, group]) =>
    group.failures === undefined ? [name] : [],
  );
}

/**
 * Returns the failure processes that implement the failure mode named `failure` on the components listed in
 * `subjects`. Reports an error if none of those components has that mode.
 */
export function failureProcessesNamed(
  context: LegacyCompileContext,
  owner: "host" | "domain",
  subjects: readonly number[],
  failure: string,
  path: readonly (string | number)[],
): number[] {
  const { processes, processGroups } = context.compilation;
  const meant = new Set(subjects);
  const candidates = [...processGroups.values()].flatMap((group) =>
    group.processes
      .filter((process) => processes[process].owner === owner && meant.has(processes[process].subject))
      .map((process) => ({ process, name: group.failure })),
  );
  const found = candidates.filter(({ name }) => name === failure).map(({ process }) => process);
  if (found.length === 0 && subjects.length > 0)
    context.reportUnknown(path, "failure", failure, new Set(candidates.map(({ name }) => name)));
  return found.sort((a, b) => a - b);
}
