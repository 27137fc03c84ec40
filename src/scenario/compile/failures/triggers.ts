/**
 * Compiles cascading failures, in which one failure triggers another, as in `{chance: 10%, when: feed, after:
 * 5m}`.
 */

import { type Distribution, mean } from "../../../kernel/distributions.ts";
import { entryIn } from "../../../kernel/entry-in.ts";
import type { CascadeTrigger } from "../../../model/common-causes.ts";
import type { KeyPath } from "../../paths.ts";
import type { NameAtPath } from "../../schema/reference.ts";
import { type Compilation, NEVER } from "../compilation.ts";
import { nearestDomains } from "../dependencies.ts";
import { withAncestorDomains } from "../domains/domain-graph.ts";
import { groupNameForService } from "../groups.ts";
import { candidatesWithKeywords } from "../name-suggestions.ts";
import type { ComponentKind, NameMatch } from "../names.ts";
import { groupIndicesBy } from "../positions-by.ts";
import { failureOwnersLabel } from "./common-causes.ts";

/**
 * Makes one component's failure trigger others, for each failure mode whose scenario key `when` names a
 * component. Each such link is compiled as a common-cause event. If `when` names a planned change, the
 * failure is an operator error and is compiled with that change instead. Call this after all failure modes
 * have been compiled.
 */
export function addFailureTriggers(compilation: Compilation): void {
  for (const { path, cause, processes, spec } of compilation.processGroups.values()) {
    const { trigger } = spec;
    if (trigger === undefined) continue;
    const { when, chance, after } = trigger;
    if (Object.hasOwn(compilation.scenario.changes ?? {}, when.name)) continue;
    const serviceInstances = processes.map((process) => perService(compilation, process, when.name));
    const byPlace = new Map<number | undefined, NameMatch | undefined>();
    const matches = processes.map((process): NameMatch | undefined => {
      if (serviceInstances[0].length > 0) return { kind: "instance", indices: [] };
      const place = placeOfService(compilation, process);
      return entryIn(byPlace, place, () =>
        compilation.names.within(place, () => resolveTrigger(compilation, when)),
      );
    });
    if (!matches.every((match) => match !== undefined)) continue;
    if (trigger.hitsAnother)
      compilation.report([...path, "hits"], '"another" applies only if "when" names a change');
    checkTriggerTakesTime(compilation, path, processes, after);
    const owner = matches[0].kind as CascadeTrigger["owner"];
    const subjectsOf = processes.map((process, i) =>
      owner === "domain"
        ? triggeringDomains(compilation, process, matches[i].indices, path)
        : [...matches[i].indices, ...serviceInstances[i]],
    );
    // Group the failure modes by the components that trigger them. Each group becomes one common cause, a
    // single event that can set off all of the group's failures.
    const groups = [...groupIndicesBy(subjectsOf, String).values()];
    for (const group of groups) {
      const subjects = subjectsOf[group[0]];
      const which =
        groups.length === 1 ? [when.name] : subjects.map((subject) => compilation.nameOf(owner, subject));
      compilation.addCommonCause(path, {
        name: `${failureOwnersLabel(compilation, path)} ${cause} after ${which.join(" or ")}`,
        cause: compilation.cause(`${cause} after ${when.name}`),
        interval: NEVER,
        processes: group.map((i) => processes[i]),
        probability: chance,
        ...(after && { spread: after }),
        trigger: { owner, subjects },
      });
    }
  }
}

/** Returns the location of the owner of `process`, if that is a copy of a service. */
function placeOfService({ processes, copies }: Compilation, process: number): number | undefined {
  const { owner, subject } = processes[process];
  return owner === "service" ? copies.services[subject].place : undefined;
}

/** Components that trigger each other with no delay and no repair time would loop forever at one instant. */
export function checkTriggerTakesTime(
  compilation: Compilation,
  path: KeyPath,
  processes: readonly number[],
  after: Distribution | undefined,
): void {
  const takesTime = after !== undefined && mean(after) > 0;
  if (!takesTime && processes.some((process) => mean(compilation.processes[process].repair) === 0))
    compilation.report(
      path,
      'a triggered failure cannot have both zero delay and zero repair time; specify a longer "repair" or "after"',
    );
}

/**
 * Resolves the name under a failure mode's scenario key `when`. Domains and hosts take precedence over
 * instances.
 */
function resolveTrigger(compilation: Compilation, when: NameAtPath): NameMatch | undefined {
  const { names, scenario } = compilation;
  const isHardware = names.has(when.name, ["domain", "host"]);
  const kindsText = "domain, host, host group, instance, cluster or change";
  const kinds: ComponentKind[] = isHardware ? ["domain", "host"] : ["domain", "host", "instance"];
  if (names.has(when.name, kinds)) return names.find(when, kinds, kindsText);
  const changes = Object.keys(scenario.changes ?? {});
  compilation.reportUnknown(when.path, kindsText, when.name, () =>
    candidatesWithKeywords(changes, names.candidates(kinds)),
  );
  return undefined;
}

/**
 * Looks up the service that owns the failure process with the index `process`. Returns the instances in that
 * service's own copy of the instance group `name`, such as `tenant-1-db` for `db`. The scenario key `per`
 * creates these copies. Returns an empty list if the owner of the process is not a service.
 */
function perService(
  { names, processes, services }: Compilation,
  process: number,
  name: string,
): readonly number[] {
  const { owner, subject } = processes[process];
  return owner === "service"
    ? names.indicesOf(groupNameForService(name, services[subject].name), ["instance"])
    : [];
}

/**
 * Returns the failure domains among `candidates` whose failure triggers `process`, one failure mode of one
 * component. These are the candidates that the component is in or depends on. If there are none, the search
 * goes outward: candidates in the same rack, then in the same room, and so on.
 *
 * If the component is itself a candidate, it is added to the list, but only for grouping. For example, if
 * power feeds A and B trigger each other, both get [A, B] and are handled as one group.
 */
function triggeringDomains(
  compilation: Compilation,
  process: number,
  candidates: readonly number[],
  path: KeyPath,
): readonly number[] {
  const { owner, subject } = compilation.processes[process];
  const itself = owner === "domain" ? [subject] : [];
  const requirements = owner === "host" ? compilation.hosts[subject].requirements : [];
  const places = withAncestorDomains(compilation, [
    ...itself,
    ...requirements.flatMap(({ domains }) => domains),
  ]);
  const others = candidates.filter((domain) => !itself.includes(domain));
  const direct = others.filter((domain) => places.includes(domain));
  const near = direct.length > 0 ? direct : nearestDomains(compilation, others, places, path);
  return candidates.filter((domain) => near.includes(domain) || itself.includes(domain));
}
