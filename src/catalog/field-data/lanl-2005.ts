/** Field data on nine years of node failures in the clusters of Los Alamos National Laboratory. */

import { sourced } from "../sourced-default.ts";
import type { FailureDataSet } from "./data-set.ts";

export const lanl2005: FailureDataSet = {
  name: "lanl-2005",
  title: "Supercomputer nodes at Los Alamos, 1996 to 2005",
  citation:
    'B. Schroeder, G. A. Gibson, "A large-scale study of failures in high-performance computing systems", DSN 2006, doi:10.1109/DSN.2006.5; B. Javadi, D. Kondo, A. Iosup, D. Epema, "The Failure Trace Archive", J. Parallel Distrib. Comput. 73, 2013',
  says: [
    "The data covers 23,000 failures over nine years in 22 systems with 4,750 nodes. Each system had 20 to 1,000 failures per year.",
    "Times between failures fit a Weibull distribution with a decreasing hazard rate (shape 0.7 to 0.8).",
    "Repair times fit a lognormal distribution. The mean ranges from under an hour to over a day, depending on the system.",
    "In the Failure Trace Archive, a node has a mean uptime of 1,780 h and a mean outage duration of 5.92 h. The lognormal fit of the outage duration has a median of 1.05 h.",
  ],
  leavesOut: [
    "Root causes are not distinguished. Hardware was the most common, at about 30 to 60 % depending on the system.",
    "The values describe a node of an average system, but systems differ by a factor of 50.",
  ],
  kinds: {
    host: {
      node: {
        lifetime: sourced(
          { weibull: { shape: 0.75, mean: "1780h" } },
          "shape 0.7 to 0.8 (Schroeder and Gibson); mean node uptime 1,780 h (Javadi et al.)",
          { errorFactor: 7, reason: "the failure rates of the systems differ by a factor of 50" },
        ),
        renewed: sourced("repair", "the study measures time between failures, regardless of restarts"),
        repair: sourced(
          { median: "63m", p95: "22.4h" },
          "lognormal (Schroeder and Gibson); median 1.05 h, mean 5.92 h (Javadi et al.)",
          {
            errorFactor: 5,
            reason: "the mean repair times of the systems range from under an hour to over a day",
          },
        ),
      },
    },
  },
};
