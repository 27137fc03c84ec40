/**
 * Validates rows that are read from a file, by checking that a simulation of the model could have produced
 * them.
 */

import { MIGRATION_OUTCOMES, MIGRATION_REASONS } from "../../engine/mechanisms/migration/outcomes.ts";
import { entryIn } from "../../kernel/entry-in.ts";
import type { Model } from "../../model/model.ts";
import { OVERLOAD_RESOURCES } from "../../model/overload.ts";
import { allComponentNames, causeNames } from "../../model/parts.ts";
import { distinctQuorumNames } from "../../model/quorums.ts";
import { LOSSY_RECOVERIES } from "../../model/service-data.ts";
import { replicationColumn } from "../../tables/batch-rows.ts";
import { QUORUM_EVENT_KINDS, QUORUM_EVENT_TRIGGERS } from "../../tables/schemas/quorum-events.ts";
import type { ColumnBatch, ColumnDefinition, TableDefinition } from "../../tables/table.ts";
import {
  ACTIVITY_TABLE,
  DATA_LOSSES_TABLE,
  OUTAGES_TABLE,
  REPLICATIONS_TABLE,
  UNFORCED_OUTAGES_TABLE,
} from "../../tables/tables.ts";

const DICTIONARIES = new WeakMap<Model, Record<string, readonly string[]>>();

/**
 * Returns the lists of names (such as services and causes) that the dictionary-encoded columns of a model's
 * result tables index into, keyed by the name of the list.
 */
export function nameDictionariesOf(model: Model): Record<string, readonly string[]> {
  return entryIn(DICTIONARIES, model, () => ({
    variants: [model.name],
    services: model.services.map(({ name }) => name),
    causes: causeNames(model),
    parts: allComponentNames(model),
    rules: model.rules.map(({ name }) => name),
    changes: model.changes.map(({ name }) => name),
    quorums: distinctQuorumNames(model.quorums),
    instances: model.instances.map(({ name }) => name),
    hosts: model.hosts.map(({ name }) => name),
    reasons: MIGRATION_REASONS,
    recoveries: LOSSY_RECOVERIES,
    resources: OVERLOAD_RESOURCES,
    outcomes: MIGRATION_OUTCOMES,
    quorum_event_kinds: QUORUM_EVENT_KINDS,
    quorum_event_triggers: QUORUM_EVENT_TRIGGERS,
  }));
}

/** The limits that the stored rows of a run must respect. */
export interface StoredRowConstraints {
  /** The length of a replication, in seconds. */
  readonly horizon: number;
  /**
   * The lists of names that dictionary-encoded columns index into. The list `services` is required. A column
   * whose list is missing is not checked.
   */
  readonly names: Readonly<Record<string, readonly string[]>>;
}

/**
 * Checks `batch`, which must contain all rows of `table` for replications `from` to `to` (exclusive). Returns
 * a description of the first problem, or undefined if the rows are valid.
 */
export function findRowProblem(
  batch: ColumnBatch,
  table: TableDefinition,
  limits: StoredRowConstraints,
  { from, to }: { readonly from: number; readonly to: number },
): string | undefined {
  const replications = replicationColumn(batch, table);
  const rowsPerReplication =
    table === ACTIVITY_TABLE ? 1 : table === REPLICATIONS_TABLE ? limits.names.services.length : undefined;
  const isInOrder =
    rowsPerReplication === undefined
      ? replications.every(
          (replication, row) => replication >= (replications[row - 1] ?? from) && replication < to,
        )
      : batch.rows === rowsPerReplication * (to - from) &&
        replications.every((replication, row) => replication === from + Math.floor(row / rowsPerReplication));
  if (!isInOrder) return "its rows do not match the replications of the run";
  const invalid = table.columns.find((column, i) => {
    const [least, most] = boundsOf(column, table, limits);
    const values = batch.columns[i];
    for (let row = 0; row < values.length; row++) {
      const value = values[row];
      if (!(value >= least && value <= most) && !(column.nullable && Number.isNaN(value))) return true;
    }
    return false;
  });
  return invalid && `column "${invalid.name}" has an invalid value`;
}

/** The largest accepted value. It exceeds any real count or time, and its square is far from overflowing. */
const LARGEST = 1e30;

function boundsOf(
  { name, dictionary, nullable }: ColumnDefinition,
  table: TableDefinition,
  { horizon, names }: StoredRowConstraints,
): [number, number] {
  if (dictionary !== undefined) return [nullable ? -1 : 0, (names[dictionary]?.length ?? Infinity) - 1];
  const isTimed =
    (table === OUTAGES_TABLE || table === UNFORCED_OUTAGES_TABLE) &&
    (name === "start_s" || name === "duration_s");
  if (isTimed || (table === DATA_LOSSES_TABLE && name === "time_s")) return [0, horizon];
  const isAmount =
    name === "weight" ||
    name === "degraded_s" ||
    name === "lost_s" ||
    name === "losses" ||
    name.startsWith("weighted_");
  return [table === REPLICATIONS_TABLE || isAmount ? 0 : -LARGEST, LARGEST];
}
