/** Records of the services of a model, or of some of them, filled from the rows of its replications. */

import type { SourceClass } from "../../engine/rare-events/source-classes.ts";
import type { Service } from "../../model/services.ts";
import type { OUTAGES, REPLICATIONS } from "../../tables/tables.ts";
import { type Rows, rowsByReplication } from "./columns.ts";
import { ServiceRecord } from "./service-record.ts";

/** As much of a model as is needed to know when its services are watched. */
export interface WatchedModel {
  readonly services: readonly { readonly terms?: Service["terms"] }[];
  /** What is made to fail in branches. */
  readonly sources?: readonly SourceClass[];
  /** s */
  readonly warmUp: number;
  readonly horizon: number;
}

export class ServiceRecords {
  /** By number of the service in the model; undefined for those not watched. */
  readonly #byNumber: readonly (ServiceRecord | undefined)[];

  /** Of the services with the given numbers, of all unless told. `outagesMax` of each are kept. */
  constructor({ services, warmUp, horizon }: WatchedModel, numbers?: readonly number[], outagesMax?: number) {
    this.#byNumber = services.map((_, number) =>
      numbers === undefined || numbers.includes(number)
        ? new ServiceRecord(warmUp, horizon, outagesMax)
        : undefined,
    );
  }

  /** By its number in the model. RangeError for one that is not recorded. */
  of(service: number): ServiceRecord {
    const record = this.#byNumber[service];
    if (record === undefined) throw new RangeError(`service ${service} is not recorded`);
    return record;
  }

  /** Adds whole replications, the next ones in order. */
  add(totals: Rows<typeof REPLICATIONS>, outages: Rows<typeof OUTAGES>): void {
    const { downtime_s, outages: counts } = totals.columns;
    const { service, start_s, duration_s, censored, weight, branch } = outages.columns;
    let row = 0;
    for (const { first, end } of rowsByReplication(replicationsOf(totals, this.#byNumber.length), outages)) {
      const rows = new Uint32Array(this.#byNumber.length);
      for (let outage = first; outage < end; outage++) rows[service[outage]]++;
      this.#byNumber.forEach((record, number) => {
        record?.addReplication(downtime_s[row], counts[row], rows[number]);
        row++;
      });
      for (let outage = first; outage < end; outage++) {
        const isCensored = censored[outage] === 1;
        const path = [weight[outage], branch[outage]] as const;
        this.#byNumber[service[outage]]?.addOutage(start_s[outage], duration_s[outage], isCensored, ...path);
      }
    }
  }
}

/** Numbers of the replications in their table, which has a row for each of so many services. */
export function replicationsOf({ columns }: Rows<typeof REPLICATIONS>, services: number): Uint32Array {
  return columns.replication.filter((_, row) => row % services === 0);
}
