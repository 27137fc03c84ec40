/** Evaluates all SLOs of a service, and expresses each as a limit on the mean of one quantity. */

import {
  type ErrorBudgetSlo,
  explicitLongRunTarget,
  type RecoveryObjective,
  type ServiceObjectives,
  type YearlySlo,
} from "../../../model/services.ts";
import type { Interval } from "../../../statistics/interval.ts";
import { complementInterval } from "../../../statistics/nines.ts";
import { formatExactPercent } from "../../../text/format/format.ts";
import { formatAnnualSlo, formatErrorBudgetSlo, formatRecoverySlo } from "../../../text/format/objective.ts";
import type { MetricFamilyValue, MetricFamilyValuesOf } from "../metric.ts";
import { type ERROR_BUDGET_METRICS, extractErrorBudgetEstimates } from "./budgets.ts";
import { estimateDegradedTimeShare } from "./degraded.ts";
import { availabilitySloVerdict, type SloVerdict, scriptedRecoverySloVerdict } from "./objective.ts";
import { rtoOrRpoBreachChance } from "./pooling.ts";
import type { ErrorBudgetEstimates, ServiceMetricFamilies } from "./source.ts";
import { compliantYearShare } from "./years.ts";

/**
 * The quantity that an SLO limits.
 * - `downtime`: the share of time with counted downtime.
 * - `windows`: the share of windows with a breach.
 * - `years`: the share of years with a breach.
 * - `degraded`: the share of time degraded.
 */
export type SloMeasure = "downtime" | "windows" | "years" | "degraded";

/** One SLO of a service. It is met if the expected value of its `measure` is at most `limit`. */
export interface Slo extends Partial<YearlySlo> {
  /** The SLO as text, such as "99.9 %" or "no outage over 1 h in 95 % of years". It is unique per service. */
  readonly words: string;
  readonly measure: SloMeasure;
  readonly limit: number;
  /** The definition of the SLO if it has a window, excludes maintenance or applies only in certain hours. */
  readonly budget?: ErrorBudgetSlo;
  /** The definition of the SLO if it is an RTO or RPO. */
  readonly recovery?: RecoveryObjective;
}

/** One SLO and its verdict. */
export interface SloWithVerdict extends Slo {
  /**
   * The level that the service achieved, which is 1 minus the estimate of the SLO's `measure`. It is the
   * availability, the share of windows or years that comply, or the share of time not degraded. Undefined if
   * there is too little data.
   */
  readonly reached: Interval | undefined;
  readonly verdict: SloVerdict;
  /** Set if the verdict is undecided because the scenario leaves out causes of downtime. */
  readonly hasUnmodeledCauses?: true;
  /**
   * The error budget, the share of it that is used, and the chances of a breach. Present if the SLO has a
   * `budget`.
   */
  readonly estimates?: ErrorBudgetEstimates;
}

/** The metrics with one value per SLO: the share of years that meet it, and the share of time degraded. */
export const SLO_METRIC_FAMILIES = {
  years_keeping: {
    unit: "1",
    each: "OBJECTIVE",
    description:
      "Share of years that meet one SLO that has the key `years`, `rto` or `rpo`. For an RTO or RPO in a script, share of replications.",
    estimate: (source) => [
      ...(source.yearly ?? []).flatMap((objective) => {
        const value = compliantYearShare(source, objective, true);
        return value === undefined ? [] : { of: describeObjective(objective), value };
      }),
      ...(source.budgets ?? []).flatMap((slo) => {
        const of = formatErrorBudgetSlo(slo);
        const breach = slo.years === undefined ? undefined : source.budgetEstimates.get(of)?.yearBreach;
        return breach === undefined ? [] : { of, value: complementInterval(breach) };
      }),
      ...source.accumulator.recovery.map(({ slo }, index) => ({
        of: formatRecoverySlo(slo),
        value: complementInterval(rtoOrRpoBreachChance(source.accumulator, index, source)),
      })),
    ],
  },
  slo_degraded_share: {
    unit: "1",
    each: "OBJECTIVE",
    description: "Share of the time in which the service is degraded, for the SLO with the key `degraded`.",
    estimate: ({ degraded, accumulator, ...options }) =>
      degraded === undefined
        ? []
        : [{ of: describeDegraded(degraded), value: estimateDegradedTimeShare(accumulator, options) }],
  },
} satisfies ServiceMetricFamilies;

