/** Selects the design point of a sweep at which one service has the least downtime. */

import { NumberList } from "../../metrics/accumulators/number-list.ts";
import { BestSelection } from "../../statistics/best-selection.ts";
import { momentsOf } from "../../statistics/moments.ts";
import type { ObservationRequest } from "../../statistics/selection.ts";
import { YEAR } from "../../text/units.ts";
import { type Selector, type SelectorOptions, type SweepChoice, TOLERANCE_SHARE } from "./selector.ts";

/**
 * The minimum indifference zone for a service without an SLO, in seconds of downtime per year. Design points
 * whose downtimes differ by less than the zone count as equally good.
 */
const INDIFFERENCE = 300;
/** The number of pilot replications per design point, which estimate the scale of the downtime. */
const PILOT = 100;

/**
 * Finds the design point with the least downtime by sequential indifference-zone selection. The indifference
 * zone is the largest difference in downtime that counts as a tie. Unless the user specifies it, it is scaled
 * to the downtime seen in a pilot run. This avoids spending many replications on a difference of minutes when
 * every point is down for days.
 */
export class LeastDowntimeSelector implements Selector {
  readonly #service: number;
  readonly #name: string;
  readonly #options: SelectorOptions;
  /**
   * The lower limit on the default indifference zone, which is the difference in downtime below which two
   * designs count as equally good. In seconds of downtime per year.
   */
  readonly #minIndifference: number;
  readonly #pilot: readonly NumberList[];
  readonly #pilotSize: number;
  #indifference = Number.NaN;
  /**
   * The statistical procedure that selects the best design point. It is undefined until the pilot
   * replications have finished.
   */
  #selection: BestSelection | undefined;

  /**
   * Prepares to select the design with the least downtime. Designs are ranked on the first service that has
   * an SLO, or on the first service if none has one.
   */
  constructor(
    services: readonly string[],
    objectives: readonly (readonly number[])[],
    options: SelectorOptions,
  ) {
    const wanted = services.findIndex((_, service) =>
      objectives.some((byService) => !Number.isNaN(byService[service])),
    );
    this.#service = Math.max(0, wanted);
    this.#name = services[this.#service];
    this.#options = options;
    const stated = objectives
      .map((byService) => byService[this.#service])
      .filter((objective) => objective < 1);
    const allowed = 1 - Math.max(...stated);
    this.#minIndifference = stated.length > 0 ? TOLERANCE_SHARE * allowed * YEAR : INDIFFERENCE;
    this.#pilot = objectives.map(() => new NumberList());
    this.#pilotSize = Math.min(PILOT, options.maximum);
  }

  wanted(): readonly ObservationRequest[] {
    if (this.#selection !== undefined) return this.#selection.wanted();
    return this.#pilot
      .map(({ length }, design) => ({ design, count: this.#pilotSize - length }))
      .filter(({ count }) => count > 0);
  }

  add(point: number, shares: readonly Float64Array[]): void {
    const values = shares[this.#service].map((share) => share * YEAR);
    if (this.#selection !== undefined) {
      this.#selection.add(point, values);
      return;
    }
    for (const value of values) this.#pilot[point].push(value);
    if (this.#pilot.every(({ length }) => length >= this.#pilotSize)) this.#endPilot();
  }

  choice(): SweepChoice {
    const result = this.#selection?.result();
    return {
      goal: "least-downtime",
      services: [this.#name],
      indifference: [this.#indifference],
      confidence: this.#options.confidence,
      selected: result?.selected,
      isDecided: result?.decided ?? false,
      standings: result?.designs.map(({ status }) => status) ?? this.#pilot.map(() => "standing"),
    };
  }

  /**
   * Ends the pilot and starts the selection, with the pilot replications as its first observations. This also
   * sets the indifference zone: the largest difference in downtime at which two design points count as
   * equally good.
   */
  #endPilot(): void {
    const samples = this.#pilot.map((values) => values.values().slice());
    const means = samples.map((values) => momentsOf(values.subarray(0, this.#pilotSize)).mean);
    const { indifference, confidence, maximum } = this.#options;
    this.#indifference =
      indifference ?? Math.max(this.#minIndifference, TOLERANCE_SHARE * Math.min(...means));
    this.#selection = new BestSelection({
      designs: samples.length,
      confidence,
      indifference: this.#indifference,
      maximum,
    });
    for (const [point, values] of samples.entries()) this.#selection.add(point, values);
  }
}
