/** Warns about services whose outages are too long for their rate to be that of the long run. */
import { YEAR } from "../../text/units.ts";
import { toWarning, type Warning } from "../../warnings/warning.ts";
import type { ModelSummary } from "../accumulators/run-accumulator.ts";
import type { ServiceAccumulator } from "../accumulators/service-accumulator.ts";

/** The suggested horizon, as a multiple of the outages' length. It leaves an error of 1 to 2 %. */
const HORIZON_LENGTHS = 50;

/** Returns one warning for all such services, with the horizon that the longest outages need. */
export function cutOutageWarnings(
  model: Pick<ModelSummary, "services" | "horizon" | "hasWarmUp">,
  accumulators: readonly ServiceAccumulator[],
): Warning[] {
  if (!model.hasWarmUp) return [];
  const cut = accumulators.flatMap(({ cuts: { distortingLength: length }, observed }, service) =>
    length === undefined
      ? []
      : { name: model.services[service].name, horizon: model.horizon - observed + HORIZON_LENGTHS * length },
  );
  if (cut.length === 0) return [];
  const horizon = cut.reduce((longest, each) => Math.max(longest, each.horizon), 0);
  const figures = { horizon_s: YEAR * Math.ceil(horizon / YEAR) };
  return [toWarning({ code: "cut-outages", parts: cut.map(({ name }) => name), figures })];
}
