/** Accumulates the sums over replications from which the importance measures of components are estimated. */

import { entryIn } from "../../kernel/entry-in.ts";
import { PARAMETER_SAMPLE_HALF_COUNT } from "../../statistics/uncertainty/parameter-samples.ts";
import type { ColumnsOf } from "../../tables/table.ts";
import type { FAILED_COMPONENTS_TABLE } from "../../tables/tables.ts";

/**
 * The sums over replications for one component and one service, with the squares and products needed for
 * variances. The variables, in seconds, are:
 * - `failed`: the time for which the component was failed.
 * - `critical`: the downtime that would not have occurred without its failures.
 * - `direct`: the critical downtime while the component itself was failed.
 * - `contributing`: the downtime to which it contributed.
 * - `down`: the total downtime of the service.
 */
export interface ComponentImportanceSums {
  /** The number of replications in which the component failed. */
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
  /**
   * This component's `critical` downtime in seconds, split into two entries per parameter sample. Each entry
   * covers half of that sample's replications. The array has `PARAMETER_SAMPLE_HALF_COUNT` entries in total,
   * and replication r adds to entry r modulo that number. Comparing a sample's two entries separates sampling
   * noise from the effect of the parameters. Present only if the model has uncertain parameters.
   */
  criticalByHalf?: Float64Array;
}

export interface DowntimeSums {
  /** The number of replications in which the service was down. */
  count: number;
  down: number;
  downSquares: number;
}

export class ImportanceAccumulator {
  readonly services: readonly DowntimeSums[];
  readonly #parts = new Map<number, ComponentImportanceSums[]>();
  readonly #hasUncertainty: boolean;

  constructor(services: number, hasUncertainty = false) {
    this.#hasUncertainty = hasUncertainty;
    this.services = Array.from({ length: services }, () => ({ count: 0, down: 0, downSquares: 0 }));
  }

  /**
   * Returns the index of each component that has failed, with the per-service sums from which its effect on
   * downtime is estimated.
   */
  parts(): Iterable<[part: number, sums: readonly ComponentImportanceSums[]]> {
    return this.#parts;
  }

  /**
   * Adds one replication. `downtimes` holds each service's downtime in seconds. The replication's
   * per-component results are rows `from` to `to` (exclusive) of `columns`.
   */
  addReplication(
    downtimes: Float64Array,
    columns: ColumnsOf<typeof FAILED_COMPONENTS_TABLE>,
    from: number,
    to: number,
  ): void {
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
        for (let i = 0; i < sums.length; i++) addFailed(sums[i], failed, downtimes[i]);
      } else {
        const { contributing_s, critical_s, direct_s } = columns;
        addDowntime(
          sums[service],
          failed,
          downtimes[service],
          contributing_s[row],
          critical_s[row],
          direct_s[row],
        );
        if (!this.#hasUncertainty) continue;
        sums[service].criticalByHalf ??= new Float64Array(PARAMETER_SAMPLE_HALF_COUNT);
        sums[service].criticalByHalf[columns.replication[row] % PARAMETER_SAMPLE_HALF_COUNT] +=
          critical_s[row];
      }
    }
  }

  #sumsOf(part: number): ComponentImportanceSums[] {
    return entryIn(this.#parts, part, () =>
      this.services.map(() => ({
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
      })),
    );
  }
}

function addFailed(sums: ComponentImportanceSums, failed: number, down: number): void {
  sums.failedCount++;
  sums.failed += failed;
  sums.failedSquares += failed * failed;
  sums.failedDown += failed * down;
}

function addDowntime(
  sums: ComponentImportanceSums,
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
