/** Field data on network devices in Microsoft's data centers. */

import { RANGE_OF_GUESSED_TIME, RANGE_OF_RATE_MEASURED_ELSEWHERE } from "../plausible-ranges.ts";
import { assumed, sourced } from "../sourced-default.ts";
import type { FailureDataSet } from "./data-set.ts";

const REPAIR = assumed(
  { median: "5m", p95: "6h" },
  "heavy-tailed, with a median of minutes and a mean of hours (2.4 h here); cited from the paper, but not verified against its text",
  RANGE_OF_GUESSED_TIME,
);

export const network2011: FailureDataSet = {
  name: "network-2011",
  title: "Switches and load balancers in data centers at Microsoft",
  citation:
    'P. Gill, N. Jain, N. Nagappan, "Understanding network failures in data centers: measurement, analysis, and implications", SIGCOMM 2011, doi:10.1145/2018436.2018477',
  says: [
    "Commodity switches are reliable: about 5 % of top-of-rack switches and 10 % of aggregation switches fail each year.",
    "Each year, 20 % of load balancers fail, mostly because of short software faults.",
    "Most failures last minutes, but some last hours or days.",
  ],
  leavesOut: [
    "Link failures and redundancy are not included. Model redundant devices with `needs: 1 of switch`.",
    "The paper's percentage of failing devices is used as the annualized failure rate, although load balancers that fail tend to fail repeatedly.",
  ],
  kinds: {
    switch: {
      outage: {
        afr: sourced(
          "5%",
          "about 5 % of top-of-rack switches fail each year",
          RANGE_OF_RATE_MEASURED_ELSEWHERE,
        ),
        repair: REPAIR,
      },
    },
    network: {
      outage: {
        afr: sourced(
          "10%",
          "about 10 % of aggregation switches fail each year",
          RANGE_OF_RATE_MEASURED_ELSEWHERE,
        ),
        repair: REPAIR,
      },
    },
    "load-balancer": {
      outage: {
        afr: sourced("20%", "1 in 5 load balancers fails each year", RANGE_OF_RATE_MEASURED_ELSEWHERE),
        repair: REPAIR,
      },
    },
  },
};
