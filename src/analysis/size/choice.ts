/** Decides on which platform to build, from the smallest design on each. */
import type { SloVerdict } from "../../metrics/definitions/service/objective.ts";
import { type Decision, decide, leadersOf } from "../study/decision/decide.ts";
import { designVerdictOf, numbersOf, type RankedDesign } from "../study/decision/design.ts";
import type { Evidence } from "../study/decision/evidence.ts";
import { ALL_SERVICES } from "../study/differences/difference.ts";
import { subtractEstimates } from "./differences.ts";
import { isSignificantDowntimeChange, type SizedDesign } from "./sizing.ts";

export interface PlatformChoice extends Decision {
  /** Whether any design is shown to meet the SLOs. Otherwise, those that may meet them qualify. */
  readonly isShown: boolean;
  /** Whether a design that qualifies was ruled out, because it survives fewer failures. */
  readonly isBySurvival: boolean;
  /** The designs that qualify and are as small as the best, but have more downtime. */
  readonly worse: readonly number[];
}

/** The designs that fail the fewest failure tests are ranked by cost or, without prices, by their hosts. */
export function choosePlatform(designs: readonly SizedDesign[]): PlatformChoice {
  const isShown = designs.some(({ verdict }) => verdict === "met");
  const readingOf = (verdict: SloVerdict | null = null): SloVerdict =>
    verdict === null || (verdict === "undecided" && !isShown) ? "met" : verdict;
  const losses = designs.flatMap((design) => (readingOf(design.verdict) === "met" ? lossesOf(design) : []));
  const fewest = Math.min(...losses);
  const safest = designs.flatMap((design, number): RankedDesign | [] => {
    const { cost_per_year: cost, hosts, downtime_s_per_year: downtime, guessed } = design;
    if (lossesOf(design) > fewest) return [];
    const service = {
      name: ALL_SERVICES,
      downtime: {
        estimate: downtime.estimate,
        lower: downtime.lower ?? 0,
        upper: downtime.upper ?? Infinity,
      },
      verdict: readingOf(design.verdict),
      negligible: design.negligible_s_per_year,
      guessed: guessed && { ...guessed, verdict: readingOf(guessed.verdict) },
    };
    return { number, cost: cost?.total ?? hosts, services: [service] };
  });
  const rule = { criterion: "cost", service: 0, services: 1, hasSlo: true } as const;
  const decision = decide(safest, rule, { differenceOf: differencesOf(designs) });
  const least = safest.find(({ number }) => number === decision.best)?.cost;
  const worse = numbersOf(
    safest.filter((design) => design.cost === least && designVerdictOf(design) === "met"),
  ).filter((number) => !leadersOf(decision).includes(number));
  return { ...decision, isShown, isBySurvival: losses.some((count) => count > fewest), worse };
}

function lossesOf({ clusters }: SizedDesign): number {
  return clusters.flatMap(({ tried = [] }) => tried.filter(({ survives }) => !survives)).length;
}

function differencesOf(designs: readonly SizedDesign[]): Evidence["differenceOf"] {
  return (earlier, later) => {
    const change = subtractEstimates(
      designs[later].downtime_s_per_year,
      designs[earlier].downtime_s_per_year,
    );
    const isWorse =
      change.estimate > 0 && isSignificantDowntimeChange({ ...designs[later], change_s_per_year: change });
    const { estimate, lower, upper } = change;
    return {
      estimate,
      lower: lower ?? -Infinity,
      upper: upper ?? Infinity,
      verdict: isWorse ? "worse" : "undecided",
    };
  };
}
