/**
 * Links each service's result to the raw accumulator behind it, which holds counts that only the API of
 * release 0.1.0 exposes.
 */
import type { ServiceAccumulator } from "../../metrics/accumulators/service-accumulator.ts";

const RECORDS = new WeakMap<object, ServiceAccumulator>();

/** Remembers the `record` from which the result `service` was estimated, and returns that result. */
export function withRecord<Service extends object>(record: ServiceAccumulator, service: Service): Service {
  RECORDS.set(service, record);
  return service;
}

export function recordOf(service: object): ServiceAccumulator {
  const record = RECORDS.get(service);
  if (record === undefined) throw new Error("the result of a service has no record");
  return record;
}

/**
 * Drops the links from the results `services` to their raw accumulators. Accumulators are large, and a
 * program may keep many results.
 */
export function releaseRecords(services: readonly object[]): void {
  for (const service of services) RECORDS.delete(service);
}
