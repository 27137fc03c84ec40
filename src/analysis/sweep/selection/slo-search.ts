/** Finds the first of several designs that meets every SLO of every reported service. */

import { unseenOverloadTimeShare } from "../../../metrics/definitions/service/degraded.ts";
import { replicationsToConfirmChanceLimit } from "../../../metrics/definitions/service/exceedance-chance.ts";
import { type Slo, slosOf } from "../../../metrics/definitions/service/thresholds.ts";
import { shareOfWeek } from "../../../model/hours.ts";
import { roundOffFloatNoise } from "../../../runner/manifest.ts";
import { intervalForIdenticalValues } from "../../../statistics/availability.ts";
import { CheapestSelectionProcedure } from "../../../statistics/cheapest-selection.ts";
import { type ObservationRequest, observationsToJudgeMostlyZeros } from "../../../statistics/selection.ts";
import { YEAR } from "../../../text/units.ts";
import { isLongRunAvailabilitySlo, judgedServicesOfDesign } from "../../study/design-summary.ts";
import {
  DEFAULT_INDIFFERENCE_SHARE,
  type DesignSelectorInput,
  type DesignSelectorOptions,
  type SelectionStatus,
} from "./selector.ts";

/** An SLO with the index of its service among those that its design reports. */
type ReportedSlo = Slo & { readonly service: number };

/** One SLO of each design. The SLOs belong to one service, if every design has that service. */
interface Constraint {
  readonly service: number;
  readonly slos: ReadonlyMap<number, ReportedSlo>;
}

export interface SequentialSloTesterOptions extends DesignSelectorOptions {
  /**
   * True if downtime was seen at some design, which shows that it can occur. A long series of
   * replications without downtime then counts as evidence that an SLO is met.
   */
  readonly hasSeenDowntime?: boolean;
}

/**
 * Tests designs against their SLOs in a given order, by sequential testing. Each observation is the
 * quantity that an SLO limits divided by the limit, so the SLO is met if the mean observation is at most 1.
 * The SLOs are tested in turn, each with a `CheapestSelectionProcedure`. For example, take designs A and B in
 * that order. If A meets SLO 1 but misses SLO 2, A is eliminated. If B meets SLO 2, B is then tested against
 * SLO 1. Each design is tested at most once per SLO, and each test gets an equal share of the error
 * probability.
 */
export class SequentialSloTester {
  /**
   * The status of each design being searched, keyed by its number: `meets`, `misses`, `undecided` or
   * `dropped`.
   */
  readonly statuses: Map<number, SelectionStatus>;
  readonly #input: DesignSelectorInput;
  readonly #options: SequentialSloTesterOptions;
  readonly #order: readonly number[];
  readonly #constraints: readonly Constraint[];
  /** The position in `#order` of the first design that has not been eliminated. */
  #candidate = 0;
  /** The number of constraints that the design at `#candidate` has been shown to meet. */
  #met = 0;
  /** The index of the constraint under test. */
  #current = 0;
  #test: CheapestSelectionProcedure | undefined;
  /** The number of observations that `#test` has received, by design. */
  readonly #received = new Map<number, number>();

  /**
   * Starts a search over the designs in `order`. Each service must have an SLO either at all of these
   * designs or at none.
   */
  constructor(input: DesignSelectorInput, order: readonly number[], options: SequentialSloTesterOptions) {
    this.#input = input;
    this.#options = options;
    this.#order = order;
    this.#constraints = constraintsOf(input, order);
    this.statuses = new Map(order.map((number) => [number, "undecided"]));
    this.#proceed();
  }

  /** The design that meets every SLO, once one has been found. */
  get found(): number | undefined {
    return this.#met === this.#constraints.length ? this.#order[this.#candidate] : undefined;
  }

