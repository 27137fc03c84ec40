/** What is kept of one point of a sweep while its replications come in, and what is left of it when it is complete. */
import type { ReplicationBatch } from "../../../workers/task.ts";
import { rowsOf } from "../../metrics/accumulators/columns.ts";
import type { ServiceRecord } from "../../metrics/accumulators/service-record.ts";
import { ServiceRecords, type WatchedModel } from "../../metrics/accumulators/service-records.ts";
import { unavailabilities } from "../../metrics/definitions/service/unavailability.ts";
import { estimateService } from "../../metrics/estimates/estimate.ts";
import type { ServiceEstimates } from "../../metrics/estimates/result.ts";
import type { GroupMeans } from "../../statistics/sensitivity/noisy-output.ts";
import { OUTAGES, REPLICATIONS } from "../../tables/tables.ts";
import { YEAR } from "../../text/units.ts";
import type { WatchedService } from "./candidates.ts";

/** A point as far as it was simulated. */
export interface PointResult {
  readonly replications: number;
  readonly events: number;
  /** Those that are watched; none without replications. */
  readonly services: readonly PointService[];
  /** Replications by group, of the groups that have any. */
  readonly groupCounts: Float64Array;
}

export interface PointService extends ServiceEstimates {
  /** Mean downtime by group of replications, s per year. */
  readonly groupMeans: GroupMeans;
}

/** Of a point that was not begun. */
export const NOTHING: PointResult = {
  replications: 0,
  events: 0,
  services: [],
  groupCounts: new Float64Array(0),
};

/** Groups of replications that tell noise from effect; replication r is in group r modulo their number. */
export const GROUPS = 30;

/**
 * Outages kept of each service, 48 bytes each. A selection has the records of all its points in memory, which may be 200,
 * and this many know any quantile well enough.
 */
const OUTAGES_MAX = 20_000;

export class PointRecord {
  readonly #watched: readonly WatchedService[];
  readonly #model: WatchedModel;
  readonly #records: ServiceRecords;
  #replications = 0;
  #events = 0;

  constructor(watched: readonly WatchedService[], model: WatchedModel) {
    this.#watched = watched;
    this.#model = model;
    const numbers = watched.map(({ index }) => index);
    this.#records = new ServiceRecords(model, numbers, OUTAGES_MAX);
  }

  get replications(): number {
    return this.#replications;
  }

  /** Adds the next replications in order; returns their shares of time down, by watched service. */
  add({ batches, events, from, to }: ReplicationBatch): Float64Array[] {
    const before = this.#replications;
    this.#records.add(rowsOf(batches, REPLICATIONS), rowsOf(batches, OUTAGES));
    this.#replications += to - from;
    this.#events += events;
    return this.#watched.map(({ index }) => this.#records.of(index).downtimeShares.values().slice(before));
  }

  result(confidence: number): PointResult {
    if (this.#replications === 0) return NOTHING;
    const groupCounts = new Float64Array(Math.min(GROUPS, this.#replications));
    for (let replication = 0; replication < this.#replications; replication++) {
      groupCounts[replication % GROUPS]++;
    }
    const numbers = this.#watched.map(({ index }) => index);
    const recordOf = (service: number) => this.#records.of(service);
    const unavailability = unavailabilities(this.#model, numbers, recordOf, confidence);
    return {
      replications: this.#replications,
      events: this.#events,
      services: this.#watched.map((service, i) => {
        const record = recordOf(service.index);
        return {
          ...estimateService(service, record, unavailability[i], confidence),
          groupMeans: groupMeans(record, groupCounts),
        };
      }),
      groupCounts,
    };
  }
}

function groupMeans({ downtimeShares }: ServiceRecord, counts: Float64Array): GroupMeans {
  const sums = new Float64Array(counts.length);
  downtimeShares.values().forEach((share, replication) => {
    sums[replication % GROUPS] += share;
  });
  return sums.map((sum, group) => (sum / counts[group]) * YEAR);
}
