/** Says what a study reports of each of its designs, and keeps their samples for paired differences. */
import type { RunAccumulator } from "../../metrics/accumulators/run-accumulator.ts";
import { YEAR } from "../../text/units.ts";
import {
  type DesignSummary,
  judgedServiceNames,
  judgedServicesOfDesign,
  type ReportedService,
  reportedServiceNames,
  reportedServicesOfDesign,
} from "./design-summary.ts";
import { costSamplesOf, serviceSamplesOf, sideEffectSamplesOf } from "./differences/design-samples.ts";
import { unsharedPricedServices } from "./differences/shared-prices.ts";
import type { StudiedDesign } from "./studied-design.ts";

export class StudyDesigns {
  readonly summaries: readonly DesignSummary[];
  /** The reported services that all designs have. */
  readonly services: readonly string[];
  /** The services by which designs qualify. */
  readonly judged: readonly string[];
  /** The priced services that some design lacks, and that the total costs therefore leave out. */
  readonly unshared: readonly string[];
  /** The length of the drill in seconds, or a year. */
  readonly period: number;

  constructor(summaries: readonly DesignSummary[]) {
    this.summaries = summaries;
    this.services = reportedServiceNames(summaries);
    this.judged = judgedServiceNames(summaries);
    this.unshared = unsharedPricedServices(summaries.map(({ services }) => services));
    this.period = summaries[0].isScripted ? summaries[0].observed : YEAR;
  }

  reportedOf(design: number): ReportedService[] {
    return reportedServicesOfDesign(this.summaries[design], this.services);
  }

  /** Returns the indexes of the judged services in the model of `design`. */
  judgedOf(design: number): number[] {
    return judgedServicesOfDesign(this.summaries[design], this.judged).map(({ index }) => index);
  }

  /** A design that was sampled, and not listed by the user, keeps only its downtime and its cost. */
  samplesOf(
    design: number,
    run: RunAccumulator,
    isListed = true,
  ): Pick<StudiedDesign, "samples" | "sideEffects"> {
    const services = this.reportedOf(design);
    const metrics = ["downtime_per_year", ...(isListed ? (["outages_per_year"] as const) : [])] as const;
    return {
      samples: [...serviceSamplesOf(run, services, metrics), ...costSamplesOf(run, this.unshared)],
      sideEffects: isListed ? sideEffectSamplesOf(run, services) : [],
    };
  }
}
