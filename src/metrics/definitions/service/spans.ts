/**
 * How a service fares in one year and another, or in whole histories where these are shorter than a year. Without branches such spans
 * were seen and are counted; with them they are put together from what the ordinary histories saw and what branches found.
 */

import { NONE } from "../../../kernel/none.ts";
import {
  clusteredProportionInterval,
  clusteredQuantileInterval,
  countsUpTo,
} from "../../../statistics/clustered.ts";
import type { Interval } from "../../../statistics/interval.ts";
import { Periods } from "../../../statistics/periods.ts";
import { wilsonInterval } from "../../../statistics/proportion.ts";
import { type Doubt, NO_DOUBT } from "../../../statistics/uncertainty/doubt.ts";
import { DoubtedPeriods } from "../../../statistics/uncertainty/doubted-periods.ts";
import { YEAR } from "../../../text/units.ts";
import { branchEpisodes } from "../../accumulators/episodes.ts";
import type { OutageLog } from "../../accumulators/outage-log.ts";
import type { ServiceRecord } from "../../accumulators/service-record.ts";

/** Each estimate is undefined where too little is kept or was seen to tell. */
export interface Spans {
  /** Downtimes, s, for a picture: of all that were seen, or of so many that stand for all. */
  readonly downtimes: () => Float64Array;
  /** Share of them in which the service is down for so long, s, or less. */
  readonly upTo: (downtime: number) => Interval | undefined;
  /** Downtime, s, that only a share `chance` of them exceeds. */
  readonly exceededBy: (chance: number) => Interval | undefined;
  /** Share of them in which no outage begins that lasts longer than this, s, and all that begin last no longer than `downtime`. */
  readonly withoutOutageOver: (duration: number, downtime?: number) => Interval | undefined;
}

/** Years that stand for all where none was seen. */
const YEARS_SHOWN = 1000;

/** Undefined where a history is shorter than a year. */
export function yearsOf(record: ServiceRecord, confidence: number, doubt = NO_DOUBT): Spans | undefined {
  if (record.yearly.years === 0) return undefined;
  return record.hasBranches || !doubt.isNone
    ? expectedSpans(record, YEAR, confidence, doubt)
    : seenYears(record, confidence);
}

/** Share of whole histories in which the service is down for so long, s, or less. */
export function historiesUpTo(record: ServiceRecord, downtime: number, confidence: number, doubt = NO_DOUBT) {
  if (record.hasBranches || !doubt.isNone)
    return expectedSpans(record, record.observed, confidence, doubt).upTo(downtime);
  const { downtimeShares, observed, replications } = record;
  const upTo = downtimeShares.values().filter((share) => share <= downtime / observed).length;
  return wilsonInterval(upTo, replications, confidence);
}

function seenYears({ yearly, outages }: ServiceRecord, confidence: number): Spans {
  const { years } = yearly;
  const downtimes = yearly.values();
  return {
    downtimes: () => downtimes,
    upTo: (downtime) =>
      clusteredProportionInterval(countsUpTo(downtimes, years, downtime), years, confidence),
    exceededBy: (chance) =>
      // One at least that is worse has to be expected.
      downtimes.length * chance < 1
        ? undefined
        : clusteredQuantileInterval(downtimes, years, 1 - chance, confidence),
    withoutOutageOver: (duration, downtime) => {
      if (outages.replications === 0) return undefined;
      const without = countsUpTo(
        ordinarySpans(outages, YEAR, years, spoiltBy(duration, downtime)),
        years,
        downtime ?? 0,
      );
      return clusteredProportionInterval(without, years, confidence);
    },
  };
}

function expectedSpans(
  { yearly, outages, observed }: ServiceRecord,
  span: number,
  confidence: number,
  doubt: Doubt,
): Spans {
  const histories = outages.replications;
  const size = Math.max(1, yearly.years);
  const periodsOf = (joined: Joined) => {
    const seen = ordinarySpans(outages, span, size, joined);
    const episodes = branchEpisodes(outages, joined);
    const found = { seen, histories, length: observed / span, episodes };
    return doubt.isNone ? new Periods(found, span) : new DoubtedPeriods(found, span, doubt);
  };
  const downtimes = periodsOf((downtime, duration) => downtime + duration);
  const told = <Value>(tell: () => Value) => (histories === 0 ? undefined : tell());
  return {
    downtimes: () =>
      Float64Array.from({ length: histories === 0 ? 0 : YEARS_SHOWN }, (_, i) =>
        downtimes.levelOf((i + 0.5) / YEARS_SHOWN),
      ),
    upTo: (downtime) => told(() => downtimes.upTo(downtime, confidence)),
    exceededBy: (chance) => told(() => downtimes.quantile(1 - chance, confidence)),
    withoutOutageOver: (duration, downtime) =>
      told(() => periodsOf(spoiltBy(duration, downtime)).upTo(downtime ?? 0, confidence)),
  };
}

/** What outages together come to: an amount, 0 at first, as it is after one more that lasts so long, s. */
type Joined = (amount: number, duration: number) => number;

/** An outage over `longest` makes it more than is allowed; shorter ones count only if `downtime` is limited. */
function spoiltBy(longest: number, downtime: number | undefined): Joined {
  return (amount, duration) =>
    duration > longest ? Infinity : amount + (downtime === undefined ? 0 : duration);
}

/**
 * What the outages of the ordinary history that began in each span come to: replication by replication, `size` spans in each;
 * 0 in one without any.
 */
function ordinarySpans(
  { replications, starts, durations, histories, branches }: OutageLog,
  span: number,
  size: number,
  joined: Joined,
): Float64Array {
  const amounts = new Float64Array(replications * size);
  const [start, history, branch] = [starts.values(), histories.values(), branches.values()];
  durations.values().forEach((duration, outage) => {
    const number = Math.floor(start[outage] / span);
    const place = history[outage] * size + number;
    if (number < size && branch[outage] === NONE) amounts[place] = joined(amounts[place], duration);
  });
  return amounts;
}
