/**
 * Links each service's result to the raw accumulator behind it, which holds counts that only the API of
 * release 0.1.0 exposes.
 */
import type { ServiceAccumulator } from "../../metrics/accumulators/service-accumulator.ts";

const RECORDS = new WeakMap<object, ServiceAccumulator>();

/**
 * Links the result `service` to `record`, the raw data from which it was estimated, so that `rawDataOf` can
 * find the data later. Returns `service`.
 */
export function attachRawData<Service extends object>(record: ServiceAccumulator, service: Service): Service {
  RECORDS.set(service, record);
  return service;
}

/** Returns the raw data that `attachRawData` linked to a service's result. Throws if there is none. */
export function rawDataOf(service: object): ServiceAccumulator {
  const record = RECORDS.get(service);
  if (record === undefined) throw new Error("the result of a service has no record");
  return record;
}

/**
 * Unlinks the raw data from each result in `services`, so that it can be garbage-collected. The data is
 * large, and a program may keep many results.
 */
export function releaseRawData(services: readonly object[]): void {
  for (const service of services) RECORDS.delete(service);
}
