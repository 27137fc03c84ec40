/** Lists the warnings about an evaluated design. */
import { rebalancerAndRecoveryWarnings } from "../../metrics/estimates/cause-warnings.ts";
import { maintenanceWarnings } from "../../metrics/estimates/maintenance-warnings.ts";
import { brokenRuleWarnings } from "../../metrics/estimates/rule-warnings.ts";
import { type DowntimeSharesByAssumption, defaultRateWarnings } from "../../metrics/estimates/warnings.ts";
import { isScriptOnly } from "../../model/injection/without-random-faults.ts";
import type { Model } from "../../model/model.ts";
import { mainServiceCallWarnings } from "../../warnings/uncertain-calls.ts";
import { isUnkeptInterval, type Warning } from "../../warnings/warning.ts";
import type { RunScenario } from "../stored/described-scenario.ts";

interface EvaluationFindings {
  /** The replications, if any were simulated. */
  readonly accumulator?: Parameters<typeof rebalancerAndRecoveryWarnings>[0] &
    Parameters<typeof brokenRuleWarnings>[0] &
    Parameters<typeof maintenanceWarnings>[0];
  readonly statisticalWarnings: readonly Warning[];
  readonly singlePoints: readonly Warning[];
  readonly assumedShares: readonly DowntimeSharesByAssumption[];
  /** The downtime of every service, in seconds per year. */
  readonly downtimes: readonly number[];
}

/** Returns the warnings about what happened in the replications, with the `singlePoints` at their rank. */
export function mechanismWarnings(
  accumulator: NonNullable<EvaluationFindings["accumulator"]>,
  singlePoints: readonly Warning[] = [],
): Warning[] {
  return [
    ...rebalancerAndRecoveryWarnings(accumulator),
    ...brokenRuleWarnings(accumulator),
    ...singlePoints,
    ...maintenanceWarnings(accumulator),
  ];
}

/** Returns all warnings about a design, the most important first. */
export function warningsOfDesign(
  scenario: RunScenario,
  model: Model,
  { accumulator, statisticalWarnings, singlePoints, assumedShares, downtimes }: EvaluationFindings,
): Warning[] {
  const isRandom = !isScriptOnly(model);
  const stated = scenario.warnings();
  const changesOf = (warnings: readonly Warning[]): string[] =>
    warnings.filter(isUnkeptInterval).map(({ parts: [change] }) => change);
  const without = (warnings: readonly Warning[], changes: readonly string[]): Warning[] =>
    warnings.filter((warning) => !isUnkeptInterval(warning) || !changes.includes(warning.parts[0]));
  // A certain obstacle replaces the measured interval, which in turn replaces its arithmetic bound.
  const blocked = changesOf(stated.filter(({ figures }) => figures.obstacle !== undefined));
  const observed = without(
    accumulator ? mechanismWarnings(accumulator, singlePoints) : singlePoints,
    blocked,
  );
  return [
    ...without(stated, changesOf(observed)),
    ...(isRandom ? statisticalWarnings : []),
    ...observed,
    ...(isRandom ? defaultRateWarnings(scenario.defaultRates, assumedShares) : []),
    ...(scenario.gaps?.() ?? []),
    ...(isRandom ? mainServiceCallWarnings(model, downtimes, scenario.imported) : []),
  ];
}
