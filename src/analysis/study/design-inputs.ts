/** Finds the inputs in which the designs of a study differ. A study is a batch, a comparison or a sweep. */
import { entryIn } from "../../kernel/entry-in.ts";
import type { ExplainedValue } from "../../scenario/index.ts";
import { isEngineParameterPath } from "../../scenario/load/fixed-values.ts";
import { quantityOf } from "../sweep/parameters/parameter.ts";

/** An input that differs between designs. */
export interface VaryingInput {
  readonly path: string;
  /** The effective value in each design, in scenario syntax. It is undefined where the design lacks it. */
  readonly values: readonly (string | undefined)[];
}

/** Matches the paths of keys that only name or describe a scenario, and so do not count as inputs. */
const LABELS = /^(name|title|description)$|\.description$/;

/**
 * Collects the effective scenario values of one design at a time. For each design after the first, it keeps
 * only the values that differ from those of the first.
 */
export class VaryingInputCollector {
  #first: ReadonlyMap<string, string> | undefined;
  /** For each design, the values in which it differs from the first. */
  readonly #changes: Map<string, string | undefined>[] = [];
  /** The paths that at least one scenario sets explicitly, as opposed to those that only have defaults. */
  readonly #written = new Set<string>();

  add(values: readonly ExplainedValue[]): void {
    const inputs = values.filter(
      ({ path, origin }) => !LABELS.test(path) && (origin === "set by you" || !isEngineParameterPath(path)),
    );
    const own = new Map(inputs.map(({ path, value }) => [path, value]));
    this.#first ??= own;
    const changes = new Map<string, string | undefined>();
    for (const { path, value, origin } of inputs) {
      if (origin === "set by you") this.#written.add(path);
      if (!isSameValue(value, this.#first.get(path))) changes.set(path, value);
    }
    for (const path of this.#first.keys()) if (!own.has(path)) changes.set(path, undefined);
    this.#changes.push(changes);
  }

  /**
   * Returns the inputs that differ between designs and that some scenario sets explicitly. An input with only
   * default values is included only if it is needed to tell two designs apart. Defaults that merely follow
   * from the platform are therefore left out.
   */
  varying(): VaryingInput[] {
    const changed = new Set(this.#changes.flatMap((changes) => [...changes.keys()]));
    const paths = [...new Set([...(this.#first?.keys() ?? []), ...changed])].filter((path) =>
      changed.has(path),
    );
    const inputs = paths.filter((path) => this.#written.has(path)).map((path) => this.#inputAt(path));
    let kinds = inputs.reduce(
      refined,
      this.#changes.map(() => 0),
    );
    for (const path of paths.filter((each) => !this.#written.has(each))) {
      const count = new Set(kinds).size;
      if (count === kinds.length) break;
      const input = this.#inputAt(path);
      kinds = refined(kinds, input);
      if (new Set(kinds).size > count) inputs.push(input);
    }
    return inputs;
  }

  #inputAt(path: string): VaryingInput {
    const values = this.#changes.map((changes) => (changes.has(path) ? changes : this.#first)?.get(path));
    return { path, values };
  }
}

/**
 * Splits classes of designs further, so that the designs in a class also share the value of one input.
 * `kinds` holds the class number of each design. Returns the new class numbers.
 */
function refined(kinds: readonly number[], { values }: VaryingInput): number[] {
  return assignNumbersToDistinctKeys(
    values.map((value, design) => `${kinds[design]} ${unitNormalizedValueKey(value)}`),
  );
}

/** Numbers the distinct `keys` in the order of their first appearance. */
export function assignNumbersToDistinctKeys(keys: readonly string[]): number[] {
  const levels = new Map<string, number>();
  return keys.map((key) => {
    return entryIn(levels, key, () => levels.size);
  });
}

function isSameValue(value: string, other: string | undefined): boolean {
  return value === other || unitNormalizedValueKey(value) === unitNormalizedValueKey(other);
}

/** Returns a text that is the same for equal values, such as `60m` and `1h`. */
export function unitNormalizedValueKey(value: string | undefined): string {
  return JSON.stringify(value === undefined ? null : (parseQuantityText(value) ?? value));
}

export function parseQuantityText(value: string): ReturnType<typeof quantityOf> {
  return quantityOf(/^-?\d+(\.\d+)?(e[+-]?\d+)?$/i.test(value) ? Number(value) : value);
}
