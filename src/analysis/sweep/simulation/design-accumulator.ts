/** Accumulates the replications of one design of a sweep and reduces them to estimates. */

import { type ModelSummary, RunAccumulator } from "../../../metrics/accumulators/run-accumulator.ts";
import type { ServiceAccumulator } from "../../../metrics/accumulators/service-accumulator.ts";
import { serviceTablesOf } from "../../../metrics/accumulators/service-accumulators.ts";
import { estimateCatalogMetrics } from "../../../metrics/definitions/metric.ts";
import { PLATFORM_METRICS } from "../../../metrics/definitions/platform.ts";
import { estimateAssumptionEffects } from "../../../metrics/definitions/service/assumptions.ts";
import { sloMeasureByReplication } from "../../../metrics/definitions/service/slo-values.ts";
import type { Slo } from "../../../metrics/definitions/service/thresholds.ts";
import { unavailabilitiesOfRun } from "../../../metrics/definitions/service/unavailability.ts";
import { rootCauseRowsOf, type ServiceRootCauseRow } from "../../../metrics/estimates/causes.ts";
import { estimateChanges } from "../../../metrics/estimates/changes.ts";
import {
  costOfDowntime,
  estimateCost,
  estimateService,
  estimateSetMeans,
} from "../../../metrics/estimates/estimate.ts";
import { guessedDowntimeOf } from "../../../metrics/estimates/guessed-downtime.ts";
import { estimateQuorums, sourceOfAllQuorums } from "../../../metrics/estimates/quorums.ts";
import type {
  RunEstimates,
  ServiceEstimates,
  ServiceSetResult,
  TotalResult,
} from "../../../metrics/estimates/result.ts";
import { estimateTotals } from "../../../metrics/estimates/totals.ts";
import {
  describeWorstUnseenFailure,
  hasUnseenFailures,
  type WorstUnseenFailure,
} from "../../../metrics/estimates/unseen-warnings.ts";
import {
  isNearErrorBudget,
  type VerdictQualifier,
  verdictQualifierOf,
} from "../../../metrics/estimates/verdict-doubts.ts";
import { type DowntimeSharesByAssumption, smallSampleWarnings } from "../../../metrics/estimates/warnings.ts";
import type { OmittedCauses } from "../../../model/causes/omitted-causes.ts";
import type { Model } from "../../../model/model.ts";
import type { CheckpointedDesign } from "../../../runner/checkpoints/checkpoint-store.ts";
import { resultStorageSpecFor } from "../../../runner/run-tables.ts";
import type { Interval } from "../../../statistics/interval.ts";
import { complementInterval } from "../../../statistics/nines.ts";
import type { ReplicationGroupMeans } from "../../../statistics/sensitivity/noisy-output.ts";
import { parameterSampleIndexOf } from "../../../statistics/uncertainty/parameter-samples.ts";
import type { ParameterUncertaintyEstimator } from "../../../statistics/uncertainty/parameter-uncertainty.ts";
import { assumptionEffects } from "../../../statistics/uncertainty/plausible-range.ts";
import {
  ACTIVITY_TABLE,
  CAUSAL_CHAINS_TABLE,
  INCIDENTS_TABLE,
  QUORUM_EVENTS_TABLE,
  QUORUMS_TABLE,
  ROLLOUTS_TABLE,
  RULE_VIOLATIONS_TABLE,
  SAMPLES_TABLE,
  UNFORCED_OUTAGES_TABLE,
} from "../../../tables/tables.ts";
import { YEAR } from "../../../text/units.ts";
import type { SiteCapacity } from "../../../warnings/unequal-capacity.ts";
import type { AutomaticRecovery } from "../../../warnings/unequal-recovery.ts";
import type { Warning } from "../../../warnings/warning.ts";
import type { DesignSummary, ReportedService } from "../../study/design-summary.ts";
import { withoutPricesOf } from "../../study/differences/shared-prices.ts";
import type { StudiedDesign } from "../../study/studied-design.ts";
import type { DesignValues } from "../designs/design.ts";
import type { DesignObservations } from "../selection/selector.ts";

/** The estimates for a design, from the replications that were simulated. */
export interface SweepDesignResult
  extends Partial<Pick<RunEstimates, "quorums" | "cost">>,
    Omit<StudiedDesign, "number" | "summary"> {
  readonly replications: number;
  readonly sets?: readonly Omit<ServiceSetResult, "services">[];
  readonly totals?: readonly (TotalResult & Pick<DesignServiceEstimates, "groupMeans">)[];
  /** The estimates for each reported service. The list is empty if there are no replications. */
  readonly services: readonly DesignServiceEstimates[];
  /**
   * The size of each nonempty group of replications. Sensitivity measures use these groups to estimate
   * sampling error.
   */
  readonly groupCounts: Float64Array;
  /**
   * The failures that the replications did not sample, and for which a confidence interval was therefore
   * widened.
   */
  readonly unseen?: readonly WorstUnseenFailure[];
  /** For each reported service, the shares of its downtime that rest on assumed values. */
  readonly assumedShares?: readonly DowntimeSharesByAssumption[];
  /** The root causes of every service, whether or not it is reported. */
  readonly causes?: readonly ServiceRootCauseRow[];
  /**
   * The findings that `DesignWarningFinder` adds. They are absent if the sweep was interrupted before this
   * design was checked.
   */
  readonly findings?: DesignFindings;
}

