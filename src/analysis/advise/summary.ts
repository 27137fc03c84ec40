/** Converts what the search for advice has found to the JSON of run.json. */
import { explicitLongRunTarget } from "../../model/services.ts";
import { scaleInterval } from "../../statistics/interval.ts";
import { YEAR } from "../../text/units.ts";
import { largestCausesOfSloOverruns, summedDowntimeEstimate, toStoredEstimate } from "../designs/figures.ts";
import { sloStatusesOf, worstSloVerdict } from "../designs/slo-status.ts";
import type { SearchMetadata } from "../designs/store.ts";
import { type TargetServices, targetServicesOf } from "../designs/targets.ts";
import type { Advice, AdvisedChange, AdvisedSaving, SloMeetingChangeSet } from "./advice.ts";
import type { PatchedDesign } from "./design.ts";
import {
  type AdviceSearchState,
  type ChangeOutsidePlan,
  type ChangeSet,
  HELPFUL_CHANGE_STATUSES,
} from "./findings.ts";
import { patchBetween } from "./patch.ts";
import { remainingRisksOf } from "./remaining-risks.ts";
import { addedCostOf, type DowntimeSaving, yearlyCostOf } from "./savings.ts";
import { findBlockedOperations } from "./stopped-work.ts";
import { unreplicatedWorkloadsIn } from "./unreplicated.ts";

/** The fields of `Advice` that do not describe how the command ran. */
export type AdviceBody = Omit<Advice, keyof SearchMetadata | "command">;

interface SavingTargets extends TargetServices {
  /** The downtime of the targets, in seconds per year. */
  readonly savingMax: number;
}

export function summarizeAdvice(
  findings: AdviceSearchState,
  baseline: PatchedDesign,
  confidence: number,
): AdviceBody {
  const { model } = baseline;
  const { plan, total, now, advised, sloSets, fewerHosts, verdicts } = findings;
  const services = targetServicesOf(model);
  const downtime = summedDowntimeEstimate(now, services, confidence);
  const targets = { ...services, savingMax: downtime?.estimate ?? Infinity };
  const changeOf = (change: ChangeOutsidePlan): AdvisedChange => describeChange(change, findings, targets);
  const others = [...findings.others.values()].sort(
    (a, b) => b.saving.weighted.estimate - a.saving.weighted.estimate,
  );
  const measured = new Set([...plan, ...others].map(({ candidate }) => candidate.id));
  const withPlan =
    advised && (verdicts.get(plan.at(-1)?.after ?? baseline) ?? sloStatusesOf(advised, confidence));
  const setOf = (set: ChangeSet | undefined): SloMeetingChangeSet | null =>
    set === undefined
      ? null
      : {
          changes: set.changes.map(({ candidate }) => candidate.id),
          verdict: worstSloVerdict(verdicts.get(set.after) ?? set.sloStatuses),
          ...savingFields(set.saving, addedCostOf(set.changes), targets),
          patch: set.after.patch,
        };
  const budget = targets.services.reduce((sum, service) => {
    const { objective, yearly = [], budgets = [] } = model.services[service];
    const whole = [...yearly, ...budgets.filter((slo) => !slo.excludesMaintenance && !slo.hours)];
    const target =
      explicitLongRunTarget({ objective, budgets }) || whole.find((slo) => slo.availability)?.availability;
    return sum + (1 - (target ?? Number.NaN)) * YEAR;
  }, 0);
  const hasCosts = (model.cost?.items.length ?? 0) > 0;
  return {
    has_unknowns: model.unknowns !== undefined,
    currency: model.cost?.currency ?? null,
    services: targets.services.map((service) => model.services[service].name),
    downtime_s_per_year: downtime,
    advised_downtime_s_per_year: summedDowntimeEstimate(advised, targets, confidence),
    ...(budget > 0 && { error_budget_s_per_year: budget }),
    cost_per_year: hasCosts ? yearlyCostOf(baseline) : null,
    plan: plan.map((change, afterSteps) => changeOf({ ...change, status: "planned", afterSteps })),
    total: total ? savingFields(total, addedCostOf(plan), targets) : null,
    alternatives: others.filter(({ status }) => HELPFUL_CHANGE_STATUSES.includes(status)).map(changeOf),
    rejected: others.filter(({ status }) => !HELPFUL_CHANGE_STATUSES.includes(status)).map(changeOf),
    untried: findings.advised
      ? []
      : findings.candidates.flatMap(({ id, title }) => (measured.has(id) ? [] : title)),
    objectives: (verdicts.get(baseline) ?? (now ? sloStatusesOf(now, confidence) : [])).map(
      ({ service, objective, verdict, guess }, i) => ({
        service: model.services[service].name,
        objective,
        verdict,
        with_plan: withPlan?.[i].verdict ?? null,
        ...(verdict === "missed" && guess && { guess }),
        ...(verdict !== "undecided" &&
          now &&
          sloStatusesOf(now, confidence)[i].isInDoubt && { reversible: true as const }),
      }),
    ),
    gaps: remainingRisksOf(findings, baseline, targets),
    unreplicated: findings.unreplicated ?? unreplicatedWorkloadsIn(baseline),
    to_meet_slos: sloSets
      ? {
          cheapest: setOf(sloSets.cheapest),
          fewest: setOf(sloSets.fewest),
          dominant: sloSets.closest ? largestCausesOfSloOverruns(sloSets.closest, confidence) : [],
        }
      : null,
    fewer_hosts: fewerHosts
      ? {
          clusters: [...fewerHosts.clusters],
          ...savingFields(
            fewerHosts.saving,
            yearlyCostOf(fewerHosts.after) - yearlyCostOf(fewerHosts.before) || undefined,
            targets,
          ),
          patch: patchBetween(fewerHosts.before.resolved.written, fewerHosts.after.resolved.written),
        }
      : null,
  };
}

