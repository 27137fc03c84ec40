/** Turns the simulated designs of a study into the input of its decision. */
import { negligibleDowntimeOf } from "../../metrics/definitions/service/negligible.ts";
import { overallVerdict } from "../../metrics/definitions/service/thresholds.ts";
import { verdictWithoutGuesses } from "../../metrics/estimates/guessed-downtime.ts";
import type { RunEstimates, ServiceEstimates } from "../../metrics/estimates/result.ts";
import type { Interval } from "../../statistics/interval.ts";
import { momentsOf } from "../../statistics/moments.ts";
import type { Estimate } from "../../text/format/estimate.ts";
import { isUnkeptInterval, type Warning } from "../../warnings/warning.ts";
import type { RankedDesign, RankedService } from "./decision/design.ts";
import { type Evidence, keyOf } from "./decision/evidence.ts";
import { SIDE_EFFECTS } from "./decision/thresholds.ts";
import type { DesignSummary } from "./design-summary.ts";
import { type DesignSample, differenceOfDesigns } from "./differences/design-samples.ts";
import { ALL_SERVICES } from "./differences/difference.ts";

type StudiedService = ServiceEstimates & { readonly costOfDowntime?: Interval };

/** The results of one design of a study. */
export interface StudiedDesign extends Partial<Pick<RunEstimates, "platform" | "changes">> {
  readonly number: number;
  readonly summary: Pick<DesignSummary, "cost" | "isScripted" | "instances" | "rebalancing">;
  /** The reported services, beginning with those that all designs have. */
  readonly services: readonly StudiedService[];
  /** The expected cost of downtime over the cost period, if it has a price. */
  readonly downtimeCost?: Interval;
  readonly findings?: { readonly warnings: readonly Warning[] };
  readonly samples?: readonly DesignSample[];
  /** The samples of what the design gains and costs besides its downtime. */
  readonly sideEffects?: readonly DesignSample[];
}

/** Returns the total cost of each design, unless downtime has no price or only other designs list costs. */
export function totalCostsOf(designs: readonly StudiedDesign[]): (Interval | undefined)[] {
  const hasItems = designs.some(({ summary }) => summary.cost !== undefined);
  return designs.map(({ summary: { cost }, downtimeCost }) => {
    if (downtimeCost === undefined || (hasItems && cost === undefined)) return undefined;
    const { estimate, lower, upper } = downtimeCost;
    const fixed = cost?.total ?? 0;
    return { ...downtimeCost, estimate: fixed + estimate, lower: fixed + lower, upper: fixed + upper };
  });
}

export function rankedDesignsOf(designs: readonly StudiedDesign[]): RankedDesign[] {
  const totals = totalCostsOf(designs);
  return designs.map((design, i) => ({
    number: design.number,
    cost: design.summary.cost?.total,
    // A drill does not say how often its faults occur, so its total cannot rank designs.
    totalCost: design.summary.isScripted ? undefined : totals[i],
    isLate: design.findings?.warnings.some(isUnkeptInterval),
    services: design.services.map(rankedServiceOf),
    figures: figuresOf(design),
    instances: design.summary.instances,
    rebalancing: design.summary.rebalancing,
  }));
}

function rankedServiceOf(service: StudiedService): RankedService {
  const { name, metrics, objective, thresholds, costOfDowntime, guessed } = service;
  const hopeful = thresholds.map((slo) => ({ verdict: verdictWithoutGuesses(service, slo) }));
  return {
    name,
    downtime: metrics.downtime_per_year,
    outageCost: costOfDowntime,
    target: objective?.availability,
    verdict: overallVerdict(thresholds),
    negligible: negligibleDowntimeOf(thresholds),
    guessed: guessed && { ...guessed, verdict: overallVerdict(hopeful) },
  };
}

function figuresOf({
  services,
  changes = [],
  platform = {},
  sideEffects = [],
}: StudiedDesign): Map<string, Estimate> {
  const figures = new Map<string, Estimate>();
  const subjects: readonly { name: string; metrics: Readonly<Record<string, Estimate | undefined>> }[] = [
    ...changes,
    ...services,
    { name: ALL_SERVICES, metrics: platform },
  ];
  for (const { name: subject, metrics } of subjects)
    for (const metric of Object.keys(SIDE_EFFECTS))
      if (metrics[metric] !== undefined) figures.set(keyOf({ metric, subject }), metrics[metric]);
  for (const { quantity, values } of sideEffects) {
    const { metric, service: subject, over } = quantity;
    if (metric !== "infrastructure_downtime_per_year") continue;
    figures.set(keyOf({ metric, subject }), {
      estimate: over * momentsOf(values).mean,
      lower: 0,
      upper: Infinity,
    });
  }
  return figures;
}

/** Returns the paired differences between `designs`, which are in the order of their numbers. */
export function pairedDifferencesOf(
  designs: readonly StudiedDesign[],
  confidence: number,
): Evidence["differenceOf"] {
  return (earlier, later, { metric, subject }, comparisons) => {
    const [first, second] = [designs[earlier], designs[later]].map(({ samples = [], sideEffects = [] }) =>
      [...samples, ...sideEffects].find(
        ({ quantity }) => quantity.metric === metric && quantity.service === subject,
      ),
    );
    return first && second && differenceOfDesigns(first, second, confidence, comparisons);
  };
}
