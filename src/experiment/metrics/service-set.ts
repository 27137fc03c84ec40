/** Services alike, such as the APIs of many tenants: means over all of them. */
import { formatAvailability, formatDurationInterval, formatNumber } from "../../format/format.ts";
import { type Interval, scaleInterval } from "../../statistics/interval.ts";
import { complementInterval } from "../../statistics/nines.ts";
import { YEAR } from "../../text/units.ts";
import type { Numbers } from "../record/numbers.ts";
import type { ServiceRecord } from "../record/service-record.ts";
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
    description: "Mean of the availabilities of the services.",
    tell: formatAvailability,
    estimate: (source) => complementInterval(unavailability(source)),
  },
  mean_downtime_per_year: {
    unit: "s/year",
    label: "downtime per year",
    description: "Mean of their downtimes a year.",
    tell: formatDurationInterval,
    estimate: (source) => scaleInterval(unavailability(source), YEAR),
  },
  mean_outages_per_year: {
    unit: "1/year",
    label: "outages per year",
    description: "Mean of how often in a year each goes down.",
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
