/**
 * Assumed failure rates of guests, services and changes, for users who have no records of their own. They
 * apply only where a scenario names this data set.
 */

import {
  RANGE_OF_GUESSED_TIME,
  RANGE_OF_RATE_MEASURED_ELSEWHERE,
  RANGE_OF_SURVEYED_RATE,
  RANGE_OF_TIME_MEASURED_ELSEWHERE,
} from "../plausible-ranges.ts";
import { assumed } from "../sourced-default.ts";
import type { FailureDataSet } from "./data-set.ts";

const NOTICED = assumed(
  { median: "4m", p95: "25m" },
  "detection took 1 to 25 min in eight public post-mortems of monitored services",
  RANGE_OF_TIME_MEASURED_ELSEWHERE,
);

export const softwareDefault: FailureDataSet = {
  name: "software-default",
  title:
    "Guest crashes, service faults and bad changes (assumed rates, accurate to a factor of three at best)",
  citation:
    'Derived from the records behind lanl-2005; R. Birke et al., "Failure analysis of virtual and physical machines", DSN 2014; H. Gunawi et al., "Why does the cloud stop computing?", SoCC 2016; S. Ghosh et al., "How to fight production incidents?", SoCC 2022; incidents on githubstatus.com, 2022 to 2026; surveys by DORA (2024), Keyfactor (2024) and Uptime Institute (2025)',
  says: [
    "Measurements on other systems show 0.085 system software crashes per machine-year (Los Alamos) and 0.16 failures from all causes per VM-year (Birke).",
    "At one service with 24/7 staff (GitHub), the median incident lasts 75 min, 5 % of incidents last over 7.5 h, and 22 % are major.",
    "In incident reports, upgrades and configuration caused 88 outages and bugs caused 51 (Gunawi). Certificates caused 7 % of severe incidents (Ghosh).",
    "According to surveys, 5 to 40 % of changes fail (DORA), and 40 % of organizations had a major outage caused by human error within three years (Uptime).",
  ],
  leavesOut: [
    "The service rates are products of published percentages and describe a whole platform with one change per week. Apply them to one service, or split them between two with `failures: 0.5x software-default`.",
    "The rollback time of a bad change comes from a web service. No published times were found for firmware or storage software, so set `repair` if a rollback needs a site visit or the vendor.",
    "The papers and surveys are cited from secondary sources. No published rates were found for current kernels, containers or etcd.",
    "Degraded service and failures that recur within a week (16 % in Birke) are omitted. So is software aging, whose published parameters contradict these rates.",
  ],
  kinds: {
    instance: {
      crash: {
        mtbf: assumed(
          "10y",
          "between the rates measured at Los Alamos and by Birke et al.",
          RANGE_OF_RATE_MEASURED_ELSEWHERE,
        ),
        noticed: NOTICED,
      },
    },
    service: {
      fault: {
        mtbf: assumed(
          "16 months",
          "faults triggered by load, data or a full quota; 51 / 88 x 1.3 bad changes per year",
          RANGE_OF_SURVEYED_RATE,
        ),
        noticed: NOTICED,
        repair: assumed(
          { median: "74m", p95: "7.6h" },
          "durations of 770 GitHub incidents",
          RANGE_OF_TIME_MEASURED_ELSEWHERE,
        ),
      },
      certificate: {
        mtbf: assumed("6y", "7 % of about 2.4 outages per year", RANGE_OF_SURVEYED_RATE),
        noticed: NOTICED,
        repair: assumed(
          { median: "3h", p95: "17h" },
          "diagnosis and repair take 5.3 h on average in a vendor survey (Keyfactor)",
          RANGE_OF_GUESSED_TIME,
        ),
      },
      mistake: {
        mtbf: assumed(
          "6y",
          "40 % of surveyed organizations had a major outage caused by human error within three years (Uptime)",
          RANGE_OF_SURVEYED_RATE,
        ),
        noticed: NOTICED,
        repair: assumed(
          { median: "44m", p95: "10h" },
          "repair after operator error at Los Alamos: median 44 min, mean 163 min",
          RANGE_OF_TIME_MEASURED_ELSEWHERE,
        ),
      },
    },
    change: {
      "gone-bad": {
        chance: assumed(
          "2.6%",
          "12 % of changes fail, and 22 % of these cause an outage",
          RANGE_OF_SURVEYED_RATE,
        ),
        dormant: assumed(
          { "80%": "0s", "20%": { median: "4h", p95: "3d" } },
          "at Azure, some defects appear hours or days after a rollout (Li et al., Gandalf, NSDI 2020); no share is published",
        ),
        noticed: NOTICED,
        repair: assumed(
          { median: "76m", p95: "7.9h" },
          "durations of 132 GitHub incidents attributed to a change",
          RANGE_OF_TIME_MEASURED_ELSEWHERE,
        ),
      },
    },
  },
};

/**
 * The default time to roll back a bad change that updates only Deployments. It replaces the repair time from
 * the field data.
 */
export const DEPLOYMENT_ROLLBACK_TIME = assumed(
  { median: "10m", p95: "1h" },
  "software-default: a responder finds the bad release of a Deployment, and runs kubectl rollout undo",
  RANGE_OF_GUESSED_TIME,
);
