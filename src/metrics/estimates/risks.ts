/** The risks of a design: root cause by root cause how often, how long, of what, and how dear. */

import { type Interval, scaleInterval } from "../../statistics/interval.ts";
import { momentsOf } from "../../statistics/moments.ts";
import { rowOf } from "../../tables/row.ts";
import type { RowOf } from "../../tables/table.ts";
import { RISKS } from "../../tables/tables.ts";
import { YEAR } from "../../text/units.ts";
import type { ExperimentRecord } from "../accumulators/record.ts";
import { shareOfTime, timesAYear } from "../definitions/estimators.ts";

/** A row of risks.arrow. */
export type Risk = RowOf<typeof RISKS>;

/** A service is taken down too if it is down for this part as long as the one that suffers most. */
const TOO = 0.1;

/** The worst first. */
export function risksOf(record: ExperimentRecord, confidence: number): Risk[] {
  const causes = new Set(record.booked.flatMap(({ byCause }) => byCause.codes));
  return [...causes]
    .map((cause) => riskOf(cause, record, confidence))
    .sort((a, b) => b.cost_per_year - a.cost_per_year || b.downtime_s_per_year - a.downtime_s_per_year);
}

function riskOf(cause: number, record: ExperimentRecord, confidence: number): Risk {
  const { model, doubt } = record;
  const { observed } = record.services[0];
  const all = harmsBy(cause, record);
  const [worst] = all;
  const { booked } = worst;
  const lasting = meanOf(booked.of(booked.lasting, cause));
  // An election now and then says nothing of how often the hours come.
  const isLasting = lasting >= worst.mean / 2;
  const counts = booked.of(isLasting ? booked.lastingOutages : booked.outages, cause);
  const rate = timesAYear(counts, observed, { confidence, doubt });
  const perYear = (seconds: Float64Array) => {
    const shares = seconds.map((own) => own / observed);
    return scaleInterval(shareOfTime(shares, { confidence, doubt }), YEAR);
  };
  const downtime = perYear(worst.seconds);
  const price = all.reduce((sum, { perSecond }) => sum + perSecond, 0);
  const weighted = worst.seconds.map((_, i) =>
    all.reduce((sum, one) => sum + (one.perSecond / price) * one.seconds[i], 0),
  );
  const cost: Partial<Interval> = price === 0 ? {} : scaleInterval(perYear(weighted), price);
  return rowOf(RISKS, {
    variant: model.name,
    cause: model.causes[cause] ?? "unknown",
    service: worst.name,
    services: all.flatMap(({ name, mean }) => (mean >= TOO * worst.mean ? [name] : [])).join("|"),
    per_year: rate.estimate,
    per_year_lower: rate.lower,
    per_year_upper: rate.upper,
    duration_s: (isLasting ? lasting : worst.mean) / meanOf(counts),
    downtime_s_per_year: downtime.estimate,
    downtime_lower: downtime.lower,
    downtime_upper: downtime.upper,
    cost_per_year: cost.estimate ?? Number.NaN,
    cost_lower: cost.lower ?? Number.NaN,
    cost_upper: cost.upper ?? Number.NaN,
  });
}

/** By service, the one that suffers most first: its downtime by a cause in each replication, s, and what a second costs. */
function harmsBy(cause: number, { model, booked: all }: ExperimentRecord) {
  const prices = new Map(model.cost?.downtime.map(({ service, perSecond }) => [service, perSecond]));
  return all
    .map((booked, service) => {
      const seconds = booked.of(booked.byCause, cause);
      const perSecond = prices.get(service) ?? 0;
      return { name: model.services[service].name, booked, seconds, mean: meanOf(seconds), perSecond };
    })
    .sort((a, b) => b.mean * b.perSecond - a.mean * a.perSecond || b.mean - a.mean);
}

function meanOf(values: Float64Array): number {
  return momentsOf(values).mean;
}
