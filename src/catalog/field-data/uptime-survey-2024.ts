/**
 * Field data on site outages from a survey of operators. 53% had an outage within three years, which gives a
 * rate of -ln(1 - 0.53) / 3 = 0.2517 per year. Power causes 54% of the outages.
 */

import { RANGE_OF_GUESSED_TIME, RANGE_OF_SURVEYED_RATE } from "../plausible-ranges.ts";
import { assumed, sourced } from "../sourced-default.ts";
import type { FailureDataSet } from "./data-set.ts";

const REPAIR = assumed(
  { median: "2h", p95: "12h" },
  "the survey gives no durations; reported major site outages last hours",
  RANGE_OF_GUESSED_TIME,
);

export const uptimeSurvey2024: FailureDataSet = {
  name: "uptime-survey-2024",
  title: "Site outages reported by data center operators",
  citation: "Uptime Institute, Annual outage analysis 2025 (survey of 2024)",
  says: [
    "Of the operators surveyed, 53 % had an outage in the past three years (55 % in 2023, 60 % in 2022, 69 % in 2021, 78 % in 2020).",
    "The leading causes of impactful outages are power (54 %), network (12 %) and IT systems (11 %).",
  ],
  leavesOut: [
    "The percentage of operators is used as the percentage of sites with at least one outage, although an operator can have several sites and outages.",
    "Every outage is modeled as stopping the whole site, although only about 10 % were rated serious or severe.",
  ],
  kinds: {
    site: {
      power: {
        afr: sourced(
          "12.7%",
          "53 % had an outage in three years, and power causes 54 % of outages: 1 - (1 - 0.53)^(0.54 / 3)",
          RANGE_OF_SURVEYED_RATE,
        ),
        repair: REPAIR,
      },
      other: {
        afr: sourced(
          "10.9%",
          "53 % had an outage in three years, and 46 % of outages have causes other than power: 1 - (1 - 0.53)^(0.46 / 3)",
          RANGE_OF_SURVEYED_RATE,
        ),
        repair: REPAIR,
      },
    },
  },
};
