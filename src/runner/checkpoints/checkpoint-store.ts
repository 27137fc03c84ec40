/**
 * Saves finished replications to disk as checkpoints. A replication is identical wherever and whenever it is
 * simulated, so a resumed run produces the same bytes as one that was never interrupted.
 */

import { readdirSync } from "node:fs";
import { join } from "node:path";
import type { DesignCheckpoints, ReplicationBatch } from "../../../workers/task.ts";
import type { BranchPlan } from "../../engine/rare-events/branching/branch-plan.ts";
import { findRowProblem, nameDictionariesOf } from "../../metrics/accumulators/row-validation.ts";
import type { Model } from "../../model/model.ts";
import {
  type CheckpointBlock,
  damagedCheckpointError,
  readCheckpointBlocks,
  type StoredCheckpointBlock,
  writeCheckpoint,
} from "../../storage/folder/checkpoint-file.ts";
import { withFileErrorContext } from "../../storage/results-error.ts";
import { CHECKPOINT_NAME_PATTERN } from "../../storage/run-folder.ts";
import { sha256 } from "../../storage/sha256.ts";
import { columnBatchForTable, rowsOfReplicationRange } from "../../tables/batch-rows.ts";
import { batchesByteLength, type ColumnBatch, type TableDefinition } from "../../tables/table.ts";
import { groupByKey } from "../../text/format/grouped.ts";
import { simulationKeyOf } from "../fingerprint.ts";
import type { DesignCheckpointBlocks } from "./kept-replications.ts";

/**
 * The shortest and longest time between checkpoints, in milliseconds. Within these limits, the interval is a
 * tenth of the elapsed time.
 */
const INTERVAL_MIN_MS = 500;
const INTERVAL_MAX_MS = 300_000;
/**
 * A checkpoint is written early once the pending rows reach this size, in bytes. Rows that wait longer move
 * to the old generation of the heap, which frees them late.
 */
const BYTES_MAX = 1 << 21;

/** One design of a command. Its content and its seed identify its saved replications. */
export interface CheckpointedDesign {
  /** The index of the design among those of the command. */
  readonly number: number;
  readonly seed: string;
  readonly model: Model;
  readonly plan: BranchPlan | undefined;
  /** The tables whose rows are saved. */
  readonly tables: readonly TableDefinition[];
  /**
   * Filters the table rows before they are written to a checkpoint, and returns those to keep. By default,
   * all rows are saved.
   */
  readonly thinned?: (batches: readonly ColumnBatch[]) => readonly ColumnBatch[];
}

/**
 * The checkpoint files of one command, and the finished replications that are waiting to be written to them.
 */
export class CheckpointStore {
  readonly #folder: string;
  readonly #key: string;
  readonly #stored = new Map<string, StoredCheckpointBlock[]>();
  /** The name under which each design's checkpoint blocks are stored, keyed by design number. */
  readonly #names = new Map<number, string>();
  /** The names of the designs that had blocks before this command began. */
  readonly #earlier: ReadonlySet<string>;
  #isEmpty = true;
  #pending: CheckpointBlock[] = [];
  #bytes = 0;
  readonly #began = performance.now();
  #lastFlush = this.#began;

  /**
   * Indexes the checkpoints in `folder` that belong to the request whose hash is `key`, and throws a
   * ResultsError if one is damaged. `kept` holds the saved blocks of a finished sweep
   * in the same folder.
   */
  constructor(folder: string, key: string, kept: readonly StoredCheckpointBlock[] = []) {
    this.#folder = folder;
    this.#key = key;
    this.#index(kept);
    for (const name of withFileErrorContext(folder, "read", () => readdirSync(folder)))
      if (CHECKPOINT_NAME_PATTERN.exec(name)?.[1] === key) this.#add(join(folder, name));
    this.#earlier = new Set(this.#stored.keys());
  }

  get isEmpty(): boolean {
    return this.#isEmpty;
  }

