import {
  Data,
  Dictionary,
  Field,
  Float64,
  Int32,
  makeData,
  RecordBatch,
  Schema,
  Struct,
  Utf8,
  vectorFromArray,
} from "apache-arrow";
import { expect, test } from "vitest";
import {
  ExportBatchConverter,
  ROWS_PER_SLICE,
  type ValueEncoder,
} from "../../../../src/storage/export/batch-decoder.ts";
import { ResultsError } from "../../../../src/storage/results-error.ts";

const PLAIN: ValueEncoder<unknown> = {
  missing: null,
  float: (value) => value,
  integer: (value) => value,
  boolean: (value) => value,
  name: (text) => text,
};

/** Wraps `data` in a record batch of one column, and returns its decoded values. */
function decoded(data: Data, type: "float64" | "name"): unknown[] {
  const schema = new Schema([new Field("x", data.type, true)]);
  const { length } = data;
  const struct = makeData({ type: new Struct(schema.fields), length, nullCount: 0, children: [data] });
  const column = { name: "x", type, nullable: true, description: undefined, unit: undefined };
  const decoder = new ExportBatchConverter({ path: "a.arrow", columns: [column] }, PLAIN);
  return [...decoder.rows(new RecordBatch(schema, struct))].flat();
}

function names(...codes: number[]): Data {
  const type = new Dictionary(new Utf8(), new Int32());
  const dictionary = vectorFromArray(["a", "b"], new Utf8());
  return new Data(type, 0, codes.length, 0, [undefined, Int32Array.from(codes)], [], dictionary);
}

test("decodes dictionary codes to names", () => {
  expect(decoded(names(1, 0, 1), "name")).toEqual(["b", "a", "b"]);
});

test("keeps the values and nulls of a batch that has several slices", () => {
  const values = Array.from({ length: 2 * ROWS_PER_SLICE + 1 }, (_, i) => (i % 7 === 3 ? null : i));
  expect(decoded(vectorFromArray(values, new Float64()).data[0], "float64")).toEqual(values);
});

test.each([-1, 2])("rejects the out-of-range dictionary code %d", (code) => {
  expect(() => decoded(names(0, code), "name")).toThrow(
    `a.arrow: column "x": dictionary index ${code} is out of range for 2 names`,
  );
  expect(() => decoded(names(0, code), "name")).toThrow(ResultsError);
});
