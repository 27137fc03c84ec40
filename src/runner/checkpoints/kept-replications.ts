/**
 * Keeps the replications of a finished sweep or search in its results folder, for a later command to reuse.
 * The checkpoints are regrouped into blocks with fixed boundaries, which makes the file independent of timing
 * and sharding.
 */
import { join } from "node:path";
import { writeAtomically } from "../../storage/atomic-file.ts";
import {
  type CheckpointBlock,
  encodeCheckpoint,
  readConcatenatedBlocks,
  resultTableNamed,
  type StoredCheckpointBlock,
} from "../../storage/folder/checkpoint-file.ts";
import { verifiedResultFilePath } from "../../storage/folder/checksums.ts";
import { unlessDamaged } from "../../storage/results-error.ts";
import { KEPT_REPLICATIONS_FILE } from "../../storage/run-folder.ts";
import { rowsOfReplicationRange } from "../../tables/batch-rows.ts";
import type { ColumnBatch } from "../../tables/table.ts";

const REPLICATIONS_PER_BLOCK = 50;

/**
 * No more blocks are written once the file reaches this size, in bytes. `resume` simulates the omitted
 * designs again.
 */
const BYTES_MAX = 1e9;

/**
 * The saved checkpoint blocks of one design. They must cover at least the design's first `replications`
 * replications.
 */
export interface DesignCheckpointBlocks {
  readonly blocks: readonly StoredCheckpointBlock[];
  readonly replications: number;
}

export function writeKeptReplications(folder: string, designs: readonly DesignCheckpointBlocks[]): void {
  function* contents(): Generator<Uint8Array> {
    let bytes = 0;
    for (const design of designs)
      for (const pieces of evenBlocks(design)) {
        if (bytes >= BYTES_MAX) return;
        for (const part of encodeCheckpoint(pieces)) {
          bytes += part.length;
          yield part;
        }
      }
  }
  writeAtomically(join(folder, KEPT_REPLICATIONS_FILE), contents());
}

/**
 * Regroups a design's replications into blocks of `REPLICATIONS_PER_BLOCK`, and yields each as consecutive
 * pieces of the stored blocks. Event counts are set to 0, because they would depend on how the stored blocks
 * were split.
 */
function* evenBlocks({ blocks, replications }: DesignCheckpointBlocks): Generator<CheckpointBlock[]> {
  let pieces: CheckpointBlock[] = [];
  let open: { readonly block: StoredCheckpointBlock; readonly batches: ColumnBatch[] } | undefined;
  for (let from = 0; from < replications;) {
    if (open === undefined || open.block.to <= from) {
      const block = blocks.find((each) => each.from <= from && from < each.to);
      if (block === undefined) throw new RangeError(`replication ${from} has no checkpoint`);
      open = { block, batches: block.read() };
    }
    const end = Math.min(replications, from - (from % REPLICATIONS_PER_BLOCK) + REPLICATIONS_PER_BLOCK);
    const to = Math.min(end, open.block.to);
    const batches = open.batches.map((batch) =>
      rowsOfReplicationRange(batch, resultTableNamed(batch.table), from, to),
    );
    pieces.push({ design: open.block.design, from, to, events: 0, batches });
    from = to;
    if (to < end) continue;
    yield pieces;
    pieces = [];
  }
}

/** Returns the kept blocks in `folder`, or none if their file is missing or damaged. */
export function readKeptReplications(folder: string): StoredCheckpointBlock[] {
  return (
    unlessDamaged(() => readConcatenatedBlocks(verifiedResultFilePath(folder, KEPT_REPLICATIONS_FILE))) ?? []
  );
}
