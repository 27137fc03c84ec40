import { Data, type DataType } from "apache-arrow";
import { type Column, type ColumnArray, createColumnArray } from "../tables/table.ts";
import type { NameDictionary } from "./table-schema.ts";

/**
 * Converts a column to Arrow data, with bit-packed booleans, a validity bitmap if there are nulls, and
 * dictionary codes bound to their names. Null slots are written as 0, because NaN has many bit patterns and
 * files are compared byte by byte. Shares memory with `source` where possible. Throws if a value is invalid
 * for the column.
 */
export function arrowColumn(
  column: Column,
  type: DataType,
  source: ColumnArray,
  names: NameDictionary | undefined,
): Data {
  const length = source.length;
  if (column.type === "bool") return new Data(type, 0, length, 0, [undefined, packBits(source)]);
  const values = names === undefined ? source : deduplicatedCodes(source, names);

  const nullCount = countNulls(column, values);
  if (nullCount > 0 && !column.nullable)
    throw new RangeError("a value is missing in a column that is not nullable");
  if (nullCount === 0) return new Data(type, 0, length, 0, [undefined, values], [], names?.vector);

  const nullBitmap = new Uint8Array(bitmapBytes(length));
  const data = createColumnArray(column.type, length);
  for (let row = 0; row < length; row++) {
    const value = values[row];
    if (isNull(column, value)) continue;
    data[row] = value;
    nullBitmap[row >> 3] |= 1 << (row & 7);
  }
  return new Data(type, 0, length, nullCount, [undefined, data, nullBitmap], [], names?.vector);
}

/**
 * Returns whether `value` represents null: NaN in float64 columns, and -1 in `name` (dictionary-encoded
 * string) columns and nullable int32 columns.
 */
function isNull(column: Column, value: number): boolean {
  if (column.type === "float64") return Number.isNaN(value);
  if (column.type === "name") return value === -1;
  return column.type === "int32" && column.nullable === true && value === -1;
}

function countNulls(column: Column, values: ColumnArray): number {
  let count = 0;
  for (let row = 0; row < values.length; row++) if (isNull(column, values[row])) count++;
  return count;
}

/**
 * Converts a column's string indexes, `codes`, from positions in a list that may repeat names to positions in
 * the Arrow dictionary, which has each name once. A null (-1) stays -1.
 */
function deduplicatedCodes(codes: ColumnArray, { vector, indexes }: NameDictionary): ColumnArray {
  checkCodes(codes, indexes.length);
  if (vector.length === indexes.length) return codes;
  return Int32Array.from(codes, (code) => (code === -1 ? -1 : indexes[code]));
}

function checkCodes(codes: ColumnArray, names: number): void {
  for (let row = 0; row < codes.length; row++) {
    const code = codes[row];
    if (code < -1 || code >= names)
      throw new RangeError(`dictionary index ${code} is out of range for ${names} names`);
  }
}

function packBits(values: ColumnArray): Uint8Array {
  const bits = new Uint8Array(bitmapBytes(values.length));
  for (let row = 0; row < values.length; row++) {
    if (values[row] !== 0) bits[row >> 3] |= 1 << (row & 7);
  }
  return bits;
}

/**
 * Returns the size in bytes of a bitmap of `length` bits, padded to 8-byte words as the Arrow format
 * recommends and the library expects.
 */
function bitmapBytes(length: number): number {
  return Math.ceil(length / 64) * 8;
}
