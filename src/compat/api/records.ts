/** Some fields of 0.1.0 are counts that a current result does not hold. They are taken from the record behind each service. */
import type { ServiceRecord } from "../../metrics/accumulators/service-record.ts";

const RECORDS = new WeakMap<object, ServiceRecord>();

/** Remembers the record from which the result of a service was estimated, and returns that result. */
export function withRecord<Service extends object>(record: ServiceRecord, service: Service): Service {
  RECORDS.set(service, record);
  return service;
}

export function recordOf(service: object): ServiceRecord {
  const record = RECORDS.get(service);
  if (record === undefined) throw new Error("the result of a service has no record");
  return record;
}

/** Records are large, and a program may keep many results. */
export function releaseRecords(services: readonly object[]): void {
  for (const service of services) RECORDS.delete(service);
}
