/** Reads a design as if its assumed components never failed. */
import { sumBy } from "../../../statistics/sum.ts";
import type { Estimate } from "../../../text/format/estimate.ts";
import { designVerdictOf, type RankedDesign, type RankedService } from "./design.ts";
import { keyOf, TOTAL_COST } from "./evidence.ts";
import type { RankingRule } from "./ranking.ts";

export function hasGuesses({ services }: RankedDesign): boolean {
  return services.some(({ guessed }) => guessed);
}

export function withoutGuesses(design: RankedDesign, rule: Pick<RankingRule, "services">): RankedDesign {
  if (!hasGuesses(design)) return design;
  const { services, totalCost } = design;
  // A total leaves out the services that other designs lack, unless none of the shared ones has a price.
  const shared = services.slice(0, rule.services);
  const priced = shared.some(({ outageCost }) => outageCost) ? shared : services;
  const cost = sumBy(priced, (service) => (service.outageCost?.estimate ?? 0) * guessedShareOf(service));
  const removed = new Map([[keyOf(TOTAL_COST), cost]]);
  for (const service of services)
    for (const metric of ["downtime_per_year", "infrastructure_downtime_per_year"])
      removed.set(keyOf({ metric, subject: service.name }), guessedSecondsOf(service));
  return {
    ...design,
    removed,
    totalCost: totalCost && less(totalCost, cost),
    services: services.map((service) => ({
      ...service,
      downtime: less(service.downtime, guessedSecondsOf(service)),
      verdict: service.guessed?.verdict ?? service.verdict,
    })),
    figures: new Map([...(design.figures ?? [])].map(([key, value]) => [key, less(value, removed.get(key))])),
  };
}

/** Returns whether a design misses an SLO, and might miss none without its assumed components. */
export function isMissedByGuesses(design: RankedDesign): boolean {
  return (
    designVerdictOf(design) === "missed" &&
    design.services.every(({ verdict, guessed }) => (guessed?.verdict ?? verdict) !== "missed")
  );
}

/**
 * Returns the key of the assumed component that causes the most downtime in `designs`, which must have one.
 */
export function mainGuessOf(designs: readonly RankedDesign[]): string {
  const all = designs.flatMap(({ services }) => services.filter(({ guessed }) => guessed));
  const missed = all.filter(({ verdict }) => verdict === "missed");
  const guesses = (missed.length > 0 ? missed : all).flatMap(({ guessed }) => guessed ?? []);
  return guesses.reduce((a, b) => (b.downtime_s_per_year > a.downtime_s_per_year ? b : a)).setting;
}

function guessedSecondsOf({ guessed, downtime }: RankedService): number {
  return Math.min(guessed?.downtime_s_per_year ?? 0, downtime.estimate);
}

function guessedShareOf(service: RankedService): number {
  return guessedSecondsOf(service) / service.downtime.estimate || 0;
}

function less({ estimate, lower, upper }: Estimate, amount = 0): Estimate {
  return { estimate: estimate - amount, lower: lower - amount, upper: upper - amount };
}
