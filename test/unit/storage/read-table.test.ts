import { readFileSync, writeFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { readTable } from "../../../src/storage/read-table.ts";
import { ResultsError } from "../../../src/storage/results-error.ts";
import { TableWriter } from "../../../src/storage/table-writer.ts";
import { writeRows } from "../../../src/storage/write-rows.ts";
import { METRICS_TABLE, OUTAGES_TABLE } from "../../../src/tables/tables.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";
import { HOSTS, SAMPLE, sampleBatch, sampleRows } from "./sample-table.ts";

const inFolder = useTemporaryFolder();

describe("readTable", () => {
  test("returns the arrays that were written, across several record batches", async () => {
    const batch = sampleBatch(sampleRows(200));
    const writer = new TableWriter(inFolder("s.arrow"), SAMPLE, { hosts: HOSTS }, { seed: "7" }, 60);
    writer.append(batch);
    writer.close();
    const read = await readTable(inFolder("s.arrow"), SAMPLE);
    expect(read.rows).toBe(200);
    expect(Object.keys(read.columns)).toEqual(SAMPLE.columns.map((column) => column.name));
    expect(Object.values(read.columns)).toEqual(batch.columns);
    expect(read.names).toEqual({ host: HOSTS, spare: HOSTS });
    expect(read.metadata.seed).toBe("7");
  });

  test("reads a table without rows", async () => {
    new TableWriter(inFolder("s.arrow"), SAMPLE, { hosts: HOSTS }, {}).close();
    const read = await readTable(inFolder("s.arrow"), SAMPLE);
    expect(read.rows).toBe(0);
    expect(read.names.host).toEqual(HOSTS);
    expect(read.columns.done).toEqual(new Uint8Array(0));
  });

  test("rejects a file that is missing, truncated, not Arrow or of another table, with the reason", async () => {
    new TableWriter(inFolder("s.arrow"), SAMPLE, { hosts: HOSTS }, {}).close();
    writeFileSync(inFolder("text.arrow"), "replication,downtime\n1,2\n");
    writeFileSync(inFolder("cut.arrow"), "ARROW1\0\0\xff\xff\xff\xff\x40", "latin1");
    await expect(readTable(inFolder("s.arrow"), OUTAGES_TABLE)).rejects.toThrow(/no column "variant"/);
    await expect(readTable(inFolder("none.arrow"), OUTAGES_TABLE)).rejects.toThrow(/cannot be read/);
    await expect(readTable(inFolder("text.arrow"), OUTAGES_TABLE)).rejects.toThrow(/not an Arrow file/);
    await expect(readTable(inFolder("cut.arrow"), OUTAGES_TABLE)).rejects.toThrow(ResultsError);
  });

  test("rejects a list whose declared length exceeds its message", async () => {
    const writer = new TableWriter(inFolder("s.arrow"), SAMPLE, { hosts: HOSTS }, {});
    writer.append(sampleBatch(sampleRows(77)));
    writer.close();
    // In the message, the number of columns directly precedes the length of the first column.
    const first = "\x4d\0\0\0\0\0\0\0";
    const [columns, more] = [`${String.fromCharCode(SAMPLE.columns.length)}\0\0\0`, "\xff\xff\xff\x7f"];
    const bytes = readFileSync(inFolder("s.arrow"), "latin1");
    writeFileSync(inFolder("s.arrow"), bytes.replace(columns + first, more + first), "latin1");
    await expect(readTable(inFolder("s.arrow"), SAMPLE)).rejects.toThrow(/s\.arrow is damaged/);
  });

  test("rejects a row count that exceeds the stored values", async () => {
    const writer = new TableWriter(inFolder("s.arrow"), SAMPLE, { hosts: HOSTS }, {});
    writer.append(sampleBatch(sampleRows(77)));
    writer.close();
    // The length of the batch, and of each column, is a 64-bit number.
    const [rows, more] = ["\x4d\0\0\0\0\0\0\0", "\x4d\0\0\x01\0\0\0\0"];
    writeFileSync(
      inFolder("s.arrow"),
      readFileSync(inFolder("s.arrow"), "latin1").replaceAll(rows, more),
      "latin1",
    );
    await expect(readTable(inFolder("s.arrow"), SAMPLE)).rejects.toThrow(/s\.arrow is damaged/);
  });
});

describe("writeRows", () => {
  const row = {
    variant: "base",
    subject: "api",
    metric: "availability",
    unit: "1",
    estimate: 0.999,
    lower: 0.99,
    upper: 0.9999,
    confidence: 0.95,
    replications: 200,
    method: "t",
  };

  test("builds the name dictionaries from the rows", async () => {
    const rows = [row, { ...row, subject: "etcd", lower: null }, { ...row, metric: "nines" }];
    expect(await writeRows(inFolder("m.arrow"), METRICS_TABLE, rows, {})).toEqual({ rows: 3 });
    const { columns, names } = await readTable(inFolder("m.arrow"), METRICS_TABLE);
    expect(Array.from(columns.subject, (code) => names.subject[code])).toEqual(["api", "etcd", "api"]);
    expect(Array.from(columns.metric, (code) => names.metric[code])).toEqual([
      "availability",
      "availability",
      "nines",
    ]);
    expect([...columns.lower]).toEqual([0.99, Number.NaN, 0.99]);
    expect([...columns.replications]).toEqual([200, 200, 200]);
  });

  test("writes a table without rows", async () => {
    expect(await writeRows(inFolder("m.arrow"), METRICS_TABLE, [], {})).toEqual({ rows: 0 });
    expect((await readTable(inFolder("m.arrow"), METRICS_TABLE)).rows).toBe(0);
  });

  test("rejects a value of the wrong type", async () => {
    const wrong = [{ ...row, replications: "200" }];
    await expect(writeRows(inFolder("m.arrow"), METRICS_TABLE, wrong, {})).rejects.toThrow(
      /replications is uint32/,
    );
    const missing = [{ ...row, unit: null }];
    await expect(writeRows(inFolder("m.arrow"), METRICS_TABLE, missing, {})).rejects.toThrow(/unit is name/);
  });
});