function describeChange(
  change: ChangeOutsidePlan,
  { plan, hazards }: AdviceSearchState,
  targets: SavingTargets,
): AdvisedChange {
  const { candidate, saving, status, afterSteps, overlaps = [], guess } = change;
  const { id, entry, title, kind, patch, setting, hazard, precondition } = candidate;
  const [stopped] = saving.isBound ? [] : findBlockedOperations(change.after);
  const added = hazards.get(id);
  const isHarmful = added !== undefined && added.weighted.estimate > 0;
  return {
    id,
    entry: entry.id,
    title,
    kind,
    status,
    after_steps: Math.min(afterSteps, plan.length),
    ...savingFields(saving, addedCostOf([change]), targets),
    risks: [...saving.risks],
    overlaps: plan.flatMap((step, i) =>
      overlaps.some((each) => each.id === step.candidate.id) ? i + 1 : [],
    ),
    hazard:
      hazard && added
        ? {
            event: hazard.event,
            added_s: added.seconds.estimate,
            break_even_per_year: isHarmful
              ? Math.max(0, saving.weighted.estimate) / added.weighted.estimate
              : null,
          }
        : null,
    patch,
    setting,
    side_effects: entry.sideEffects,
    ...(guess && { guess }),
    ...(precondition && { precondition }),
    ...(stopped && { stops_work: stopped.reason }),
  };
}

function savingFields(
  saving: DowntimeSaving,
  cost: number | undefined,
  { price, savingMax }: SavingTargets,
): AdvisedSaving {
  // The screening measures a saving with other replications than the downtime, so it can exceed that.
  const isExcessive = !saving.isConfirmed && saving.seconds.estimate > savingMax;
  const share = isExcessive ? savingMax / saving.seconds.estimate : 1;
  return {
    saving_s_per_year: toStoredEstimate(
      isExcessive ? { ...scaleInterval(saving.seconds, share), estimate: savingMax } : saving.seconds,
    ),
    value_per_year:
      price === undefined ? null : toStoredEstimate(scaleInterval(saving.weighted, share * price)),
    cost_per_year: cost ?? null,
    data_loss_saving_s_per_year: saving.data ? toStoredEstimate(saving.data) : null,
    confirmed: saving.isConfirmed,
    replications: saving.replications,
    ...(saving.isBound && { bounded: true as const }),
    ...(saving.orderHolds !== undefined && { order_holds: saving.orderHolds }),
  };
}
