/** Selects the cheapest design point of a sweep that meets every SLO. */

import { NumberList } from "../../metrics/accumulators/number-list.ts";
import { roundShare } from "../../runner/manifest.ts";
import { CheapestSelection } from "../../statistics/cheapest-selection.ts";
import type { ObservationRequest } from "../../statistics/selection.ts";
import { YEAR } from "../../text/units.ts";
import type { SweepCandidate } from "./candidates.ts";
import {
  type Selector,
  type SelectorOptions,
  type Standing,
  type SweepChoice,
  TOLERANCE_SHARE,
} from "./selector.ts";

/**
 * Finds the cheapest design point that meets every SLO, by sequential testing. Observations are downtime
 * divided by the error budget, so an SLO is met if their mean is at most 1. The SLOs are tested in turn, each
 * with a `CheapestSelection`. For example, take points A, B and C in order of rising cost. If A meets SLO 1
 * but misses SLO 2, A is eliminated. If B meets SLO 2, B is then tested against SLO 1. Each point is tested
 * at most once per SLO, and each test gets an equal share of the error probability.
 */
export class CheapestSelector implements Selector {
  readonly #services: readonly string[];
  readonly #options: SelectorOptions;
  /** The numbers of the design points in order of increasing cost. */
  readonly #order: readonly number[];
  /** The error budget as a fraction of time, indexed by design point and service. */
  readonly #allowed: readonly (readonly number[])[];
  /**
   * The downtime of each replication so far, as a multiple of the error budget, indexed by design point and
   * service.
   */
  readonly #values: readonly (readonly NumberList[])[];
  readonly #standings: Standing[];
  /** The position in `#order` of the cheapest design point that has not been eliminated. */
  #candidate = 0;
  /**
   * The number of services that have been shown to meet their SLO in the cheapest design that is not yet
   * eliminated. Services are tested one at a time.
   */
  #met = 0;
  #service = 0;
  #test: CheapestSelection;

  constructor(
    candidates: readonly SweepCandidate[],
    services: readonly string[],
    objectives: readonly (readonly number[])[],
    options: SelectorOptions,
  ) {
    const cost = (point: number) => candidates[point].cost?.total ?? Number.POSITIVE_INFINITY;
    this.#services = services;
    this.#options = options;
    this.#order = [...candidates.keys()].sort((a, b) => cost(a) - cost(b) || a - b);
    // Round off the floating-point noise that `1 - objective` leaves in the last digits.
    this.#allowed = objectives.map((byService) => byService.map((objective) => roundShare(1 - objective)));
    this.#values = candidates.map(() => services.map(() => new NumberList()));
    this.#standings = candidates.map(() => "undecided");
    this.#test = this.#startTest();
  }

  wanted(): ObservationRequest[] {
    return this.#test
      .wanted()
      .map(({ design, count }) => ({ design: this.#order[this.#candidate + design], count }));
  }

  add(point: number, shares: readonly Float64Array[]): void {
    for (const [service, values] of shares.entries()) {
      for (const share of values) this.#values[point][service].push(share / this.#allowed[point][service]);
    }
    const place = this.#order.indexOf(point) - this.#candidate;
    if (place < 0) return;
    this.#test.add(
      place,
      shares[this.#service].map((share) => share / this.#allowed[point][this.#service]),
    );
    while (this.#isRunning() && this.#test.wanted().length === 0) this.#finishTest();
  }

  choice(): SweepChoice {
    const isFound = this.#met === this.#services.length;
    return {
      goal: "cheapest",
      services: this.#services,
      indifference: this.#services.map(
        (_, service) =>
          this.#tolerance(service) * Math.min(...this.#allowed.map((byService) => byService[service])) * YEAR,
      ),
      confidence: this.#options.confidence,
      selected: isFound ? this.#order[this.#candidate] : undefined,
      isDecided: !this.#standings.includes("undecided"),
      standings: this.#standings,
    };
  }

  #isRunning(): boolean {
    return this.#met < this.#services.length && this.#candidate < this.#order.length;
  }

  /**
   * Applies the result of the test of one service's SLO. Eliminates designs in order of rising cost, up to
   * the first one that meets the SLO. Unless the search is over, starts the test for the next service.
   */
  #finishTest(): void {
    const { selected, designs } = this.#test.result();
    const found = selected ?? designs.length;
    for (const [place, { status }] of designs.slice(0, found).entries()) {
      if (status === "misses") this.#standings[this.#order[this.#candidate + place]] = "misses";
    }
    this.#candidate += found;
    if (this.#candidate === this.#order.length) return;
    this.#met = found === 0 ? this.#met + 1 : 1;
    if (this.#met === this.#services.length) {
      this.#standings[this.#order[this.#candidate]] = "meets";
      for (const point of this.#order.slice(this.#candidate + 1)) this.#standings[point] = "dropped";
      return;
    }
    this.#service = (this.#service + 1) % this.#services.length;
    this.#test = this.#startTest();
  }

  /**
   * Starts a sequential test to find the cheapest remaining design (combination of sweep parameter values)
   * that meets the current service's SLO. It reuses the observations collected so far.
   */
  #startTest(): CheapestSelection {
    const points = this.#order.slice(this.#candidate);
    const tests = this.#order.length * this.#services.length;
    const test = new CheapestSelection({
      designs: points.length,
      limit: 1,
      tolerance: this.#tolerance(this.#service),
      confidence: 1 - ((1 - this.#options.confidence) * points.length) / tests,
      maximum: this.#options.maximum,
    });
    for (const [place, point] of points.entries()) {
      test.add(place, this.#values[point][this.#service].values().slice());
    }
    return test;
  }

  /**
   * Returns the indifference zone of a service, the difference in downtime that is too small to matter, as a
   * fraction of the service's error budget.
   */
  #tolerance(service: number): number {
    const { indifference } = this.#options;
    const largestBudget = Math.max(...this.#allowed.map((byService) => byService[service]));
    return indifference === undefined ? TOLERANCE_SHARE : indifference / (largestBudget * YEAR);
  }
}
