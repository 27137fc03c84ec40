/** What a page is made of: the result of a run, and what is read or simulated for its charts. */
import type { WorstTimeline } from "../../analysis/replay/worst-timeline.ts";
import type { StoredResult } from "../../metrics/estimates/read.ts";
import type { ServiceResult } from "../../metrics/estimates/result.ts";
import type { StepPoint } from "../charts/index.ts";
import type { Still } from "../topology/still.ts";

export interface RunData extends StoredResult {
  /** Services that are shown one by one: all but most of those alike. */
  readonly shown: readonly ShownService[];
}

/** A service with what is read of it from the larger tables. */
export interface ShownService extends ServiceResult {
  /** Its place among those shown. */
  readonly index: number;
  /** Whether branches found some of its outages: years are then put together from them, and outages count as often as they come. */
  readonly hasBranches: boolean;
  /** Share of its outages that last longer than x, thinned; empty without outages. */
  readonly survival: readonly StepPoint[];
  /** Outages behind the curve, and how many of them the horizon cut off. */
  readonly outages: number;
  readonly censored: number;
  /** Downtime of each simulated year, or of years that stand for all, s; empty when a replication is shorter than a year. */
  readonly years: Float64Array;
}

/** The parts of the page that come from a simulation. */
export interface Retold {
  /** The site at the beginning; undefined if the installed engine refuses the scenario. */
  readonly still: Still | undefined;
  /** Undefined if no service was ever down, or if the run stored no timeline and the installed engine does not reproduce it. */
  readonly history: WorstTimeline | undefined;
  /** False if `history` was simulated again for this page. */
  readonly isHistoryStored: boolean;
  /** What happened in it around its longest outage, in words. */
  readonly story: readonly StoryLine[];
}

/** Something to type, and what for. */
export interface ShellCommand {
  readonly purpose: string;
  readonly command: string;
}

export interface StoryLine {
  /** s */
  readonly time: number;
  readonly text: string;
  readonly tone: "bad" | "warning" | "good" | "plain";
}

/** All that the page of a run shows. */
export interface RunPage extends RunData, Retold {}

/** A run with what there is to type to get it again. */
export interface ToldRun {
  readonly run: RunPage;
  readonly commands: readonly ShellCommand[];
}
