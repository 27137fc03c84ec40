/**
 * Compiles the failure modes that a scenario lists for a host, instance, domain or service. Each becomes a
 * failure process: the model's description of how that one component fails in that way and is repaired.
 */

import {
  cumulativeHazard,
  type Distribution,
  fixed,
  isExponential,
  isNever,
  mean,
} from "../../../kernel/distributions.ts";
import type { FailureOwnerKind, FailureProcess } from "../../../model/failures.ts";
import { crashFlagFor } from "../../../model/failures.ts";
import { formatKeyPath, type KeyPath } from "../../paths.ts";
import type { FailureModeSpec } from "../../schema/failures.ts";
import { type Compilation, NEVER } from "../compilation.ts";

interface FailureSettings {
  readonly failures: Readonly<Record<string, FailureModeSpec>>;
  readonly age?: number;
  /** For an instance, the time from a guest crash until the platform resets it, in seconds. */
  readonly resetsAfter?: Distribution;
}

/**
 * Adds a failure process for each failure mode of the component that the scenario describes at `path`.
 * `kind`, such as "host", "rack" or "worker", is the first word of each cause's name.
 */
export function addFailureProcesses(
  compilation: Compilation,
  owner: FailureOwnerKind,
  subject: number,
  kind: string,
  { failures, age = 0, resetsAfter = NEVER }: FailureSettings,
  path: KeyPath,
): void {
  const { scenario, processGroups } = compilation;
  if (age > 0 && !Object.values(failures).some(({ isAgeing }) => isAgeing))
    compilation.report(
      [...path, "age"],
      '"age" has no effect without failure rates by year of age; remove it, or specify rates such as afr: [12%, 8%, 15%]',
    );
  for (const [failure, spec] of Object.entries(failures)) {
    const {
      lifetime = NEVER,
      isAgeing,
      aged,
      noticed,
      tested,
      repair,
      by,
      effect,
      slow,
      diskLoss,
      warning,
      atStart,
    } = spec;
    const at = [...path, "failures", failure];
    const cause = `${kind} ${failure}`;
    if (isAgeing) compilation.checkFailures(at, cumulativeHazard(lifetime, age, age + scenario.horizon));
    else compilation.checkLifetime(at, mean(lifetime));
    const renewed = renewalOf(compilation, owner, spec, [...at, "renewed"]);
    const index = compilation.addProcess(at, {
      name: `${compilation.nameOf(owner, subject)} ${failure}`,
      owner,
      subject,
      cause: compilation.cause(cause),
      lifetime,
      ...(isAgeing && { age }),
      ...(aged && mean(aged) > 0 && { aged }),
      ...(renewed !== undefined && { renewed }),
      ...(atStart && { atStart }),
      ...(noticed && (mean(noticed) > 0 || tested !== undefined) && { noticed }),
      ...(tested && { tested }),
      ...(spec.scope && { scope: spec.scope }),
      ...crashFlagFor(owner, failure),
      ...(repair === undefined
        ? resetOf(spec, resetsAfter)
        : { repair, crew: compilation.crewOf(by, { kind: owner, index: subject }) }),
      ...(owner !== "domain" && effect && effect !== "down" && { effect }),
      ...(owner !== "domain" && slow && { slow }),
      diskLoss,
      warning,
    });
    const group = processGroups.get(formatKeyPath(at)) ?? { path: at, spec, failure, cause, processes: [] };
    group.processes.push(index);
    processGroups.set(formatKeyPath(at), group);
  }
}

/**
 * Returns who resets a crashed guest, the platform or people, and how long they take to notice the crash. A
 * latent fault (one with the scenario key `tested`) is always left to people, because the platform's health
 * check cannot detect it.
 */
function resetOf(
  { noticed = fixed(0), tested }: FailureModeSpec,
  resetsAfter: Distribution,
): Partial<FailureProcess> {
  if (tested !== undefined) return { resetBy: "people" };
  return isNever(resetsAfter)
    ? { resetBy: "people", noticed }
    : { resetBy: "platform", noticed: resetsAfter };
}

/**
 * Returns the event, such as a restart, that makes a component as good as new for this failure mode, or
 * undefined if only a repair does. For an exponential lifetime, the default is undefined. Drawing a new
 * failure time at each restart would not change the distribution. It would only give different failure times
 * to scenario variants that restart at different times, which makes comparisons noisier.
 */
function renewalOf(
  compilation: Compilation,
  owner: FailureOwnerKind,
  { lifetime, isAgeing, aged, renewed }: FailureModeSpec,
  path: KeyPath,
): FailureProcess["renewed"] {
  if (lifetime === undefined || isNever(lifetime) || isAgeing || renewed === "repair") return undefined;
  const byDefault = owner === "host" || owner === "instance" ? "restart" : undefined;
  if (renewed === undefined || renewed === byDefault) {
    const hasMemory = !isExponential(lifetime) || (aged !== undefined && mean(aged) > 0);
    return hasMemory ? byDefault : undefined;
  }
  const words = RENEWALS[owner];
  const changes = Object.keys(compilation.scenario.changes ?? {});
  const word = words.find((event) => event === renewed);
  if (word === undefined && !changes.includes(renewed))
    compilation.reportUnknown(path, `change or ${owner} renewal event`, renewed, [
      "repair",
      ...words,
      ...changes,
    ]);
  return word ?? changes.indexOf(renewed);
}

const RENEWALS: Readonly<Record<FailureOwnerKind, readonly ("restart" | "migration")[]>> = {
  host: ["restart"],
  instance: ["restart", "migration"],
  domain: ["restart"],
  service: [],
};
