/** The default failure modes of a host on every platform with a hypervisor. */

import {
  RANGE_OF_AUTOMATIC_STEP_TIME,
  RANGE_OF_GUESSED_TIME,
  RANGE_OF_RATE_MEASURED_ELSEWHERE,
} from "../plausible-ranges.ts";
import { assumed, sourced } from "../sourced-default.ts";
import type { FailureDataSet } from "./data-set.ts";

export const hypervisorHostDefault: FailureDataSet = {
  name: "hypervisor-host-default",
  title: "Default host failures (assumed rates)",
  citation:
    "Derived from Vishwanath and Nagappan (microsoft-servers-2010) and Schroeder and Gibson (lanl-2005)",
  says: [
    "A server crashes and reboots about once in ten years. Each year, 8 % of servers need a hardware repair, which takes one day on average.",
  ],
  leavesOut: [
    "A crashed host reboots automatically, but ESXi waits at its purple screen unless Misc.BlueScreenTimeout is set. To model that, assign the repair to a team: `failures: {crash: {by: engineers}}`.",
    "No other failure modes are included. Replace these rates with your own measurements.",
  ],
  kinds: {
    host: {
      crash: {
        mtbf: sourced(
          "10y",
          "0.085 system software crashes per machine-year (lanl-2005); 0.26 failures from all causes (Birke et al., DSN 2014)",
          RANGE_OF_RATE_MEASURED_ELSEWHERE,
        ),
        repair: assumed(
          "10m..15m",
          "duration of a reboot; large servers take 5 to 15 min",
          RANGE_OF_AUTOMATIC_STEP_TIME,
        ),
        by: sourced("nobody", "a reboot needs no operator"),
      },
      hardware: {
        afr: assumed(
          "8%",
          "8 % of servers need a repair each year (Vishwanath and Nagappan)",
          RANGE_OF_RATE_MEASURED_ELSEWHERE,
        ),
        repair: assumed(
          { mean: "24h", p95: "3d" },
          "repair times are lognormal, with means from under an hour to over a day (Schroeder and Gibson); a mean of one day is assumed",
          RANGE_OF_GUESSED_TIME,
        ),
      },
    },
  },
};
