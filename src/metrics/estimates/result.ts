/**
 * The result of a run, from which all output is built. It is the same whether it is estimated from the
 * replications (estimate.ts) or read from a results folder (read.ts).
 */

import type { Interval } from "../../statistics/interval.ts";
import type { COST_TOTAL_METRICS, DOWNTIME_COST_METRICS } from "../definitions/cost.ts";
import type { MetricFamilyValuesOf, MetricValuesOf } from "../definitions/metric.ts";
import type { PLATFORM_METRICS } from "../definitions/platform.ts";
import type { QUORUM_METRIC_FAMILIES, QUORUM_METRICS } from "../definitions/quorum.ts";
import type { ROLLOUT_METRICS } from "../definitions/rollout.ts";
import type { PLACEMENT_RULE_METRICS } from "../definitions/rule.ts";
import type { SERVICE_METRIC_FAMILIES, SERVICE_METRICS } from "../definitions/service/index.ts";
import type { AvailabilitySloWithVerdict } from "../definitions/service/objective.ts";
import type { DOWNTIME_SHARE_METRIC_FAMILIES } from "../definitions/service/shares.ts";
import type { SloWithVerdict } from "../definitions/service/thresholds.ts";
import type { SERVICE_SET_METRICS } from "../definitions/service-set.ts";
import type { TOTAL_METRIC_FAMILIES, TOTAL_METRICS } from "../definitions/total.ts";
import type { ServiceRootCauseRow } from "./causes.ts";
import type { CutSet } from "./cut-sets.ts";
import type { ComponentImportanceRow } from "./importance.ts";
import type { RunManifest } from "./manifest.ts";
import type { RootCauseRiskRow } from "./risks.ts";

export interface Result extends RunEstimates {
  /** The contents of run.json: the scenario, settings, SLO verdicts and warnings of the run. */
  readonly run: RunManifest;
}

/** The estimates of a run. All fields are empty if no replication finished. */
export interface RunEstimates {
  /** The services, in the order of the scenario. */
  readonly services: readonly ServiceResult[];
  /**
   * Sets of identical services, such as the APIs of many tenants. Each service in a set is also listed in
   * `services`.
   */
  readonly sets: readonly ServiceSetResult[];
  /** The totals over the priced services, and over each set. Empty for results of releases before 0.12.0. */
  readonly totals?: readonly TotalResult[];
  /** The root causes of downtime, sorted by cost and then by downtime, highest first. */
  readonly risks: readonly RootCauseRiskRow[];
  /**
   * The root causes of each service's downtime. Empty for results that were saved in a format version before
   * 13.
   */
  readonly causes: readonly ServiceRootCauseRow[];
  /** Platform activity, such as restarts and migrations per year. */
  readonly platform: Partial<MetricValuesOf<typeof PLATFORM_METRICS>>;
  /** The losses of each quorum's majority. Empty for results of releases before 0.9.0. */
  readonly quorums?: readonly QuorumResult[];
  /** What the rollouts of each recurring change achieved. Empty for results of releases before 0.11.0. */
  readonly changes?: readonly ChangeResult[];
  /** The violations of each placement rule. */
  readonly rules: readonly PlacementRuleResult[];
  /** The cost metrics. Empty if the scenario specifies no costs. */
  readonly cost: Partial<MetricValuesOf<typeof COST_TOTAL_METRICS & typeof DOWNTIME_COST_METRICS>>;
}

/**
 * The estimates that need only a service's outages, and not their causes. A parameter sweep computes only
 * these.
 */
export interface ServiceEstimates {
  readonly name: string;
  /** The observed time of one replication, in seconds. */
  readonly observed: number;
  /** The long-run availability SLO and its verdict. Undefined if the service has no such SLO. */
  readonly objective: AvailabilitySloWithVerdict | undefined;
  /** All SLOs of the service, of every kind, with their verdicts. */
  readonly thresholds: readonly SloWithVerdict[];
  /** The estimates, named as in metrics.arrow. */
  readonly metrics: MetricValuesOf<typeof SERVICE_METRICS>;
  /**
   * The metrics that have a list of values instead of one: a value per SLO, or a value per uncertain
   * input parameter.
   */
  readonly each: MetricFamilyValuesOf<typeof SERVICE_METRIC_FAMILIES>;
  readonly guessed?: GuessedDowntime;
}

/** The downtime of a service from the failures that stop assumed components, such as an array. */
export interface GuessedDowntime {
  /** The key that describes the component with the most downtime. */
  readonly setting: string;
  readonly downtime_s_per_year: number;
}

/**
 * Returns whether a service has an estimate of data loss, or a recovery time or recovery point objective (RTO
 * or RPO).
 */
export function hasDataLossOrRecoverySlo({ metrics, thresholds }: ServiceEstimates): boolean {
  return metrics.chance_of_data_loss !== undefined || thresholds.some(({ recovery }) => recovery);
}

export interface ServiceResult extends ServiceEstimates {
  /**
   * The shares of the downtime by root cause, by level of the failed component (such as host or rack) and by
   * recovery phase (such as detection), largest first.
   */
  readonly shares: MetricFamilyValuesOf<typeof DOWNTIME_SHARE_METRIC_FAMILIES>;
  /** The expected downtime cost over the scenario's costing period. Undefined if downtime has no price. */
  readonly costOfDowntime: Interval | undefined;
  /** Component importance, sorted by the downtime saved if the component never failed, highest first. */
  readonly importance: readonly ComponentImportanceRow[];
  /** The observed minimal cut sets, sorted by downtime, highest first. */
  readonly cutSets: readonly CutSet[];
}

export interface ServiceSetResult {
  readonly name: string;
  readonly services: readonly ServiceResult[];
  /** The metrics averaged over `services`. */
  readonly metrics: MetricValuesOf<typeof SERVICE_SET_METRICS>;
}

export interface TotalResult {
  /** The name of a set, or "priced services". */
  readonly name: string;
  readonly metrics: MetricValuesOf<typeof TOTAL_METRICS>;
  readonly each: MetricFamilyValuesOf<typeof TOTAL_METRIC_FAMILIES>;
}

interface PlacementRuleResult {
  readonly name: string;
  /** True for a hard rule, and false for a soft rule. */
  readonly must: boolean;
  readonly metrics: MetricValuesOf<typeof PLACEMENT_RULE_METRICS>;
}

export interface QuorumResult {
  readonly name: string;
  readonly metrics: MetricValuesOf<typeof QUORUM_METRICS>;
  /** The losses and elections by trigger. The lists are empty for results of releases before 0.10.0. */
  readonly each?: MetricFamilyValuesOf<typeof QUORUM_METRIC_FAMILIES>;
}

export interface ChangeResult {
  readonly name: string;
  readonly metrics: MetricValuesOf<typeof ROLLOUT_METRICS>;
}
