import { existsSync, readdirSync, readFileSync } from "node:fs";
import {
  Field,
  Int32,
  RecordBatch,
  RecordBatchFileWriter,
  RecordBatchStreamReader,
  RecordBatchStreamWriter,
  Schema,
  tableFromArrays,
  vectorFromArray,
} from "apache-arrow";
import { describe, expect, test } from "vitest";
import { ArrowFileWriter } from "../../../src/storage/arrow-file.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();

const TYPE = new Int32();

function batchOf(name: string, values: number[]): RecordBatch {
  const [data] = vectorFromArray(values, TYPE).data;
  const schema = new Schema([new Field(name, TYPE)]);
  return new RecordBatch(schema, new RecordBatch({ [name]: data }).data);
}

/** Returns the number of rows that an Arrow stream reader finds in `bytes`, or 0 if it cannot parse them. */
function streamedRows(bytes: Uint8Array): number {
  try {
    return [...RecordBatchStreamReader.from(bytes)].reduce((rows, batch) => rows + batch.numRows, 0);
  } catch {
    return 0;
  }
}

describe("ArrowFileWriter", () => {
  test("counts rows and batches, and creates the final file only when it is closed", () => {
    const path = inFolder("a.arrow");
    const batch = batchOf("a", [1, 2, 3]);
    const writer = new ArrowFileWriter(path, batch.schema);
    writer.write(batch);
    writer.write(batch);
    expect([writer.rows, writer.batches]).toEqual([6, 2]);
    expect(existsSync(path)).toBe(false);
    writer.close();
    expect(writer.isOpen).toBe(false);
    expect(readdirSync(inFolder())).toEqual(["a.arrow"]);
    writer.abort();
    expect(existsSync(path)).toBe(true);
  });

  test("throws for a batch with a different schema, which the library would silently drop", () => {
    const writer = new ArrowFileWriter(inFolder("a.arrow"), batchOf("a", []).schema);
    expect(() => writer.write(batchOf("b", [1]))).toThrow(/schema of a record batch differs/);
    expect(readdirSync(inFolder())).toEqual([]);
  });

  test("throws immediately if the file cannot be created", () => {
    expect(() => new ArrowFileWriter(inFolder("none", "a.arrow"), batchOf("a", []).schema)).toThrow(
      /no such file or folder/,
    );
  });

  test("is still needed, because the library's file writer omits the schema message", () => {
    const table = tableFromArrays({ a: Int32Array.of(1, 2) });
    const asStream = RecordBatchStreamWriter.writeAll(table).toUint8Array(true);
    const asFile = RecordBatchFileWriter.writeAll(table).toUint8Array(true);
    expect(streamedRows(asStream)).toBe(2);
    // If this assertion fails, apache/arrow-js issue 51 has been fixed, and StreamableFileWriter._writeSchema
    // can be removed.
    expect(streamedRows(asFile.subarray(8))).toBe(0);
  });

  test("starts the file with the magic bytes and the schema message", () => {
    const batch = batchOf("a", [1]);
    const writer = new ArrowFileWriter(inFolder("a.arrow"), batch.schema);
    writer.close();
    const bytes = readFileSync(inFolder("a.arrow"));
    expect(bytes.subarray(0, 8).toString("latin1")).toBe("ARROW1\0\0");
    expect(RecordBatchStreamReader.from(bytes.subarray(8)).open().schema.names).toEqual(["a"]);
  });
});