/** A design with its parameter values and simulation results. */
export interface SimulatedDesign extends SweepDesignResult {
  readonly number: number;
  readonly label?: string;
  /**
   * The value of each parameter. If the design does not change a parameter, this is the baseline value,
   * or undefined if the scenario has none.
   */
  readonly values: DesignValues;
  readonly summary: DesignSummary;
}

/**
 * The warnings, omitted causes of outages and capacity figures that `quorate run` would report for a design.
 */
export interface DesignFindings {
  readonly warnings: readonly Warning[];
  readonly omitted: readonly OmittedCauses[];
  readonly capacity: SiteCapacity;
  readonly recovery: AutomaticRecovery;
}

export interface DesignServiceEstimates extends ServiceEstimates {
  /**
   * The service's mean downtime, in seconds per year, in each of the `REPLICATION_GROUP_COUNT` groups into
   * which the replications are divided.
   */
  readonly groupMeans: ReplicationGroupMeans;
  readonly qualifier?: VerdictQualifier;
  /** The expected cost of this service's downtime over the cost period, if it has a price. */
  readonly costOfDowntime?: Interval;
}

/** The result of a design that has no replications. */
export const EMPTY_SWEEP_DESIGN_RESULT: SweepDesignResult = {
  replications: 0,
  services: [],
  groupCounts: new Float64Array(0),
};

/**
 * The number of groups into which the replications of a design are divided. The variation between
 * groups lets sensitivity measures separate sampling error from real effects.
 */
export const REPLICATION_GROUP_COUNT = 30;

/** Replications that share a sample of the uncertain parameters are correlated, so they share a group. */
export function replicationGroupOf(replication: number, isUncertain = false): number {
  return (isUncertain ? parameterSampleIndexOf(replication) : replication) % REPLICATION_GROUP_COUNT;
}

/** The replications with which all designs of a sweep start. */
export interface FirstStage {
  readonly replications?: number;
  /** Whether any design has uncertain parameters. */
  readonly isUncertain?: boolean;
}

/**
 * The maximum number of outages kept per service, at 56 bytes each. A sweep with `--select` holds the records
 * of up to 200 designs in memory, and this many outages estimate any quantile well enough. A design
 * with an SLO for windows or years uses the larger limit of `quorate run` instead, because such SLOs are
 * judged from the stored outages.
 */
const OUTAGES_MAX = 20_000;

/**
 * Returns which tables and rows a `DesignAccumulator` reads. The checkpoints of its design must store them.
 */
export function checkpointedTablesOf(model: Model): Pick<CheckpointedDesign, "tables" | "thinned"> {
  const tables = [
    ...serviceTablesOf(model),
    UNFORCED_OUTAGES_TABLE,
    SAMPLES_TABLE,
    ACTIVITY_TABLE,
    RULE_VIOLATIONS_TABLE,
    ...(model.quorums.length > 0 ? [QUORUMS_TABLE, QUORUM_EVENTS_TABLE] : []),
    ...(model.changes.length > 0 ? [ROLLOUTS_TABLE] : []),
  ];
  if (model.assumptions === undefined && model.assumedRecoveries === undefined) return { tables };
  return {
    tables: [...tables, CAUSAL_CHAINS_TABLE, INCIDENTS_TABLE],
    thinned: resultStorageSpecFor(model, false).thinned,
  };
}

interface DesignAccumulation {
  readonly model: ModelSummary;
  readonly watched: readonly ReportedService[];
  readonly leastReplications?: number;
  /** The indexes of the services that a selection observes, in its order. */
  readonly judged?: readonly number[];
  /** The names of the services that the total cost leaves out. */
  readonly unshared?: readonly string[];
  readonly uncertainty?: ParameterUncertaintyEstimator;
}

/** Estimates the reported services of one design. It tracks all services, because they bound each other. */
export class DesignAccumulator extends RunAccumulator implements DesignObservations {
  readonly leastReplications: number;
  readonly #watched: readonly ReportedService[];
  readonly #judged: readonly number[];
  readonly #unshared: readonly string[];

