/**
 * Field data on hard drives at Backblaze. By default each host has one drive; `disk: {count: 12}` in a
 * scenario gives it twelve.
 */

import { RANGE_OF_GUESSED_TIME, RANGE_OF_RATE_MEASURED_ELSEWHERE } from "../plausible-ranges.ts";
import { assumed, sourced } from "../sourced-default.ts";
import type { FailureDataSet } from "./data-set.ts";

export const diskDriveStats: FailureDataSet = {
  name: "disk-drive-stats",
  title: "Hard disk drives at Backblaze",
  citation:
    'Backblaze, "Drive Stats for 2024", February 2025; "Are hard drives getting better? Let\'s revisit the bathtub curve", October 2025',
  says: [
    "The annualized failure rate (AFR) of 298,054 drives of 27 models was 1.57 % in 2024. The AFR was 1.70 % in 2023, 1.37 % in 2022 and 1.01 % in 2021.",
    "The AFR of individual models ranged from 0.22 to 11.38 % in 2024.",
    "By age (2025), the AFR is 1.30 % in the first year and peaks at 4.25 % at 10 years and 3 months.",
  ],
  leavesOut: [
    "The rate does not depend on drive model or age. To model aging, list your drives' AFR for each year of age, for example `failures: {from: disk-drive-stats, disk: {afr: [1.3%, 1.5%, 2%]}}`.",
    "Each host has one drive, whose failure stops the host and destroys its data. For several drives, set their count and the probability of data loss, which is one drive's share of the data: `failures: {from: disk-drive-stats, disk: {count: 10, effect: {90%: down, 10%: destroyed}}}`. RAID is not modeled.",
  ],
  kinds: {
    host: {
      disk: {
        afr: sourced("1.57%", "AFR of all drives in 2024", RANGE_OF_RATE_MEASURED_ELSEWHERE),
        repair: assumed(
          { mean: "24h", p95: "3d" },
          "the statistics give no replacement times; the value is from hypervisor-host-default",
          RANGE_OF_GUESSED_TIME,
        ),
        effect: assumed("destroyed", "the data on a failed drive is lost"),
      },
    },
  },
};
