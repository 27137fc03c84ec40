/** Accumulates an amount, such as downtime, by replication and category. */
import { entryIn } from "../../kernel/entry-in.ts";
import { NumberList } from "./number-list.ts";

/**
 * Totals of downtime or outages per replication, keyed by the integer code of a category, such as a root
 * cause.
 */
export class CategoryTotalsAccumulator {
  readonly #byCode = new Map<number, NumberList>();

  /**
   * Adds `amount` to one replication's total for the category `code`, such as a root cause. `index`
   * identifies the replication, counting only replications with outages. It must never decrease between
   * calls.
   */
  add(code: number, amount: number, index: number): void {
    const numbers = entryIn(this.#byCode, code, () => new NumberList());
    numbers.padTo(index);
    if (numbers.length === index) numbers.push(amount);
    else numbers.addToLast(amount);
  }

  get codes(): number[] {
    return [...this.#byCode.keys()];
  }

  /**
   * Returns the downtime or outage count of the category `code`, such as a root cause, per replication. Only
   * replications with outages are included. Trailing zeros are omitted, so the array may be shorter than the
   * number of those replications.
   */
  of(code: number): Float64Array {
    return this.#byCode.get(code)?.values() ?? new Float64Array(0);
  }

  /**
   * Returns each category's numeric code with its total in each replication, such as seconds of downtime.
   * Each array is padded with zeros to `count` replications.
   */
  entries(count: number): [code: number, seconds: Float64Array][] {
    return [...this.#byCode].map(([code, numbers]) => {
      numbers.padTo(count);
      return [code, numbers.values()];
    });
  }
}

/**
 * Returns the mean of several `totals` over `count` replications. If they number their replications
 * differently, `placesOf` maps the indexes of each to those of the mean.
 */
export function meanOfCategoryTotals(
  totals: readonly CategoryTotalsAccumulator[],
  count: number,
  placesOf?: (member: number) => ArrayLike<number>,
): CategoryTotalsAccumulator {
  const mean = new CategoryTotalsAccumulator();
  for (const code of new Set(totals.flatMap(({ codes }) => codes))) {
    const sums = new Float64Array(count);
    for (const [member, each] of totals.entries()) {
      const [values, places] = [each.of(code), placesOf?.(member)];
      for (let i = 0; i < values.length; i++) sums[places ? places[i] : i] += values[i];
    }
    for (const [index, sum] of sums.entries()) mean.add(code, sum / totals.length, index);
  }
  return mean;
}
