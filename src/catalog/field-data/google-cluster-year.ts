/**
 * Field data on the first year of a new cluster at Google. The cited talk counts events per cluster. To get
 * rates per component, this file assumes 2,000 machines in 50 racks of 40 (the talk says 40 to 80), 3 power
 * feeds and 3 rows of about 670 machines (it says 500 to 1,000), and one cooling plant, network and router.
 * Each MTBF is the number of components divided by the events per year: 2,000 machines / 1,000 failures = 2
 * years.
 */

import {
  RANGE_OF_GUESSED_TIME,
  RANGE_OF_RATE_MEASURED_ELSEWHERE,
  RANGE_OF_TIME_MEASURED_ELSEWHERE,
} from "../plausible-ranges.ts";
import { assumed, sourced } from "../sourced-default.ts";
import type { FailureDataSet } from "./data-set.ts";

const RACK_RETURN = "1h..6h";

export const googleClusterYear: FailureDataSet = {
  name: "google-cluster-year",
  title: "First year of a new cluster of about 2,000 machines at Google",
  citation:
    'J. Dean, "Designs, lessons and advice from building large distributed systems", keynote at LADIS 2009; also in "Software engineering advice from building large-scale distributed systems", Stanford 2007',
  says: [
    "The year has about 1,000 individual machine failures and thousands of disk failures.",
    "About 20 rack failures each take down 40 to 80 machines for 1 to 6 hours.",
    "About 5 racks become unstable, with 50 % packet loss on 40 to 80 machines.",
    "About 1 power distribution failure takes down 500 to 1,000 machines for about 6 hours.",
    "About 0.5 overheating events power down most machines in less than 5 minutes. Recovery takes 1 to 2 days.",
    "About 1 planned rack move powers down 500 to 1,000 machines for about 6 hours.",
    "About 1 rolling network rewiring keeps about 5 % of the machines down over 2 days.",
    "Of about 8 network maintenances, 4 may cause random connectivity losses of about 30 minutes.",
    "About 12 router reloads interrupt DNS and external addresses for a couple of minutes.",
    "About 3 router failures require traffic to be diverted immediately for an hour.",
  ],
  leavesOut: [
    "Disk failures are omitted because the talk gives no rate. Use disk-drive-stats for them.",
    "The rewiring, which resembles planned maintenance, and dozens of short DNS outages are omitted.",
    "Packet loss and intermittent connectivity are modeled as a complete network loss.",
    "Overheating stops all machines rather than most, and the rack move comes without warning.",
  ],
  kinds: {
    host: {
      machine: {
        mtbf: sourced(
          "2y",
          "1,000 machine failures per year among 2,000 machines",
          RANGE_OF_RATE_MEASURED_ELSEWHERE,
        ),
        repair: assumed(
          { median: "63m", p95: "22.4h" },
          "the talk gives no repair time; the value is from lanl-2005",
          RANGE_OF_GUESSED_TIME,
        ),
      },
    },
    rack: {
      outage: {
        mtbf: sourced(
          "2.5y",
          "20 rack failures per year among 50 racks of 40 machines",
          RANGE_OF_RATE_MEASURED_ELSEWHERE,
        ),
        repair: sourced(RACK_RETURN, "recovery takes 1 to 6 hours", RANGE_OF_TIME_MEASURED_ELSEWHERE),
      },
    },
    switch: {
      "packet-loss": {
        mtbf: sourced(
          "10y",
          "5 of 50 racks per year have packet loss, with one switch per rack",
          RANGE_OF_RATE_MEASURED_ELSEWHERE,
        ),
        repair: assumed(
          RACK_RETURN,
          "the talk gives no repair time; the value is that of a rack failure",
          RANGE_OF_GUESSED_TIME,
        ),
      },
    },
    feed: {
      outage: {
        mtbf: sourced(
          "3y",
          "1 failure per year among 3 power feeds of about 670 machines each",
          RANGE_OF_RATE_MEASURED_ELSEWHERE,
        ),
        repair: sourced("6h", "recovery takes about 6 hours", RANGE_OF_TIME_MEASURED_ELSEWHERE),
      },
    },
    row: {
      move: {
        mtbf: sourced(
          "3y",
          "1 move of 500 to 1,000 machines per year, among 3 rows of about 670 machines each",
          RANGE_OF_RATE_MEASURED_ELSEWHERE,
        ),
        repair: sourced(
          "6h",
          "machines are powered down for about 6 hours",
          RANGE_OF_TIME_MEASURED_ELSEWHERE,
        ),
      },
    },
    cooling: {
      overheating: {
        mtbf: sourced("2y", "0.5 overheating events per year", RANGE_OF_RATE_MEASURED_ELSEWHERE),
        repair: sourced("24h..48h", "recovery takes 1 to 2 days", RANGE_OF_TIME_MEASURED_ELSEWHERE),
      },
    },
    network: {
      maintenance: {
        mtbf: sourced(
          "0.25y",
          "4 of 8 maintenances per year cause connectivity losses",
          RANGE_OF_RATE_MEASURED_ELSEWHERE,
        ),
        repair: sourced(
          "30m",
          "about 30 minutes of random connectivity losses",
          RANGE_OF_TIME_MEASURED_ELSEWHERE,
        ),
      },
    },
    router: {
      reload: {
        mtbf: sourced("730h", "12 router reloads per year", RANGE_OF_RATE_MEASURED_ELSEWHERE),
        repair: sourced("2m", "a reload takes a couple of minutes", RANGE_OF_TIME_MEASURED_ELSEWHERE),
      },
      failure: {
        mtbf: sourced("2920h", "3 router failures per year", RANGE_OF_RATE_MEASURED_ELSEWHERE),
        repair: sourced("1h", "traffic is diverted for an hour", RANGE_OF_TIME_MEASURED_ELSEWHERE),
      },
    },
  },
};
