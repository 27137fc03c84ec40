import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { parseOutageLogFile } from "../../../src/cli/input/log.ts";
import { parseOutageLog } from "../../../src/scenario/logs/read.ts";

function readPages(...pages: string[]) {
  const folder = mkdtempSync(join(tmpdir(), "quorate-pages-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [i, page] of pages.entries()) writeFileSync(join(folder, `page-${i + 1}`), page);
  return parseOutageLogFile(folder, (text) => parseOutageLog(text, { namedBy: "command" }));
}

const HEADER = "host,start,end\n";

test("the files of a folder are read as one log", async () => {
  const { entries } = await readPages(`${HEADER}a,1h,2h`, `\uFEFF${HEADER}b,3h,4h\n`);
  expect(entries.map(({ part }) => part)).toEqual(["a", "b"]);
});

test("an error in a folder gives the file and its own line", async () => {
  await expect(readPages(`${HEADER}a,1h,2h\n`, `${HEADER}b,soon,4h`)).rejects.toThrow(/page-2:2:3 "soon"/);
});

test("pages with different headers are refused", async () => {
  await expect(readPages(`${HEADER}a,1h,2h`, "host,end,start\nb,4h,3h")).rejects.toThrow(
    /page-2:1:1 .* differs/,
  );
});
