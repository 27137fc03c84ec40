/** The conclusion of a comparison: which design is better, by how much, and with what confidence. */

import type { Difference } from "../../../analysis/study/differences/difference.ts";
import type { Result } from "../../../metrics/estimates/result.ts";
import { formatCount, formatDurationChange, formatExactPercent } from "../../../text/format/format.ts";
import { joined } from "../../../text/format/joined.ts";
import {
  DURATION_UNIT_SCALE,
  formatRoughInterval,
  formatRoughValue,
  joinEstimateAndInterval,
} from "../../../text/format/rough.ts";
import { areDrills, inPeriod } from "../period.ts";
import { wholePercentChanceText } from "./change.ts";
import { extraDataLossClause, servicesLosingMoreData } from "./data-loss.ts";
import { servicesDegradedLonger } from "./degraded.ts";
import { differencesInMetric, PairwiseDifferences } from "./design-pairs.ts";

/** The ranking of the designs by one measure of a service, such as its downtime. */
export interface DesignRanking {
  /** Whether one design beats all others (`best`), only some pairs differ (`some`), or none do (`none`). */
  readonly kind: "best" | "some" | "none";
  /** The best design, if there is one. */
  readonly best?: string;
  /** The designs that are worse than at least one other. It is set only if `kind` is `some`. */
  readonly beaten?: readonly string[];
  readonly sentences: readonly string[];
}

/** The ranking of the designs by a service's total downtime, and by other measures where they apply. */
export interface Conclusion extends DesignRanking {
  readonly service: string;
  /** The ranking by infrastructure downtime. It is set if the designs differ only in infrastructure. */
  readonly infrastructure?: DesignRanking;
  /** The ranking by degraded time. It is set if the service was degraded in any design. */
  readonly degraded?: DesignRanking;
  /** The ranking by the data lost per year. It is set if the service lost data in any design. */
  readonly data_loss?: DesignRanking;
}

export function conclusionsOfRuns(runs: readonly Result[], differences: readonly Difference[]): Conclusion[] {
  if (runs.length === 0 || !areDrills(runs))
    return downtimeConclusionsByService(differences, servicesNeverDown(runs));
  const inDrill = differences.map((row) =>
    row.unit === "s/year" ? { ...row, ...inPeriod(runs[0], row), unit: PER_DRILL } : row,
  );
  return downtimeConclusionsByService(inDrill, servicesNeverDown(runs));
}

const PER_DRILL = "s/drill";

function perPeriodOf({ unit }: Difference): string {
  return unit === PER_DRILL ? "per drill" : "per year";
}

/** Returns the services that had no outage in any design. */
export function servicesNeverDown(runs: readonly Pick<Result, "services">[]): Set<string> {
  const services = runs.flatMap((run) => run.services);
  const down = services.filter(({ metrics }) => metrics.availability.estimate < 1).map(({ name }) => name);
  return new Set(services.map(({ name }) => name).filter((name) => !down.includes(name)));
}

/**
 * Returns a conclusion on the downtime of each compared service. `never` names the services without outages.
 */
export function downtimeConclusionsByService(
  differences: readonly Difference[],
  never: ReadonlySet<string>,
): Conclusion[] {
  const downtimes = differences.filter(({ metric }) => metric === "downtime_per_year");
  const services = [...new Set(downtimes.map(({ service }) => service))];
  return services.map((service) => {
    const pairs = (metric: Difference["metric"]) => new PairwiseDifferences(differences, service, metric);
    const total = pairs("downtime_per_year");
    const infrastructure = pairs("infrastructure_downtime_per_year");
    const degraded = pairs("degraded_per_year");
    const lost = pairs("data_lost_per_year");
    const qualified = (ranking: DesignRanking): DesignRanking => ({
      ...ranking,
      sentences: [
        ...ranking.sentences,
        ...degradedCaveats(ranking, total.variants, service, differences),
        ...lossCaveats(
          ranking,
          total.variants,
          differencesInMetric(differences, service, "data_lost_per_year"),
        ),
      ],
    });
    return {
      service,
      ...qualified(never.has(service) ? neverDownRanking(total) : rank(total)),
      ...(infrastructure.variants.length > 0 && { infrastructure: qualified(rank(infrastructure)) }),
      ...(degraded.variants.length > 0 && { degraded: rank(degraded) }),
      ...(lost.variants.length > 0 && { data_loss: rank(lost) }),
    };
  });
}

