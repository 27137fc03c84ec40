/**
 * Warns if a scenario lacks information that is needed to simulate a failover manager, such as the lock store
 * or the operator that it depends on.
 */
import { isSoftwareFault } from "../model/failures.ts";
import type { Model } from "../model/model.ts";
import { transitiveDependencies } from "../model/structure/terms.ts";
import { failureModesOf } from "../scenario/compile/compile.ts";
import type { ResolvedScenario } from "../scenario/index.ts";
import type { ScenarioFinding } from "./warning.ts";

/**
 * Warns about each automatic failover manager that needs a lock store, the Kubernetes API or an operator, if
 * the scenario does not specify that dependency.
 */
export function unstatedFailoverNeedWarnings({ data = [], services }: Model): ScenarioFinding[] {
  return data.flatMap(({ service, members, failover }): ScenarioFinding[] => {
    const { needsStore, isOperator, isAutomatic, needs, locks = needs } = failover;
    if (!needsStore || !isAutomatic || (isOperator && members.length === 1)) return [];
    const lacksOperator = isOperator && needs.length === locks.length && needs.length < 2;
    if (locks.length > 0 && !lacksOperator) return [];
    const { name, oneOf = name } = services[service];
    const missing = locks.length > 0 ? "operator" : isOperator ? "api" : "lock";
    return [
      {
        code: "unknown-manager-needs",
        parts: [oneOf],
        figures: { missing },
        path: ["services", oneOf, "failover", "manager"],
      },
    ];
  });
}

/**
 * Warns about failure modes whose scope (the database process or the whole machine) is guessed from their
 * name, where that scope determines how long a failover takes.
 */
export function guessedFailureScopeWarnings(resolved: ResolvedScenario, model: Model): ScenarioFinding[] {
  const members = (model.data ?? []).flatMap(({ members, failover }) =>
    failover.databaseTakes && members.length > 1
      ? members.flatMap((member) => transitiveDependencies(model, member))
      : [],
  );
  const managed = new Set(members.flatMap(({ kind, index }) => (kind === "instance" ? index : [])));
  if (managed.size === 0) return [];
  return failureModesOf(resolved).flatMap(({ path, failure, processes }): ScenarioFinding[] => {
    const process = processes
      .map((each) => model.processes[each])
      .find(({ owner, subject }) => owner === "instance" && managed.has(subject));
    if (process === undefined || (process.scope ?? process.resetBy ?? process.effect)) return [];
    const figures = { scope: isSoftwareFault(process) ? "process" : "machine" };
    return [{ code: "guessed-failure-scope", parts: [failure], figures, path, atKey: true }];
  });
}
