/**
 * Reads and writes checkpoint files, which hold the table rows of finished ranges of replications. A one-line
 * JSON header lists the ranges with their checksums, and the little-endian columns follow. The file name
 * combines the run's key with a hash of the header, so writing the same checkpoint twice gives one file.
 */

import { readSync } from "node:fs";
import { basename, join } from "node:path";
import { z } from "zod";
import {
  type ColumnArray,
  type ColumnBatch,
  createColumnArray,
  type TableDefinition,
} from "../../tables/table.ts";
import { RESULT_TABLES } from "../../tables/tables.ts";
import { writeAtomically } from "../atomic-file.ts";
import { openFile } from "../closing.ts";
import { crc32 } from "../crc32.ts";
import { ResultsError, withFileErrorContext } from "../results-error.ts";
import { CHECKPOINT_NAME_PATTERN } from "../run-folder.ts";
import { sha256 } from "../sha256.ts";
import { sizeOfFile } from "./entries.ts";

/**
 * The number of digits in the decimal number at the start of a checkpoint. That number is the header's length
 * in bytes.
 */
const LENGTH_DIGITS = 8;
const HEADER_BYTES_MAX = 1 << 24;

const HEADER = z.array(
  z.object({
    design: z.string(),
    from: z.int().nonnegative(),
    to: z.int().positive(),
    events: z.number().nonnegative(),
    tables: z.array(z.tuple([z.enum(RESULT_TABLES.map(({ name }) => name)), z.int().nonnegative()])),
    crc32: z.int().nonnegative(),
  }),
);

/**
 * The table rows of one design (scenario, variant or design) for the replications from `from` up to, but
 * not including, `to`.
 */
export interface CheckpointBlock {
  readonly design: string;
  readonly from: number;
  readonly to: number;
  readonly events: number;
  readonly batches: readonly ColumnBatch[];
}

/** A block of replications whose rows are in a checkpoint file. */
export interface StoredCheckpointBlock extends Omit<CheckpointBlock, "batches"> {
  readonly path: string;
  /** Reads the block's rows. Throws a ResultsError if their checksum does not match. */
  readonly read: () => ColumnBatch[];
}

/**
 * Atomically writes a checkpoint file for the run that `key` identifies, and returns the file's path.
 * Adjacent blocks are merged if they hold consecutive replications of the same design.
 */
export function writeCheckpoint(folder: string, key: string, blocks: readonly CheckpointBlock[]): string {
  const parts = encodeCheckpoint(blocks);
  const path = join(folder, `${key}-${sha256([parts[1]]).slice(0, 32)}.part`);
  writeAtomically(path, parts);
  return path;
}

/**
 * Encodes `blocks` as the contents of a checkpoint file. Returns the byte arrays in file order: the header's
 * length, the header, and then the columns.
 */
export function encodeCheckpoint(blocks: readonly CheckpointBlock[]): Uint8Array[] {
  const starts = blocks.flatMap(({ design, from }, i) =>
    blocks[i - 1]?.design === design && blocks[i - 1].to === from ? [] : i,
  );
  const ranges = starts.map((start, i) => blocks.slice(start, starts[i + 1]));
  const contents = ranges.map((range) =>
    range[0].batches.flatMap(({ columns }, table) =>
      columns.flatMap((_, column) =>
        range.map(({ batches }) => bytesIn(withUniformNaNs(batches[table].columns[column]))),
      ),
    ),
  );
  const header: z.infer<typeof HEADER> = ranges.map((range, i) => ({
    design: range[0].design,
    from: range[0].from,
    to: range[range.length - 1].to,
    events: range.reduce((sum, { events }) => sum + events, 0),
    tables: range[0].batches.map(({ table }, index) => [
      table,
      range.reduce((sum, { batches }) => sum + batches[index].rows, 0),
    ]),
    crc32: crc32(contents[i]),
  }));
  const line = Buffer.from(`${JSON.stringify(header)}\n`);
  return [Buffer.from(String(line.length).padStart(LENGTH_DIGITS)), line, ...contents.flat()];
}

const QUIET_NAN_BITS = 0x7ff8_0000_0000_0000n;