  /**
   * Returns the flushed blocks of each distinct design, given the replications of each design by its number.
   * Their order does not depend on the order in which the designs were simulated.
   */
  designsWith(counts: readonly number[]): DesignCheckpointBlocks[] {
    const simulated = [...counts.keys()].filter((number) => counts[number] > 0);
    return groupByKey(simulated, (number) => this.#names.get(number) ?? "")
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, numbers]) => ({
        blocks: this.#stored.get(name) ?? [],
        replications: Math.max(...numbers.map((number) => counts[number])),
      }));
  }

  wasSavedEarlier(number: number): boolean {
    return this.#earlier.has(this.#names.get(number) ?? "");
  }

  of(design: CheckpointedDesign): DesignCheckpoints {
    const { number, seed, model, plan, tables, thinned = (batches) => batches } = design;
    const key = simulationKeyOf(model, [seed, plan?.lasting, tables.map(({ name }) => name)]);
    // The name includes a hash of the importance-sampling plan (which failures to inject, and how often),
    // because results saved under one plan cannot be reused under another.
    const name = `${key} ${plan ? sha256([String(plan.classes), String(plan.frequencies)]).slice(0, 16) : "plain"}`;
    this.#names.set(number, name);
    const blocksFrom = (first: number) => (this.#stored.get(name) ?? []).filter(({ to }) => to > first);
    return {
      firstFrom: (first) =>
        Math.max(
          first,
          blocksFrom(first).reduce((least, block) => Math.min(least, block.from), Infinity),
        ),
      read: (first, end) => {
        const [block] = blocksFrom(first).filter((block) => block.from <= first);
        return readBlock(block, design, first, Math.min(end, block.to));
      },
      save: (batch) => {
        const filtered = thinned(batch.batches);
        const kept = { ...batch, batches: tables.map((table) => columnBatchForTable(filtered, table)) };
        this.#keep({ ...kept, design: name });
        return kept;
      },
    };
  }

  /**
   * Writes the pending replications to a checkpoint file. If that fails, they are lost and a ResultsError is
   * thrown.
   */
  flush(): void {
    const blocks = groupByKey(this.#pending, ({ design }) => design).flatMap(([, ofDesign]) => ofDesign);
    this.#pending = [];
    this.#bytes = 0;
    if (blocks.length > 0) this.#add(writeCheckpoint(this.#folder, this.#key, blocks));
    this.#lastFlush = performance.now();
  }

  #keep(block: CheckpointBlock): void {
    this.#pending.push(block);
    this.#bytes += batchesByteLength(block.batches);
    const now = performance.now();
    const due = Math.min(INTERVAL_MAX_MS, Math.max(INTERVAL_MIN_MS, (now - this.#began) / 10));
    if (this.#bytes >= BYTES_MAX || now - this.#lastFlush >= due) this.flush();
  }

  #add(path: string): void {
    this.#isEmpty = false;
    this.#index(readCheckpointBlocks(path));
  }

  #index(blocks: readonly StoredCheckpointBlock[]): void {
    for (const block of blocks) {
      this.#stored.getOrInsertComputed(block.design, () => []).push(block);
    }
  }
}

function readBlock(
  block: StoredCheckpointBlock,
  { model, tables }: CheckpointedDesign,
  from: number,
  to: number,
): ReplicationBatch {
  const stored = block.read();
  const limits = { horizon: model.horizon, names: nameDictionariesOf(model) };
  const isValid = tables.every(
    (table, i) =>
      stored[i]?.table === table.name && findRowProblem(stored[i], table, limits, block) === undefined,
  );
  if (!isValid) throw damagedCheckpointError(block.path);
  const batches = tables.map((table, i) => rowsOfReplicationRange(stored[i], table, from, to));
  // A checkpoint stores only the total event count of its replications. Divide that total evenly among the
  // replications, in whole numbers, so that the counts still add up to it however the replications are split
  // into ranges.
  const eventsBefore = (end: number) =>
    Math.floor((block.events * (end - block.from)) / (block.to - block.from));
  return { from, to, batches, events: eventsBefore(to) - eventsBefore(from), pilotStatistics: [], busy: 0 };
}
