/** Derives warnings about blocked drains and waiting rollouts from the results of a run. */
import { sum } from "../../statistics/sum.ts";
import { YEAR } from "../../text/units.ts";
import { toWarning, type Warning } from "../../warnings/warning.ts";
import type { ActivityColumn, RunAccumulator } from "../accumulators/run-accumulator.ts";
import { lateChangeWarnings, type RolloutRun } from "./changes.ts";

/**
 * The minimum number of blocked drains per year for a warning. Rarer blocked drains appear only in the
 * metrics.
 */
const BLOCKED_PER_YEAR_MIN = 0.1;
/**
 * Rollouts routinely wait for repairs, so a warning appears only if they wait for at least this share of the
 * simulated time.
 */
const WAITING_SHARE_MIN = 0.05;

type MaintenanceRecord = RolloutRun & Pick<RunAccumulator, "replications" | "activity">;

export function maintenanceWarnings(run: MaintenanceRecord): Warning[] {
  const { activity, model, replications } = run;
  const meanOf = (column: ActivityColumn): number => sum(activity[column].values()) / replications;
  const blocked = meanOf("drains_blocked");
  const waiting = meanOf("rollout_waiting_s");
  const late = lateChangeWarnings(run);
  const warnings = [...late];
  if (blocked * YEAR >= BLOCKED_PER_YEAR_MIN * model.horizon) {
    const figures = {
      blocked_share: blocked / meanOf("maintenance_hosts"),
      abandoned_share: meanOf("drains_abandoned") / blocked,
      blocked_s: meanOf("drain_blocked_s") / blocked,
    };
    warnings.push(toWarning({ code: "drains-blocked", parts: [], figures }));
  }
  if (late.length === 0 && waiting >= WAITING_SHARE_MIN * model.horizon) {
    const figures = { waiting_s: waiting, horizon_s: model.horizon };
    warnings.push(toWarning({ code: "rollouts-wait", parts: [], figures }));
  }
  return warnings;
}
