/**
 * Accumulates the data of one service: downtime and outage count per replication, downtime per year, and
 * individual outages up to a limit.
 */
import { NONE } from "../../kernel/none.ts";
import { NumberList } from "./number-list.ts";
import { OutageLog } from "./outage-log.ts";
import { YearlyDowntime } from "./yearly-downtime.ts";

export class ServiceAccumulator {
  /**
   * The share of the observed time in which the service was down, per replication. With importance sampling,
   * this is a weighted estimate and can exceed 1.
   */
  readonly downtimeShares = new NumberList();
  /**
   * The number of outages per replication. With importance sampling, it is weighted and can be fractional.
   */
  readonly outageCounts = new NumberList();
  /** The observed time of one replication, in seconds. */
  readonly observed: number;
  /**
   * The downtime per year. Outages in importance-sampling branches are excluded, because no branch covers a
   * whole year.
   */
  readonly yearly: YearlyDowntime;
  readonly outages: OutageLog;
  /** The duration of the longest outage, in seconds. */
  longest = 0;
  longestCensored = false;
  longestWeight = 1;
  /** Whether any outage of the service occurred in an importance sampling branch. */
  hasBranches = false;

  /**
   * `warmUp` and `horizon` delimit the observed time of each replication, in seconds. At most `outagesMax`
   * individual outages are stored.
   */
  constructor(warmUp: number, horizon: number, outagesMax?: number) {
    this.observed = horizon - warmUp;
    this.yearly = new YearlyDowntime(warmUp, this.observed);
    this.outages = new OutageLog(warmUp, outagesMax);
  }

  get replications(): number {
    return this.downtimeShares.length;
  }

  /**
   * Adds a finished replication, whose outages must be added before the next replication. `downtime` is in
   * seconds. `rows` is the number of `addOutage` calls to follow, which differs from the weighted count
   * `outages` only with importance sampling.
   */
  addReplication(downtime: number, outages: number, rows = outages): void {
    this.yearly.addReplication();
    this.outages.addReplication(rows);
    this.downtimeShares.push(downtime / this.observed);
    this.outageCounts.push(outages);
  }

  /** Adds an outage to the latest replication. `start` and `duration` are in seconds. */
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
