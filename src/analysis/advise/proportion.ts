/**
 * Decides whether a costly change, such as a purchase or an on-call rotation, saves enough downtime to
 * recommend it when downtime has no price.
 */

import { hasObjective } from "../../model/services.ts";
import { isOverErrorBudget } from "../designs/slo-status.ts";
import { type ChangeScreener, type MeasuredChange, RECOMMENDED_SAVING_MIN } from "./screening.ts";
import { singlePointsOfFailureRemovedBy } from "./single-points.ts";

/** A costly change is justified if it saves at least this share of some service's downtime. */
const SAVED_SHARE = 0.05;

/**
 * A costly change is also justified if a service exceeds an SLO's error budget, and the change removes at
 * least this share of the excess.
 */
const EXCESS_SHARE = 1 / 3;

/**
 * Returns whether a change saves enough to justify its effort. This is always true for a setting, for a
 * change that reduces data loss, and when downtime has a price.
 */
export async function isWorthItsEffort(screening: ChangeScreener, change: MeasuredChange): Promise<boolean> {
  const { targets, whole, baseline } = screening;
  const { candidate, saving, before } = change;
  if (candidate.kind === "setting" || targets.price !== undefined || Number(saving.data?.lower) > 0)
    return true;
  const today = whole.experiment.evaluationOf(baseline);
  const shareOf = (service: number): number =>
    saving.byService[targets.services.indexOf(service)] / today.downtimeOf(service);
  // The saving must also reach an absolute minimum, because a large share of a service's negligible downtime
  // justifies no cost.
  const least = RECOMMENDED_SAVING_MIN.seconds / targets.services.length;
  if (targets.services.some((service, i) => shareOf(service) >= SAVED_SHARE && saving.byService[i] >= least))
    return true;
  if (singlePointsOfFailureRemovedBy(change).length > 0) return true;
  if (!baseline.model.services.some(hasObjective)) return false;
  const now = await screening.sloStatusesOf(baseline);
  return (await screening.sloStatusesOf(before)).some(
    (slo, i) => isOverErrorBudget(slo) && now[i].use * shareOf(slo.service) >= EXCESS_SHARE * (slo.use - 1),
  );
}
