/** Warns about services whose downtime rises during the observed time. */
import { causeDisplayName } from "../../text/format/cause-name.ts";
import { YEAR } from "../../text/units.ts";
import { toWarning, type Warning } from "../../warnings/warning.ts";
import type { ModelSummary } from "../accumulators/run-accumulator.ts";
import type { ServiceAccumulator } from "../accumulators/service-accumulator.ts";

/** Returns one warning for all such services, with the figures of the steepest rise. */
export function driftWarnings(
  model: Pick<ModelSummary, "services" | "causes" | "horizon" | "isAged">,
  accumulators: readonly ServiceAccumulator[],
): Warning[] {
  const drifting = accumulators
    .flatMap(({ halves }, service) => {
      const drift = halves?.drift;
      return drift === undefined ? [] : { ...drift, service: model.services[service].name };
    })
    .sort((a, b) => b.slope - a.slope);
  // An aged placement may go on drifting, because the results describe its stated age.
  if (drifting.length === 0 || model.isAged?.()) return [];
  const [{ before, after, cause }] = drifting;
  const figures = {
    first_half_s: YEAR * before,
    second_half_s: YEAR * after,
    cause: causeDisplayName(model.causes[cause] ?? "unknown causes"),
    warm_up_s: YEAR * Math.max(10, Math.ceil(model.horizon / YEAR)),
  };
  return [toWarning({ code: "drift", parts: drifting.map(({ service }) => service), figures })];
}
