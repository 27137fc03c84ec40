/**
 * What a comparison says, in sentences that a person can act on: which variant is better, by how much, how sure that is,
 * or that more replications are needed, and about how many.
 */
import type { Difference } from "../experiment/compare/comparison.ts";
import type { Result } from "../experiment/result/result.ts";
import { type Estimate, formatCount, formatDuration, formatExactPercent } from "../format/format.ts";
import { joined } from "../format/joined.ts";

export interface Conclusion {
  readonly service: string;
  /** Whether one variant is better than every other, some are, or none is. */
  readonly kind: "best" | "some" | "none";
  /** The best one, if there is one. */
  readonly best?: string;
  /** Of `some`: those that another is better than. */
  readonly beaten?: readonly string[];
  readonly sentences: readonly string[];
}

/** What a comparison of these results says. */
export function conclusionsOfRuns(
  runs: readonly Pick<Result, "services">[],
  differences: readonly Difference[],
): Conclusion[] {
  return conclusionsOf(differences, neverDown(runs));
}

/** Services that were not down once in any of the variants. */
export function neverDown(runs: readonly Pick<Result, "services">[]): Set<string> {
  const services = runs.flatMap((run) => run.services);
  const down = services.filter(({ metrics }) => metrics.availability.estimate < 1).map(({ name }) => name);
  return new Set(services.map(({ name }) => name).filter((name) => !down.includes(name)));
}

/**
 * Of each service in two variants or more, by downtime per year. `differences` are those of one comparison, `never` its
 * services that were not down once.
 */
export function conclusionsOf(differences: readonly Difference[], never: ReadonlySet<string>): Conclusion[] {
  const downtimes = differences.filter(({ metric }) => metric === "downtime_per_year");
  const services = [...new Set(downtimes.map(({ service }) => service))];
  return services.map((service) => {
    const contest = new Contest(downtimes, service);
    return never.has(service) ? neverDownConclusion(service, contest) : conclude(service, contest);
  });
}

function neverDownConclusion(service: string, { variants, first }: Contest): Conclusion {
  const replications = formatCount(first.replications);
  const sentence = `It was not down in any of ${replications} replications of ${joined(variants, "or")}.`;
  return { service, kind: "none", sentences: [sentence] };
}

/** The pairs of variants of one service, seen from either side. */
class Contest {
  readonly variants: readonly string[];
  readonly #differences: readonly Difference[];

