/**
 * Selects, among the designs that meet every SLO, the one at which a service has the least downtime.
 */

import { hasObjective } from "../../../model/services.ts";
import { BestSelectionProcedure } from "../../../statistics/best-selection.ts";
import { momentsOf } from "../../../statistics/moments.ts";
import type { ObservationRequest } from "../../../statistics/selection.ts";
import { YEAR } from "../../../text/units.ts";
import { judgedServicesOfDesign } from "../../study/design-summary.ts";
import {
  DEFAULT_INDIFFERENCE_SHARE,
  type DesignSelector,
  type DesignSelectorInput,
  type DesignSelectorOptions,
  type SelectionStatus,
  type SweepSelectionResult,
} from "./selector.ts";
import { SequentialSloTester } from "./slo-search.ts";

/**
 * The minimum indifference zone for a service without an SLO, in seconds of downtime per year. Designs
 * whose downtimes differ by less than the zone count as equally good.
 */
const INDIFFERENCE = 300;
/** The number of first-stage replications per design, which estimate the scale of the downtime. */
const FIRST_STAGE = 100;

/**
 * Finds the design with the least downtime by sequential indifference-zone selection. The indifference
 * zone is the largest difference in downtime that counts as a tie. By default, the zone is scaled to the
 * downtime seen in the first stage. This avoids spending many replications on a difference of minutes when
 * every design is down for days.
 *
 * The winner is then tested against its SLOs. If it misses one, the other designs are tested in order of
 * downtime, up to the first that misses none. The designs that missed are removed, and the rest are ranked
 * again. Ranking and testing each get half of the error probability.
 */
export class LeastDowntimeSelector implements DesignSelector {
  readonly #input: DesignSelectorInput;
  readonly #options: DesignSelectorOptions;
  /**
   * The index of the service whose downtime ranks the designs: the first service with an SLO, or the first
   * service if none has one.
   */
  readonly #service: number;
  /** The lower limit on the default indifference zone, in seconds of downtime per year. */
  readonly #minIndifference: number;
  readonly #error: number;
  readonly #firstStageSize: number;
  #indifference = Number.NaN;
  /** The designs that are not known to miss an SLO. */
  #remaining: readonly number[];
  /** The ranking of `#remaining`, which is undefined until the first-stage replications have finished. */
  #ranking: BestSelectionProcedure | undefined;
  /** The number of observations that `#ranking` has received, by design. */
  readonly #received = new Map<number, number>();
  /** The test of the SLOs of each design that has been examined. */
  readonly #checks = new Map<number, SequentialSloTester>();
  #wanted: readonly ObservationRequest[] = [];

