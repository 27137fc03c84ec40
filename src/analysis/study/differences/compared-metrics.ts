/** The metrics on which designs are compared. Each yields one value per replication. */

import type { DataLossAccumulator } from "../../../metrics/accumulators/loss-accumulator.ts";
import type {
  ActivityColumn,
  RunAccumulator,
  ServiceRecords,
} from "../../../metrics/accumulators/run-accumulator.ts";
import type { WidenedQuantity } from "../../../metrics/definitions/service/account-margins.ts";
import {
  breachSharesByReplication,
  sloBreachFinderOf,
} from "../../../metrics/definitions/service/breach-chances.ts";
import { exceedancePseudoValues } from "../../../metrics/definitions/service/exceedance-chance.ts";
import type { UnseenFailure } from "../../../metrics/definitions/service/open-entries.ts";
import { electionsByReplication } from "../../../metrics/estimates/quorums.ts";
import { momentsOf } from "../../../statistics/moments.ts";
import { sum } from "../../../statistics/sum.ts";
import { formatErrorBudgetSlo } from "../../../text/format/objective.ts";
import { YEAR } from "../../../text/units.ts";

export type AttributedRecords = ServiceRecords & Pick<RunAccumulator, "attributed">;

interface ServiceComparand {
  readonly label: string;
  readonly unit: string;
  readonly quantity: WidenedQuantity;
  /**
   * Returns one value per replication: the metric's total for the service with index `service`, divided by
   * the observed time in seconds.
   */
  readonly rates: (run: AttributedRecords, service: number) => Float64Array;
  /** Returns the most that `failure`, which never occurred in the run, could add to the mean of `rates`. */
  readonly unseen: (failure: UnseenFailure, run: ServiceRecords) => number;
}

export const COMPARED_SERVICE_METRICS = {
  infrastructure_downtime_per_year: {
    label: "infrastructure downtime per year",
    unit: "s/year",
    quantity: "downtime",
    rates: infrastructureShares,
    unseen: ({ cause, share }, { model }) => (model.softwareCauses?.includes(cause) ? 0 : share),
  },
  downtime_per_year: {
    label: "expected downtime per year",
    unit: "s/year",
    quantity: "downtime",
    rates: ({ services }, service) => services[service].downtimeShares.values(),
    unseen: ({ share }, _) => share,
  },
  degraded_per_year: {
    label: "degraded time per year",
    unit: "s/year",
    quantity: "degraded",
    rates: ({ services }, service) => services[service].degradedShares.values(),
    unseen: () => 0,
  },
  outages_per_year: {
    label: "outages per year",
    unit: "1/year",
    quantity: "outages",
    rates: ({ services }, service) => {
      const { outageCounts, observed } = services[service];
      return outageCounts.values().map((count) => count / observed);
    },
    unseen: ({ missed }, { model }) => missed / (model.horizon - model.warmUp),
  },
} satisfies Record<string, ServiceComparand>;

export type ComparedMetric = keyof typeof COMPARED_SERVICE_METRICS;

/** Returns the share of the observed time in which a service was down for a cause other than software. */
function infrastructureShares(
  { model, attributed, services }: AttributedRecords,
  service: number,
): Float64Array {
  const { byCause, downtimes } = attributed[service];
  const shares = new Float64Array(downtimes.length);
  for (const [cause, seconds] of byCause.entries(downtimes.length)) {
    if (model.softwareCauses?.includes(cause)) continue;
    for (let i = 0; i < seconds.length; i++) shares[i] += seconds[i] / services[service].observed;
  }
  return attributed[service].expand(shares);
}

/**
 * If software causes more than this share of a service's downtime, it can mask a difference in infrastructure
 * downtime.
 */
const SOFTWARE_SHARE_MIN = 0.1;

