/** The words and units of the figures in which tied designs differ. */
import type { TradedFigure } from "../../../analysis/study/decision/respects.ts";
import type { TradedMetric } from "../../../analysis/study/decision/thresholds.ts";
import { groupByKey } from "../../../text/format/grouped.ts";
import { joined } from "../../../text/format/joined.ts";
import { formatAbridgedNameList } from "../../../text/format/name-list.ts";
import {
  DURATION_UNIT_SCALE,
  PERCENT_SCALE,
  UNITLESS_SCALE,
  type UnitScale,
} from "../../../text/format/rough.ts";

const SUBJECTS_MAX = 2;

interface Wording {
  readonly heading: (subject: string) => string;
  /** What a design gains if it is lower. */
  readonly gain: (subject: string) => string;
  /** Absent if no table of side effects shows the figure. */
  readonly scale?: UnitScale;
}

export const TRADE_WORDINGS: Readonly<Record<TradedMetric, Wording>> = {
  cost: { heading: () => "cost", gain: () => "a lower cost" },
  downtime_per_year: {
    heading: (service) => `downtime of ${service}`,
    gain: (service) => `less downtime of ${service}`,
    scale: DURATION_UNIT_SCALE,
  },
  infrastructure_downtime_per_year: {
    heading: (service) => `infrastructure downtime of ${service}`,
    gain: (service) => `less infrastructure downtime of ${service}`,
  },
  update_interval: {
    heading: (change) => `achieved interval of ${change}`,
    gain: (change) => `sooner rollouts of ${change}`,
    scale: DURATION_UNIT_SCALE,
  },
  chance_of_data_loss: {
    heading: () => "chance of data loss",
    gain: (service) => `less data loss of ${service}`,
    scale: PERCENT_SCALE,
  },
  degraded_per_year: {
    heading: () => "degraded",
    gain: () => "less degraded time",
    scale: DURATION_UNIT_SCALE,
  },
  unmet_cpu_share: { heading: () => "unmet CPU", gain: () => "less unmet CPU", scale: PERCENT_SCALE },
  migrations_per_year: { heading: () => "migrations", gain: () => "fewer migrations", scale: UNITLESS_SCALE },
  rebalancing_evictions_per_year: {
    heading: () => "evictions",
    gain: () => "fewer evictions",
    scale: UNITLESS_SCALE,
  },
  migration_interruption_per_year: {
    heading: () => "guests paused",
    gain: () => "less pausing of guests",
    scale: DURATION_UNIT_SCALE,
  },
  elections_per_year: { heading: () => "elections", gain: () => "fewer elections", scale: UNITLESS_SCALE },
};

/** Returns a phrase such as "less degraded time and fewer migrations". Pauses follow from migrations. */
export function gainsText(figures: readonly TradedFigure[]): string {
  const hasMigrations = figures.some(({ metric }) => metric === "migrations_per_year");
  const named = figures.filter(
    ({ metric }) => !hasMigrations || metric !== "migration_interruption_per_year",
  );
  return joined(
    groupByKey(named, ({ metric }) => metric).map(([metric, same]) => {
      const subjects = same.map(({ subject }) => subject);
      return TRADE_WORDINGS[metric].gain(formatAbridgedNameList(subjects, SUBJECTS_MAX, " and "));
    }),
  );
}

/** One end of a trade: some figures, and the designs that are lowest in all of them. */
interface TradeEnd {
  readonly figures: readonly TradedFigure[];
  readonly designs: readonly number[];
}

/** Returns the ends of a trade. Each begins with the first figure that no earlier end has. */
export function endsOf(figures: readonly TradedFigure[]): TradeEnd[] {
  if (figures.length === 0) return [];
  const [{ lowest }] = figures;
  const won = lowest
    .map((design) => figures.filter((figure) => figure.lowest.includes(design)))
    .reduce((most, own) => (own.length > most.length ? own : most));
  const designs = lowest.filter((design) => won.every((figure) => figure.lowest.includes(design)));
  return [
    { figures: won, designs: designs.sort((a, b) => a - b) },
    ...endsOf(figures.filter((figure) => !won.includes(figure))),
  ];
}