/** Returns the `variants` that no other design beats in `ranking`. */
function unbeatenVariants({ best, beaten = [] }: DesignRanking, variants: readonly string[]): string[] {
  return best === undefined ? variants.filter((variant) => !beaten.includes(variant)) : [best];
}

/**
 * Returns a sentence for each design that is unbeaten in `ranking`, but leaves `service` degraded for longer
 * than another design does.
 */
function degradedCaveats(
  ranking: DesignRanking,
  variants: readonly string[],
  service: string,
  differences: readonly Difference[],
): string[] {
  const own = differences.filter((pair) => pair.service === service);
  return unbeatenVariants(ranking, variants).flatMap((leader) => {
    const [most] = variants
      .flatMap((other) => servicesDegradedLonger(own, leader, other).map(({ excess }) => ({ other, excess })))
      .sort((a, b) => b.excess.estimate - a.excess.estimate);
    if (most === undefined) return [];
    const excess = joinEstimateAndInterval(formatRoughInterval(most.excess, DURATION_UNIT_SCALE));
    return `The service is degraded ${excess} longer ${perPeriodOf(own[0])} in ${leader} than in ${most.other}.`;
  });
}

/** Returns a sentence for each unbeaten design in `ranking` that loses more data than another design. */
function lossCaveats(
  ranking: DesignRanking,
  variants: readonly string[],
  losses: readonly Difference[],
): string[] {
  return unbeatenVariants(ranking, variants).flatMap((leader) => {
    const [most] = variants
      .flatMap((other) => servicesLosingMoreData(losses, leader, other).map((found) => ({ other, ...found })))
      .sort((a, b) => b.excess.estimate - a.excess.estimate);
    return most === undefined
      ? []
      : `The service ${extraDataLossClause(most, leader, most.other, perPeriodOf(losses[0]))}.`;
  });
}

function neverDownRanking({ variants, first }: PairwiseDifferences): DesignRanking {
  const replications = formatCount(first.replications);
  const sentence = `The service had no outage in ${replications} replications of ${joined(variants, "or")}.`;
  return { kind: "none", sentences: [sentence] };
}

/** Returns the display name of a difference's metric, such as "downtime per year". */
function measureOf(difference: Difference): string {
  return `${MEASURES[difference.metric] ?? "downtime"} ${perPeriodOf(difference)}`;
}

const MEASURES: Readonly<Record<string, string>> = {
  data_lost_per_year: "data lost",
  degraded_per_year: "degraded time",
  infrastructure_downtime_per_year: "infrastructure downtime",
};

function rank(pairwise: PairwiseDifferences): DesignRanking {
  const { variants } = pairwise;
  const others = (variant: string) => variants.filter((other) => other !== variant);
  const best = variants.find((variant) =>
    others(variant).every((other) => pairwise.isBetter(variant, other)),
  );
  if (best !== undefined) {
    return { kind: "best", best, sentences: bestSentences(pairwise, best, others(best)) };
  }
  const beaten = variants.filter((variant) =>
    others(variant).some((other) => pairwise.isBetter(other, variant)),
  );
  const open = variants.filter((variant) => !beaten.includes(variant));
  const sentences = [
    ...beaten.map((variant) => beatenSentence(pairwise, variant, others(variant))),
    ...openSentences(pairwise, open),
  ];
  return beaten.length > 0 ? { kind: "some", beaten, sentences } : { kind: "none", sentences };
}

