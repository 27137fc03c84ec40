/**
 * Builds the risk table: the frequency, duration, affected services and cost of the outages from each root
 * cause.
 */

import { hasObjective } from "../../model/services.ts";
import { type Interval, scaleInterval } from "../../statistics/interval.ts";
import { momentsOf } from "../../statistics/moments.ts";
import { normalizeRow } from "../../tables/row.ts";
import type { RowOf } from "../../tables/table.ts";
import { RISKS_TABLE } from "../../tables/tables.ts";
import { YEAR } from "../../text/units.ts";
import type { RunAccumulator } from "../accumulators/run-accumulator.ts";
import { estimateRatePerYear, estimateShareOfTime } from "../definitions/estimators.ts";

/** A row of risks.arrow. */
export type RootCauseRiskRow = RowOf<typeof RISKS_TABLE>;

/**
 * A service is listed as affected by a root cause if its downtime from that cause is at least this fraction
 * of the downtime of the most affected service.
 */
const AFFECTED_RATIO = 0.1;

/**
 * Returns a summary of the yearly cost and downtime due to each root cause of outages. The list is sorted by
 * cost and then by downtime, highest first.
 */
export function rootCauseRiskRows(accumulator: RunAccumulator, confidence: number): RootCauseRiskRow[] {
  const causes = new Set(accumulator.attributed.flatMap(({ byCause }) => byCause.codes));
  return [...causes]
    .map((cause) => riskOf(cause, accumulator, confidence))
    .sort((a, b) => b.cost_per_year - a.cost_per_year || b.downtime_s_per_year - a.downtime_s_per_year);
}

function riskOf(cause: number, accumulator: RunAccumulator, confidence: number): RootCauseRiskRow {
  const { model, uncertainty } = accumulator;
  const { observed } = accumulator.services[0];
  const impacts = impactsOf(cause, accumulator);
  const [worst] = impacts;
  const { attributed } = worst;
  const longDowntime = meanOf(attributed.of(attributed.longDowntime, cause));
  // Decide which outages count toward this cause's frequency and mean duration, for the service that it hurts
  // most. If outages of a minute or more make up at least half of that service's downtime from this cause,
  // ignore the shorter ones. Brief outages, such as leader elections, would distort both figures.
  const countsOnlyLong = longDowntime >= worst.mean / 2;
  const counts = attributed.of(countsOnlyLong ? attributed.longOutages : attributed.outages, cause);
  const rate = estimateRatePerYear(counts, observed, { confidence, uncertainty });
  const perYear = (seconds: Float64Array) => {
    const shares = seconds.map((downtime) => downtime / observed);
    return scaleInterval(estimateShareOfTime(shares, { confidence, uncertainty }), YEAR);
  };
  const downtime = perYear(worst.seconds);
  const price = impacts.reduce((sum, { perSecond }) => sum + perSecond, 0);
  const weighted = worst.seconds.map((_, i) =>
    impacts.reduce((sum, impact) => sum + (impact.perSecond / price) * impact.seconds[i], 0),
  );
  const cost: Partial<Interval> = price === 0 ? {} : scaleInterval(perYear(weighted), price);
  return normalizeRow(RISKS_TABLE, {
    variant: model.name,
    cause: model.causes[cause] ?? "unknown",
    service: worst.name,
    services: impacts
      .flatMap(({ name, mean }) => (mean >= AFFECTED_RATIO * worst.mean ? [name] : []))
      .join("|"),
    per_year: rate.estimate,
    per_year_lower: rate.lower,
    per_year_upper: rate.upper,
    duration_s: (countsOnlyLong ? longDowntime : worst.mean) / meanOf(counts),
    downtime_s_per_year: downtime.estimate,
    downtime_lower: downtime.lower,
    downtime_upper: downtime.upper,
    cost_per_year: cost.estimate ?? Number.NaN,
    cost_lower: cost.lower ?? Number.NaN,
    cost_upper: cost.upper ?? Number.NaN,
  });
}

/**
 * Returns the impact of `cause` on each service: the downtime per replication in seconds, and the price of a
 * second of that service's downtime. The list is sorted by cost, then by `rankOf`, then by downtime, highest
 * first.
 */
function impactsOf(cause: number, { model, attributed: byService }: RunAccumulator) {
  const prices = new Map(model.cost?.downtime.map(({ service, perSecond }) => [service, perSecond]));
  const hasEntry = model.services.some(({ role }) => role === "entry");
  // Prefer to describe a cause by its effect on an entry point or a service with an SLO. An internal service
  // is used only as a last resort.
  const rankOf = (service: (typeof model.services)[number]): number => {
    if (hasObjective(service) || service.role === "entry") return hasEntry ? 2 : 1;
    return service.role === "internal" ? 0 : 1;
  };
  return byService
    .map((attributed, service) => {
      const seconds = attributed.of(attributed.byCause, cause);
      const perSecond = prices.get(service) ?? 0;
      const mean = meanOf(seconds);
      const rank = mean > 0 ? rankOf(model.services[service]) : 0;
      return { name: model.services[service].name, attributed, seconds, mean, perSecond, rank };
    })
    .sort((a, b) => b.mean * b.perSecond - a.mean * a.perSecond || b.rank - a.rank || b.mean - a.mean);
}

function meanOf(values: Float64Array): number {
  return momentsOf(values).mean;
}
