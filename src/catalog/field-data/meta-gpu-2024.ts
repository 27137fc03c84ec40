/**
 * Field data on GPU hosts during one training run at Meta. With 16,384 GPUs at 8 per host, the MTBF is 2,048
 * hosts x 54 days / 419 interruptions = 264 days.
 */

import { RANGE_OF_GUESSED_TIME, RANGE_OF_RATE_MEASURED_ELSEWHERE } from "../plausible-ranges.ts";
import { assumed, sourced } from "../sourced-default.ts";
import type { FailureDataSet } from "./data-set.ts";

export const metaGpu2024: FailureDataSet = {
  name: "meta-gpu-2024",
  title: "Hosts with 8 GPUs each, training Llama 3 at Meta",
  citation: 'Llama team at Meta, "The Llama 3 herd of models", arXiv:2407.21783, 2024, section 3.3.4',
  says: [
    "Training on 16,384 GPUs had 419 unexpected interruptions in 54 days, or about one every 3 hours.",
    "GPUs and GPU memory caused more than half of the interruptions, network switches and cables caused 8.4 %, and CPUs caused only two.",
    "Three interruptions needed significant manual work. Automation handled the rest.",
  ],
  leavesOut: [
    "Root causes are not distinguished. Software and network interruptions count as host failures.",
  ],
  kinds: {
    host: {
      interruption: {
        mtbf: sourced("264d", "2,048 hosts x 54 d / 419 interruptions", RANGE_OF_RATE_MEASURED_ELSEWHERE),
        repair: assumed(
          { mean: "24h", p95: "3d" },
          "the report gives no repair time; the value is from hypervisor-host-default",
          RANGE_OF_GUESSED_TIME,
        ),
      },
    },
  },
};
