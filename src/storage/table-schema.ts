import {
  Bool,
  type DataType,
  Dictionary,
  Field,
  Float64,
  Int32,
  makeData,
  makeVector,
  Schema,
  Uint32,
  Utf8,
  type Vector,
} from "apache-arrow";
import type { ColumnDefinition, TableDefinition } from "../tables/table.ts";
import { ENGINE_VERSION, STORED_FORMAT } from "./provenance.ts";

/**
 * An Arrow schema with the dictionary of each dictionary-encoded string column. All record batches share
 * these dictionaries.
 */
export interface ArrowSchemaWithDictionaries {
  readonly schema: Schema;
  /**
   * The dictionary of each column, indexed by column position. The entry is undefined for a column that is
   * not dictionary-encoded.
   */
  readonly names: readonly (NameDictionary | undefined)[];
}

/**
 * The dictionary of a string column as written to the Arrow file. It is deduplicated, because two components
 * can share a name and pandas rejects duplicate categories.
 */
export interface NameDictionary {
  readonly vector: Vector<Utf8>;
  /**
   * Maps each index in the original list of names, which may contain duplicates, to the index of that name in
   * `vector`.
   */
  readonly indexes: Int32Array;
}

const VERSIONS = { format: String(STORED_FORMAT), engine: String(ENGINE_VERSION) };

/**
 * Builds the Arrow schema of a table. The schema's metadata keys are, in order: `table`, `description`,
 * `units` (JSON by column), the keys of `metadata`, `format` and `engine`. Each field carries its description
 * and unit. Throws if a dictionary is missing.
 */
export function buildArrowSchema(
  table: TableDefinition,
  dictionaries: Readonly<Record<string, readonly string[]>>,
  metadata: Readonly<Record<string, string>>,
): ArrowSchemaWithDictionaries {
  const names = table.columns.map((column) =>
    column.type === "name" ? deduplicate(namesOf(table, column, dictionaries)) : undefined,
  );
  const fields = table.columns.map(arrowFieldOfColumn);
  const { name, description } = table;
  const pairs = Object.entries({ table: name, description, units: units(table), ...metadata, ...VERSIONS });
  return { schema: new Schema(fields, new Map(pairs)), names };
}

/**
 * Returns the Arrow field for a column. `position` serves as its dictionary id, because the library throws if
 * two columns share an id.
 */
export function arrowFieldOfColumn(column: ColumnDefinition, position: number): Field {
  return new Field(column.name, arrowType(column, position), column.nullable ?? false, fieldMetadata(column));
}

function namesOf(
  table: TableDefinition,
  column: ColumnDefinition,
  dictionaries: Readonly<Record<string, readonly string[]>>,
): readonly string[] {
  const names = column.dictionary === undefined ? undefined : dictionaries[column.dictionary];
  if (names === undefined) {
    throw new Error(`${table.name}.${column.name}: no list of names "${column.dictionary}"`);
  }
  return names;
}

function arrowType(column: ColumnDefinition, index: number): DataType {
  switch (column.type) {
    case "float64":
      return new Float64();
    case "int32":
      return new Int32();
    case "uint32":
      return new Uint32();
    case "bool":
      return new Bool();
    case "name":
      return new Dictionary(new Utf8(), new Int32(), index);
  }
}

/** Returns the units of all columns as JSON, for readers that drop field metadata. */
function units({ columns }: TableDefinition): string {
  const pairs = columns.flatMap(({ name, unit }) => (unit === undefined ? [] : [[name, unit]]));
  return JSON.stringify(Object.fromEntries(pairs));
}

function fieldMetadata(column: ColumnDefinition): Map<string, string> {
  const metadata = new Map([["description", column.description]]);
  if (column.unit !== undefined) metadata.set("unit", column.unit);
  return metadata;
}

function deduplicate(names: readonly string[]): NameDictionary {
  const unique = [...new Set(names)];
  const indexes = new Map(unique.map((name, index) => [name, index]));
  return { vector: nameVector(unique), indexes: Int32Array.from(names, (name) => indexes.get(name) ?? -1) };
}

/**
 * Returns `names` as an Arrow string vector. It avoids the library's builder, so that an empty list also
 * gives a valid vector.
 */
function nameVector(names: readonly string[]): Vector<Utf8> {
  const encoded = names.map((name) => Buffer.from(name, "utf8"));
  const valueOffsets = new Int32Array(names.length + 1);
  for (let index = 0; index < encoded.length; index++) {
    valueOffsets[index + 1] = valueOffsets[index] + encoded[index].byteLength;
  }
  const data = new Uint8Array(Buffer.concat(encoded));
  return makeVector(makeData({ type: new Utf8(), length: names.length, nullCount: 0, valueOffsets, data }));
}
