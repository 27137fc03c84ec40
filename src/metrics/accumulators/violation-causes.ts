/** Sums the time for which the rules of redundant services are violated, by what began each violation. */
import type { Model } from "../../model/model.ts";
import { builtInCauseIndex } from "../../model/parts.ts";
import { rulesOfRedundantServices } from "../../model/structure/redundancy-rules.ts";
import { taskRowsForTable } from "../../tables/batch-rows.ts";
import type { ColumnBatch } from "../../tables/table.ts";
import { RULE_VIOLATIONS_TABLE } from "../../tables/tables.ts";
import type { ViolationCause } from "../../warnings/wording/cause-catalog.ts";

export interface ViolatedRule {
  readonly group: string;
  /** Whether the rule allows several members in one domain, and limits only the skew. */
  readonly allowsSharing: boolean;
  readonly seconds: Map<ViolationCause, number>;
}

export class ViolationCauseAccumulator {
  /** The rules of redundant services, by their index in the model. */
  readonly rules = new Map<number, ViolatedRule>();
  readonly #planned: ReadonlyMap<number, ViolationCause>;

  constructor(model: Model) {
    for (const rule of rulesOfRedundantServices(model)) {
      const { instances, kind, places } = model.rules[rule];
      this.rules.set(rule, {
        group: model.groups[model.instances[instances[0]].group].name,
        allowsSharing: kind === "spread" && instances.length > places,
        seconds: new Map(),
      });
    }
    const maintenance = [
      builtInCauseIndex(model, "maintenance"),
      builtInCauseIndex(model, "rollout"),
      ...model.script.flatMap(({ action, cause }) => (action?.kind === "drain" ? cause : [])),
    ];
    this.#planned = new Map<number, ViolationCause>([
      [builtInCauseIndex(model, "rebalancing"), "rebalancing"],
      ...maintenance.map((cause) => [cause, "maintenance"] as const),
    ]);
  }

  add(batches: readonly ColumnBatch[]): void {
    if (this.rules.size === 0) return;
    const { rows, columns } = taskRowsForTable(batches, RULE_VIOLATIONS_TABLE);
    for (let row = 0; row < rows; row++) {
      const seconds = this.rules.get(columns.rule[row])?.seconds;
      const isInitial = columns.incident[row] < 0;
      const cause = isInitial ? "initial placement" : (this.#planned.get(columns.cause[row]) ?? "restarts");
      seconds?.set(cause, (seconds.get(cause) ?? 0) + columns.duration_s[row]);
    }
  }
}
