/** How services fare: in the long run, in a year, and against what was promised. */
import { REPLICATIONS_TO_DECIDE_MIN } from "../../experiment/metrics/service/objective.ts";
import { type Threshold, verdictOnAll } from "../../experiment/metrics/service/thresholds.ts";
import type { Result, ServiceResult } from "../../experiment/result/result.ts";
import { type Estimate, formatAvailability, formatShare } from "../../format/format.ts";
import { formatReplicationsToDecide } from "../../format/objective.ts";
import { inBrackets, rough, roughChance, roughly, TIME } from "../../format/rough.ts";
import { complementInterval } from "../../statistics/nines.ts";
import { YEAR } from "../../text/units.ts";
import { type Cell, type Sentence, type Table, tableOf, VERDICTS } from "./brief.ts";

const URGENCY = ["missed", "undecided", "met", undefined];

/** All that stand alone, and of those alike the worst; of more than `most` those with an objective first, and of these what is missed. */
export function servicesToTell({ services, sets }: Result, most: number): ServiceResult[] {
  const urgency = ({ thresholds }: ServiceResult) => URGENCY.indexOf(verdictOnAll(thresholds));
  const isWorse = (a: ServiceResult, b: ServiceResult) =>
    urgency(a) - urgency(b) || a.metrics.availability.estimate - b.metrics.availability.estimate;
  const others = new Set(sets.flatMap((set) => set.services.toSorted(isWorse).slice(1)));
  const all = services.filter((service) => !others.has(service));
  const kept = all.toSorted((a, b) => urgency(a) - urgency(b)).slice(0, most);
  return all.filter((service) => kept.includes(service));
}

export function availabilityTable(services: readonly ServiceResult[]): Table[] {
  return tableOf("Availability of each service", services, [
    ["service", ({ name }) => name],
    ["available", availabilityCell],
    [
      "infrastructure alone",
      ({ metrics: { availability_infrastructure: alone } }) => alone && formatAvailability(alone).estimate,
    ],
    ["objective", verdictCell],
  ]);
}

export function availabilityCell({ metrics }: ServiceResult): Cell {
  const { estimate, interval } = formatAvailability(metrics.availability);
  return { estimate, interval: estimate.endsWith("%") ? interval.replace(" %", "") : interval };
}

/** With the objective itself where that is one number. */
export function verdictCell({ thresholds }: ServiceResult): Cell | undefined {
  const verdict = verdictOnAll(thresholds);
  if (verdict === undefined) return undefined;
  const isShort = thresholds.every(({ years }) => years === undefined);
  return {
    ...VERDICTS[verdict],
    ...(isShort && { estimate: `${thresholds[0].words}: ${VERDICTS[verdict].estimate}` }),
  };
}

export function yearTable(services: readonly ServiceResult[]): Table[] {
  const down = (year?: Estimate) =>
    year && (year.estimate === 1 ? "none" : rough((1 - year.estimate) * YEAR, TIME));
  return tableOf("What a year can bring: downtime on average and in bad years, and two chances", services, [
    ["down\u00a0a\u00a0year", ({ name }) => name],
    ["on average", ({ metrics }) => downtimeCell(metrics.downtime_per_year)],
    ["1 in 10", ({ metrics }) => down(metrics.availability_worst_year_in_10)],
    ["1 in 100", ({ metrics }) => down(metrics.availability_worst_year_in_100)],
    [
      "outage over 1\u00a0h",
      ({ metrics: { chance_of_outage_over_an_hour: long } }) => long && chanceCell(long),
    ],
    [
      "objective missed",
      ({ observed, metrics: { chance_of_meeting_objective: met } }) =>
        observed < YEAR ? undefined : met && chanceCell(complementInterval(met)),
    ],
  ]);
}

export function downtimeCell(downtime: Estimate): Cell | string {
  return downtime.estimate === 0 ? `< ${rough(downtime.upper, TIME)}` : roughly(downtime, TIME);
}

/** What was never seen has a bound. */
function chanceCell({ estimate, upper }: Estimate): string {
  if (estimate > 0) return roughChance(estimate);
  return upper > 0.99 ? "none seen" : `< ${roughChance(upper).replace("< ", "")}`;
}

/** Of each objective that is not met: by how much, or what would decide it. */
export function objectiveSentences(service: ServiceResult): Sentence[] {
  return service.thresholds.flatMap((threshold): Sentence[] => {
    const { verdict, words, reached, years } = threshold;
    if (verdict === "met") return [];
    const kept =
      years === undefined || reached === undefined
        ? ""
        : `; years that keep to it: ${inBrackets(formatShare(reached))}`;
    return verdict === "missed"
      ? [{ text: `${service.name} misses its objective, ${words}${kept}.`, tone: "bad" }]
      : [
          {
            text: `${service.name} may miss its objective, ${words}${kept}. ${toDecide(service, threshold)}`,
            tone: "warn",
          },
        ];
  });
}

function toDecide(service: ServiceResult, { years }: Threshold): string {
  const { availability, replications_to_decide: needed } = service.metrics;
  if (availability.observations < REPLICATIONS_TO_DECIDE_MIN)
    return `Fewer than ${REPLICATIONS_TO_DECIDE_MIN} replications decide nothing.`;
  if (isInDoubt(service)) return "That hangs on what is not known.";
  const isForetold = years === undefined && needed !== undefined && Number.isFinite(needed.estimate);
  return isForetold
    ? `It takes ${formatReplicationsToDecide(needed)} replications to tell.`
    : "More replications may tell.";
}

/** Luck alone can make an interval with ranges up to so many times as wide as its own. */
const BEYOND_LUCK = 4;

/** Whether ranges leave much more open than luck does. */
export function isInDoubt({ metrics, each }: ServiceResult): boolean {
  const { downtime_per_year: all, downtime_per_year_luck: luck } = metrics;
  return (
    luck !== undefined &&
    each.doubt_share.length > 0 &&
    all.upper - all.lower > BEYOND_LUCK * (luck.upper - luck.lower)
  );
}
