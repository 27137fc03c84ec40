/** Warns where the scenario does not say enough for the rules of a failover manager. */
import type { Model } from "../model/model.ts";
import type { ScenarioFinding } from "./warning.ts";

export function unknownManagerNeeds({ data = [], services }: Model): ScenarioFinding[] {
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
