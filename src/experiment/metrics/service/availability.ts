/** How much and how often a service is down, on average. */
import {
  formatAvailability,
  formatDurationInterval,
  formatNines,
  formatNumber,
} from "../../../format/format.ts";
import { scaleInterval } from "../../../statistics/interval.ts";
import { complementInterval, ninesInterval } from "../../../statistics/nines.ts";
import { YEAR } from "../../../text/units.ts";
import { timesAYear } from "../estimators.ts";
import type { ServiceMetrics } from "./source.ts";

export const AVAILABILITY = {
  availability: {
    unit: "1",
    label: "availability",
    description: "Share of the observed time in which the service was available.",
    tell: formatAvailability,
    estimate: ({ unavailability }) => complementInterval(unavailability),
  },
  nines: {
    unit: "1",
    label: "nines",
    description: "The same as a number of nines: 3 for 99.9 %.",
    tell: formatNines,
    estimate: ({ unavailability }) => ninesInterval(unavailability),
  },
  downtime_per_year: {
    unit: "s/year",
    label: "downtime per year",
    description: "Time in a year in which the service is down.",
    tell: formatDurationInterval,
    estimate: ({ unavailability }) => scaleInterval(unavailability, YEAR),
  },
  outages_per_year: {
    unit: "1/year",
    label: "outages per year",
    description: "How often in a year the service goes down.",
    tell: formatNumber,
    estimate: ({ record, ...sure }) => timesAYear(record.outageCounts.values(), record.observed, sure),
  },
} satisfies ServiceMetrics;

export const BY_INFRASTRUCTURE = {
  availability_infrastructure: {
    unit: "1",
    label: "  infrastructure alone",
    detail: "alone",
    description:
      "The same without the outages that software, changes or mistakes set off; only where the scenario has such causes.",
    tell: formatAvailability,
    estimate: ({ byInfrastructure }) => byInfrastructure && complementInterval(byInfrastructure),
  },
} satisfies ServiceMetrics;
