/** The data behind a run's HTML report: its result, and what is read or simulated for the charts. */

import type { ServiceResult } from "../../metrics/estimates/result.ts";
import type { WorstCaseTimeline } from "../../runner/replay/worst-timeline.ts";
import type { StoredResult } from "../../runner/stored/read-result.ts";
import type { SurvivalChartPoint } from "../charts/index.ts";
import type { TopologySnapshot } from "../topology/snapshot.ts";

export interface RunReportData extends StoredResult {
  /** The services that the report shows in detail. A set of identical services has one representative. */
  readonly shown: readonly ServiceWithChartData[];
}

/** The result of a service, with chart data from the outages and replications tables. */
export interface ServiceWithChartData extends ServiceResult {
  /** The position of the service in `RunReportData.shown`. */
  readonly index: number;
  /**
   * Whether importance sampling was used. If so, outages have weights, and the yearly downtimes in `years`
   * are assembled from those outages instead of observed directly.
   */
  readonly hasBranches: boolean;
  /** The survival curve of outage durations, downsampled for drawing; empty if there were no outages. */
  readonly survival: readonly SurvivalChartPoint[];
  /**
   * The survival curve of data losses: the share of losses that exceed each size, measured in seconds of
   * writes. Empty if there were no losses.
   */
  readonly lossSurvival: readonly SurvivalChartPoint[];
  /** The number of outages in the survival curve. */
  readonly outages: number;
  readonly censored: number;
  /** The downtime of each sampled year, in seconds. Empty if replications last under a year. */
  readonly years: Float64Array;
}

/** The report data that requires loading or replaying the model. */
export interface ReportDataFromReplay {
  /** The topology and its state at time 0, or undefined if the installed engine rejects the scenario. */
  readonly snapshot: TopologySnapshot | undefined;
  /**
   * The timeline of the worst outage. Undefined if there was no outage, or if the timeline is neither stored
   * nor reproducible.
   */
  readonly timeline: WorstCaseTimeline | undefined;
  /** False if the timeline had to be simulated again for this report. */
  readonly isTimelineStored: boolean;
  /** The sentences that describe the events around the timeline's longest outage. */
  readonly narrative: readonly NarrativeLine[];
}

/** A command that the report suggests, with a caption that says what it does. */
export interface ShellCommand {
  readonly purpose: string;
  readonly command: string;
}

export interface NarrativeLine {
  /** The time of the event, in seconds. */
  readonly time: number;
  readonly text: string;
  readonly tone: "bad" | "warning" | "good" | "plain";
}

/** Everything that the HTML report of a run shows. */
export interface RunPageData extends RunReportData, ReportDataFromReplay {}

/** The report data of a run, with the commands that reproduce it. */
export interface RunReportWithCommands {
  readonly run: RunPageData;
  readonly commands: readonly ShellCommand[];
}