  constructor({
    model,
    watched,
    leastReplications = 0,
    judged,
    unshared = [],
    uncertainty,
  }: DesignAccumulation) {
    const reported = watched.map(({ index }) => index);
    const needsOutages = model.services.some(
      ({ yearly, budgets }) => yearly !== undefined || budgets !== undefined,
    );
    super(model, uncertainty, {
      reported: new Set(reported),
      outagesMax: needsOutages ? undefined : OUTAGES_MAX,
    });
    this.leastReplications = leastReplications;
    this.#watched = watched;
    this.#judged = judged ?? reported;
    this.#unshared = unshared;
  }

  unavailabilities(service: number): Float64Array {
    return this.services[this.#judged[service]].downtimeShares.values();
  }

  sloValues(service: number, slo: Slo): Float64Array {
    return sloMeasureByReplication(this.services[this.#judged[service]], slo);
  }

  /**
   * Returns the estimates from all replications so far. `groupMeans`, the means of the groups of replications
   * (see `replicationGroupOf`), use only the first stage.
   */
  result(confidence: number, { replications = Infinity, isUncertain }: FirstStage = {}): SweepDesignResult {
    if (this.replications === 0) return EMPTY_SWEEP_DESIGN_RESULT;
    const { uncertainty } = this;
    const groups = Array.from({ length: Math.min(replications, this.replications) }, (_, replication) =>
      replicationGroupOf(replication, isUncertain),
    );
    const groupCounts = new Float64Array(new Set(groups).size);
    for (const group of groups) groupCounts[group]++;
    const numbers = this.#watched.map(({ index }) => index);
    const unavailability = unavailabilitiesOfRun(this, confidence);
    const services = this.#watched.map((service) => {
      const record = this.services[service.index];
      const estimates = estimateService(service, record, unavailability[service.index], confidence, {
        uncertainty,
      });
      return {
        ...estimates,
        guessed: guessedDowntimeOf(this, service.index),
        qualifier: this.#qualifierOf(service.index, estimates, unavailability[service.index]),
        costOfDowntime: costOfDowntime(this, confidence, service.index),
        groupMeans: groupMeans(record, groupCounts, groups),
      };
    });
    const cost = estimateCost(withoutPricesOf(this, this.#unshared), confidence);
    return {
      replications: this.replications,
      services,
      groupCounts,
      sets: estimateSetMeans(this, confidence),
      totals: estimateTotals(this, confidence).map((result, i) => {
        const { total, mean } = this.totals[i];
        const means = groupMeans(mean, groupCounts, groups);
        return { ...result, groupMeans: means.map((seconds) => seconds * total.members.length) };
      }),
      platform: estimateCatalogMetrics(PLATFORM_METRICS, {
        accumulator: this,
        quorums: sourceOfAllQuorums(this, confidence, unavailability),
        confidence,
        uncertainty,
      }),
      quorums: estimateQuorums(this, confidence, unavailability),
      changes: estimateChanges(this, confidence),
      cost,
      downtimeCost: cost.cost_downtime_period,
      assumedShares: services.map(({ thresholds }, i) => ({
        hasSlo: thresholds.length > 0,
        shares: this.assumed === undefined ? [] : assumptionEffects(this.assumed.of(numbers[i])),
      })),
      causes: this.attributed.flatMap((attributed, service) =>
        rootCauseRowsOf(this.model, service, attributed, {
          confidence,
          uncertainty,
        }),
      ),
      unseen: services.flatMap((service, i) =>
        hasUnseenFailures(service)
          ? describeWorstUnseenFailure(service.name, this.services[numbers[i]], this.model.causes)
          : [],
      ),
    };
  }

  /** The plausible range is slow to sample, so this computes it only near an error budget. */
  #qualifierOf(
    service: number,
    estimates: ServiceEstimates,
    unavailability: Interval,
  ): VerdictQualifier | undefined {
    if (!estimates.thresholds.some(isNearErrorBudget)) return undefined;
    const effects = estimateAssumptionEffects(this, service, unavailability, unavailability.confidence);
    const range = effects && complementInterval(effects.range);
    return verdictQualifierOf({
      ...estimates,
      metrics: { ...estimates.metrics, availability_plausible: range },
    });
  }

  /** Returns the warnings that the sample is too small for a reported service. */
  smallSampleWarnings(): Warning[] {
    return smallSampleWarnings({
      model: { ...this.model, services: this.#watched.map(({ index }) => this.model.services[index]) },
      services: this.#watched.map(({ index }) => this.services[index]),
    });
  }
}

function groupMeans(
  { downtimeShares }: ServiceAccumulator,
  counts: Float64Array,
  groups: readonly number[],
): ReplicationGroupMeans {
  const sums = new Float64Array(counts.length);
  const shares = downtimeShares.values();
  for (const [replication, group] of groups.entries()) sums[group] += shares[replication];
  return sums.map((sum, group) => (sum / counts[group]) * YEAR);
}
