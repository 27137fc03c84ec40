import { DuckDBInstance } from "@duckdb/node-api";

/**
 * Runs `sql` in an in-memory DuckDB and returns the rows. The tests use DuckDB as an independent reader of
 * CSV and Parquet.
 */
export async function queryWithDuckDb(sql: string): Promise<unknown[][]> {
  const instance = await DuckDBInstance.create();
  const connection = await instance.connect();
  try {
    return (await connection.runAndReadAll(sql)).getRowsJS();
  } finally {
    connection.closeSync();
    instance.closeSync();
  }
}

/** Quotes a text or path as an SQL string literal. */
export function quoted(text: string): string {
  return `'${text.replaceAll("'", "''")}'`;
}