/** Gives each NaN in `column` the same bits, which otherwise depend on the optimizations of V8. */
function withUniformNaNs(column: ColumnArray): ColumnArray {
  if (!(column instanceof Float64Array)) return column;
  const bits = new BigUint64Array(column.buffer, column.byteOffset, column.length);
  for (let row = 0; row < column.length; row++) if (Number.isNaN(column[row])) bits[row] = QUIET_NAN_BITS;
  return column;
}

/**
 * Reads the header of a checkpoint file and returns its blocks, whose rows are read on demand. Throws a
 * ResultsError if the file is damaged.
 */
export function readCheckpointBlocks(path: string): StoredCheckpointBlock[] {
  const size = sizeOfFile(path);
  const { blocks, end } = checkpointAt(path, 0, CHECKPOINT_NAME_PATTERN.exec(basename(path))?.[2]);
  if (end !== size) throw damagedCheckpointError(path);
  return blocks;
}

/**
 * Returns the blocks in a file that holds several checkpoints, one after another. The caller must have
 * verified the file's checksum.
 */
export function readConcatenatedBlocks(path: string): StoredCheckpointBlock[] {
  const all: StoredCheckpointBlock[] = [];
  for (let offset = 0, size = sizeOfFile(path); offset < size;) {
    const { blocks, end } = checkpointAt(path, offset);
    all.push(...blocks);
    offset = end;
  }
  return all;
}

/**
 * Reads the header of the checkpoint that starts at byte `offset`, and returns its blocks and the offset at
 * which it ends. If `expected` is given, the header's hash must match it.
 */
function checkpointAt(
  path: string,
  offset: number,
  expected?: string,
): { blocks: StoredCheckpointBlock[]; end: number } {
  const [digits] = readAt(path, offset, [Buffer.alloc(LENGTH_DIGITS)]);
  const length = Number(digits.toString());
  if (!(Number.isInteger(length) && length > 0 && length <= HEADER_BYTES_MAX))
    throw damagedCheckpointError(path);
  const [line] = readAt(path, offset + LENGTH_DIGITS, [Buffer.alloc(length)]);
  if (expected !== undefined && sha256([line]).slice(0, 32) !== expected) throw damagedCheckpointError(path);
  let end = offset + LENGTH_DIGITS + length;
  const blocks = parseHeader(line, path).map(({ tables, crc32: checksum, ...range }) => {
    const start = end;
    for (const [name, rows] of tables)
      for (const { type } of resultTableNamed(name).columns)
        end += rows * createColumnArray(type, 0).BYTES_PER_ELEMENT;
    const read = () => {
      const batches = tables.map(([table, rows]) => {
        const columns = resultTableNamed(table).columns.map(({ type }) => createColumnArray(type, rows));
        return { table, rows, columns };
      });
      if (crc32(readAt(path, start, bytesOf(batches))) !== checksum) throw damagedCheckpointError(path);
      return batches;
    };
    return { ...range, path, read };
  });
  return { blocks, end };
}

/** Returns the error for a damaged checkpoint file, which tells the user how to recover. */
export function damagedCheckpointError(path: string): Error {
  return new ResultsError(
    `${path} is damaged; delete this checkpoint file and resume, which simulates its replications again`,
  );
}

function bytesOf(batches: readonly ColumnBatch[]): Uint8Array[] {
  return batches.flatMap(({ columns }) => columns.map(bytesIn));
}

function bytesIn({ buffer, byteOffset, byteLength }: ColumnArray): Uint8Array {
  return new Uint8Array(buffer, byteOffset, byteLength);
}

function parseHeader(line: Buffer, path: string): z.infer<typeof HEADER> {
  try {
    return HEADER.parse(JSON.parse(line.toString()));
  } catch {
    throw damagedCheckpointError(path);
  }
}

export function resultTableNamed(name: string): TableDefinition {
  return RESULT_TABLES.find((table) => table.name === name) as TableDefinition;
}

/** Fills `arrays` in order with the bytes of a file from offset `start`, stopping at the end of the file. */
function readAt<Bytes extends Uint8Array>(path: string, start: number, arrays: Bytes[]): Bytes[] {
  withFileErrorContext(path, "read", () => {
    using opened = openFile(path, "r");
    let position = start;
    for (const array of arrays) {
      for (let done = 0, read = 1; done < array.length && read > 0; done += read)
        read = readSync(opened.descriptor, array, done, array.length - done, position + done);
      position += array.length;
    }
  });
  return arrays;
}
