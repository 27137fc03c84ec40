import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import {
  Field,
  RecordBatchFileReader,
  RecordBatchFileWriter,
  Schema,
  Struct,
  Table,
  Utf8,
} from "apache-arrow";
import { describe, expect, test } from "vitest";
import { exportTables } from "../../../../src/storage/export/export-tables.ts";
import { EXPORT_FORMATS } from "../../../../src/storage/export/formats.ts";
import { ResultsError } from "../../../../src/storage/results-error.ts";
import { TableWriter } from "../../../../src/storage/table-writer.ts";
import { ciTest } from "../../../support/cases.ts";
import { useTemporaryFolder } from "../../../support/temporary-folder.ts";
import { HOSTS, SAMPLE, sampleBatch, sampleRows } from "../sample-table.ts";

const inFolder = useTemporaryFolder();

function writeSample(name: string, rows = 300) {
  const path = inFolder(`${name}.arrow`);
  const writer = new TableWriter(path, SAMPLE, { hosts: HOSTS }, {}, 100);
  writer.append(sampleBatch(sampleRows(rows)));
  writer.close();
  return { name, variant: "", path };
}

test("exports several record batches as one table", async () => {
  const table = writeSample("sample");
  const folder = inFolder("out");
  const [csv] = await exportTables([table], { format: "csv", folder });
  expect(csv).toMatchObject({ path: inFolder("out", "sample.csv"), rows: 300 });
  expect(csv.bytes).toBe(readFileSync(csv.path).byteLength);
  const lines = readFileSync(csv.path, "utf8").split("\r\n");
  expect(lines).toHaveLength(302);
  expect(lines[151]).toBe(
    sampleRows(151)[150]
      .map((value, index) => (index < 2 && value !== null ? floatOf(value) : (value ?? "")))
      .map((value) => (value === "" ? "" : String(value)))
      .join(","),
  );
  const [json] = await exportTables([table], { format: "json", folder });
  const objects = JSON.parse(readFileSync(json.path, "utf8"));
  expect(objects.map(Object.values)).toEqual(sampleRows(300));
});

function floatOf(value: unknown): string {
  return Number.isInteger(value) ? `${value}.0` : String(value);
}

test("reports progress after each batch", async () => {
  const reported: number[] = [];
  await exportTables([writeSample("sample", 250)], {
    format: "csv",
    folder: inFolder("out"),
    onProgress: (_, rows) => reported.push(rows),
  });
  expect(reported).toEqual([100, 200, 250]);
});

describe.each(EXPORT_FORMATS)("an export as %s leaves no partial files", (format) => {
  test("when a later table is damaged", async () => {
    const good = writeSample("a");
    const bad = writeSample("b");
    const bytes = readFileSync(bad.path);
    writeFileSync(bad.path, bytes.subarray(0, bytes.length - 100));
    const attempt = exportTables([good, bad], { format, folder: inFolder("out", "deep") });
    await expect(attempt).rejects.toThrow(/b\.arrow is damaged: it is truncated/);
    expect(existsSync(inFolder("out"))).toBe(false);
  });

  test("when a dictionary code has no name", async () => {
    const table = writeSample("a");
    const bytes = readFileSync(table.path);
    // Overwrites a dictionary code of 1 in the last column of the last batch with the invalid code 9.
    const code = bytes.lastIndexOf(Buffer.from(Int32Array.of(1, 0, 3).buffer));
    expect(code).toBeGreaterThan(0);
    bytes.writeInt32LE(9, code);
    writeFileSync(table.path, bytes);
    mkdirSync(inFolder("out"));
    writeFileSync(inFolder("out", `a.${format}`), "before");
    const attempt = exportTables([table], { format, folder: inFolder("out"), overwrite: { force: true } });
    await expect(attempt).rejects.toThrow(
      /a\.arrow: column "(host|spare)": dictionary index 9 is out of range for 4 names/,
    );
    expect(readdirSync(inFolder("out"))).toEqual([`a.${format}`]);
    expect(readFileSync(inFolder("out", `a.${format}`), "utf8")).toBe("before");
  });

  test("when it is aborted", async () => {
    const controller = new AbortController();
    const attempt = exportTables([writeSample("a"), writeSample("b")], {
      format,
      folder: inFolder("out"),
      signal: controller.signal,
      onProgress: (table) => {
        if (table.name === "b") controller.abort();
      },
    });
    await expect(attempt).rejects.toThrow(/abort/);
    expect(existsSync(inFolder("out"))).toBe(false);
  });
});

