import { expect, test } from "vitest";
import { builtInCauseIndex } from "../../../src/model/parts.ts";
import { nonRoutineIncidentRows } from "../../../src/runner/routine-incidents.ts";
import { taskRowsForTable } from "../../../src/tables/batch-rows.ts";
import { TableRowCollector } from "../../../src/tables/column-log.ts";
import { CAUSAL_CHAINS_TABLE, INCIDENTS_TABLE, RULE_VIOLATIONS_TABLE } from "../../../src/tables/tables.ts";
import { tinyModel } from "../engine/mechanisms/tiny-model.ts";

const CAUSES: Record<number, "warning" | "maintenance" | "rollout"> = {
  6: "warning",
  7: "maintenance",
  8: "rollout",
};

test("keeps a routine incident only if it took something down, or if a causal chain or rule violation refers to it", () => {
  const model = tinyModel({ hosts: [], groups: [] });
  const [incidents, chains, violations] = [
    new TableRowCollector(INCIDENTS_TABLE),
    new TableRowCollector(CAUSAL_CHAINS_TABLE),
    new TableRowCollector(RULE_VIOLATIONS_TABLE),
  ];
  const add = (
    log: typeof incidents | typeof chains | typeof violations,
    replication: number,
    incident: number,
  ) => {
    const row = log.add();
    log.columns.replication[row] = replication;
    log.columns.incident[row] = incident;
    log.columns.cause[row] = builtInCauseIndex(model, CAUSES[incident] ?? "rebalancing");
  };
  for (let incident = 0; incident <= 8; incident++) add(incidents, 0, incident);
  incidents.columns.recovery_s.set([0, 2, Number.NaN, 0, 0, 0, 0, 0, 0]);
  add(chains, 0, 3);
  add(violations, 0, 4);
  add(chains, 1, 5);
  const kept = nonRoutineIncidentRows([incidents.take(), chains.take(), violations.take()], model);
  expect([...taskRowsForTable([kept], INCIDENTS_TABLE).columns.incident]).toEqual([1, 2, 3, 4, 6]);
});
