/**
 * A part of a run: the rows of whole ranges of replications, as they came from the threads. One line of JSON says what it holds, with a
 * checksum for each range; then come the columns, little-endian. The file is named by its run and the checksum of that line, so the same
 * part made twice is one file.
 */
import { closeSync, openSync, readSync } from "node:fs";
import { basename, join } from "node:path";
import { z } from "zod";
import { type ColumnArray, type ColumnBatch, createColumnArray, type Table } from "../../tables/table.ts";
import { TABLES } from "../../tables/tables.ts";
import { onDisk, ResultsError } from "../results-error.ts";
import { writeWhole } from "../whole-file.ts";
import { sha256 } from "./checksums.ts";
import { sizeOfFile } from "./entries.ts";

export const PART_NAME = /^([0-9a-f]+)-([0-9a-f]{32})\.part$/;

/** Of the first line: the digits that say how long the rest of it is, and the most. */
const DIGITS = 8;
const HEAD_MAX = 1 << 24;

const HEAD = z.array(
  z.object({
    design: z.string(),
    from: z.int().nonnegative(),
    to: z.int().positive(),
    events: z.number().nonnegative(),
    tables: z.array(z.tuple([z.enum(TABLES.map(({ name }) => name)), z.int().nonnegative()])),
    sha256: z.string(),
  }),
);

/** Replications `from` to `to` (exclusive) of one of the designs of a run. */
export interface Stretch {
  readonly design: string;
  readonly from: number;
  readonly to: number;
  readonly events: number;
  readonly batches: readonly ColumnBatch[];
}

/** One whose rows are on the disk. */
export interface StoredStretch extends Omit<Stretch, "batches"> {
  readonly path: string;
  /** ResultsError if they are not as they were written. */
  readonly read: () => ColumnBatch[];
}

/** Writes a part of the run `key`, whole or not at all; returns its path. */
export function writePart(folder: string, key: string, stretches: readonly Stretch[]): string {
  const head: z.infer<typeof HEAD> = stretches.map(({ design, from, to, events, batches }) => ({
    design,
    from,
    to,
    events,
    tables: batches.map(({ table, rows }) => [table, rows]),
    sha256: sha256(bytesOf(batches)),
  }));
  const line = Buffer.from(`${JSON.stringify(head)}\n`);
  const path = join(folder, `${key}-${sha256([line]).slice(0, 32)}.part`);
  const length = String(line.length).padStart(DIGITS);
  writeWhole(path, [length, line, ...stretches.flatMap(({ batches }) => bytesOf(batches))]);
  return path;
}

/** What a part holds; rows are read when they are asked for. ResultsError for a damaged one. */
export function stretchesIn(path: string): StoredStretch[] {
  const size = sizeOfFile(path);
  const [digits] = readAt(path, 0, [Buffer.alloc(DIGITS)]);
  const length = Number(digits.toString());
  if (!(Number.isInteger(length) && length > 0 && length <= HEAD_MAX)) throw damagedPart(path);
  const [line] = readAt(path, DIGITS, [Buffer.alloc(length)]);
  if (sha256([line]).slice(0, 32) !== PART_NAME.exec(basename(path))?.[2]) throw damagedPart(path);
  let end = DIGITS + length;
  const stretches = headOf(line, path).map(({ tables, sha256: checksum, ...range }) => {
    const start = end;
    for (const [name, rows] of tables)
      for (const { type } of tableNamed(name).columns)
        end += rows * createColumnArray(type, 0).BYTES_PER_ELEMENT;
    const read = () => {
      const batches = tables.map(([table, rows]) => {
        const columns = tableNamed(table).columns.map(({ type }) => createColumnArray(type, rows));
        return { table, rows, columns };
      });
      if (sha256(readAt(path, start, bytesOf(batches))) !== checksum) throw damagedPart(path);
      return batches;
    };
    return { ...range, path, read };
  });
  if (end !== size) throw damagedPart(path);
  return stretches;
}

export function damagedPart(path: string): Error {
  return new ResultsError(
    `${path} is damaged; delete this checkpoint file and resume, which simulates its replications again`,
  );
}

function bytesOf(batches: readonly ColumnBatch[]): Uint8Array[] {
  const bytes = ({ buffer, byteOffset, byteLength }: ColumnArray) =>
    new Uint8Array(buffer, byteOffset, byteLength);
  return batches.flatMap(({ columns }) => columns.map(bytes));
}

function headOf(line: Buffer, path: string): z.infer<typeof HEAD> {
  try {
    return HEAD.parse(JSON.parse(line.toString()));
  } catch {
    throw damagedPart(path);
  }
}

function tableNamed(name: string): Table {
  return TABLES.find((table) => table.name === name) as Table;
}

/** Fills the arrays one after the other, as far as the file goes. */
function readAt<Bytes extends Uint8Array>(path: string, start: number, arrays: Bytes[]): Bytes[] {
  onDisk(path, "read", () => {
    const descriptor = openSync(path, "r");
    try {
      let position = start;
      for (const array of arrays) {
        for (let done = 0, read = 1; done < array.length && read > 0; done += read)
          read = readSync(descriptor, array, done, array.length - done, position + done);
        position += array.length;
      }
    } finally {
      closeSync(descriptor);
    }
  });
  return arrays;
}
