/**
 * Field data on server hardware repairs at Microsoft. An annualized failure rate (AFR) of 8% is a rate of
 * -ln(1 - 0.08) per year. Disks cause 78% of that rate, which is an AFR of 6.3%. The remainder is an AFR of
 * 1.82%.
 */

import { RANGE_OF_GUESSED_TIME, RANGE_OF_RATE_MEASURED_ELSEWHERE } from "../plausible-ranges.ts";
import { assumed } from "../sourced-default.ts";
import type { FailureDataSet } from "./data-set.ts";

const PAPER = "cited from the paper, but not verified against its text";
const REPAIR = assumed(
  { mean: "24h", p95: "3d" },
  "the paper gives no repair time; the value is from hypervisor-host-default",
  RANGE_OF_GUESSED_TIME,
);

export const microsoftServers2010: FailureDataSet = {
  name: "microsoft-servers-2010",
  title: "Server hardware repairs at Microsoft",
  citation:
    'K. V. Vishwanath, N. Nagappan, "Characterizing cloud computing hardware reliability", SoCC 2010, doi:10.1145/1807128.1807161',
  says: [
    "Each year, 8 % of servers need at least one hardware repair.",
    "Disks account for 78 % of replacements, followed by RAID controllers and memory.",
    "A repaired server is much more likely to fail than other servers.",
  ],
  leavesOut: [
    "The failure rate is constant, although repaired servers tend to fail again soon.",
    "A disk failure stops the host and destroys its data. If disks are mirrored, keep the data with `failures: {from: microsoft-servers-2010, disk: {effect: down}}`.",
  ],
  kinds: {
    host: {
      disk: {
        afr: assumed(
          "6.3%",
          `78 % of the failure rate at an AFR of 8 %: 1 - (1 - 0.08)^0.78; ${PAPER}`,
          RANGE_OF_RATE_MEASURED_ELSEWHERE,
        ),
        repair: REPAIR,
        effect: assumed("destroyed", "the failed disk holds the host's data"),
      },
      other: {
        afr: assumed(
          "1.82%",
          `22 % of the failure rate at an AFR of 8 %: 1 - (1 - 0.08)^0.22; ${PAPER}`,
          RANGE_OF_RATE_MEASURED_ELSEWHERE,
        ),
        repair: REPAIR,
      },
    },
  },
};
