/**
 * What the platform has to do in a year, and what it cannot serve. Warm-up included: these are rates over the whole simulated
 * time.
 */

import { scaleInterval } from "../../statistics/interval.ts";
import { ACTIVITY } from "../../tables/tables.ts";
import { formatNumber, formatShare } from "../../text/format/format.ts";
import { YEAR } from "../../text/units.ts";
import type { ActivityKept, ExperimentRecord } from "../accumulators/record.ts";
import { partOf, type Sureness, shareOfTime, timesAYear } from "./estimators.ts";
import type { Catalogue, Metric } from "./metric.ts";

interface PlatformSource extends Sureness {
  readonly record: ExperimentRecord;
}

export const PLATFORM_METRICS = {
  incidents_per_year: counted("incidents"),
  host_failures_per_year: counted("host_failures", "host failures per year"),
  instance_failures_per_year: counted("instance_failures"),
  restarts_per_year: counted("restarts", "instance restarts per year"),
  restarts_failed_per_year: counted("restarts_failed", "failed restarts per year", "alone"),
  migrations_per_year: counted("migrations", "live migrations per year"),
  migrations_failed_per_year: counted("migrations_failed", "failed live migrations per year"),
  rebalancing_moves_per_year: counted("rebalancing_moves", "rebalancing migrations per year", "alone"),
  maintenance_hosts_per_year: counted("maintenance_hosts", "host maintenance operations per year", "alone"),
  elections_per_year: counted("elections", "leader elections per year", "alone"),
  quorum_losses_per_year: counted("quorum_losses", "quorum losses per year"),
  data_losses_per_year: counted("data_losses", "quorum data losses per year"),
  fencings_per_year: counted("fencings", "hosts fenced per year", "alone"),
  volume_outages_per_year: counted("volume_outages", "volume outages per year", "alone"),
  volumes_lost_per_year: counted("volumes_lost", "volumes permanently lost per year"),
  rebuilds_per_year: counted("rebuilds", "replica rebuilds per year", "alone"),
  stranded_instance_hours_per_year: {
    unit: "h/year",
    label: "stranded instance-hours per year",
    description: "Total time that instances spend waiting for an eligible host.",
    tell: formatNumber,
    estimate: ({ record: { model, activity }, ...sure }) => {
      if (model.instances === 0) return undefined;
      // As a share of all instance time it has an upper bound even when no instance was ever stranded.
      const instanceTime = model.instances * model.horizon;
      const stranded = activity.stranded_instance_s.values();
      const shares = stranded.map((seconds) => Math.min(1, seconds / instanceTime));
      return scaleInterval(shareOfTime(shares, sure), (model.instances * YEAR) / 3600);
    },
  },
  unmet_cpu_share: {
    unit: "1",
    label: "share of CPU demand not served",
    detail: "alone",
    description: "Share of the CPU demand that hosts could not serve.",
    tell: formatShare,
    estimate: ({ record: { activity, replications }, ...sure }) => {
      const demanded = activity.demanded_cpu_core_s.values();
      if (!demanded.some((coreSeconds) => coreSeconds > 0)) return undefined;
      const share = partOf(activity.unmet_cpu_core_s.values(), demanded, sure);
      return { ...share, observations: replications };
    },
  },
} satisfies Catalogue<PlatformSource>;

/** How often in a year something happens that the activity table counts in a column, which says what that is. */
function counted(column: ActivityKept, label?: string, detail?: "alone"): Metric<PlatformSource> {
  const { description = "" } = ACTIVITY.columns.find(({ name }) => name === column) ?? {};
  return {
    unit: "1/year",
    description,
    label,
    detail,
    tell: formatNumber,
    estimate: ({ record: { activity, model }, ...sure }) =>
      timesAYear(activity[column].values(), model.horizon, sure),
  };
}
