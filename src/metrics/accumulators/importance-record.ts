/** What is kept of the parts that failed, summed over replications as they come in: importance is estimated from it. */

import { HALVES } from "../../statistics/uncertainty/worlds.ts";
import type { ColumnsOf } from "../../tables/table.ts";
import type { PARTS } from "../../tables/tables.ts";

/**
 * Sums of one part and one service, s: time failed, critical downtime and what of it fell into that time (direct),
 * contributing downtime, downtime.
 */
export interface PartSums {
  /** Replications in which the part failed. */
  failedCount: number;
  failed: number;
  failedSquares: number;
  critical: number;
  criticalSquares: number;
  direct: number;
  directSquares: number;
  contributing: number;
  contributingSquares: number;
  criticalFailed: number;
  criticalDown: number;
  contributingDown: number;
  failedDown: number;
  directFailed: number;
  directCritical: number;
  directDown: number;
  /** Critical downtime by half of a world, if there are worlds. */
  criticalByHalf?: Float64Array;
}

export interface DownSums {
  /** Replications in which the service was down. */
  count: number;
  down: number;
  downSquares: number;
}

export class ImportanceRecord {
  readonly services: readonly DownSums[];
  readonly #parts = new Map<number, PartSums[]>();
  readonly #hasWorlds: boolean;

  constructor(services: number, hasWorlds = false) {
    this.#hasWorlds = hasWorlds;
    this.services = Array.from({ length: services }, () => ({ count: 0, down: 0, downSquares: 0 }));
  }

  /** Parts by part, with the sums for each service. */
  parts(): Iterable<[part: number, sums: readonly PartSums[]]> {
    return this.#parts;
  }

  /** Adds one replication: downtime of each service, s, and its rows of the parts table, `from` to `to` (exclusive). */
  addReplication(downtimes: Float64Array, columns: ColumnsOf<typeof PARTS>, from: number, to: number): void {
    downtimes.forEach((down, service) => {
      const sums = this.services[service];
      if (down > 0) sums.count++;
      sums.down += down;
      sums.downSquares += down * down;
    });
    for (let row = from; row < to; row++) {
      const service = columns.service[row];
      const failed = columns.failed_s[row];
      const sums = this.#sumsOf(columns.part[row]);
      if (service < 0) {
        for (const [index, one] of sums.entries()) addFailed(one, failed, downtimes[index]);
      } else {
        const { contributing_s, critical_s, direct_s } = columns;
        const booked = [contributing_s[row], critical_s[row], direct_s[row]] as const;
        addDowntime(sums[service], failed, downtimes[service], ...booked);
        if (!this.#hasWorlds) continue;
        sums[service].criticalByHalf ??= new Float64Array(HALVES);
        sums[service].criticalByHalf[columns.replication[row] % HALVES] += critical_s[row];
      }
    }
  }

  #sumsOf(part: number): PartSums[] {
    let sums = this.#parts.get(part);
    if (sums === undefined) {
      sums = this.services.map(() => ({
        failedCount: 0,
        failed: 0,
        failedSquares: 0,
        critical: 0,
        criticalSquares: 0,
        direct: 0,
        directSquares: 0,
        contributing: 0,
        contributingSquares: 0,
        criticalFailed: 0,
        criticalDown: 0,
        contributingDown: 0,
        failedDown: 0,
        directFailed: 0,
        directCritical: 0,
        directDown: 0,
      }));
      this.#parts.set(part, sums);
    }
    return sums;
  }
}

function addFailed(sums: PartSums, failed: number, down: number): void {
  sums.failedCount++;
  sums.failed += failed;
  sums.failedSquares += failed * failed;
  sums.failedDown += failed * down;
}

function addDowntime(
  sums: PartSums,
  failed: number,
  down: number,
  contributing: number,
  critical: number,
  direct: number,
): void {
  sums.contributing += contributing;
  sums.contributingSquares += contributing * contributing;
  sums.contributingDown += contributing * down;
  sums.critical += critical;
  sums.criticalSquares += critical * critical;
  sums.criticalFailed += critical * failed;
  sums.criticalDown += critical * down;
  sums.direct += direct;
  sums.directSquares += direct * direct;
  sums.directFailed += direct * failed;
  sums.directCritical += direct * critical;
  sums.directDown += direct * down;
}
