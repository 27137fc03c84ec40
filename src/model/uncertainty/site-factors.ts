/**
 * Applies site factors, which scale all random failure rates and manual repair times of a model to match one
 * site.
 */
import { type Distribution, scaledDistribution } from "../../kernel/distributions.ts";
import type { Model } from "../model.ts";

export interface SiteFactors<Factor = number> {
  /** Multiplies the rates of spontaneous failures, and the chances that a change fails. */
  readonly rates: Factor;
  /**
   * The multiplier on the times that people take to notice a failure, respond and repair. It does not apply
   * to automatic recovery.
   */
  readonly times: Factor;
}

export function withSiteFactors(model: Model, { rates, times }: SiteFactors): Model {
  const slower = <T extends { readonly [K in Key]?: Distribution }, Key extends keyof T>(
    owner: T,
    ...keys: Key[]
  ): T => ({
    ...owner,
    ...Object.fromEntries(
      keys.flatMap((key) => (owner[key] ? [[key, scaledDistribution(owner[key], times)]] : [])),
    ),
  });
  const likelier = <T extends { readonly probability: number }>(change: T): T => ({
    ...change,
    probability: Math.min(1, change.probability * rates),
  });
  return {
    ...model,
    processes: model.processes.map((process) => ({
      ...(process.resetBy === "platform" ? process : slower(process, "noticed", "repair")),
      lifetime: scaledDistribution(process.lifetime, 1 / rates),
      ...(process.age !== undefined && { age: process.age / rates }),
    })),
    commonCauses: model.commonCauses.map((cause) => ({
      ...cause,
      interval: scaledDistribution(cause.interval, 1 / rates),
      ...(cause.jointFailure && { jointFailure: slower(cause.jointFailure, "noticed", "repair") }),
    })),
    badChanges: model.badChanges.map((change) => likelier(slower(change, "noticed", "rollback"))),
    operatorErrors: model.operatorErrors.map(likelier),
    crews: model.crews.map((crew) => slower(crew, "response", "onCall")),
    clusters: model.clusters.map((cluster) => ({
      ...slower(cluster, "assumedResponse"),
      recovery: slower(cluster.recovery, "operator", "reset", "hostCheck"),
    })),
    groups: model.groups.map((group) =>
      group.recovery ? { ...group, recovery: slower(group.recovery, "operator") } : group,
    ),
  };
}