/**
 * Lists a service's SLOs in this order: long-run availability, SLOs with their own error budget, yearly SLOs,
 * the limit on degraded time, and RTOs and RPOs.
 */
export function slosOf(service: ServiceObjectives): Slo[] {
  const { budgets = [], yearly = [], degraded, recovery = [] } = service;
  const availability = explicitLongRunTarget(service);
  const slos: Slo[] = [
    ...budgets.map(budgetSlo),
    ...yearly.map(
      (slo): Slo => ({ ...slo, words: describeObjective(slo), measure: "years", limit: 1 - slo.years }),
    ),
  ];
  if (!Number.isNaN(availability)) {
    const words = formatExactPercent(availability);
    slos.unshift({ availability, words, measure: "downtime", limit: 1 - availability });
  }
  if (degraded !== undefined)
    slos.push({ words: describeDegraded(degraded), measure: "degraded", limit: degraded });
  return [...slos, ...recovery.map(recoverySlo)];
}

function recoverySlo(recovery: RecoveryObjective): Slo {
  const { years } = recovery;
  return { years, words: formatRecoverySlo(recovery), measure: "years", limit: 1 - years, recovery };
}

function budgetSlo(budget: ErrorBudgetSlo): Slo {
  const { availability, longest, windows, years } = budget;
  return {
    ...(availability !== undefined && { availability }),
    ...(longest !== undefined && { longest }),
    ...(years !== undefined && { years }),
    words: formatErrorBudgetSlo(budget),
    measure: years !== undefined ? "years" : windows !== undefined ? "windows" : "downtime",
    limit: 1 - (years ?? windows ?? availability ?? 0),
    budget,
  };
}

/**
 * Returns all SLOs of a service with their verdicts. `each` holds the estimates of the metrics that have one
 * value per SLO.
 */
export function slosWithVerdicts(
  service: ServiceObjectives,
  availability: Interval,
  each: MetricFamilyValuesOf<typeof SLO_METRIC_FAMILIES & typeof ERROR_BUDGET_METRICS>,
): SloWithVerdict[] {
  return slosOf(service).map((slo) => {
    const { words, measure, budget } = slo;
    const find = (values: readonly MetricFamilyValue[]) => values.find(({ of }) => of === words)?.value;
    const complementOf = (share: Interval | undefined) => share && complementInterval(share);
    const estimates = budget && extractErrorBudgetEstimates(each, words);
    const [reached, target] = {
      downtime: [estimates ? estimates.availability : availability, slo.availability] as const,
      windows: [complementOf(estimates?.windowBreach), budget?.windows] as const,
      years: [find(each.years_keeping), slo.years] as const,
      degraded: [complementOf(find(each.slo_degraded_share)), 1 - slo.limit] as const,
    }[measure];
    const judge = slo.recovery?.isScripted ? scriptedRecoverySloVerdict : availabilitySloVerdict;
    if (service.hasUnmodeledCauses)
      return {
        ...slo,
        reached,
        verdict: "undecided",
        hasUnmodeledCauses: true,
        ...(estimates && { estimates }),
      };
    const verdict = reached === undefined || target === undefined ? "undecided" : judge(reached, target);
    return { ...slo, reached, verdict, ...(estimates && { estimates }) };
  });
}

/**
 * Returns the worst verdict of `slos`: missed if any is missed, and met only if all are met. Returns
 * undefined for an empty list.
 */
export function overallVerdict(slos: readonly { readonly verdict?: SloVerdict }[]): SloVerdict | undefined {
  return (["missed", "undecided", "met"] as const).find((candidate) =>
    slos.some(({ verdict }) => verdict === candidate),
  );
}

function describeObjective(objective: YearlySlo): string {
  return `${formatAnnualSlo(objective)} in ${formatExactPercent(objective.years)} of years`;
}

function describeDegraded(share: number): string {
  return `degraded at most ${formatExactPercent(share)}`;
}
