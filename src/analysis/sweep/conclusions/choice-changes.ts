/** Finds between which values of a condition the best choice changes. */

import { groupByKey } from "../../../text/format/grouped.ts";
import { parseQuantityText } from "../../study/design-inputs.ts";
import { rateScaleOf } from "../parameters/rates.ts";
import { breakEvenPosition, type ChoiceLine, type ScoreOf } from "./break-even.ts";
import type { SweptDesign } from "./swept-design.ts";

export interface ChoiceChange {
  readonly condition: string;
  /** The nearest values at which one choice is better and then the other. */
  readonly between: readonly (string | null)[];
  /** The best design at each of these values. */
  readonly designs: readonly number[];
  /** The values in between, at which the two choices tie. */
  readonly tied_at: readonly (string | null)[];
  /** The approximate value at which the choice changes, if the condition is a failure rate. */
  readonly break_even?: string;
}

interface Case {
  readonly values: readonly (string | null)[];
  readonly designs: readonly number[];
  readonly best: number | null;
  readonly tied: readonly number[];
}

type Designs = readonly { readonly number: number; readonly values: readonly (string | undefined)[] }[];

/** Consecutive cases in which the same choices are best or tied. */
export interface ChoiceRange {
  readonly cases: Case[];
  /** A design for each of these choices, best first. Empty if no design qualifies. */
  leaders: number[];
}

/** Returns whether a case has the choice of `design` among its best and tied designs. */
type LeadTest = (design: number, within: Case) => boolean;

/** Returns a key for each design, which is equal for designs that differ only in their `conditions`. */
export function choicesOf(designs: Designs, conditions: readonly number[]): Map<number | null, string> {
  return new Map(
    designs.map(({ number, values }) => [
      number,
      JSON.stringify(values.filter((_, i) => !conditions.includes(i))),
    ]),
  );
}

export function leadTestOf(designs: Designs, conditions: readonly number[]): LeadTest {
  const choices = choicesOf(designs, conditions);
  return (design, { best, tied }) =>
    [best, ...tied].some((each) => choices.get(each) === choices.get(design));
}

/** Orders `cases` by one condition, if it is numeric, and divides them into as few ranges as possible. */
export function choiceRangesOf(cases: readonly Case[], condition: number, leads: LeadTest): ChoiceRange[] {
  const sizeOf = ({ values }: Case): number =>
    parseQuantityText(values[condition] ?? "")?.value ?? Number.MAX_VALUE;
  const ranges: ChoiceRange[] = [];
  for (const each of cases.toSorted((a, b) => sizeOf(a) - sizeOf(b))) {
    const last = ranges.at(-1);
    const common = last?.leaders.filter((design) => leads(design, each)) ?? [];
    if (last && (common.length > 0 || (each.best === null && last.leaders.length === 0))) {
      last.cases.push(each);
      last.leaders = common;
    } else ranges.push({ cases: [each], leaders: each.best === null ? [] : [each.best, ...each.tied] });
  }
  return ranges;
}

/** Follows each condition while the others are held fixed. */
export function choiceChangesOf(
  cases: readonly Case[],
  designs: readonly SweptDesign[],
  conditions: readonly number[],
  parameters: readonly { readonly name: string; readonly paths: readonly string[] }[],
  scoreOf: ScoreOf,
): ChoiceChange[] {
  const choices = choicesOf(designs, conditions);
  const byNumber = new Map(designs.map((design) => [design.number, design]));

  /** Interpolates between the neighbors in `steps` where the second of `rivals` takes over from the first. */
  function breakEvenOf(
    steps: readonly Case[],
    condition: number,
    rivals: readonly number[],
  ): string | undefined {
    const scale = rateScaleOf(parameters[conditions[condition]]);
    if (scale === undefined) return undefined;
    for (let step = 1; step < steps.length; step++) {
      const ends = steps.slice(step - 1, step + 1);
      const lines = new Map<string | undefined, ChoiceLine>();
      const both = ends.flatMap((end) => end.designs.flatMap((number) => byNumber.get(number) ?? []));
      for (const [choice, [from, to]] of groupByKey(both, ({ number }) => choices.get(number)))
        if (to !== undefined) lines.set(choice, [from, to]);
      const [first, next] = rivals.map((design) => lines.get(choices.get(design)));
      const others = [...lines.values()].filter((line) => line !== first && line !== next);
      const [from, to] = ends.map(({ values }) => scale.rateOf(values[condition]));
      if (!first || !next || !Number.isFinite(from + to)) continue;
      const position = breakEvenPosition(first, next, others, scoreOf, [from, to]);
      if (position !== undefined) return scale.textOf(from + position * (to - from));
    }
    return undefined;
  }

  const leads = leadTestOf(designs, conditions);
  const answered = cases.filter(({ best }) => best !== null);
  return conditions.flatMap((parameter, i) =>
    groupByKey(answered, ({ values }) => JSON.stringify(values.toSpliced(i, 1))).flatMap(([, line]) => {
      const ranges = choiceRangesOf(line, i, leads);
      return ranges.slice(1).map(({ cases: [after], leaders: [next] }, previous) => {
        const earlier = ranges[previous].cases;
        const last = Math.max(
          0,
          earlier.findLastIndex((each) => !leads(next, each)),
        );
        const [before, ...tied] = earlier.slice(last);
        const breakEven = breakEvenOf([before, ...tied, after], i, [ranges[previous].leaders[0], next]);
        return {
          condition: parameters[parameter].name,
          between: [before.values[i], after.values[i]],
          designs: [before, after].flatMap(({ best }) => best ?? []),
          tied_at: tied.map(({ values }) => values[i]),
          ...(breakEven !== undefined && { break_even: breakEven }),
        };
      });
    }),
  );
}