  constructor(input: DesignSelectorInput, options: DesignSelectorOptions) {
    const byDesign = input.summaries.map((summary) => judgedServicesOfDesign(summary, input.services));
    const wanted = input.services.findIndex((_, service) =>
      byDesign.some((each) => hasObjective(each[service])),
    );
    this.#input = input;
    this.#options = options;
    this.#service = Math.max(0, wanted);
    const stated = byDesign.map((each) => each[this.#service].objective).filter((objective) => objective < 1);
    const allowed = 1 - Math.max(...stated);
    this.#minIndifference = stated.length > 0 ? DEFAULT_INDIFFERENCE_SHARE * allowed * YEAR : INDIFFERENCE;
    this.#error = (1 - options.confidence) / (byDesign.flat().some(hasObjective) ? 2 : 1);
    this.#firstStageSize = Math.min(FIRST_STAGE, options.maximum);
    this.#remaining = input.eligible;
    this.update();
  }

  wanted(): readonly ObservationRequest[] {
    return this.#wanted;
  }

  update(): void {
    this.#wanted = this.#remaining
      .map((design) => ({
        design,
        count: this.#firstStageSize - this.#input.observations[design].replications,
      }))
      .filter(({ count }) => count > 0);
    while (this.#wanted.length === 0 && this.#remaining.length > 0) {
      const before = this.#remaining;
      this.#wanted = this.#rank();
      if (this.#wanted.length === 0) this.#wanted = this.#checkLeaders();
      if (this.#remaining === before) return;
    }
  }

  choice(): SweepSelectionResult {
    const { summaries, services, eligible } = this.#input;
    const result = this.#ranking?.result();
    const selected = result && this.#remaining[result.selected];
    const isConfirmed = selected !== undefined && this.#checks.get(selected)?.found !== undefined;
    const statusOf = (number: number): SelectionStatus => {
      if (!eligible.includes(number)) return "overloaded";
      if (!this.#remaining.includes(number)) return "misses";
      if (number === selected && result?.decided && !isConfirmed) return "undecided";
      return result?.designs[this.#remaining.indexOf(number)].status ?? "standing";
    };
    return {
      goal: "least-downtime",
      services: [services[this.#service]],
      indifference: [this.#indifference],
      confidence: this.#options.confidence,
      selected,
      isDecided: this.#remaining.length === 0 || (isConfirmed && result?.decided === true),
      statuses: summaries.map((_, number) => statusOf(number)),
    };
  }

  /**
   * Passes the new replications to the ranking, and returns requests for the replications that the ranking
   * still needs.
   */
  #rank(): ObservationRequest[] {
    const ranking = this.#ranking ?? this.#startRanking();
    for (const [place, number] of this.#remaining.entries()) {
      const values = this.#downtimes(number);
      ranking.add(place, values.slice(this.#received.get(number) ?? 0));
      this.#received.set(number, values.length);
    }
    return ranking.wanted().map(({ design, count }) => ({ design: this.#remaining[design], count }));
  }

  #startRanking(): BestSelectionProcedure {
    const { indifference, maximum } = this.#options;
    const means = this.#remaining.map(
      (number) => momentsOf(this.#downtimes(number).subarray(0, this.#firstStageSize)).mean,
    );
    this.#indifference =
      indifference ?? Math.max(this.#minIndifference, DEFAULT_INDIFFERENCE_SHARE * Math.min(...means));
    this.#received.clear();
    this.#ranking = new BestSelectionProcedure({
      designs: this.#remaining.length,
      confidence: 1 - this.#error,
      indifference: this.#indifference,
      maximum,
      least: Math.max(
        ...this.#remaining.map((number) => this.#input.observations[number].leastReplications ?? 0),
      ),
    });
    return this.#ranking;
  }

  /**
   * Tests the SLOs of the designs in ranking order, up to the first design that does not miss them.
   * Points that miss are removed, which restarts the ranking. Returns the replications that the tests still
   * need.
   */
  #checkLeaders(): readonly ObservationRequest[] {
    const { selected, designs } = (this.#ranking as BestSelectionProcedure).result();
    const places = [...designs.keys()].sort(
      (a, b) => Number(b === selected) - Number(a === selected) || designs[a].mean - designs[b].mean || a - b,
    );
    const missing = new Set<number>();
    for (const number of places.map((place) => this.#remaining[place])) {
      const check = this.#checkOf(number);
      check.update();
      if (check.wanted().length > 0) return check.wanted();
      if (check.statuses.get(number) !== "misses") break;
      missing.add(number);
    }
    if (missing.size === 0) return [];
    this.#remaining = this.#remaining.filter((number) => !missing.has(number));
    this.#ranking = undefined;
    return [];
  }

  #checkOf(number: number): SequentialSloTester {
    const { eligible } = this.#input;
    return this.#checks.getOrInsertComputed(
      number,
      () =>
        new SequentialSloTester(this.#input, [number], {
          ...this.#options,
          confidence: 1 - this.#error / eligible.length,
          hasSeenDowntime: eligible.some((other) => this.#downtimes(other).some((downtime) => downtime > 0)),
        }),
    );
  }

  /**
   * Returns the downtime of the ranking service in each replication of a design, in seconds per year.
   */
  #downtimes(number: number): Float64Array {
    return this.#input.observations[number].unavailabilities(this.#service).map((share) => share * YEAR);
  }
}
