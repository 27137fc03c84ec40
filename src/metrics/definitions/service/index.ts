/** All metrics of a service, in the order in which they are told. */
import { AVAILABILITY, BY_INFRASTRUCTURE } from "./availability.ts";
import { DAY_AND_NIGHT } from "./day-and-night.ts";
import { BY_INPUT, LUCK } from "./doubt.ts";
import { DURATIONS } from "./durations.ts";
import { OBJECTIVE } from "./objective.ts";
import { BY_OBJECTIVE } from "./thresholds.ts";
import { YEARS } from "./years.ts";

const { availability, outages_per_year, ...others } = AVAILABILITY;

export const SERVICE_METRICS = {
  availability,
  ...BY_INFRASTRUCTURE,
  ...others,
  ...LUCK,
  outages_per_year,
  ...DURATIONS,
  ...DAY_AND_NIGHT,
  ...YEARS,
  ...OBJECTIVE,
};

/** Those of which it has one for each objective or input. */
export const SERVICE_FAMILIES = { ...BY_OBJECTIVE, ...BY_INPUT };