  constructor(differences: readonly Difference[], service: string) {
    this.#differences = differences.filter((one) => one.service === service);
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

  /** How much less than `b` is down `a`, s/year. */
  saved(a: string, b: string): Estimate {
    const difference = this.between(a, b);
    const { variant, estimate, lower, upper } = difference;
    return variant === b ? difference : { estimate: -estimate, lower: -upper, upper: -lower };
  }
}

function conclude(service: string, contest: Contest): Conclusion {
  const { variants } = contest;
  const others = (variant: string) => variants.filter((other) => other !== variant);
  const best = variants.find((variant) => others(variant).every((other) => contest.isBetter(variant, other)));
  if (best !== undefined) {
    return { service, kind: "best", best, sentences: bestSentences(contest, best, others(best)) };
  }
  const beaten = variants.filter((variant) =>
    others(variant).some((other) => contest.isBetter(other, variant)),
  );
  const open = variants.filter((variant) => !beaten.includes(variant));
  const sentences = [
    ...beaten.map((variant) => beatenSentence(contest, variant, others(variant))),
    ...openSentences(contest, open),
  ];
  return beaten.length > 0
    ? { service, kind: "some", beaten, sentences }
    : { service, kind: "none", sentences };
}

function bestSentences(contest: Contest, best: string, others: readonly string[]): string[] {
  const [only] = others;
  if (others.length === 1) return [`${best} is better: it is down ${savedText(contest, best, only)}.`];
  const parts = others.map((other) => savedText(contest, best, other));
  return [`${best} is the best of ${others.length + 1}: it is down ${parts.join("; ")}.`];
}

function beatenSentence(contest: Contest, beaten: string, others: readonly string[]): string {
  const better = others.filter((other) => contest.isBetter(other, beaten));
  if (better.length === 1) {
    return `${better[0]} is better than ${beaten}: it is down ${savedText(contest, better[0], beaten)}.`;
  }
  const saved = better.map((other) => contest.saved(other, beaten));
  const parts = saved.map(
    ({ estimate, lower, upper }) =>
      `${formatDuration(estimate)} (${formatDuration(lower)} … ${formatDuration(upper)})`,
  );
  const confidence = `${formatExactPercent(contest.first.confidence)} confidence`;
  return `${joined(better)} are better than ${beaten}: they are down ${joined(parts)} less a year (${confidence}).`;
}

/** "41 min less a year than two-rooms (12 min … 1 h 10 min, 95 % confidence)" */
function savedText(contest: Contest, better: string, worse: string): string {
  const { estimate, lower, upper } = contest.saved(better, worse);
  const confidence = `${formatExactPercent(contest.first.confidence)} confidence`;
  const interval = `${formatDuration(lower)} … ${formatDuration(upper)}, ${confidence}`;
  return `${formatDuration(estimate)} less a year than ${worse} (${interval})`;
}

/** Of variants of which none is shown to be better than another. */
function openSentences(contest: Contest, open: readonly string[]): string[] {
  if (open.length < 2) return [];
  const pairs = open.flatMap((a, i) => open.slice(i + 1).map((b) => contest.between(a, b)));
  if (pairs.every(({ verdict }) => verdict === "alike")) {
    const { replications } = contest.first;
    return [`${joined(open)} came out alike in every one of ${formatCount(replications)} replications.`];
  }
  const unlike = pairs.filter(({ verdict }) => verdict === "undecided");
  const shown = unlike.length === 1 ? rangeText(unlike[0]) : mostText(unlike);
  return [`No difference is shown between ${joined(open)}${shown}.`, neededText(unlike)];
}

/** ": three is down between 3 min more and 12 min less a year than two (95 % confidence)" */
function rangeText({ variant, than, lower, upper, ...difference }: Difference): string {
  if (!Number.isFinite(lower) || !Number.isFinite(upper)) return "";
  const side = (seconds: number) => {
    const word = seconds > 0 ? "more" : "less";
    return `${formatDuration(Math.abs(seconds))} ${word}`;
  };
  const confidence = `${formatExactPercent(difference.confidence)} confidence`;
  return `: ${variant} is down between ${side(lower)} and ${side(upper)} a year than ${than} (${confidence})`;
}

/** "; it is below 5 s a year between any two of them (95 % confidence)" */
function mostText(undecided: readonly Difference[]): string {
  const bounds = undecided.flatMap(({ lower, upper }) => [Math.abs(lower), Math.abs(upper)]);
  const most = Math.max(...bounds);
  if (!Number.isFinite(most)) return "";
  const confidence = `${formatExactPercent(undecided[0].confidence)} confidence`;
  return `; it is below ${formatDuration(most)} a year between any two of them (${confidence})`;
}

/** Beyond this many replications a difference is too small to be looked for. */
const NEEDED_MAX = 1e7;

function neededText(undecided: readonly Difference[]): string {
  const [{ variant, than, chance_better: chance }] = undecided;
  if (!Number.isNaN(chance))
    return `${variant} is better than ${than} in ${Math.round(100 * chance)} of 100 cases of what may be true.`;
  const needed = undecided.map((one) => one.replications_needed).filter(Number.isFinite);
  const least = Math.min(...needed);
  if (least > NEEDED_MAX)
    return "If there is one, it is too small for these replications to foretell how many would show it.";
  return `About ${formatCount(Number(least.toPrecision(2)))} replications would probably show one, if it is as large as it seems.`;
}
