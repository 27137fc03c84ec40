/** Describes some designs of a sweep by the parameter values that set them apart from the others. */
import { formatCount } from "../../text/format/format.ts";
import { joined } from "../../text/format/joined.ts";
import { parseQuantityText } from "../study/design-inputs.ts";

export interface DesignParameterValues {
  /** The value of each parameter as written, or undefined if the design does not set it. */
  readonly values: readonly (string | undefined)[];
}

/** A phrase that describes a subset of a sweep's designs by their parameter values. */
export interface DesignSubsetPhrase {
  /** A phrase such as "with platform=openstack", or "in 2 of the 6 designs with platform=openstack". */
  readonly text: string;
  /** Whether the phrase identifies exactly which designs are meant. */
  readonly isExact: boolean;
}

/** A restriction of one parameter to some of its values. */
interface Condition {
  readonly parameter: number;
  readonly values: ReadonlySet<string | undefined>;
  readonly text: string;
}

/** The maximum number of parameter values that one condition spells out. */
const VALUES_MAX = 3;
/**
 * The maximum number of alternatives in a phrase. `CONDITIONS_MAX` limits the total number of conditions in
 * those alternatives.
 */
const ALTERNATIVES_MAX = 3;
const CONDITIONS_MAX = 4;
/**
 * The maximum number of designs for which `DesignSpace.alternatives` searches for conditions that describe a
 * subset of them exactly. The search takes quadratic time.
 */
const SEARCHED_MAX = 100;

/**
 * Returns a phrase that distinguishes the designs in `some` from the rest of `all` by their parameter values.
 * `names` lists the parameters.
 */
export function describeDesignSubset(
  names: readonly string[],
  all: readonly DesignParameterValues[],
  some: readonly DesignParameterValues[],
): DesignSubsetPhrase {
  if (some.length === all.length) return { text: "in every design", isExact: true };
  const space = new DesignSpace(names, all);
  const enclosing = space.enclosing(some);
  const { length } = space.matching(enclosing);
  const alternatives = length === some.length ? [enclosing] : space.alternatives(some);
  if (alternatives !== undefined) return { text: alternatives.map(withText).join(", or "), isExact: true };
  const among = `in ${formatCount(some.length)} of the ${formatCount(length)} designs`;
  return { text: enclosing.length === 0 ? among : `${among} ${withText(enclosing)}`, isExact: false };
}

function withText(conditions: readonly Condition[]): string {
  const hasList = conditions.slice(0, -1).some(({ values }) => values.size > 1);
  return `with ${conditions.map(({ text }) => text).join(hasList ? ", and " : " and ")}`;
}

class DesignSpace {
  readonly #names: readonly string[];
  readonly #all: readonly DesignParameterValues[];
  /** The distinct values of each parameter, in ascending order if all are numeric. */
  readonly #levels: readonly { readonly values: (string | undefined)[]; readonly isNumeric: boolean }[];

