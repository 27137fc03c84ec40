/** Builds the rows of advice.arrow. */
import type { CellValue } from "../../storage/write-rows.ts";
import type { ADVICE_TABLE } from "../../tables/tables.ts";
import type { AdviceBody } from "./summary.ts";

type AdviceRow = Record<(typeof ADVICE_TABLE)["columns"][number]["name"], CellValue>;

export function adviceRows({ plan, alternatives, rejected }: AdviceBody, variant: string): AdviceRow[] {
  return [...plan, ...alternatives, ...rejected].map((change, i) => ({
    variant,
    change: change.id,
    entry: change.entry,
    title: change.title,
    kind: change.kind,
    status: change.status,
    step: i < plan.length ? i + 1 : null,
    after_steps: change.after_steps,
    saving_s_per_year: change.saving_s_per_year.estimate,
    saving_lower: change.saving_s_per_year.lower,
    saving_upper: change.saving_s_per_year.upper,
    confirmed: change.confirmed,
    replications: change.replications,
    value_per_year: change.value_per_year?.estimate ?? null,
    value_lower: change.value_per_year?.lower ?? null,
    value_upper: change.value_per_year?.upper ?? null,
    cost_per_year: change.cost_per_year,
    data_loss_saving_s_per_year: change.data_loss_saving_s_per_year?.estimate ?? null,
    risk: change.risks[0] ?? null,
    hazard_break_even_per_year: change.hazard?.break_even_per_year ?? null,
    patch: JSON.stringify(change.patch),
  }));
}
