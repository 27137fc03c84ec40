/**
 * Totals the losses of data and the breaches of RTOs and RPOs in a replication. These are often far rarer
 * than the outages that dominate downtime, so importance sampling is tuned for each total separately.
 */
import type { Model } from "../../model/model.ts";
import type { Service } from "../../model/services.ts";

/**
 * Returns the number of totals that a service has: one breach count per RTO or RPO and, if it has data, the
 * number of data losses and the seconds of writes lost.
 */
function countOf({ recovery = [], hasData }: Service): number {
  return recovery.length + (hasData ? 2 : 0);
}

/**
 * Returns the length of the array that `RecoveryTotalsAccumulator` needs for all services. It is 0 if no
 * service has data, an RTO or an RPO.
 */
export function recoveryTotalsLength({ services }: Model): number {
  return services.reduce((count, service) => count + countOf(service), 0);
}

export class RecoveryTotalsAccumulator {
  private readonly services: readonly Service[];
  private readonly totals: Float64Array;
  /** The index of each service's first entry in `totals`. */
  private readonly first: Int32Array;

  /**
   * Creates an accumulator that adds the weighted totals to `totals`, whose length must be
   * `recoveryTotalsLength(model)`.
   */
  constructor({ services }: Model, totals: Float64Array) {
    this.services = services;
    this.totals = totals;
    this.first = new Int32Array(services.length);
    for (let i = 1; i < services.length; i++) this.first[i] = this.first[i - 1] + countOf(services[i - 1]);
  }

  addOutage(service: number, seconds: number, weight: number): void {
    this.addBreaches(service, "rto", seconds, weight);
  }

  /**
   * Records a data loss in which `service` lost `seconds` of writes, and any RPO breaches that result. The
   * service must have data.
   */
  addLoss(service: number, seconds: number, weight: number): void {
    this.addBreaches(service, "rpo", seconds, weight);
    const losses = this.first[service] + (this.services[service].recovery?.length ?? 0);
    this.totals[losses] += weight;
    this.totals[losses + 1] += weight * seconds;
  }

  private addBreaches(service: number, kind: "rto" | "rpo", seconds: number, weight: number): void {
    const { recovery } = this.services[service];
    if (recovery === undefined) return;
    for (let i = 0; i < recovery.length; i++)
      if (recovery[i].kind === kind && seconds > recovery[i].limit)
        this.totals[this.first[service] + i] += weight;
  }
}
