/** What the current language cannot say about the failures of hosts and domains. */
import { piecewiseHazard } from "../../../kernel/distributions.ts";
import { pathText } from "../../../scenario/paths.ts";
import type { OldCluster } from "../grammar/clusters.ts";
import { hostGroupsOf } from "../old.ts";
import type { Context } from "./context.ts";

type Owner = Pick<OldCluster["hosts"], "failures" | "age">;

/** Must run before shared failures are split. */
export function applyFailures(context: Context): void {
  for (const [name, domain] of Object.entries(context.old.domains ?? {}))
    amend(context, ["domains", name], domain);
  for (const { path, given } of context.clusters) {
    for (const [group, hosts] of hostGroupsOf(given.hosts)) amend(context, [...path, "hosts", group], hosts);
    for (const failure of Object.keys(given.hosts.failures ?? {}))
      join(
        context,
        inheritingGroups(given).map((group) => pathText([...path, "hosts", group, "failures", failure])),
      );
  }
}

/** A hazard by calendar age in steps, and disks that are lost in a failure with another effect than `down`. */
function amend(
  { compilation }: Context,
  path: readonly (string | number)[],
  { failures = {}, age = 0 }: Owner,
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
    for (const process of processGroups.get(pathText([...path, "failures", name]))?.processes ?? [])
      processes[process] = {
        ...processes[process],
        ...(lifetime && { lifetime, age }),
        ...(diskLoss !== undefined && { diskLoss }),
      };
  }
}

/** Groups of hosts that inherit a failure from the common keys share its common cause too. */
function join({ compilation: { processGroups } }: Context, [first, ...others]: readonly string[]): void {
  const joined = processGroups.get(first);
  if (joined === undefined) return;
  for (const key of others) {
    for (const process of processGroups.get(key)?.processes ?? []) joined.processes.push(process);
    processGroups.delete(key);
  }
}

/** The compiler has named a common cause of joined groups after the first of them, but it belongs to the cluster. */
export function renameJoinedCauses({ clusters, compilation: { commonCauses } }: Context): void {
  for (const { name, given } of clusters) {
    const [group] = inheritingGroups(given);
    for (const failure of group === undefined ? [] : Object.keys(given.hosts.failures ?? {})) {
      const prefix = `${name}/${group} ${failure} `;
      commonCauses.forEach((cause, i) => {
        if (cause.name.startsWith(prefix))
          commonCauses[i] = { ...cause, name: `${name} ${failure} ${cause.name.slice(prefix.length)}` };
      });
    }
  }
}

function inheritingGroups({ hosts }: OldCluster): string[] {
  return Object.entries(hosts.groups ?? {}).flatMap(([name, own]) =>
    own.failures === undefined ? [name] : [],
  );
}

/** The processes of a named failure of these hosts or domains. It is an error if none of them has it. */
export function processesNamed(
  context: Context,
  owner: "host" | "domain",
  subjects: readonly number[],
  failure: string,
  path: readonly (string | number)[],
): number[] {
  const { processes, processGroups } = context.compilation;
  const meant = new Set(subjects);
  const theirs = [...processGroups.values()].flatMap((group) =>
    group.processes
      .filter((process) => processes[process].owner === owner && meant.has(processes[process].subject))
      .map((process) => ({ process, name: group.failure })),
  );
  const found = theirs.filter(({ name }) => name === failure).map(({ process }) => process);
  if (found.length === 0 && subjects.length > 0)
    context.reportUnknown(path, "failure", failure, new Set(theirs.map(({ name }) => name)));
  return found.sort((a, b) => a - b);
}
