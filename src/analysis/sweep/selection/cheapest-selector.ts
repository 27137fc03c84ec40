/** Selects the cheapest design of a sweep that meets every SLO. */

import type { ObservationRequest } from "../../../statistics/selection.ts";
import type {
  DesignSelector,
  DesignSelectorInput,
  DesignSelectorOptions,
  SelectionStatus,
  SweepSelectionResult,
} from "./selector.ts";
import { SequentialSloTester } from "./slo-search.ts";

export class CheapestDesignSelector implements DesignSelector {
  readonly #input: DesignSelectorInput;
  readonly #options: DesignSelectorOptions;
  readonly #search: SequentialSloTester;

  constructor(input: DesignSelectorInput, options: DesignSelectorOptions) {
    const cost = (number: number) => input.summaries[number].cost?.total ?? Number.POSITIVE_INFINITY;
    this.#input = input;
    this.#options = options;
    const order = input.eligible.toSorted((a, b) => cost(a) - cost(b) || a - b);
    this.#search = new SequentialSloTester(input, order, options);
  }

  wanted(): readonly ObservationRequest[] {
    return this.#search.wanted();
  }

  update(): void {
    this.#search.update();
  }

  choice(): SweepSelectionResult {
    const { summaries, services } = this.#input;
    const statuses = summaries.map(
      (_, number): SelectionStatus => this.#search.statuses.get(number) ?? "overloaded",
    );
    return {
      goal: "cheapest",
      services,
      indifference: services.map((_, service) => this.#search.indifferenceOf(service)),
      confidence: this.#options.confidence,
      selected: this.#search.found,
      isDecided: !statuses.includes("undecided"),
      statuses,
    };
  }
}
