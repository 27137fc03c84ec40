/**
 * Warns about quorums with two members. Both must be up, so the pair is down more often than a single member.
 */
import type { Model } from "../model/model.ts";
import type { Scenario } from "../scenario/index.ts";
import type { ScenarioFinding } from "./warning.ts";

export function twoMemberQuorumWarnings(
  { services: written = {} }: Scenario,
  { quorums, services }: Model,
): ScenarioFinding[] {
  return services.flatMap(({ name, oneOf = name, terms }) => {
    const quorumParts = terms.flatMap(({ parts }) => parts.filter(({ kind }) => kind === "quorum"));
    return Object.entries(written[oneOf]?.quorum ?? {}).flatMap(
      ([quorum, { members }], i): ScenarioFinding[] => {
        if (quorums[quorumParts[i].index].members.length !== 2) return [];
        const parts = [oneOf, ...members.flatMap(({ names }) => names)];
        return [
          { code: "two-member-quorum", parts, figures: { quorum }, path: ["services", oneOf, "quorum"] },
        ];
      },
    );
  });
}
