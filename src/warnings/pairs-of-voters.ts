/** Quorums of two: both must be there, so two are down more often than one. */
import type { Model } from "../model/model.ts";
import type { Scenario } from "../scenario/index.ts";
import type { ScenarioFinding } from "./scenario-finding.ts";

export function pairsOfVoters(
  { services: written = {} }: Scenario,
  { quorums, services }: Model,
): ScenarioFinding[] {
  return services.flatMap(({ name, oneOf = name, terms }) => {
    const own = terms.flatMap(({ parts }) => parts.filter(({ kind }) => kind === "quorum"));
    return Object.entries(written[oneOf].quorum ?? {}).flatMap(
      ([quorum, { members }], i): ScenarioFinding[] => {
        if (quorums[own[i].index].members.length !== 2) return [];
        const parts = [oneOf, ...members.flatMap(({ names }) => names)];
        return [
          { code: "two-member-quorum", parts, figures: { quorum }, path: ["services", oneOf, "quorum"] },
        ];
      },
    );
  });
}
