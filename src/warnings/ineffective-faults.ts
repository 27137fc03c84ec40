/** Warns about effects, failure modes and scripted actions that cannot affect their targets. */

import { mean } from "../kernel/distributions.ts";
import { machinesOffBeforeColdStart } from "../model/cold-starts.ts";
import { isDefragmentation } from "../model/failures.ts";
import type { Model } from "../model/model.ts";
import type { ScriptedEvent } from "../model/script.ts";
import { failureModesOf } from "../scenario/compile/compile.ts";
import type { ResolvedScenario } from "../scenario/index.ts";
import { type KeyPath, valueAt } from "../scenario/paths.ts";
import type { ScriptEvent } from "../scenario/schema/script.ts";
import { groupByKey } from "../text/format/grouped.ts";
import { FailureEffectChecker, type FaultTarget } from "./effect-reach.ts";
import type { ScenarioFinding } from "./warning.ts";
import type { NoEffectReason } from "./wording/effect-catalog.ts";

export function ineffectiveFaultWarnings(resolved: ResolvedScenario, model: Model): ScenarioFinding[] {
  const lines = resolved.scenario.script?.lines ?? [];
  const effects = new FailureEffectChecker(model);
  return [
    ...lines.flatMap((line, i) => scriptFindings(model, effects, line, i)),
    ...modeFindings(resolved, model, effects),
  ];
}

/**
 * Finds failure modes whose `effect` or `chance` cannot affect their targets. Only values that the scenario
 * sets explicitly are checked, because defaults apply only where they have an effect.
 */
function modeFindings(
  resolved: ResolvedScenario,
  model: Model,
  effects: FailureEffectChecker,
): ScenarioFinding[] {
  return failureModesOf(resolved).flatMap(({ path, spec, processes }) => {
    const isWritten = (key: string): boolean => valueAt(resolved.written, [...path, key]) !== undefined;
    const targets = processes.map((process) => model.processes[process]);
    if (isWritten("effect"))
      return unaffected(model, targets, [...path, "effect"], (target) => effects.obstacle(target, spec));
    if (spec.atStart === undefined || !isWritten("chance")) return [];
    return unaffected(model, targets, path, ({ owner, subject }) =>
      owner === "service" && machinesOffBeforeColdStart(model, subject).length === 0
        ? "one-machine"
        : undefined,
    );
  });
}

function scriptFindings(
  model: Model,
  effects: FailureEffectChecker,
  line: ScriptEvent,
  i: number,
): ScenarioFinding[] {
  const event = model.script[i];
  const { action, impairment, maintenance, at } = event;
  const isEarlier = (other: ScriptedEvent, j: number): boolean => other.at < at || (other.at === at && j < i);
  const path = ["script", i];
  const as = (owner: FaultTarget["owner"], subjects: readonly number[] = []): FaultTarget[] =>
    subjects.map((subject) => ({ owner, subject }));
  if (action?.kind === "undo") {
    const updated = new Set([
      ...model.script
        .filter(isEarlier)
        .flatMap((e) => (e.action?.kind === "update" ? e.action.subjects : [])),
      ...model.changes.flatMap(({ stages }) =>
        stages.flatMap((s) => (s.kind === "instance" ? s.subjects : [])),
      ),
    ]);
    return unaffected(model, as("instance", action.subjects), [...path, "undo"], ({ subject }) =>
      updated.has(subject) ? undefined : "not-updated",
    );
  }
  const failed = event.processes.map((process) => model.processes[process]);
  const nodes = action?.kind === "update" || action?.kind === "delete-pod" ? [] : action?.subjects;
  const targets = [...failed, ...as("host", nodes ?? maintenance)];
  const findings = unaffected(model, targets, path, ({ owner, subject }) => {
    if (owner !== "host") return undefined;
    if (
      at + (action?.kind === "delete-node" ? 0 : (action?.duration ?? 0)) <
      (model.hosts[subject].joins ?? 0)
    )
      return "not-joined";
    const keepsOut = (other: ScriptedEvent, j: number): boolean =>
      isEarlier(other, j) && outUntil(model, other, subject) > at;
    return maintenance.length > 0 && model.script.some(keepsOut) ? "not-up" : undefined;
  });
  const { effect } = line;
  if (effect !== undefined) {
    const impaired = as("domain", impairment?.domains);
    const lost = new Set(failed.flatMap(({ owner, subject }) => (owner === "domain" ? subject : [])));
    const obstacle = (target: FaultTarget): NoEffectReason | undefined =>
      effects.obstacle(target, effect) ??
      (impaired.includes(target) && !effects.passesOn(target.subject, effect, lost) ? "no-hosts" : undefined);
    findings.push(...unaffected(model, [...failed, ...impaired], [...path, "effect"], obstacle));
    const stall = isDefragmentation(effect) ? undefined : effect.slow;
    if (findings.length === 0 && line.for !== undefined && stall && line.for !== stall.pause)
      return unaffected(model, failed, [...path, "for"], ({ owner }) =>
        owner === "instance" ? "own-length" : undefined,
      );
  }
  const service = failed.find(({ owner }) => owner === "service");
  if (service !== undefined && line.for === undefined && line.mode === undefined) {
    const { name } = model.services[service.subject];
    const own = model.processes.find(
      ({ owner, subject, atStart }) => owner === "service" && subject === service.subject && !atStart,
    );
    const mode = own?.name.slice(name.length + 1);
    const figures = { mode: mode?.includes(" ") ? undefined : mode };
    findings.push({ code: "never-repaired", parts: [name], figures, path: [...path, "fail"] });
  }
  return findings;
}

/** Returns the time until which `event` is certain to keep `host` down or in maintenance, in seconds. */
function outUntil(
  model: Model,
  { at, processes, maintenance, mode, work = 0 }: ScriptedEvent,
  host: number,
): number {
  if (maintenance.includes(host)) return at + work;
  const failure = processes
    .map((process) => model.processes[process])
    .find(({ owner, subject, effect = "down" }) => owner === "host" && subject === host && effect === "down");
  return failure === undefined || mode !== undefined ? at : at + mean(failure.repair);
}

/**
 * Returns a `no-effect` finding for each group of `targets` in which the fault affects no member. `obstacle`
 * returns the reason why a target is unaffected, or undefined if it is affected. A group is the domains of
 * one kind, the hosts of one cluster, or an instance group.
 */
function unaffected(
  model: Model,
  targets: readonly FaultTarget[],
  path: KeyPath,
  obstacle: (target: FaultTarget) => NoEffectReason | undefined,
): ScenarioFinding[] {
  const groups = groupByKey(targets, ({ owner, subject }) => {
    if (owner === "domain") return model.domains[subject].level;
    if (owner === "host") return `cluster ${model.hosts[subject].cluster}`;
    return owner === "instance" ? `group ${model.instances[subject].group}` : owner;
  });
  return [...groups].flatMap(([, members]): ScenarioFinding[] => {
    const reason = members.every(obstacle) ? obstacle(members[0]) : undefined;
    const parts = members.map(({ owner, subject }) => model[`${owner}s`][subject].name);
    return reason === undefined ? [] : [{ code: "no-effect", parts, figures: { reason }, path }];
  });
}
