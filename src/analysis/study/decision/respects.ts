/** The second step of a decision: compares tied designs in all other respects. */
import { ALL_SERVICES } from "../differences/difference.ts";
import { numbersOf, type RankedDesign } from "./design.ts";
import {
  DesignComparer,
  type DesignFigure,
  downtimeFigureOf,
  type Evidence,
  figureOf,
  isDowntime,
  MIGRATIONS,
} from "./evidence.ts";
import type { RankingRule } from "./ranking.ts";
import { SOFTWARE_TOLERANCE, TRADED_METRICS, type TradedMetric } from "./thresholds.ts";

/** A figure in which tied designs differ. Lower is better. */
export interface TradedFigure extends DesignFigure<TradedMetric> {
  /** The designs that are about as low as the lowest, which comes first. */
  readonly lowest: readonly number[];
}

/** The most rivals against which a design is tested, which keeps a large sweep from testing all pairs. */
const RIVALS_MAX = 20;

type Respect = DesignFigure<TradedMetric>;

export class Respects {
  /** The figures in which the estimates of the designs differ materially. */
  readonly figures: readonly Respect[];
  readonly #designs: readonly RankedDesign[];
  readonly #comparer: DesignComparer;
  /** Each service is another chance to find a difference in downtime by chance. */
  readonly #ofDowntime: DesignComparer;
  /** For each figure of downtime, the designs that are significantly above the lowest. */
  readonly #above = new Map<Respect, ReadonlySet<RankedDesign>>();

