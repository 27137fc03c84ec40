/** Accumulates what the rollouts of each change achieved, per replication. */
import type { RolloutStage } from "../../model/changes.ts";
import type { Model } from "../../model/model.ts";
import { sumBy } from "../../statistics/sum.ts";
import { taskRowsForTable } from "../../tables/batch-rows.ts";
import type { ColumnBatch } from "../../tables/table.ts";
import { ROLLOUTS_TABLE } from "../../tables/tables.ts";
import { NumberList } from "./number-list.ts";

export interface ChangeSummary {
  readonly name: string;
  /** The planned interval, in seconds. */
  readonly every: number;
  /** The number of components that one rollout updates. */
  readonly targets: number;
  /** The name of the cluster in which a rollout begins, if it begins with hosts or instances. */
  readonly cluster?: string;
}

export function summarizeChanges(model: Model): ChangeSummary[] {
  return model.changes.map(({ name, every, stages }) => ({
    name,
    every,
    targets: sumBy(stages, ({ subjects }) => subjects.length),
    cluster: clusterOfStage(model, stages[0]),
  }));
}

function clusterOfStage(
  { clusters, hosts, groups, instances }: Model,
  stage?: RolloutStage,
): string | undefined {
  const first = stage?.subjects[0];
  if (first === undefined) return undefined;
  if (stage?.kind === "host") return clusters[hosts[first].cluster].name;
  return stage?.kind === "instance" ? clusters[groups[instances[first].group].cluster].name : undefined;
}

const COLUMNS = ["updated", "skipped", "dropped", "running_s", "pending_s"] as const;

/** One change, with its columns of rollouts.arrow. */
export type RolloutRecord = ChangeSummary & Readonly<Record<(typeof COLUMNS)[number], NumberList>>;

export class RolloutAccumulator {
  readonly records: readonly RolloutRecord[];

  constructor(changes: readonly ChangeSummary[] = []) {
    this.records = changes.map(
      (change) =>
        ({
          ...change,
          ...Object.fromEntries(COLUMNS.map((name) => [name, new NumberList()])),
        }) as RolloutRecord,
    );
  }

  add(batches: readonly ColumnBatch[]): void {
    if (this.records.length === 0) return;
    const { rows, columns } = taskRowsForTable(batches, ROLLOUTS_TABLE);
    for (let row = 0; row < rows; row++)
      for (const name of COLUMNS) this.records[columns.change[row]][name].push(columns[name][row]);
  }
}
