/** The formats of the costs and degraded times of a sweep. */

import { formatMoney } from "../../../text/format/format.ts";
import { formatPeriodLength } from "../../../text/format/span.ts";
import type { DesignResult, SweepReportData } from "../../read/sweep.ts";

/** Formats the cost of a design without its downtime. */
export function costText({ run, currency }: SweepReportData, { cost = 0 }: DesignResult): string {
  return (
    formatMoney(cost, currency) +
    (run.cost === undefined ? "" : ` over ${formatPeriodLength(run.cost.period_s)}`)
  );
}