function bestSentences(pairwise: PairwiseDifferences, best: string, others: readonly string[]): string[] {
  const savings = others.map((other) => `${savedText(pairwise, best, other)} less than ${other}`);
  const claim = others.length === 1 ? "is better" : `is the best of ${others.length + 1}`;
  return [
    `${best} ${claim}: its ${measureOf(pairwise.first)} is ${joined(savings)}, ${confidenceText(pairwise.first)}.`,
  ];
}

function beatenSentence(pairwise: PairwiseDifferences, beaten: string, others: readonly string[]): string {
  const excesses = others
    .filter((other) => pairwise.isBetter(other, beaten))
    .map((better) => `${savedText(pairwise, better, beaten)} more than ${better}`);
  return `${beaten} is worse: its ${measureOf(pairwise.first)} is ${joined(excesses)}, ${confidenceText(pairwise.first)}.`;
}

function savedText(pairwise: PairwiseDifferences, better: string, worse: string): string {
  return joinEstimateAndInterval(formatRoughInterval(pairwise.saved(better, worse), DURATION_UNIT_SCALE));
}

function confidenceText({ confidence }: Difference): string {
  return `with ${formatExactPercent(confidence)} confidence`;
}

/** Describes the designs listed in `open`, none of which is better than another. */
function openSentences(pairwise: PairwiseDifferences, open: readonly string[]): string[] {
  if (open.length < 2) return [];
  const pairs = open.flatMap((a, i) => open.slice(i + 1).flatMap((b) => pairwise.between(a, b) ?? []));
  const undecided = pairs.filter(({ verdict }) => verdict === "undecided");
  if (pairs.some(({ verdict }) => verdict === "negligible")) return [tieSentence(open, pairs)];
  if (undecided.length === 0)
    return [
      `${joined(open)} were identical in all ${formatCount(pairwise.first.replications)} replications.`,
    ];
  return [
    `There is no significant difference between ${joined(open)}${boundText(undecided)}.`,
    outlook(undecided),
  ];
}

function tieSentence(open: readonly string[], pairs: readonly Difference[]): string {
  const isCertain = pairs.every(({ verdict }) => verdict !== "undecided");
  const reason = isCertain ? "negligible" : "negligible or not significant";
  return `${joined(open)} tie, because their difference is ${reason}${boundText(pairs)}.`;
}

/** Describes the largest difference that the confidence intervals still allow. */
function boundText(undecided: readonly Difference[]): string {
  const largest = Math.max(...undecided.flatMap(({ lower, upper }) => [Math.abs(lower), Math.abs(upper)]));
  if (!Number.isFinite(largest)) return "";
  const [first] = undecided;
  const bound =
    undecided.length === 1
      ? `${first.variant} changes the ${measureOf(first)} of ${first.than} by ${joinEstimateAndInterval(formatDurationChange(first))}`
      : `any two of them differ by less than ${formatRoughValue(largest, DURATION_UNIT_SCALE)} ${perPeriodOf(first)}`;
  return `: ${bound}, ${confidenceText(first)}`;
}

/** The maximum number of replications that the conclusion ever recommends for detecting a difference. */
const NEEDED_MAX = 1e7;

function outlook(undecided: readonly Difference[]): string {
  const [{ variant, than, chance_better: chance }] = undecided;
  if (!Number.isNaN(chance))
    return `Given the uncertain parameters, the chance that ${variant} is better than ${than} is ${wholePercentChanceText(chance)}.`;
  const needed = Math.min(...undecided.map((pair) => pair.replications_needed).filter(Number.isFinite));
  if (needed > NEEDED_MAX)
    return "Any difference is too small to estimate how many replications would detect it.";
  return `About ${formatCount(Number(needed.toPrecision(2)))} replications should detect a difference of the observed size.`;
}
