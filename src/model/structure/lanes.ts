/** The parts of a rollout stage that proceed side by side. */
import type { RolloutStage } from "../changes.ts";
import type { Model } from "../model.ts";

/** Splits a stage of hosts into one lane for each cluster. Any other stage is its only lane. */
export function lanesOf({ hosts }: Pick<Model, "hosts">, stage: RolloutStage): RolloutStage[] {
  if (stage.kind !== "host") return [stage];
  const byCluster = Map.groupBy(stage.subjects, (host) => hosts[host].cluster);
  return [...byCluster.values()].map((subjects) => ({ ...stage, subjects }));
}
