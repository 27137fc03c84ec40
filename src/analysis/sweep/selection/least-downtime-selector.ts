/**
 * Selects, among the design points that meet every SLO, the one at which a service has the least downtime.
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
 * The minimum indifference zone for a service without an SLO, in seconds of downtime per year. Design points
 * whose downtimes differ by less than the zone count as equally good.
 */
const INDIFFERENCE = 300;
/** The number of first-stage replications per design point, which estimate the scale of the downtime. */
const FIRST_STAGE = 100;

/**
 * Finds the design point with the least downtime by sequential indifference-zone selection. The indifference
 * zone is the largest difference in downtime that counts as a tie. By default, the zone is scaled to the
 * downtime seen in the first stage. This avoids spending many replications on a difference of minutes when
 * every point is down for days.
 *
 * The winner is then tested against its SLOs. If it misses one, the other points are tested in order of
 * downtime, up to the first that misses none. The points that missed are removed, and the rest are ranked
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
  /** The design points that are not known to miss an SLO. */
  #remaining: readonly number[];
  /** The ranking of `#remaining`, which is undefined until the first-stage replications have finished. */
  #ranking: BestSelectionProcedure | undefined;
  /** The number of observations that `#ranking` has received, by design point. */
  readonly #received = new Map<number, number>();
  /** The test of the SLOs of each design point that has been examined. */
  readonly #checks = new Map<number, SequentialSloTester>();
  #wanted: readonly ObservationRequest[] = [];

  constructor(input: DesignSelectorInput, options: DesignSelectorOptions) {
    const byPoint = input.candidates.map((candidate) => judgedServicesOfDesign(candidate, input.services));
    const wanted = input.services.findIndex((_, service) =>
      byPoint.some((each) => hasObjective(each[service])),
    );
    this.#input = input;
    this.#options = options;
    this.#service = Math.max(0, wanted);
    const stated = byPoint.map((each) => each[this.#service].objective).filter((objective) => objective < 1);
    const allowed = 1 - Math.max(...stated);
    this.#minIndifference = stated.length > 0 ? DEFAULT_INDIFFERENCE_SHARE * allowed * YEAR : INDIFFERENCE;
    this.#error = (1 - options.confidence) / (byPoint.flat().some(hasObjective) ? 2 : 1);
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
    const { candidates, services, eligible } = this.#input;
    const result = this.#ranking?.result();
    const selected = result && this.#remaining[result.selected];
    const isConfirmed = selected !== undefined && this.#checks.get(selected)?.found !== undefined;
    const statusOf = (point: number): SelectionStatus => {
      if (!eligible.includes(point)) return "overloaded";
      if (!this.#remaining.includes(point)) return "misses";
      if (point === selected && result?.decided && !isConfirmed) return "undecided";
      return result?.designs[this.#remaining.indexOf(point)].status ?? "standing";
    };
    return {
      goal: "least-downtime",
      services: [services[this.#service]],
      indifference: [this.#indifference],
      confidence: this.#options.confidence,
      selected,
      isDecided: this.#remaining.length === 0 || (isConfirmed && result?.decided === true),
      statuses: candidates.map((_, point) => statusOf(point)),
    };
  }

  /**
   * Passes the new replications to the ranking, and returns requests for the replications that the ranking
   * still needs.
   */
  #rank(): ObservationRequest[] {
    const ranking = this.#ranking ?? this.#startRanking();
    for (const [place, point] of this.#remaining.entries()) {
      const values = this.#downtimes(point);
      ranking.add(place, values.slice(this.#received.get(point) ?? 0));
      this.#received.set(point, values.length);
    }
    return ranking.wanted().map(({ design, count }) => ({ design: this.#remaining[design], count }));
  }

  #startRanking(): BestSelectionProcedure {
    const { indifference, maximum } = this.#options;
    const means = this.#remaining.map(
      (point) => momentsOf(this.#downtimes(point).subarray(0, this.#firstStageSize)).mean,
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
        ...this.#remaining.map((point) => this.#input.observations[point].leastReplications ?? 0),
      ),
    });
    return this.#ranking;
  }

  /**
   * Tests the SLOs of the design points in ranking order, up to the first point that does not miss them.
   * Points that miss are removed, which restarts the ranking. Returns the replications that the tests still
   * need.
   */
  #checkLeaders(): readonly ObservationRequest[] {
    const { selected, designs } = (this.#ranking as BestSelectionProcedure).result();
    const places = [...designs.keys()].sort(
      (a, b) => Number(b === selected) - Number(a === selected) || designs[a].mean - designs[b].mean || a - b,
    );
    const missing = new Set<number>();
    for (const point of places.map((place) => this.#remaining[place])) {
      const check = this.#checkOf(point);
      check.update();
      if (check.wanted().length > 0) return check.wanted();
      if (check.statuses.get(point) !== "misses") break;
      missing.add(point);
    }
    if (missing.size === 0) return [];
    this.#remaining = this.#remaining.filter((point) => !missing.has(point));
    this.#ranking = undefined;
    return [];
  }

  #checkOf(point: number): SequentialSloTester {
    const { eligible } = this.#input;
    const check =
      this.#checks.get(point) ??
      new SequentialSloTester(this.#input, [point], {
        ...this.#options,
        confidence: 1 - this.#error / eligible.length,
        hasSeenDowntime: eligible.some((other) => this.#downtimes(other).some((downtime) => downtime > 0)),
      });
    this.#checks.set(point, check);
    return check;
  }

  /**
   * Returns the downtime of the ranking service in each replication of a design point, in seconds per year.
   */
  #downtimes(point: number): Float64Array {
    return this.#input.observations[point].unavailabilities(this.#service).map((share) => share * YEAR);
  }
}
