/** Counts, for each cell, the time at risk and the failures of one replication. */
import type { Engine } from "../../../kernel/engine.ts";
import { cellCount } from "./cells.ts";
import type { StrataLayout } from "./strata.ts";

export class CellTally {
  /** This replication's part of `PilotStatistics.exposure` and `PilotStatistics.atRisk`. */
  readonly exposure: Float64Array;
  readonly atRisk: Float64Array;
  /** For each cell, this replication's forced failures, and its natural ones on paths that count. */
  readonly samples: Int32Array;

  constructor({ counts }: Engine, strata: StrataLayout) {
    this.exposure = counts.float64(cellCount(strata));
    this.atRisk = counts.float64(cellCount(strata));
    this.samples = counts.int32(cellCount(strata));
  }

  /** Adds `seconds` during which `cell` had the fraction `share` of its class's failure rate. */
  addTime(cell: number, seconds: number, share: number): void {
    this.exposure[cell] += seconds;
    this.atRisk[cell] += seconds * share;
  }

  clear(): void {
    for (const tally of [this.exposure, this.atRisk, this.samples]) tally.fill(0);
  }
}
