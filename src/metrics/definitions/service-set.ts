/** Defines the metrics that average over a set of identical services, such as the APIs of many tenants. */

import { type Interval, scaleInterval } from "../../statistics/interval.ts";
import { complementInterval } from "../../statistics/nines.ts";
import {
  formatAvailability,
  formatDurationInterval,
  formatNumberInterval,
} from "../../text/format/format.ts";
import { YEAR } from "../../text/units.ts";
import type { NumberList } from "../accumulators/number-list.ts";
import type { ServiceAccumulator } from "../accumulators/service-accumulator.ts";
import { weightedEqually } from "../accumulators/total-accumulator.ts";
import { type ConfidenceIntervalOptions, estimateRatePerYear } from "./estimators.ts";
import type { MetricCatalog } from "./metric.ts";
import { weightedUnavailability } from "./service/weighted.ts";

interface SetSource extends ConfidenceIntervalOptions {
  readonly accumulators: readonly ServiceAccumulator[];
}

/**
 * The metrics of a set of identical services. The services share hosts and are correlated, so their values
 * are summed per replication to get independent observations.
 */
export const SERVICE_SET_METRICS = {
  mean_availability: {
    unit: "1",
    label: "mean availability",
    description: "Availability, averaged over the services.",
    format: formatAvailability,
    estimate: (source) => complementInterval(unavailability(source)),
  },
  mean_downtime_per_year: {
    unit: "s/year",
    label: "mean downtime per year",
    description: "Expected downtime per year, averaged over the services.",
    format: formatDurationInterval,
    estimate: (source) => scaleInterval(unavailability(source), YEAR),
  },
  mean_outages_per_year: {
    unit: "1/year",
    label: "mean outages per year",
    description: "Expected outages per year, averaged over the services.",
    format: formatNumberInterval,
    estimate: ({ accumulators, ...options }) => {
      const counts = sumsOf(accumulators.map(({ outageCounts }) => outageCounts));
      const outages = estimateRatePerYear(counts, accumulators[0].observed, options);
      return scaleInterval(outages, 1 / accumulators.length);
    },
  },
} satisfies MetricCatalog<SetSource>;

function unavailability({ accumulators, ...options }: SetSource): Interval {
  return weightedUnavailability(accumulators, weightedEqually([...accumulators.keys()]), options);
}

/** Returns the sum of `columns` for each replication. */
function sumsOf(columns: readonly NumberList[]): Float64Array {
  const arrays = columns.map((column) => column.values());
  return Float64Array.from(arrays[0], (_, row) => arrays.reduce((sum, values) => sum + values[row], 0));
}
