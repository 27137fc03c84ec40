/**
 * What a run came to. It is made from the record of its replications (estimate.ts) or read from its folder (read.ts), and is
 * the same either way; everything that shows results takes it.
 */
import type { Interval } from "../../statistics/interval.ts";
import type { DOWNTIME_COST, PAID } from "../metrics/cost.ts";
import type { ValuesOf, ValuesOfEach } from "../metrics/metric.ts";
import type { PLATFORM_METRICS } from "../metrics/platform.ts";
import type { RULE_METRICS } from "../metrics/rule.ts";
import type { SERVICE_FAMILIES, SERVICE_METRICS } from "../metrics/service/index.ts";
import type { Objective } from "../metrics/service/objective.ts";
import type { DOWNTIME_SHARES } from "../metrics/service/shares.ts";
import type { Threshold } from "../metrics/service/thresholds.ts";
import type { SET_METRICS } from "../metrics/service-set.ts";
import type { CutSet } from "./cut-sets.ts";
import type { Importance } from "./importance.ts";
import type { RunManifest } from "./manifest.ts";
import type { Risk } from "./risks.ts";

export interface Result extends Estimates {
  /** What ran, how, and what to know before relying on it: run.json. */
  readonly run: RunManifest;
}

/** All that is estimated from the replications; without a finished one there is nothing in it. */
export interface Estimates {
  /** In the order of the scenario. */
  readonly services: readonly ServiceResult[];
  /** Services alike, such as the APIs of many tenants; each is among `services` too. */
  readonly sets: readonly SetResult[];
  /** The worst first. */
  readonly risks: readonly Risk[];
  /** What the platform had to do. */
  readonly platform: Partial<ValuesOf<typeof PLATFORM_METRICS>>;
  readonly rules: readonly RuleResult[];
  /** Nothing when the scenario says nothing of costs. */
  readonly cost: Partial<ValuesOf<typeof PAID & typeof DOWNTIME_COST>>;
}

/** A service as far as its own outages tell, which is all that is known of it in a sweep. */
export interface ServiceEstimates {
  readonly name: string;
  /** Observed time of a replication, s. */
  readonly observed: number;
  /** Of the availability in the long run; undefined when none is stated. */
  readonly objective: Objective | undefined;
  /** That, and what is asked of single years. */
  readonly thresholds: readonly Threshold[];
  readonly metrics: ValuesOf<typeof SERVICE_METRICS>;
  readonly each: ValuesOfEach<typeof SERVICE_FAMILIES>;
}

export interface ServiceResult extends ServiceEstimates {
  /** Shares of its downtime, the largest first. */
  readonly shares: ValuesOfEach<typeof DOWNTIME_SHARES>;
  /** Undefined when its downtime costs nothing. */
  readonly costOfDowntime: Interval | undefined;
  /** The part whose absence would save most comes first. */
  readonly importance: readonly Importance[];
  /** Most downtime first. */
  readonly cutSets: readonly CutSet[];
}

export interface SetResult {
  readonly name: string;
  readonly services: readonly ServiceResult[];
  /** Means over the services. */
  readonly metrics: ValuesOf<typeof SET_METRICS>;
}

export interface RuleResult {
  readonly name: string;
  readonly must: boolean;
  readonly metrics: ValuesOf<typeof RULE_METRICS>;
}
