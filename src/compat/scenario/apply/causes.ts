/** Applies the triggers of failures in a 0.1.0 scenario: common causes, bad patches and operator errors. */
import { type Distribution, exponential, mean, mixture } from "../../../kernel/distributions.ts";
import type { OperatorError, PlannedChange, RolloutDefect } from "../../../model/changes.ts";
import { NEVER } from "../../../scenario/compile/compilation.ts";
import type { KeyPath } from "../../../scenario/paths.ts";
import { log1p } from "../../../statistics/numerics/elementary.ts";
import { HOUR, YEAR } from "../../../text/units.ts";
import type { OldScenario } from "../grammar/scenario.ts";
import { markAsOldPath } from "../positions.ts";
import {
  componentsInCluster,
  indexComponentsByName,
  type LegacyClusterEntry,
  type LegacyCompileContext,
} from "./context.ts";
import { failureProcessesNamed } from "./failures.ts";

type OldCause = NonNullable<OldScenario["commonCauses"]>[string];

export function applyCommonCauses(context: LegacyCompileContext): void {
  const { compilation } = context;
  for (const [name, spec] of Object.entries(context.old.commonCauses ?? {})) {
    const { when, hits, probability = 1, spread } = spec;
    const path = ["commonCauses", name];
    const interval = intervalOf(spec);
    compilation.checkLifetime(markAsOldPath(path), mean(interval));
    const { owner, subjects } = subjectsOf(context, hits, [...path, "hits"]);
    const processes = failureProcessesNamed(context, owner, subjects, hits.failure, [
      ...path,
      "hits",
      "failure",
    ]);
    const isInstant = spread === undefined || mean(spread) === 0;
    // Reject a triggered failure with zero delay and zero repair time. Such failures could trigger each other
    // forever without simulated time advancing.
    if (when && isInstant && processes.some((process) => mean(compilation.processes[process].repair) === 0))
      context.report(
        [...path, "when"],
        'a triggered failure cannot have both zero delay and zero repair time; specify a repair time, or a "spread" on the common cause',
        true,
      );
    compilation.addCommonCause(markAsOldPath(path), {
      name,
      cause: compilation.cause(name),
      interval,
      processes,
      probability,
      ...(spread && { spread }),
      ...(when && { trigger: subjectsOf(context, when, [...path, "when"]) }),
    });
  }
}

function intervalOf({ mtbf, afr, fit, lifetime = NEVER }: OldCause): Distribution {
  if (mtbf !== undefined) return exponential(mtbf);
  if (afr !== undefined) return exponential(YEAR / -log1p(-afr));
  return fit === undefined ? lifetime : exponential((1e9 * HOUR) / fit);
}

function subjectsOf(
  context: LegacyCompileContext,
  { cluster = "", domain, group, in: place }: Partial<OldCause["hits"]>,
  path: KeyPath,
): { owner: "host" | "domain"; subjects: readonly number[] } {
  if (domain !== undefined)
    return {
      owner: "domain",
      subjects: context.find(context.domains, domain, "domain", [...path, "domain"]),
    };
  const clusters = indexComponentsByName(
    context.compilation.hosts.map((host) => [context.clusters[host.cluster].name]),
  );
  let subjects = context.find(clusters, cluster, "cluster", [...path, "cluster"]);
  if (group !== undefined && subjects.length > 0)
    subjects = context.find(componentsInCluster(cluster, context.hosts), group, "host group", [
      ...path,
      "group",
    ]);
  if (place === undefined || subjects.length === 0) return { owner: "host", subjects };
  const domains = context.find(context.domains, place, "domain", [...path, "in"]);
  subjects = context.hostsIn(subjects, domains);
  if (domains.length > 0 && subjects.length === 0)
    context.report([...path, "in"], `none of these hosts is in "${place}"`);
  return { owner: "host", subjects };
}

/**
 * Returns the index in `changes` of the planned rollout that performs maintenance on the given cluster's
 * hosts, or -1 if there is none.
 */
function changeOf(
  context: LegacyCompileContext,
  changes: readonly PlannedChange[],
  { index }: LegacyClusterEntry,
): number {
  return changes.findIndex(
    ({ stages }) => context.compilation.hosts[stages[0].subjects[0]].cluster === index,
  );
}

/**
 * Converts the key `maintenance.badPatch` of each 0.1.0 cluster to a `RolloutDefect`, which is a defect that
 * a rollout may carry.
 */
export function badChangesOf(
  context: LegacyCompileContext,
  changes: readonly PlannedChange[],
): RolloutDefect[] {
  const { compilation } = context;
  return context.clusters.flatMap((cluster): RolloutDefect[] => {
    const { badPatch } = cluster.spec.maintenance ?? {};
    if (badPatch === undefined) return [];
    const { probability, failure, after, share = 1, noticed } = badPatch;
    const path = [...cluster.path, "maintenance", "badPatch", "failure"];
    const processes = failureProcessesNamed(
      context,
      "host",
      compilation.clusters[cluster.index].hosts,
      failure,
      path,
    );
    const change = changeOf(context, changes, cluster);
    if (change < 0 || processes.length === 0) return [];
    const { repair: rollback, crew } = compilation.processes[processes[0]];
    return [
      {
        name: `${cluster.name} bad patch`,
        change,
        probability,
        cause: compilation.cause("bad patch"),
        processes,
        after: share === 1 ? after : share === 0 ? NEVER : mixture([share, 1 - share], [after, NEVER]),
        noticed,
        rollback,
        crew,
      },
    ];
  });
}

/**
 * Returns the operator errors that the key `maintenance.mistake` of each 0.1.0 cluster describes, one for
 * each host that is worked on.
 */
export function operatorErrorsOf(
  context: LegacyCompileContext,
  changes: readonly PlannedChange[],
): OperatorError[] {
  const { compilation } = context;
  return context.clusters.flatMap((cluster): OperatorError[] => {
    const { mistake } = cluster.spec.maintenance ?? {};
    if (mistake === undefined) return [];
    const { probability, failure, of } = mistake;
    const path = [...cluster.path, "maintenance", "mistake"];
    const { hosts } = compilation.clusters[cluster.index];
    const isOfHost = of === "host" || of === "another-host";
    const targets = new Map([
      ["host", hosts],
      ["another-host", hosts],
    ]);
    const subjects = context.find(new Map([...context.domains, ...targets]), of, "domain", [...path, "of"]);
    const candidates = failureProcessesNamed(context, isOfHost ? "host" : "domain", subjects, failure, [
      ...path,
      "failure",
    ]);
    const change = changeOf(context, changes, cluster);
    if (change < 0) return [];
    const cause = compilation.cause("operator error");
    return hosts.flatMap((subject): OperatorError[] => {
      const processes =
        of === "host"
          ? candidates.filter((process) => compilation.processes[process].subject === subject)
          : candidates;
      const name = `${compilation.hosts[subject].name}|${failure}`;
      const whose = of === "host" ? "itself" : "another";
      return processes.length === 0
        ? []
        : [{ name, change, owner: "host", subject, probability, cause, of: whose, processes }];
    });
  });
}