  wanted(): ObservationRequest[] {
    return (this.#test?.wanted() ?? []).map(({ design, count }) => ({
      design: this.#order[this.#candidate + design],
      count,
    }));
  }

  /** Takes in the replications simulated so far, and makes all decisions that they allow. */
  update(): void {
    for (let test = this.#test; test !== undefined; test = this.#test) {
      const [request] = test.wanted();
      if (request === undefined) {
        this.#finish(test);
        continue;
      }
      const number = this.#order[this.#candidate + request.design];
      const observations = this.#input.observations[number];
      const received = this.#received.get(number) ?? 0;
      if (observations.replications === received) return;
      const slo = this.#constraints[this.#current].slos.get(number) as ReportedSlo;
      const values = observations.sloValues(slo.service, slo);
      this.#received.set(number, observations.replications);
      const limit = limitOf(slo);
      test.add(
        request.design,
        values.slice(received).map((value) => value / limit),
      );
      // If the limit on stored outages was reached, further replications would yield no values, so the test
      // gives up on this design.
      if (values.length < observations.replications) test.giveUp(request.design);
      for (const [place, { status }] of test.result().designs.entries())
        if (status === "misses") this.statuses.set(this.#order[this.#candidate + place], "misses");
    }
  }

  /**
   * Returns the smallest indifference zone among the SLOs of a service, in seconds per year. It is NaN if
   * none of them limits the share of time that the service is down or degraded.
   */
  indifferenceOf(service: number): number {
    const zones = this.#constraints
      .filter((constraint) => constraint.service === service)
      .flatMap((constraint) => budgetsOf(constraint).map((budget) => this.#tolerance(constraint) * budget));
    return zones.length === 0 ? Number.NaN : Math.min(...zones);
  }

  /**
   * Eliminates the designs that come before the first one to pass `test`, and moves on to the next
   * constraint.
   */
  #finish(test: CheapestSelectionProcedure): void {
    const { selected, designs } = test.result();
    const found = selected ?? designs.length;
    this.#candidate += found;
    this.#met = found === 0 ? this.#met + 1 : 1;
    this.#current = (this.#current + 1) % this.#constraints.length;
    this.#proceed();
  }

  /** Starts the test of the current constraint, unless the search is over. */
  #proceed(): void {
    const numbers = this.#order.slice(this.#candidate);
    this.#test = undefined;
    this.#received.clear();
    if (numbers.length === 0) return;
    if (this.found !== undefined) {
      for (const number of numbers) this.statuses.set(number, number === this.found ? "meets" : "dropped");
      return;
    }
    const constraint = this.#constraints[this.#current];
    const tests = this.#order.length * this.#constraints.length;
    this.#test = new CheapestSelectionProcedure({
      designs: numbers.length,
      limit: 1,
      tolerance: this.#tolerance(constraint),
      confidence: 1 - ((1 - this.#options.confidence) * numbers.length) / tests,
      maximum: this.#options.maximum,
      leastOf: (place) => this.#input.observations[numbers[place]].leastReplications,
      isMetByZeros: (place, count, error) => this.#isMetByZeros(numbers[place], constraint, count, error),
    });
  }

  /**
   * Returns whether `count` replications that used none of an SLO's budget show that the SLO is met. An RTO
   * or RPO is met if all failures are scripted, or if `count` reaches `replicationsToConfirmChanceLimit`. Any
   * other SLO is met in either of two cases:
   * - The upper bound from the rule of three is within the SLO's limit.
   * - `count` reaches `observationsToJudgeMostlyZeros`, and a result of zero is plausible. It is plausible if
   *   the SLO is not a long-run availability target, if all failures are scripted, or if `hasSeenDowntime` is
   *   set.
   */
  #isMetByZeros(number: number, { slos }: Constraint, count: number, error: number): boolean {
    const slo = slos.get(number) as Slo;
    const { observed, isScripted = false } = this.#input.summaries[number];
    if (slo.recovery !== undefined)
      return (
        isScripted ||
        count >= replicationsToConfirmChanceLimit(slo.limit, Math.max(1, YEAR / observed), 1 - error)
      );
    const unseen = slo.measure === "degraded" ? unseenOverloadTimeShare(observed) : 1;
    if (intervalForIdenticalValues(0, count, 1 - error).upper * unseen <= slo.limit) return true;
    return (
      count >= observationsToJudgeMostlyZeros &&
      (!isLongRunAvailabilitySlo(slo) || isScripted || this.#options.hasSeenDowntime === true)
    );
  }

  /** Returns the indifference zone of a constraint as a fraction of its limit. */
  #tolerance(constraint: Constraint): number {
    const { indifference } = this.#options;
    const budgets = budgetsOf(constraint);
    return indifference === undefined || budgets.length === 0
      ? DEFAULT_INDIFFERENCE_SHARE
      : indifference / Math.max(...budgets);
  }
}

/**
 * Returns the SLOs to test. If a service has fewer SLOs at one design than at another, its last SLO is
 * repeated to fill the list. So is the last service of a design that has fewer services.
 */
function constraintsOf({ summaries, services }: DesignSelectorInput, order: readonly number[]): Constraint[] {
  const byDesign = order.map((number) =>
    judgedServicesOfDesign(summaries[number], services).map((each, service) =>
      slosOf(each).map((slo) => ({ ...slo, service })),
    ),
  );
  const count = Math.max(0, ...byDesign.map(({ length }) => length));
  return [...Array(count).keys()].flatMap((service) => {
    const lists = byDesign.map((byService) => byService[Math.min(service, byService.length - 1)]);
    return Array.from({ length: Math.max(0, ...lists.map(({ length }) => length)) }, (_, k) => ({
      service,
      slos: new Map(lists.map((slos, i) => [order[i], slos[Math.min(k, slos.length - 1)]])),
    }));
  });
}

/** Returns the limit of an SLO without the floating-point noise that `1 - availability` leaves. */
function limitOf({ limit }: Slo): number {
  return roundOffFloatNoise(limit);
}

/**
 * Returns the constraint's error budget at each design, in seconds per year. SLOs that limit neither
 * downtime nor degraded time are left out.
 */
function budgetsOf({ slos }: Constraint): number[] {
  return [...slos.values()]
    .filter(({ measure }) => measure === "downtime" || measure === "degraded")
    .map((slo) => limitOf(slo) * shareOfWeek(slo.budget?.hours) * YEAR);
}