describe.each(EXPORT_FORMATS)("an export as %s", (format) => {
  const path = (name) => inFolder("out", `${name}.${format}`);
  const exportOf = (name, rows, overwrite = {}) =>
    exportTables([writeSample(name, rows)], { format, folder: inFolder("out"), overwrite });

  test("replaces an unchanged export, also after an export of other tables", async () => {
    await exportOf("a", 10);
    await exportOf("b", 10);
    expect(await exportOf("a", 20)).toMatchObject([{ rows: 20 }]);
    expect(await exportOf("b", 20)).toMatchObject([{ rows: 20 }]);
  });

  test("keeps an export in which one byte has changed, unless it is forced", async () => {
    await exportOf("a", 10);
    const edited = readFileSync(path("a"));
    edited[edited.length >> 1] ^= 1;
    writeFileSync(path("a"), edited);
    const before = readdirSync(inFolder("out"));
    await expect(exportOf("a", 10)).rejects.toThrow("quorate did not write this file, or it was changed");
    expect(readFileSync(path("a"))).toEqual(edited);
    expect(readdirSync(inFolder("out"))).toEqual(before);
    await exportOf("a", 10, { force: true });
    expect(readFileSync(path("a"))).not.toEqual(edited);
  });

  test("replaces an export without a stored checksum only if the bytes stay the same", async () => {
    await exportOf("a", 10);
    rmSync(inFolder("out", `.quorate-${format}.sha256`));
    await expect(exportOf("a", 20)).rejects.toThrow("quorate did not write this file");
    await exportOf("a", 10);
    expect(await exportOf("a", 20)).toMatchObject([{ rows: 20 }]);
  });
});

describe("an export gives a clear error for", () => {
  const attempt = (path: string, folder = inFolder("out")) =>
    exportTables([{ name: "a", variant: "", path }], { format: "csv", folder });

  test("files that are missing or not Arrow", async () => {
    writeFileSync(inFolder("text.arrow"), "no table at all");
    writeFileSync(inFolder("empty.arrow"), "");
    writeFileSync(inFolder("magic.arrow"), "ARROW1\0\0");
    await expect(attempt(inFolder("text.arrow"))).rejects.toThrow(
      /text\.arrow is damaged: it is not an Arrow file/,
    );
    await expect(attempt(inFolder("empty.arrow"))).rejects.toThrow(
      /empty\.arrow is damaged: it is not an Arrow file/,
    );
    await expect(attempt(inFolder("magic.arrow"))).rejects.toThrow(/magic\.arrow is damaged/);
    await expect(attempt(inFolder("none.arrow"))).rejects.toThrow(/none\.arrow cannot be read: no such/);
    await expect(attempt(inFolder("none.arrow"))).rejects.toBeInstanceOf(ResultsError);
  });

  ciTest("a damaged record batch header, which would make the library loop forever", async () => {
    const bytes = readFileSync(writeSample("a", 100).path);
    const head = RecordBatchFileReader.from(bytes).open().footer?.getRecordBatch(0)?.offset ?? 0;
    expect(head).toBeGreaterThan(0);
    const messages = new Set<string>();
    for (let byte = head; byte < head + 64; byte++) {
      const copy = Buffer.from(bytes);
      copy[byte] ^= 1;
      writeFileSync(inFolder("copy.arrow"), copy);
      await attempt(inFolder("copy.arrow")).catch((error) => {
        expect(error).toBeInstanceOf(ResultsError);
        messages.add(error.message.replace(/^.*copy\.arrow /, ""));
      });
    }
    expect(messages).toContain(
      "is damaged: it is truncated or contains invalid Arrow data; restore it, or repeat the run in a new folder",
    );
  });

  test("columns of types that quorate never writes", async () => {
    const schema = new Schema([new Field("list", new Struct([new Field("text", new Utf8())]))]);
    writeFileSync(
      inFolder("other.arrow"),
      RecordBatchFileWriter.writeAll(new Table(schema)).toUint8Array(true),
    );
    await expect(attempt(inFolder("other.arrow"))).rejects.toThrow(
      /column "list" has the unsupported type Struct/,
    );
  });

  test("an output folder that cannot be created", async () => {
    writeFileSync(inFolder("file"), "");
    const { path } = writeSample("a");
    await expect(attempt(path, inFolder("file", "below"))).rejects.toThrow(/file is a file, not a folder/);
    await expect(attempt(path, inFolder("file"))).rejects.toThrow(/a file with that name already exists/);
    await expect(attempt(path, "/proc/none/below")).rejects.toThrow(
      /output folder: it cannot be created in this location/,
    );
  });
});