  /** `designs` are in the order of their ranks. */
  constructor(designs: readonly RankedDesign[], rule: RankingRule, evidence: Evidence) {
    this.#designs = designs;
    this.#comparer = new DesignComparer(evidence, designs);
    this.#ofDowntime = new DesignComparer(evidence, designs, rule.services);
    this.figures = respectsOf(designs, rule).filter((figure) => {
      const lowest = this.#comparer.lowestOf(designs, figure);
      if (!isDowntime(figure)) return designs.some((each) => this.#comparer.looksWorse(each, lowest, figure));
      const above = designs.filter((design) => this.#isWorse(design, lowest, figure));
      this.#above.set(figure, new Set(above));
      return above.length > 0;
    });
  }

  /** Returns the designs that no other beats in some respect, and matches in all others. */
  unbeaten(): RankedDesign[] {
    const left = this.#designs.filter(
      (design) =>
        !this.#designs
          .values()
          .filter((rival) => this.#looksBetter(rival, design))
          .take(RIVALS_MAX)
          .some((rival) => this.#beats(rival, design)),
    );
    // Designs that match within the thresholds can beat each other in a circle.
    return left.length > 0 ? left : [...this.#designs];
  }

  /**
   * Returns the figures in which `designs` differ. If any difference is significant, they include those that
   * only look material, since these keep a design from being beaten.
   */
  tradedAmong(designs: readonly RankedDesign[]): TradedFigure[] {
    const isClear = (figure: Respect): boolean => {
      const lowest = this.#comparer.lowestOf(designs, figure);
      return designs.some((design) => this.#isWorse(design, lowest, figure));
    };
    if (!this.figures.some(isClear)) return [];
    const figures = this.figures
      .map((figure) => ({ ...figure, lowest: numbersOf(this.#lowestIn(designs, figure)) }))
      .filter(({ lowest }) => lowest.length < designs.length);
    const patches = figures.find(({ metric }) => metric === "update_interval");
    if (patches === undefined || figures.some(({ metric }) => metric === MIGRATIONS.metric)) return figures;
    const intervalOf = (design: RankedDesign): number => this.#comparer.amountOf(design, patches);
    const latest = designs.reduce((a, b) => (intervalOf(b) > intervalOf(a) ? b : a));
    const sooner = designs.filter((design) => this.#paysWithMigrations(design, latest));
    const lowest = numbersOf(designs.filter((design) => !sooner.includes(design)));
    return sooner.length === 0 ? figures : [...figures, { ...MIGRATIONS, lowest }];
  }

  /**
   * Returns the figures in which one of `chosen` is materially and significantly better than another design.
   */
  advantagesOf(chosen: readonly RankedDesign[]): TradedFigure[] {
    const others = this.#designs.filter((design) => !chosen.includes(design));
    return this.figures
      .filter((figure) => chosen.some((own) => others.some((other) => this.#isWorse(other, own, figure))))
      .map((figure) => ({ ...figure, lowest: numbersOf(this.#lowestIn(this.#designs, figure)) }));
  }

  /** Returns whether the estimates of `designs` differ materially in any figure. */
  lookUnlike(designs: readonly RankedDesign[]): boolean {
    return this.figures.some((figure) => this.#lowestIn(designs, figure).length < designs.length);
  }

  #lowestIn(designs: readonly RankedDesign[], figure: Respect): RankedDesign[] {
    const lowest = this.#comparer.lowestOf(designs, figure);
    const isClose = (design: RankedDesign): boolean =>
      isDowntime(figure)
        ? !this.#isWorse(design, lowest, figure)
        : !this.#comparer.looksWorse(design, lowest, figure);
    return [lowest, ...designs.filter((design) => design !== lowest && isClose(design))];
  }

  /** Judges by the estimates alone, so that noise never lets a design that looks worse pass as a match. */
  #looksBetter(rival: RankedDesign, design: RankedDesign): boolean {
    const comparer = this.#comparer;
    return (
      this.figures.some(
        (figure) =>
          comparer.looksWorse(design, rival, figure) && (this.#above.get(figure)?.has(design) ?? true),
      ) &&
      !this.figures.some((figure) => !isDowntime(figure) && comparer.looksWorse(rival, design, figure)) &&
      !this.#paysWithMigrations(rival, design)
    );
  }

  #beats(rival: RankedDesign, design: RankedDesign): boolean {
    return (
      this.figures.some((figure) => this.#isWorse(design, rival, figure)) &&
      !this.figures.some((figure) => isDowntime(figure) && this.#isWorse(rival, design, figure))
    );
  }

  /** Each rollout drains hosts, so sooner patches cost migrations, even if other moves hide them. */
  #paysWithMigrations(sooner: RankedDesign, later: RankedDesign): boolean {
    return (
      this.#comparer.amountOf(sooner, MIGRATIONS) > 0 &&
      this.figures.some(
        (figure) => figure.metric === "update_interval" && this.#comparer.looksWorse(later, sooner, figure),
      )
    );
  }

  #isWorse(design: RankedDesign, than: RankedDesign, figure: Respect): boolean {
    if (!isDowntime(figure)) return this.#comparer.isWorse(design, than, figure);
    if (!this.#ofDowntime.isWorse(design, than, figure)) return false;
    if (figure.metric === "downtime_per_year") return true;
    // Less downtime from the infrastructure is no gain if software takes it back.
    const all = { ...figure, metric: "downtime_per_year" } as const;
    const total = this.#ofDowntime.differenceOf(design, than, all);
    const gain = this.#comparer.amountOf(design, figure) - this.#comparer.amountOf(than, figure);
    return (
      total !== undefined && gain - total.upper <= SOFTWARE_TOLERANCE * this.#comparer.amountOf(than, all)
    );
  }
}

/** Lists the figures that the ranking has not weighed. A total cost covers the downtime that has a price. */
function respectsOf(
  designs: readonly RankedDesign[],
  { criterion, service, services }: RankingRule,
): Respect[] {
  const [first] = designs;
  const isPriced = (index: number): boolean =>
    criterion === "total_cost" && designs.some((design) => design.services[index].outageCost);
  const unpriced = [...first.services.keys()].filter((index) => index < services && !isPriced(index));
  const isComparable = (key: string): boolean => {
    const { metric, subject } = figureOf(key);
    const isEverywhere = designs.every(({ figures }) => figures?.has(key));
    if (metric === "chance_of_data_loss") return isEverywhere;
    if (metric !== "infrastructure_downtime_per_year") return true;
    return isEverywhere && unpriced.some((index) => first.services[index].name === subject);
  };
  const keys = new Set(designs.flatMap(({ figures }) => [...(figures?.keys() ?? [])]));
  const hasCosts = criterion === "downtime" && designs.every(({ cost }) => cost !== undefined);
  const figures: Respect[] = [
    ...(hasCosts ? [{ metric: "cost", subject: ALL_SERVICES } as const] : []),
    ...unpriced
      .filter((index) => criterion === "total_cost" || index !== service)
      .map((index) => downtimeFigureOf(first, index)),
    ...[...keys].filter(isComparable).map(figureOf),
  ];
  return figures.sort((a, b) => TRADED_METRICS.indexOf(a.metric) - TRADED_METRICS.indexOf(b.metric));
}
