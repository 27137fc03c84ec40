import type { Data, RecordBatch, Vector } from "apache-arrow";
import { ResultsError } from "../results-error.ts";
import type { StoredColumnDescription, TableBatchReader } from "../table-source.ts";

/**
 * Encodes single values for an export format. A method throws a RangeError if the format cannot represent a
 * value.
 */
export interface ValueEncoder<T> {
  readonly missing: T;
  float(value: number): T;
  integer(value: number): T;
  boolean(value: boolean): T;
  /** Encodes a string from a dictionary-encoded column. The method is called once per distinct string. */
  name(value: string): T;
}

/**
 * The number of rows that `rows` encodes at a time. The texts of a whole record batch would outlive the young
 * generation of the heap, and hundreds of megabytes of them would wait for a full garbage collection.
 */
export const ROWS_PER_SLICE = 256;

/** Converts the record batches of a table into columns of values that are encoded for an export format. */
export class ExportBatchConverter<T> {
  readonly #path: string;
  readonly #columns: readonly ColumnDecoder<T>[];

  constructor({ path, columns }: Pick<TableBatchReader, "path" | "columns">, encoder: ValueEncoder<T>) {
    this.#path = path;
    this.#columns = columns.map((column) => new ColumnDecoder(column, encoder));
  }

  /**
   * Returns one array per column, with one encoded value per row. Throws a ResultsError for an invalid value.
   */
  columns(batch: RecordBatch): T[][] {
    return this.#slice(batch, 0, batch.numRows);
  }

  /** Yields the encoded values of each row. Throws a ResultsError for an invalid value. */
  *rows(batch: RecordBatch): Generator<T[]> {
    for (let first = 0; first < batch.numRows; first += ROWS_PER_SLICE) {
      const count = Math.min(ROWS_PER_SLICE, batch.numRows - first);
      const columns = this.#slice(batch, first, count);
      for (let row = 0; row < count; row++) yield columns.map((values) => values[row]);
    }
  }

  #slice({ data }: RecordBatch, first: number, count: number): T[][] {
    return this.#columns.map((decoder, index) => {
      try {
        return decoder.values(data.children[index], first, count);
      } catch (error) {
        if (!(error instanceof RangeError)) throw error;
        throw new ResultsError(`${this.#path}: column "${decoder.name}": ${error.message}`, { cause: error });
      }
    });
  }
}

class ColumnDecoder<T> {
  readonly name: string;
  readonly #type: StoredColumnDescription["type"];
  readonly #encoder: ValueEncoder<T>;
  #dictionary: Vector | undefined;
  #names: readonly T[] = [];

  constructor({ name, type }: StoredColumnDescription, encoder: ValueEncoder<T>) {
    this.name = name;
    this.#type = type;
    this.#encoder = encoder;
  }

  values(data: Data, first: number, count: number): T[] {
    const { nullCount } = data;
    const valueAt = this.#valueAt(data);
    const result = new Array<T>(count);
    for (let row = first; row < first + count; row++) {
      const isMissing = nullCount > 0 && !data.getValid(row);
      result[row - first] = isMissing ? this.#encoder.missing : valueAt(row);
    }
    return result;
  }

  #valueAt(data: Data): (row: number) => T {
    const { values } = data;
    const encoder = this.#encoder;
    switch (this.#type) {
      case "bool":
        return (row) => encoder.boolean(((values[row >> 3] >> (row & 7)) & 1) === 1);
      case "name":
        return this.#nameAt(data);
      case "float64":
        return (row) => encoder.float(values[row]);
      case "int32":
      case "uint32":
        return (row) => encoder.integer(values[row]);
    }
  }

  #nameAt({ values, dictionary }: Data): (row: number) => T {
    const names = this.#namesOf(dictionary);
    return (row) => {
      const code = values[row];
      if (code < 0 || code >= names.length)
        throw new RangeError(`dictionary index ${code} is out of range for ${names.length} names`);
      return names[code];
    };
  }

  /**
   * Returns the strings of an Arrow `dictionary`, encoded for the export format. The result is cached,
   * because all record batches of a file share their dictionaries.
   */
  #namesOf(dictionary: Vector | undefined): readonly T[] {
    if (dictionary !== this.#dictionary) {
      this.#dictionary = dictionary;
      this.#names = Array.from(dictionary ?? [], (name) => this.#encoder.name(String(name)));
    }
    return this.#names;
  }
}
