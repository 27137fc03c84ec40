/** Field data on storage nodes at Google, with outages as the distributed file system observed them. */

import { RANGE_OF_GUESSED_TIME, RANGE_OF_RATE_MEASURED_ELSEWHERE } from "../plausible-ranges.ts";
import { assumed } from "../sourced-default.ts";
import type { FailureDataSet } from "./data-set.ts";

const PAPER = "cited from the paper, but not verified against its text";

export const googleStorage2010: FailureDataSet = {
  name: "google-storage-2010",
  title: "Storage nodes at Google, with many short outages",
  citation:
    'D. Ford, F. Labelle, F. Popovici, M. Stokely, V.-A. Truong, L. Barroso, C. Grimes, S. Quinlan, "Availability in globally distributed storage systems", OSDI 2010',
  says: [
    "The mean time to failure is 4.3 months for a node and 10.2 years for a rack.",
    "Less than 10 % of node outages last longer than 15 minutes.",
    "About 37 % of node failures are part of a burst of at least two nodes. Large bursts are correlated by rack.",
  ],
  leavesOut: [
    "Nodes fail independently. To add bursts as common-cause failures of whole racks, use `failures: {from: google-storage-2010, node: {hits: {beta: 37%, among: rack}}}`.",
    "The lognormal repair time omits rare long outages. Add hardware repairs as a separate failure.",
  ],
  kinds: {
    host: {
      node: {
        mtbf: assumed("3139h", `4.3 months of 730 h each; ${PAPER}`, RANGE_OF_RATE_MEASURED_ELSEWHERE),
        repair: assumed(
          { median: "5m", p90: "14m" },
          `the median is assumed, and 9 % of outages exceed 15 min; "less than 10 %" is ${PAPER}`,
          RANGE_OF_GUESSED_TIME,
        ),
      },
    },
    rack: {
      outage: {
        mtbf: assumed("10.2y", PAPER, RANGE_OF_RATE_MEASURED_ELSEWHERE),
        repair: assumed(
          "1h..6h",
          "the paper gives no repair time; the value is from google-cluster-year",
          RANGE_OF_GUESSED_TIME,
        ),
      },
    },
  },
};
