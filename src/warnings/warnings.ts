/**
 * What is right in a scenario and perhaps not meant: instances without room, parts that change nothing, hosts that a platform
 * takes for itself. Each at its line, as errors are.
 */
import { mean } from "../kernel/distributions.ts";
import type { Model } from "../model/model.ts";
import type { Resolved } from "../scenario/index.ts";
import type { Finding } from "../scenario/language/given.ts";
import { located, type Problem } from "../scenario/load/problems.ts";
import { managementOnItself, memoryAfterALoss, rulesAfterALoss } from "./after-a-loss.ts";
import { copiesTogether } from "./copies-together.ts";
import { idleDomains } from "./idle.ts";
import { mostlyBroken, noService, nothingShared } from "./implausible.ts";
import { notReached } from "./not-reached.ts";
import { pairsOfVoters } from "./pairs-of-voters.ts";
import { missingMemory, missingRoom, takenHosts, uselessSpare } from "./room.ts";
import { lateFailures } from "./too-late.ts";
import { twoReadings } from "./two-readings.ts";
import { unpaired } from "./unpaired.ts";

/** In the order of the file; `model` is what the scenario was compiled to. */
export function warningsOn(resolved: Resolved, model: Model): readonly Problem[] {
  const findings: Finding[] = [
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
    ...(resolved.legacy?.warnings ?? []),
    ...(resolved.record?.log.notes ?? []).map((message) => ({ path: ["script"], message })),
  ];
  return located(resolved.source, findings);
}

/** Recorded outages that are played among others, which happen at random. */
function recordOnTop({ record }: Resolved, { processes }: Model): Finding[] {
  if (record === undefined || processes.every(({ lifetime }) => mean(lifetime) === Infinity)) return [];
  const message = "these outages come on top of failures at random; to play them alone write only: script";
  return [{ path: ["script"], message }];
}
