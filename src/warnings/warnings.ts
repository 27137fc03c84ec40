/** Runs the checks for settings that are valid but probably not intended, and locates what they find. */
import { mean } from "../kernel/distributions.ts";
import type { Model } from "../model/model.ts";
import type { Resolved } from "../scenario/index.ts";
import { type Problem, placed } from "../scenario/load/problems.ts";
import { managementOnItself, memoryAfterALoss, rulesAfterALoss } from "./after-a-loss.ts";
import { toWarning } from "./catalog.ts";
import { copiesTogether } from "./copies-together.ts";
import { idleDomains } from "./idle.ts";
import { mostlyBroken, noService, nothingShared } from "./implausible.ts";
import { notReached } from "./not-reached.ts";
import { pairsOfVoters } from "./pairs-of-voters.ts";
import { missingMemory, missingRoom, takenHosts, uselessSpare } from "./room.ts";
import type { ScenarioFinding } from "./scenario-finding.ts";
import { lateFailures } from "./too-late.ts";
import { twoReadings } from "./two-readings.ts";
import { unpaired } from "./unpaired.ts";
import { type Warning, type WarningLocation, warningLine } from "./warning.ts";

/** A warning about a setting. The fields of `Problem` are for `warnings` in `validate --json`. */
export interface ScenarioWarning extends Warning, Problem {
  readonly location: WarningLocation;
}

/** Returns the warnings in file order, those of an included file last. `model` is the compiled scenario. */
export function warningsOn(resolved: Resolved, model: Model): readonly ScenarioWarning[] {
  const warnings = findingsIn(resolved, model)
    .map((finding): ScenarioWarning => {
      const warning = toWarning(finding);
      const { path, atKey } = finding;
      const problem = placed(resolved.source, { path, atKey, message: warning.message });
      const { file, line, column } = problem;
      return { ...warning, ...problem, location: { file, line, column, path: problem.path } };
    })
    .sort(
      (a, b) =>
        Number(a.included ?? false) - Number(b.included ?? false) || a.line - b.line || a.column - b.column,
    );
  return [...new Map(warnings.map((warning) => [warningLine(warning), warning])).values()];
}

/** Drops the fields of `Problem`. `file` replaces the name of the file in the location. */
export function plainWarning(warning: ScenarioWarning, file = warning.file): Warning {
  const { code, parts, figures, location, message } = warning;
  return { code, parts, figures, location: { ...location, file }, message };
}

function findingsIn(resolved: Resolved, model: Model): ScenarioFinding[] {
  return [
    ...takenHosts(resolved.scenario, model),
    ...missingRoom(resolved.scenario, model),
    ...missingMemory(resolved.scenario, model),
    ...memoryAfterALoss(resolved.scenario, model),
    ...rulesAfterALoss(resolved.scenario, model),
    ...managementOnItself(model),
    ...mostlyBroken(resolved.scenario),
    ...noService(resolved),
    ...nothingShared(model),
    ...uselessSpare(resolved, model),
    ...pairsOfVoters(resolved.scenario, model),
    ...idleDomains(resolved, model),
    ...lateFailures(resolved.scenario, model),
    ...notReached(resolved.scenario, model),
    ...unpaired(resolved.scenario),
    ...twoReadings(resolved),
    ...copiesTogether(resolved, model),
    ...recordOnTop(resolved, model),
    ...(resolved.legacy?.warnings ?? []).map(({ message, path, atKey }) => note(message, path, atKey)),
    ...(resolved.record?.log.notes ?? []).map((text) => note(text, ["script"])),
  ];
}

function note(text: string, path: ScenarioFinding["path"], atKey?: boolean): ScenarioFinding {
  return { code: "note", parts: [], figures: { text }, path, atKey };
}

/** Recorded outages that are played among others, which happen at random. */
function recordOnTop({ record }: Resolved, { processes }: Model): ScenarioFinding[] {
  if (record === undefined || processes.every(({ lifetime }) => mean(lifetime) === Infinity)) return [];
  return [{ code: "log-with-random-failures", parts: [], path: ["script"] }];
}
