/** What the metrics of a service are estimated from. */

import type { Hours } from "../../../model/hours.ts";
import type { Promised } from "../../../model/services.ts";
import type { Interval } from "../../../statistics/interval.ts";
import type { ServiceRecord } from "../../accumulators/service-record.ts";
import type { Sureness } from "../estimators.ts";
import type { Catalogue, Family } from "../metric.ts";
import type { Spans } from "./spans.ts";

export interface ServiceSource extends Promised, Sureness {
  readonly record: ServiceRecord;
  /** How it fares in single years; undefined where a history is shorter than one. */
  readonly years: Spans | undefined;
  /** Share of the time in which it was down: see unavailability.ts. */
  readonly unavailability: Interval;
  /** The same by outages that infrastructure set off, where there are other causes too. */
  readonly byInfrastructure?: Interval;
  /** When the first people are at work. */
  readonly hours?: Hours;
}

export type ServiceMetrics = Catalogue<ServiceSource>;
export type ServiceFamilies = Readonly<Record<string, Family<ServiceSource>>>;
