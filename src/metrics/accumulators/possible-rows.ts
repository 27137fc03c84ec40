/** Rows from a file are believed only if a simulation of the model can have made them. */
import { MIGRATION_OUTCOMES, MIGRATION_REASONS } from "../../engine/mechanisms/migration/outcomes.ts";
import type { Model } from "../../model/model.ts";
import { causeNames, partNames } from "../../model/parts.ts";
import type { Column, ColumnBatch, Table } from "../../tables/table.ts";
import { ACTIVITY, OUTAGES, REPLICATIONS } from "../../tables/tables.ts";
import { replicationColumn } from "./columns.ts";

const DICTIONARIES = new WeakMap<Model, Record<string, readonly string[]>>();

/** The lists of names that the codes in the rows index. */
export function dictionaries(model: Model): Record<string, readonly string[]> {
  const known = DICTIONARIES.get(model) ?? {
    variants: [model.name],
    services: model.services.map(({ name }) => name),
    causes: causeNames(model),
    parts: partNames(model),
    rules: model.rules.map(({ name }) => name),
    instances: model.instances.map(({ name }) => name),
    hosts: model.hosts.map(({ name }) => name),
    reasons: MIGRATION_REASONS,
    outcomes: MIGRATION_OUTCOMES,
  };
  DICTIONARIES.set(model, known);
  return known;
}

/** What the rows of a run are checked against. */
export interface RowLimits {
  /** In seconds. */
  readonly horizon: number;
  /** The lists of names by dictionary, at least that of the services. Codes of other dictionaries are not checked. */
  readonly names: Readonly<Record<string, readonly string[]>>;
}

/** What cannot be true of all rows of a table that are about replications `from` to `to` (exclusive); undefined if nothing. */
export function impossibleIn(
  batch: ColumnBatch,
  table: Table,
  limits: RowLimits,
  { from, to }: { readonly from: number; readonly to: number },
): string | undefined {
  const replications = replicationColumn(batch, table);
  const each = table === ACTIVITY ? 1 : table === REPLICATIONS ? limits.names.services.length : undefined;
  const isInOrder =
    each === undefined
      ? replications.every((own, row) => own >= (replications[row - 1] ?? from) && own < to)
      : batch.rows === each * (to - from) &&
        replications.every((own, row) => own === from + Math.floor(row / each));
  if (!isInOrder) return "its rows do not match the replications of the run";
  const wrong = table.columns.find((column, i) => {
    const [least, most] = boundsOf(column, table, limits);
    const values = batch.columns[i];
    for (let row = 0; row < values.length; row++) {
      const value = values[row];
      if (!(value >= least && value <= most) && !(column.nullable && Number.isNaN(value))) return true;
    }
    return false;
  });
  return wrong && `column "${wrong.name}" has an invalid value`;
}

/** Beyond anything that is counted or timed, and far from where squares overflow. */
const LARGEST = 1e30;

function boundsOf(
  { name, dictionary, nullable }: Column,
  table: Table,
  { horizon, names }: RowLimits,
): [number, number] {
  if (dictionary !== undefined) return [nullable ? -1 : 0, (names[dictionary]?.length ?? Infinity) - 1];
  const isTimed = table === OUTAGES && (name === "start_s" || name === "duration_s");
  if (isTimed) return [0, horizon];
  return [table === REPLICATIONS || name === "weight" ? 0 : -LARGEST, LARGEST];
}
