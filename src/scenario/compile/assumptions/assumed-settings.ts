/**
 * Assigns an index to each assumed setting that a model uses, and to each distinct way in which a rate or
 * duration depends on those settings.
 */
import type { PlausibleRange } from "../../../catalog/sourced-default.ts";
import { type Distribution, inverseTransformValue, mean } from "../../../kernel/distributions.ts";
import { NONE } from "../../../kernel/none.ts";
import type { AssumptionScalingIndex } from "../../../model/uncertainty/assumptions.ts";
import type { AssumedSetting, SettingDependence } from "../../../statistics/uncertainty/plausible-range.ts";
import type { SettingScaledDuration } from "../../../statistics/uncertainty/race.ts";
import { parseNumberWithUnit } from "../../../text/units.ts";
import { formatKeyPath, type KeyPath } from "../../paths.ts";
import type { ExplainedValue } from "../../schema/config-node.ts";
import { isFailureRateKey } from "../../schema/rate-multiplier.ts";

/** A term of a sum, such as a random time, with the path of the setting that it comes from, if any. */
export type Summand = readonly [amount: number | Distribution, path?: KeyPath];

/** The number of equally likely values used to approximate a random duration. */
const QUANTILES = 200;

const meanOf = (amount: Summand[0]): number => (typeof amount === "number" ? amount : mean(amount));

/** Returns the quantiles of `amount`. If the quantiles cannot be computed, the result holds only the mean. */
function quantilesOf(amount: Summand[0]): Float64Array {
  if (typeof amount === "number") return Float64Array.of(amount);
  const quantiles = Float64Array.from({ length: QUANTILES }, (_, i) =>
    inverseTransformValue(amount, (i + 0.5) / QUANTILES),
  );
  return quantiles.some(Number.isNaN) ? Float64Array.of(mean(amount)) : quantiles.sort();
}

export class AssumedSettingIndexer {
  readonly settings: AssumedSetting[] = [];
  readonly dependences: SettingDependence[] = [];
  readonly #assumed: ReadonlyMap<string, ExplainedValue>;
  readonly #settingAt = new Map<string, number>();
  readonly #assumptionOf = new Map<PlausibleRange, number>();
  readonly #scalings = new Map<string, AssumptionScalingIndex>();

  constructor(assumed: readonly ExplainedValue[]) {
    this.#assumed = new Map(assumed.map((value) => [value.path, value]));
  }

  has(path: KeyPath): boolean {
    return this.#assumed.has(formatKeyPath(path));
  }

  /**
   * Returns the `AssumptionScalingIndex` of a quantity that is proportional to the setting at `path`, or
   * `NONE` if that setting is not an assumed value.
   */
  of(path: KeyPath | undefined): AssumptionScalingIndex {
    return this.ofSum([1, path]);
  }

  /**
   * Returns the `AssumptionScalingIndex` for the sum of `summands`. The indexed entry records each assumed
   * setting's share of that sum. Infinite terms, such as a repair that never ends, are left out.
   */
  ofSum(...summands: readonly Summand[]): AssumptionScalingIndex {
    const terms = summands
      .map(([amount, path]) => [meanOf(amount), path] as const)
      .filter(([amount]) => amount > 0 && amount < Infinity);
    const total = terms.reduce((sum, [amount]) => sum + amount, 0);
    const dependence = terms.flatMap(([amount, path]) =>
      path !== undefined && this.has(path) ? [{ setting: this.#numberOf(path), share: amount / total }] : [],
    );
    if (dependence.length === 0) return NONE;
    const key = JSON.stringify(dependence);
    if (!this.#scalings.has(key)) this.#scalings.set(key, this.dependences.push(dependence) - 1);
    return this.#scalings.get(key)!;
  }

  /**
   * Converts a sum of durations into the form that `CompetingDurations` uses for each of its two durations.
   * The result lists the nonzero terms, longest first, each with its assumed setting, mean and quantiles.
   */
  timesOf(...summands: readonly Summand[]): SettingScaledDuration[] {
    return summands
      .filter(([amount]) => meanOf(amount) > 0)
      .map(([amount, path]) => ({
        setting:
          path !== undefined && this.has(path) && meanOf(amount) < Infinity ? this.#numberOf(path) : NONE,
        mean: meanOf(amount),
        quantiles: quantilesOf(amount),
      }))
      .sort((a, b) => b.mean - a.mean);
  }

  #numberOf(path: KeyPath): number {
    const name = formatKeyPath(path);
    const known = this.#settingAt.get(name);
    if (known !== undefined) return known;
    const { range, value } = this.#assumed.get(name)!;
    const assumption = this.#assumptionOf.get(range!) ?? this.#assumptionOf.size;
    this.#assumptionOf.set(range!, assumption);
    this.#settingAt.set(name, this.settings.length);
    const key = String(path.at(-1));
    const chance = key === "chance" ? parseNumberWithUnit(value, "percentage") : {};
    return (
      this.settings.push({
        name,
        assumption,
        errorFactor: range!.errorFactor,
        // The key `after` gives the delay until a running generator fails. That delay is inversely
        // proportional to the assumed failure rate, so the setting counts as a rate.
        isRate: (isFailureRateKey(key) && key !== "chance") || key === "after",
        ...("value" in chance && { chance: Number(chance.value) }),
      }) - 1
    );
  }
}