  constructor(names: readonly string[], all: readonly DesignParameterValues[]) {
    this.#names = names;
    this.#all = all;
    this.#levels = names.map((_, parameter) => {
      const values = [...new Set(all.map((design) => design.values[parameter]))];
      const numbers = new Map(values.map((value) => [value, parseQuantityText(value ?? "")?.value]));
      const isNumeric = [...numbers.values()].every((number) => number !== undefined);
      if (isNumeric) values.sort((a, b) => numbers.get(a)! - numbers.get(b)!);
      return { values, isNumeric };
    });
  }

  matching(conditions: readonly Condition[]): DesignParameterValues[] {
    return this.#all.filter((design) =>
      conditions.every(({ parameter, values }) => values.has(design.values[parameter])),
    );
  }

  /**
   * Returns the conditions that all of `designs` meet, leaving out any condition that the others make
   * redundant.
   */
  enclosing(designs: readonly DesignParameterValues[]): Condition[] {
    const conditions = this.#names.flatMap(
      (_, parameter) =>
        this.#condition(parameter, new Set(designs.map(({ values }) => values[parameter]))) ?? [],
    );
    const { length } = this.matching(conditions);
    return withoutNeedless(conditions, (fewer) => this.matching(fewer).length === length);
  }

  /**
   * Returns a few sets of conditions that together match exactly `designs`, if a greedy search finds them.
   */
  alternatives(designs: readonly DesignParameterValues[]): Condition[][] | undefined {
    if (this.#all.length > SEARCHED_MAX) return undefined;
    const wanted = new Set(designs);
    const fits = (conditions: readonly Condition[]): boolean =>
      this.matching(conditions).every((design) => wanted.has(design));
    const found: Condition[][] = [];
    for (let left = designs; left.length > 0; ) {
      // An alternative is a list of conditions on the parameters. Build one candidate from each of the first
      // few designs that no alternative matches yet. Keep the candidate that matches the most of the still
      // unmatched designs.
      const remaining = new Set(left);
      const gain = (conditions: Condition[]): number =>
        this.matching(conditions).filter((design) => remaining.has(design)).length;
      const [best] = left
        .slice(0, ALTERNATIVES_MAX * CONDITIONS_MAX)
        .map((seed) => this.#grown(seed, left, fits))
        .filter(fits)
        .sort((a, b) => gain(b) - gain(a) || a.length - b.length);
      if (best === undefined) return undefined;
      found.push(best);
      if (found.length > ALTERNATIVES_MAX || found.flat().length > CONDITIONS_MAX) return undefined;
      const covered = new Set(this.matching(best));
      left = left.filter((design) => !covered.has(design));
    }
    return this.#withoutRepeatedValues(found);
  }

  /** Removes from each of `alternatives` the values that only match designs of a later alternative. */
  #withoutRepeatedValues(alternatives: readonly Condition[][]): Condition[][] {
    return alternatives.flatMap((conditions, i) => {
      const later = new Set(alternatives.slice(i + 1).flatMap((each) => this.matching(each)));
      const own = this.matching(conditions).filter((design) => !later.has(design));
      const narrowed = (condition: Condition): Condition => {
        const needed = new Set(own.map(({ values }) => values[condition.parameter]));
        const narrower = this.#condition(condition.parameter, needed) ?? condition;
        return narrower.text.length < condition.text.length ? narrower : condition;
      };
      return own.length === 0 ? [] : [conditions.map(narrowed)];
    });
  }

  /**
   * Starts from the conditions that describe the design `seed`. Widens the conditions to match as many of the
   * designs in `others` as possible, as long as `fits` accepts the wider conditions.
   */
  #grown(
    seed: DesignParameterValues,
    others: readonly DesignParameterValues[],
    fits: (conditions: readonly Condition[]) => boolean,
  ): Condition[] {
    let conditions = withoutNeedless(this.enclosing([seed]), fits);
    for (const other of others) {
      const wider = conditions.flatMap(
        ({ parameter, values }) =>
          this.#condition(parameter, new Set(values).add(other.values[parameter])) ?? [],
      );
      if (fits(wider)) conditions = wider;
    }
    return conditions;
  }

  /**
   * Returns a short condition on `parameter` that matches all `wanted` values, and possibly others. Returns
   * undefined if every such condition would match all values of the parameter.
   */
  #condition(parameter: number, wanted: ReadonlySet<string | undefined>): Condition | undefined {
    const { values: levels, isNumeric } = this.#levels[parameter];
    const name = this.#names[parameter];
    const list = (values: readonly (string | undefined)[]): string =>
      joined(
        values.map((value) => value ?? "unchanged"),
        "or",
      );
    const listed = levels.filter((value) => wanted.has(value));
    const others = levels.filter((value) => !wanted.has(value));
    if (others.length === 0) return undefined;
    if (listed.length <= VALUES_MAX) return { parameter, values: wanted, text: `${name}=${list(listed)}` };
    if (isNumeric) {
      const range = levels.slice(levels.indexOf(listed[0]), levels.indexOf(listed.at(-1)) + 1);
      const text = `${name} from ${listed[0]} to ${listed.at(-1)}`;
      return range.length < levels.length ? { parameter, values: new Set(range), text } : undefined;
    }
    const text = `${name} other than ${list(others)}`;
    return others.length <= VALUES_MAX ? { parameter, values: wanted, text } : undefined;
  }
}

/**
 * Tries to drop each condition, from the last to the first. A condition is dropped if `suffices` accepts the
 * remaining conditions.
 */
function withoutNeedless(
  conditions: readonly Condition[],
  suffices: (fewer: readonly Condition[]) => boolean,
): Condition[] {
  let kept = [...conditions];
  for (const condition of conditions.toReversed()) {
    const fewer = kept.filter((other) => other !== condition);
    if (suffices(fewer)) kept = fewer;
  }
  return kept;
}
