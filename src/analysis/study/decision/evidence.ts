/** Says whether one design is worse than another in one figure. */
import { sum } from "../../../statistics/sum.ts";
import type { Estimate } from "../../../text/format/estimate.ts";
import { YEAR } from "../../../text/units.ts";
import { ALL_SERVICES, type Difference } from "../differences/difference.ts";
import type { RankedDesign } from "./design.ts";
import { MATERIAL_SHARE, type TradedMetric, thresholdOf } from "./thresholds.ts";

/** A metric of a change, of a service or of all services. */
export interface DesignFigure<Metric = TradedMetric | "cost_in_all"> {
  readonly metric: Metric;
  readonly subject: string;
}

export type FigureDifference = Pick<Difference, "estimate" | "lower" | "upper" | "verdict">;

/** What a study knows about its designs beyond their own figures. */
export interface Evidence {
  /**
   * Returns `later` minus `earlier`, as one of `comparisons` intervals that hold together, if it is known.
   */
  readonly differenceOf: (
    earlier: number,
    later: number,
    figure: DesignFigure,
    comparisons: number,
  ) => FigureDifference | undefined;
  /** Returns a text that is equal for designs that differ in nothing but rebalancing. */
  readonly siteOf?: (design: number) => string;
  /** The length of the drill in seconds, or a year. */
  readonly period?: number;
}

export const TOTAL_COST: DesignFigure = { metric: "cost_in_all", subject: ALL_SERVICES };

export function keyOf({ metric, subject }: DesignFigure<string>): string {
  return `${metric} ${subject}`;
}

export function figureOf(key: string): DesignFigure<TradedMetric> {
  const end = key.indexOf(" ");
  return { metric: key.slice(0, end) as TradedMetric, subject: key.slice(end + 1) };
}

export function downtimeFigureOf({ services }: RankedDesign, service: number): DesignFigure<TradedMetric> {
  return { metric: "downtime_per_year", subject: services[service].name };
}

export function isDowntime({ metric }: DesignFigure): boolean {
  return metric === "downtime_per_year" || metric === "infrastructure_downtime_per_year";
}

function exactly(amount: number): Estimate {
  return { estimate: amount, lower: amount, upper: amount };
}

/** Compares the designs of one group, all of whose pairs are tested together. */
export class DesignComparer {
  readonly evidence: Evidence;
  /** A leader is picked from the sample, so the intervals must hold for all pairs together. */
  readonly #pairs: number;

  constructor(evidence: Evidence, { length }: readonly RankedDesign[], figures = 1) {
    this.evidence = evidence;
    this.#pairs = Math.max(1, (figures * length * (length - 1)) / 2);
  }

  /** A design without a change never updates, and one without an event has none. */
  estimateOf(design: RankedDesign, figure: DesignFigure): Estimate {
    const { metric, subject } = figure;
    if (metric === "cost") return exactly(design.cost ?? 0);
    if (metric === "cost_in_all") return design.totalCost ?? exactly(Infinity);
    const found =
      metric === "downtime_per_year"
        ? design.services.find(({ name }) => name === subject)?.downtime
        : design.figures?.get(keyOf(figure));
    return found ?? exactly(metric === "update_interval" ? Number.MAX_VALUE : 0);
  }

  amountOf(design: RankedDesign, figure: DesignFigure): number {
    return this.estimateOf(design, figure).estimate;
  }

  /** Returns the sum of the live migrations and the rebalancer's evictions. */
  movesOf(design: RankedDesign): number {
    return sum(MOVES.map((figure) => this.amountOf(design, figure)));
  }

  /** Returns the first of `designs` with the lowest estimate. */
  lowestOf<Design extends RankedDesign>(designs: readonly Design[], figure: DesignFigure): Design {
    return designs.reduce((a, b) => (this.amountOf(b, figure) < this.amountOf(a, figure) ? b : a));
  }

  /** Returns `design` minus `than`, if their replications are paired. */
  differenceOf(design: RankedDesign, than: RankedDesign, figure: DesignFigure): FigureDifference | undefined {
    const paired = this.evidence.differenceOf(than.number, design.number, figure, this.#pairs);
    const shift = (than.removed?.get(keyOf(figure)) ?? 0) - (design.removed?.get(keyOf(figure)) ?? 0);
    if (paired === undefined || shift === 0) return paired;
    const [estimate, lower, upper] = [paired.estimate, paired.lower, paired.upper].map((end) => end + shift);
    const isWorse = lower > 0 && estimate >= this.#floorOf(design, than, figure);
    return { estimate, lower, upper, verdict: isWorse ? "worse" : "undecided" };
  }

  /** Returns whether the sample shows that `design` is higher, by more than a negligible downtime. */
  isHigher(design: RankedDesign, than: RankedDesign, figure: DesignFigure): boolean {
    const paired = this.differenceOf(design, than, figure);
    if (paired !== undefined) return paired.verdict === "worse";
    return this.estimateOf(design, figure).lower > this.estimateOf(than, figure).upper;
  }

  /**
   * Returns whether the estimate of `design` is materially higher. `worst` is the figure under the worst
   * setting of a rebalancer, if the designs differ in nothing else.
   */
  looksWorse(design: RankedDesign, than: RankedDesign, figure: DesignFigure, worst = 0): boolean {
    const [own, other] = [this.amountOf(design, figure), this.amountOf(than, figure)];
    if (own <= other) return false;
    const threshold = thresholdOf(figure.metric);
    const remainder = Math.min(this.#inPeriod(threshold?.ceiling ?? 0, figure), MATERIAL_SHARE * worst);
    const share = threshold === undefined ? 0 : MATERIAL_SHARE * own;
    return own - other > Math.max(this.#floorOf(design, than, figure), share, remainder);
  }

  /** Returns whether `design` is materially and significantly worse. */
  isWorse(design: RankedDesign, than: RankedDesign, figure: DesignFigure): boolean {
    return this.looksWorse(design, than, figure) && this.isHigher(design, than, figure);
  }

  #floorOf(a: RankedDesign, b: RankedDesign, figure: DesignFigure): number {
    if (isDowntime(figure)) {
      const [first, second] = [a, b].map(({ services }) =>
        services.find(({ name }) => name === figure.subject),
      );
      return Math.min(first?.negligible ?? 0, second?.negligible ?? 0);
    }
    const { floor = 0, floorBetweenSites, isPerInstance = false } = thresholdOf(figure.metric) ?? {};
    if (floorBetweenSites !== undefined && !this.#differOnlyInRebalancing(a, b)) return floorBetweenSites;
    const instances = isPerInstance ? Math.max(1, a.instances ?? 0, b.instances ?? 0) : 1;
    return this.#inPeriod(floor * instances, figure);
  }

  #differOnlyInRebalancing(a: RankedDesign, b: RankedDesign): boolean {
    const { siteOf } = this.evidence;
    return a.rebalancing !== b.rebalancing && siteOf !== undefined && siteOf(a.number) === siteOf(b.number);
  }

  /** The rates of a drill are stored per year, so this converts a limit per drill to that unit. */
  #inPeriod(limit: number, { metric }: DesignFigure): number {
    return thresholdOf(metric)?.isRate ? (limit * YEAR) / (this.evidence.period ?? YEAR) : limit;
  }
}

export const MIGRATIONS: DesignFigure<TradedMetric> = {
  metric: "migrations_per_year",
  subject: ALL_SERVICES,
};

export const MOVES: readonly DesignFigure<TradedMetric>[] = [
  MIGRATIONS,
  { metric: "rebalancing_evictions_per_year", subject: ALL_SERVICES },
];
