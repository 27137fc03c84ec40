/** Compiles hazards, which start an existing failure mode on many hosts or domains. */

import { mean } from "../../../kernel/distributions.ts";
import type { FailureOwnerKind } from "../../../model/failures.ts";
import type { HazardSpec } from "../../schema/hazards.ts";
import type { NameAtPath } from "../../schema/reference.ts";
import { type Compilation, NEVER } from "../compilation.ts";
import type { Copy } from "../copies.ts";
import { checkTriggerTakesTime } from "./triggers.ts";

/** A component that can fail. */
interface Victim {
  readonly owner: FailureOwnerKind;
  readonly subject: number;
}

const KINDS_TEXT = "host, host group, cluster or domain";

/** Adds the hazards as common causes. Those that a change triggers are compiled with that change. */
export function addHazards(compilation: Compilation): void {
  const { hazards = {}, changes = {} } = compilation.scenario;
  for (const [key, spec] of Object.entries(hazards)) {
    const { when, per } = spec;
    if (when !== undefined && Object.hasOwn(changes, when.name)) {
      if (per !== undefined)
        compilation.report(per.path, 'a hazard that a change triggers has no copies; remove "per"', true);
      continue;
    }
    const before = compilation.commonCauses.length;
    for (const copy of compilation.copies.of(key, per))
      compilation.names.within(copy.place, () => addHazard(compilation, copy, spec));
    if (
      per !== undefined &&
      compilation.commonCauses.length === before &&
      compilation.diagnostics.length === 0
    )
      compilation.report(per.path, `nothing that the hazard fails is in any ${per.name}; remove "per"`);
  }
}

function addHazard(compilation: Compilation, { name, key, place }: Copy, spec: HazardSpec): void {
  const { interval = NEVER, when, chance = 1, after, hits } = spec;
  const path = ["hazards", key];
  compilation.checkLifetime(path, mean(interval));
  if (hits !== undefined)
    compilation.report([...path, "hits"], '"another" applies only if "when" names a change');
  const isInside = (process: number): boolean => {
    const { owner: kind, subject: index } = compilation.processes[process];
    return place === undefined || compilation.copies.enclosing({ kind, index }).has(place);
  };
  const processes = exposedProcessesOf(compilation, spec).filter(isInside);
  if (place !== undefined && processes.length === 0) return;
  const trigger = when && compilation.names.find(when, ["host", "domain"], `${KINDS_TEXT}, or change`);
  if (when !== undefined) checkTriggerTakesTime(compilation, path, processes, after);
  compilation.addCommonCause(path, {
    name,
    cause: compilation.cause(key),
    interval,
    processes,
    probability: chance,
    ...(after && { spread: after }),
    ...(trigger && { trigger: { owner: trigger.kind as "host" | "domain", subjects: trigger.indices } }),
  });
}

/** Returns the failure processes that a hazard can start. */
export function exposedProcessesOf(
  compilation: Compilation,
  { fail, in: place, mode }: HazardSpec,
): number[] {
  const { names, domainsOfHost } = compilation;
  const named = fail.flatMap((name): Victim[] => {
    const { kind, indices = [] } = names.find(name, ["host", "domain"], KINDS_TEXT) ?? {};
    return indices.map((subject) => ({ owner: kind as FailureOwnerKind, subject }));
  });
  const domains = place && names.find(place, ["domain"], "domain")?.indices;
  if (place === undefined || domains === undefined) return processesOfMode(compilation, named, mode);
  const inside = named.filter(
    ({ owner, subject }) => owner === "host" && domains.some((domain) => domainsOfHost[subject].has(domain)),
  );
  if (named.length > 0 && inside.length === 0)
    compilation.report(place.path, `none of these hosts is in ${JSON.stringify(place.name)}`);
  return processesOfMode(compilation, inside, mode);
}

/** Returns the processes of the failure mode `mode` on `victims`. Reports an error if none of them has it. */
export function processesOfMode(
  compilation: Compilation,
  victims: readonly Victim[],
  mode: NameAtPath,
): number[] {
  const keyOf = ({ owner, subject }: Victim): string => `${owner} ${subject}`;
  const exposed = new Set(victims.map(keyOf));
  const modes = [...compilation.processGroups.values()]
    .map(({ failure, processes }) => ({
      failure,
      processes: processes.filter((process) => exposed.has(keyOf(compilation.processes[process]))),
    }))
    .filter(({ processes }) => processes.length > 0);
  const found = modes.flatMap(({ failure, processes }) => (failure === mode.name ? processes : []));
  if (found.length === 0 && victims.length > 0)
    compilation.reportUnknown(mode.path, "failure mode", mode.name, [
      ...new Set(modes.map(({ failure }) => failure)),
    ]);
  return found.sort((a, b) => a - b);
}