/** Returns whether software caused a material share of the downtime of the service with index `service`. */
export function hasMaterialSoftwareDowntime(run: RunAccumulator, service: number): boolean {
  const total = momentsOf(run.services[service].downtimeShares.values()).mean;
  return total - momentsOf(infrastructureShares(run, service)).mean > SOFTWARE_SHARE_MIN * total;
}

/**
 * The metric that compares the chance of a breach per window. It applies to a service's first windowed SLO.
 */
export const COMPARED_SLO_WINDOW_METRICS = {
  window_breach_chance: { label: "chance of a breach per window" },
};

/**
 * Returns the text of the first windowed SLO of a service, and the share of breached windows in each
 * replication. Returns undefined if the service has no such SLO, or if no window was observed.
 */
export function sloWindowBreachShares(
  { model, services, uncertainty }: RunAccumulator,
  service: number,
): { readonly words: string; readonly values: Float64Array } | undefined {
  const slo = model.services[service].budgets?.find(({ window }) => window !== undefined);
  const accumulator = services[service];
  if (slo === undefined || accumulator.outages.replications === 0) return undefined;
  if (sloBreachFinderOf(slo, accumulator.observed).count === 0) return undefined;
  return {
    words: formatErrorBudgetSlo(slo),
    values: breachSharesByReplication(accumulator, slo, uncertainty).windows,
  };
}

interface LossComparand {
  readonly label: string;
  readonly unit: string;
  /** Returns one value per replication whose mean estimates the metric. */
  readonly values: (losses: DataLossAccumulator, run: ServiceRecords) => Float64Array;
}

/**
 * The data-loss metrics on which designs are compared, keyed by the name of the corresponding service
 * metric.
 */
export const COMPARED_DATA_LOSS_METRICS = {
  chance_of_data_loss: {
    label: "chance of losing data in a year",
    unit: "1",
    values: ({ any }, { uncertainty }) => exceedancePseudoValues(any, uncertainty),
  },
  data_lost_per_year: {
    label: "expected data lost per year",
    unit: "s/year",
    values: ({ seconds }, { model }) =>
      seconds.values().map((lost) => (lost * YEAR) / (model.horizon - model.warmUp)),
  },
} satisfies Record<string, LossComparand>;

export type PlatformRecords = ServiceRecords & Pick<RunAccumulator, "activity" | "quorums">;

interface PlatformComparand {
  readonly label: string;
  readonly unit: string;
  readonly values: (run: PlatformRecords) => Float64Array;
}

/**
 * The metrics that compare the benefit and costs of rebalancing, keyed by the name of the corresponding
 * platform metric.
 */
export const COMPARED_PLATFORM_METRICS = {
  unmet_cpu_share: { label: "share of CPU demand not served", unit: "1", values: unmetShares },
  migrations_per_year: { label: "live migrations per year", unit: "1/year", values: perYear("migrations") },
  stun_per_year: { label: "stun time per year", unit: "s/year", values: perYear("stun_s") },
  migration_interruption_per_year: {
    label: "interruption by live migrations per year",
    unit: "s/year",
    values: perYear("interruption_s"),
  },
  elections_per_year: {
    label: "leader elections per year",
    unit: "1/year",
    values: (run) =>
      electionsByReplication(run).map((count) => (count * YEAR) / (run.model.horizon - run.model.warmUp)),
  },
} satisfies Record<string, PlatformComparand>;

/**
 * Returns each replication's unmet CPU demand, divided by the mean demand of all replications. The mean of
 * these values is then the total unmet demand over the total demand.
 */
function unmetShares({ activity, replications }: PlatformRecords): Float64Array {
  const demanded = sum(activity.demanded_cpu_core_s.values()) / replications;
  return activity.unmet_cpu_core_s.values().map((unmet) => (unmet > 0 ? unmet / demanded : 0));
}

function perYear(column: ActivityColumn): PlatformComparand["values"] {
  return ({ activity, model }) => activity[column].values().map((total) => (total * YEAR) / model.horizon);
}
