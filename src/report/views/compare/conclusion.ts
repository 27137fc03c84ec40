/** The conclusion of a comparison: which variant is better, by how much, and with what confidence. */
import type { Difference } from "../../../analysis/compare/comparison.ts";
import type { Result } from "../../../metrics/estimates/result.ts";
import {
  type Estimate,
  formatCount,
  formatDurationChange,
  formatExactPercent,
} from "../../../text/format/format.ts";
import { joined } from "../../../text/format/joined.ts";
import { inBrackets, rough, roughly, TIME } from "../../../text/format/rough.ts";
import { chanceText } from "./change.ts";

export interface Conclusion {
  readonly service: string;
  /** Whether one variant beats all others (`best`), only some pairs differ (`some`), or none do (`none`). */
  readonly kind: "best" | "some" | "none";
  /** The best variant, if there is one. */
  readonly best?: string;
  /** The variants that are worse than at least one other. It is set only if `kind` is `some`. */
  readonly beaten?: readonly string[];
  readonly sentences: readonly string[];
}

export function conclusionsOfRuns(
  runs: readonly Pick<Result, "services">[],
  differences: readonly Difference[],
): Conclusion[] {
  return conclusionsOf(differences, neverDown(runs));
}

/** Returns the services that had no outage in any variant. */
export function neverDown(runs: readonly Pick<Result, "services">[]): Set<string> {
  const services = runs.flatMap((run) => run.services);
  const down = services.filter(({ metrics }) => metrics.availability.estimate < 1).map(({ name }) => name);
  return new Set(services.map(({ name }) => name).filter((name) => !down.includes(name)));
}

/**
 * Returns a conclusion on the downtime of each compared service. `never` names the services without outages.
 */
export function conclusionsOf(differences: readonly Difference[], never: ReadonlySet<string>): Conclusion[] {
  const downtimes = differences.filter(({ metric }) => metric === "downtime_per_year");
  const services = [...new Set(downtimes.map(({ service }) => service))];
  return services.map((service) => {
    const pairwise = new VariantPairs(downtimes, service);
    return never.has(service) ? neverDownConclusion(service, pairwise) : conclude(service, pairwise);
  });
}

function neverDownConclusion(service: string, { variants, first }: VariantPairs): Conclusion {
  const replications = formatCount(first.replications);
  const sentence = `The service had no outage in ${replications} replications of ${joined(variants, "or")}.`;
  return { service, kind: "none", sentences: [sentence] };
}

/** The pairwise differences between the variants of one service, which can be queried in either order. */
class VariantPairs {
  readonly variants: readonly string[];
  readonly #differences: readonly Difference[];

  constructor(differences: readonly Difference[], service: string) {
    this.#differences = differences.filter((pair) => pair.service === service);
    this.variants = [...new Set(this.#differences.flatMap(({ than, variant }) => [than, variant]))];
  }

  get first(): Difference {
    return this.#differences[0];
  }

  between(a: string, b: string): Difference {
    const isPair = ({ variant, than }: Difference) =>
      (variant === a && than === b) || (variant === b && than === a);
    return this.#differences.find(isPair) as Difference;
  }

  isBetter(a: string, b: string): boolean {
    const { variant, verdict } = this.between(a, b);
    return verdict === (variant === a ? "better" : "worse");
  }

  /** Returns how much less downtime `a` has than `b`, in seconds per year. */
  saved(a: string, b: string): Estimate {
    const difference = this.between(a, b);
    const { variant, estimate, lower, upper } = difference;
    return variant === b ? difference : { estimate: -estimate, lower: -upper, upper: -lower };
  }
}

function conclude(service: string, pairwise: VariantPairs): Conclusion {
  const { variants } = pairwise;
  const others = (variant: string) => variants.filter((other) => other !== variant);
  const best = variants.find((variant) =>
    others(variant).every((other) => pairwise.isBetter(variant, other)),
  );
  if (best !== undefined) {
    return { service, kind: "best", best, sentences: bestSentences(pairwise, best, others(best)) };
  }
  const beaten = variants.filter((variant) =>
    others(variant).some((other) => pairwise.isBetter(other, variant)),
  );
  const open = variants.filter((variant) => !beaten.includes(variant));
  const sentences = [
    ...beaten.map((variant) => beatenSentence(pairwise, variant, others(variant))),
    ...openSentences(pairwise, open),
  ];
  return beaten.length > 0
    ? { service, kind: "some", beaten, sentences }
    : { service, kind: "none", sentences };
}

function bestSentences(pairwise: VariantPairs, best: string, others: readonly string[]): string[] {
  const savings = others.map((other) => `${savedText(pairwise, best, other)} less than ${other}`);
  const claim = others.length === 1 ? "is better" : `is the best of ${others.length + 1}`;
  return [
    `${best} ${claim}: its downtime per year is ${joined(savings)}, ${confidenceText(pairwise.first)}.`,
  ];
}

function beatenSentence(pairwise: VariantPairs, beaten: string, others: readonly string[]): string {
  const excesses = others
    .filter((other) => pairwise.isBetter(other, beaten))
    .map((better) => `${savedText(pairwise, better, beaten)} more than ${better}`);
  return `${beaten} is worse: its downtime per year is ${joined(excesses)}, ${confidenceText(pairwise.first)}.`;
}

function savedText(pairwise: VariantPairs, better: string, worse: string): string {
  return inBrackets(roughly(pairwise.saved(better, worse), TIME));
}

function confidenceText({ confidence }: Difference): string {
  return `with ${formatExactPercent(confidence)} confidence`;
}

/** Describes the variants listed in `open`, none of which is significantly better than another. */
function openSentences(pairwise: VariantPairs, open: readonly string[]): string[] {
  if (open.length < 2) return [];
  const pairs = open.flatMap((a, i) => open.slice(i + 1).map((b) => pairwise.between(a, b)));
  const undecided = pairs.filter(({ verdict }) => verdict === "undecided");
  if (undecided.length === 0)
    return [
      `${joined(open)} were identical in all ${formatCount(pairwise.first.replications)} replications.`,
    ];
  return [
    `There is no significant difference between ${joined(open)}${boundText(undecided)}.`,
    outlook(undecided),
  ];
}

/** Describes the largest difference that the confidence intervals still allow. */
function boundText(undecided: readonly Difference[]): string {
  const largest = Math.max(...undecided.flatMap(({ lower, upper }) => [Math.abs(lower), Math.abs(upper)]));
  if (!Number.isFinite(largest)) return "";
  const [first] = undecided;
  const bound =
    undecided.length === 1
      ? `${first.variant} changes the downtime per year of ${first.than} by ${inBrackets(formatDurationChange(first))}`
      : `any two of them differ by less than ${rough(largest, TIME)} per year`;
  return `: ${bound}, ${confidenceText(first)}`;
}

/** The most replications that the conclusion ever recommends for detecting a difference. */
const NEEDED_MAX = 1e7;

function outlook(undecided: readonly Difference[]): string {
  const [{ variant, than, chance_better: chance }] = undecided;
  if (!Number.isNaN(chance))
    return `Given the uncertain parameters, the chance that ${variant} is better than ${than} is ${chanceText(chance)}.`;
  const needed = Math.min(...undecided.map((pair) => pair.replications_needed).filter(Number.isFinite));
  if (needed > NEEDED_MAX)
    return "Any difference is too small to estimate how many replications would detect it.";
  return `About ${formatCount(Number(needed.toPrecision(2)))} replications should detect a difference of the observed size.`;
}
