/** What the downtime of a service is booked to: families of shares, each of which sums up to all of it, the largest first. */
import { PHASES } from "../../../engine/attribution/phases.ts";
import { shareInterval } from "../../../statistics/share.ts";
import type { BookedDowntime, Division } from "../../accumulators/booked-downtime.ts";
import type { RecordedModel } from "../../accumulators/record.ts";
import type { Sureness } from "../estimators.ts";
import { type Family, known, type ValueFor } from "../metric.ts";

interface SharesSource extends Sureness {
  readonly booked: BookedDowntime;
  /** Replications with outages. */
  readonly replications: number;
  readonly names: Pick<RecordedModel, "causes" | "levels">;
}

export const DOWNTIME_SHARES = {
  downtime_share: {
    unit: "1",
    each: "CAUSE",
    description: "Share of the downtime by root cause.",
    estimate: (source) => shares(source, source.booked.byCause, source.names.causes),
  },
  downtime_share_level: {
    unit: "1",
    each: "LEVEL",
    description:
      "Share of the downtime by the level at which the incident began, such as host, rack or common cause.",
    estimate: (source) => shares(source, source.booked.byLevel, source.names.levels.names),
  },
  downtime_share_phase: {
    unit: "1",
    each: "PHASE",
    description: "Share of the downtime by recovery phase, as in the phase columns of outages.arrow.",
    estimate: (source) => shares(source, source.booked.byPhase, PHASES),
  },
} satisfies Readonly<Record<string, Family<SharesSource>>>;

function shares(
  { booked, replications: observations, confidence, doubt }: SharesSource,
  division: Division,
  names: readonly string[],
): ValueFor[] {
  const all = booked.downtimes.values();
  return division
    .entries(all.length)
    .map(([code, seconds]) => ({
      of: code < 0 ? "unknown" : names[code],
      value: known({
        ...doubt.ratio(shareInterval(seconds, all, confidence), booked.inAll(seconds), booked.inAll(all), 1),
        observations,
      }),
    }))
    .sort((a, b) => b.value.estimate - a.value.estimate || (a.of < b.of ? -1 : 1));
}
