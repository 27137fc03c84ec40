/** Services alike, such as the APIs of many tenants: means over all of them. */

import { type Interval, scaleInterval } from "../../statistics/interval.ts";
import { complementInterval } from "../../statistics/nines.ts";
import { formatAvailability, formatDurationInterval, formatNumber } from "../../text/format/format.ts";
import { YEAR } from "../../text/units.ts";
import type { Numbers } from "../accumulators/numbers.ts";
import type { ServiceRecord } from "../accumulators/service-record.ts";
import { type Sureness, shareOfTime, timesAYear } from "./estimators.ts";
import type { Catalogue } from "./metric.ts";

interface SetSource extends Sureness {
  readonly records: readonly ServiceRecord[];
}

/** They share hosts, so sums are taken replication by replication: those are independent. */
export const SET_METRICS = {
  mean_availability: {
    unit: "1",
    label: "mean availability",
    description: "Availability, averaged over the services.",
    tell: formatAvailability,
    estimate: (source) => complementInterval(unavailability(source)),
  },
  mean_downtime_per_year: {
    unit: "s/year",
    label: "mean downtime per year",
    description: "Expected downtime per year, averaged over the services.",
    tell: formatDurationInterval,
    estimate: (source) => scaleInterval(unavailability(source), YEAR),
  },
  mean_outages_per_year: {
    unit: "1/year",
    label: "mean outages per year",
    description: "Expected outages per year, averaged over the services.",
    tell: formatNumber,
    estimate: ({ records, ...sure }) => {
      const counts = sumsOf(records.map(({ outageCounts }) => outageCounts));
      const outages = timesAYear(counts, records[0].observed, sure);
      return scaleInterval(outages, 1 / records.length);
    },
  },
} satisfies Catalogue<SetSource>;

function unavailability({ records, ...sure }: SetSource): Interval {
  const shares = sumsOf(records.map(({ downtimeShares }) => downtimeShares));
  return shareOfTime(
    shares.map((sum) => sum / records.length),
    sure,
  );
}

/** By replication. */
function sumsOf(columns: readonly Numbers[]): Float64Array {
  const all = columns.map((column) => column.values());
  return Float64Array.from(all[0], (_, row) => all.reduce((sum, values) => sum + values[row], 0));
}
