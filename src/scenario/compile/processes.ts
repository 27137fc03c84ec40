/** The failures of one host, instance, domain or service become its failure processes. */
import {
  cumulativeHazard,
  type Distribution,
  fixed,
  isExponential,
  isNever,
  mean,
} from "../../kernel/distributions.ts";
import type { FailureProcess, Owner } from "../../model/failures.ts";
import { type Path, pathText } from "../paths.ts";
import type { Failure } from "../schema/failures.ts";
import { type Compilation, NEVER } from "./compilation.ts";

interface Described {
  readonly failures: Readonly<Record<string, Failure>>;
  readonly age?: number;
  /** Of an instance: from a crash until its platform resets it, s. */
  readonly resetsAfter?: Distribution;
}

/** The owner is described at `path`. `kind` begins the cause: "host", "rack", "worker". */
export function addProcesses(
  compilation: Compilation,
  owner: Owner,
  subject: number,
  kind: string,
  { failures, age = 0, resetsAfter = NEVER }: Described,
  path: Path,
): void {
  const { scenario, processGroups } = compilation;
  if (age > 0 && !Object.values(failures).some(({ isAgeing }) => isAgeing))
    compilation.report(
      [...path, "age"],
      '"age" has no effect without failure rates by year of age; remove it, or specify rates such as afr: [12%, 8%, 15%]',
    );
  for (const [failure, given] of Object.entries(failures)) {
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
    } = given;
    const at = [...path, "failures", failure];
    const cause = `${kind} ${failure}`;
    if (isAgeing) compilation.checkFailures(at, cumulativeHazard(lifetime, age, age + scenario.horizon));
    else compilation.checkLifetime(at, mean(lifetime));
    const renewed = renewalOf(compilation, owner, given, [...at, "renewed"]);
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
      ...(repair === undefined
        ? resetOf(given, resetsAfter)
        : { repair, crew: compilation.crewOf(owner, by) }),
      ...(owner === "host" && effect && effect !== "down" && { effect }),
      ...(owner === "host" && slow && { slow }),
      diskLoss,
      warning,
    });
    const group = processGroups.get(pathText(at)) ?? { path: at, given, failure, cause, processes: [] };
    group.processes.push(index);
    processGroups.set(pathText(at), group);
  }
}

/** What only a test finds, no health check does. */
function resetOf(
  { noticed = fixed(0), tested }: Failure,
  resetsAfter: Distribution,
): Partial<FailureProcess> {
  if (tested !== undefined) return { resetBy: "people" };
  return isNever(resetsAfter)
    ? { resetBy: "people", noticed }
    : { resetBy: "platform", noticed: resetsAfter };
}

/** What has no memory needs no renewal, and then fails at the same moments in every variant. */
function renewalOf(
  compilation: Compilation,
  owner: Owner,
  { lifetime, isAgeing, aged, renewed }: Failure,
  path: Path,
): FailureProcess["renewed"] {
  if (lifetime === undefined || isNever(lifetime) || isAgeing || renewed === "repair") return undefined;
  const byDefault = owner === "host" || owner === "instance" ? "restart" : undefined;
  if (renewed === undefined || renewed === byDefault) {
    const hasMemory = !isExponential(lifetime) || (aged !== undefined && mean(aged) > 0);
    return hasMemory ? byDefault : undefined;
  }
  const words = RENEWALS[owner];
  const changes = Object.keys(compilation.scenario.changes ?? {});
  const word = words.find((one) => one === renewed);
  if (word === undefined && !changes.includes(renewed))
    compilation.reportUnknown(path, `change or ${owner} renewal event`, renewed, [
      "repair",
      ...words,
      ...changes,
    ]);
  return word ?? changes.indexOf(renewed);
}

const RENEWALS: Readonly<Record<Owner, readonly ("restart" | "migration")[]>> = {
  host: ["restart"],
  instance: ["restart", "migration"],
  domain: ["restart"],
  service: [],
};
