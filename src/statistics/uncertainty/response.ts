/** How a figure follows its inputs from world to world: a parabola in the normal score of each, by forward selection. */
import { momentsOf } from "../moments.ts";

export interface Response {
  /** By input, then world: what it adds to the figure, against its middle value. */
  readonly effects: readonly Float64Array[];
  /** By world: what no input explains; and its variance. */
  readonly residuals: Float64Array;
  readonly unexplained: number;
}

/** A term is taken if it explains more than so many times the variance left (Akaike), and there are so many worlds for each. */
const WORTH = 2;
const WORLDS_A_TERM = 4;

/** Terms hardly correlate in a Latin hypercube, so that fitting them in turn soon settles. */
const SWEEPS = 4;

/** `scores` are by input, then world; `figures` by world, two at least. */
export function responseOf(scores: readonly Float64Array[], figures: Float64Array): Response {
  const worlds = figures.length;
  const residuals = centred(figures);
  const terms = scores.flatMap((all, input) => {
    const own = all.subarray(0, worlds);
    return [own, own.map((z) => z * z)].map((raw) => ({ input, raw, x: centred(raw), slope: 0 }));
  });
  const taken: typeof terms = [];
  const unexplained = () => dot(residuals, residuals) / (worlds - 1 - taken.length);
  while ((taken.length + 1) * WORLDS_A_TERM <= worlds) {
    const gains = terms.map((term) =>
      taken.includes(term) ? 0 : dot(term.x, residuals) ** 2 / dot(term.x, term.x),
    );
    const most = Math.max(...gains);
    if (!(most > WORTH * unexplained())) break;
    taken.unshift(terms[gains.indexOf(most)]);
    for (let sweep = 0; sweep < SWEEPS; sweep++)
      for (const term of taken) term.slope += takeOut(term.x, residuals);
  }
  const effects = scores.map((_, input) => {
    const own = taken.filter((term) => term.input === input);
    return figures.map((_, world) => own.reduce((sum, { raw, slope }) => sum + slope * raw[world], 0));
  });
  return { effects, residuals, unexplained: unexplained() };
}

/** Takes from the residuals what goes with x; returns the slope. */
function takeOut(x: Float64Array, residuals: Float64Array): number {
  const slope = dot(x, residuals) / dot(x, x);
  for (let i = 0; i < x.length; i++) residuals[i] -= slope * x[i];
  return slope;
}

function centred(values: Float64Array): Float64Array {
  const { mean } = momentsOf(values);
  return values.map((value) => value - mean);
}

function dot(a: Float64Array, b: Float64Array): number {
  let sum = 0;
  for (let i = 0; i < a.length; i++) sum += a[i] * b[i];
  return sum;
}
