/** What is kept of one service while replications come in: two numbers for each, one per year, and its outages up to a limit. */
import { NONE } from "../../kernel/none.ts";
import { Numbers } from "./numbers.ts";
import { OutageLog } from "./outage-log.ts";
import { YearlyDowntime } from "./yearly-downtime.ts";

export class ServiceRecord {
  /**
   * Share of the observed time in which it was down, and number of outages, by replication. With branches these are expected
   * values: no whole numbers, and a share may come out above 1.
   */
  readonly downtimeShares = new Numbers();
  readonly outageCounts = new Numbers();
  /** Observed time of one replication, s. */
  readonly observed: number;
  /** Of the ordinary histories alone: no year of a branch is seen as a whole. */
  readonly yearly: YearlyDowntime;
  readonly outages: OutageLog;
  /** Longest outage, s, whether the horizon cut it off, and its weight. */
  longest = 0;
  longestCensored = false;
  longestWeight = 1;
  /** Whether any of its outages is from a branch. */
  hasBranches = false;

  /** Times in s: when the observed part of each replication begins and ends. `outagesMax` are kept at most. */
  constructor(warmUp: number, horizon: number, outagesMax?: number) {
    this.observed = horizon - warmUp;
    this.yearly = new YearlyDowntime(warmUp, this.observed);
    this.outages = new OutageLog(warmUp, outagesMax);
  }

  get replications(): number {
    return this.downtimeShares.length;
  }

  /**
   * A replication is over; its outages come right after, before the next replication. `downtime` in s; `rows` is how many
   * outages there are to come, which is also their number unless there are branches.
   */
  addReplication(downtime: number, outages: number, rows = outages): void {
    this.yearly.addReplication();
    this.outages.addReplication(rows);
    this.downtimeShares.push(downtime / this.observed);
    this.outageCounts.push(outages);
  }

  /** An outage of the replication added last. Times in s. */
  addOutage(start: number, duration: number, isCensored: boolean, weight = 1, branch = NONE): void {
    if (branch === NONE) this.yearly.addOutage(start, duration);
    else this.hasBranches = true;
    this.outages.addOutage(start, duration, isCensored, weight, branch);
    if (duration > this.longest) {
      this.longest = duration;
      this.longestCensored = isCensored;
      this.longestWeight = weight;
    }
  }
}
