import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import { AtomicFileWriter } from "../../../src/storage/atomic-file.ts";
import { useTemporaryFolder } from "../../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();

test("replaces the existing file only when rename is called", () => {
  const path = inFolder("a.csv");
  writeFileSync(path, "before");
  const file = new AtomicFileWriter(path);
  file.write("ä");
  file.write("b\n");
  file.finish();
  expect(readFileSync(path, "utf8")).toBe("before");
  file.rename();
  expect(readFileSync(path, "utf8")).toBe("äb\n");
  expect(file.bytes).toBe(4);
  expect(readdirSync(inFolder())).toEqual(["a.csv"]);
});

test("writes text that is longer than its buffer in the right order", () => {
  const file = new AtomicFileWriter(inFolder("a.txt"));
  const long = "€".repeat(700_000);
  file.write(long);
  file.write(long);
  file.write("end");
  file.finish();
  file.rename();
  expect(readFileSync(inFolder("a.txt"), "utf8")).toBe(`${long}${long}end`);
  expect(file.bytes).toBe(4_200_003);
});

test("leaves the existing file unchanged when aborted, even twice", () => {
  writeFileSync(inFolder("a.csv"), "before");
  const file = new AtomicFileWriter(inFolder("a.csv"));
  file.write("after");
  file.abort();
  file.abort();
  expect(readFileSync(inFolder("a.csv"), "utf8")).toBe("before");
  expect(readdirSync(inFolder())).toEqual(["a.csv"]);
});

test("reports which file cannot be written, and why", () => {
  expect(() => new AtomicFileWriter(inFolder("none", "a.csv"))).toThrow(
    /none.a\.csv cannot be written: no such file/,
  );
  mkdirSync(inFolder("folder.csv"));
  const file = new AtomicFileWriter(inFolder("folder.csv"));
  file.finish();
  expect(() => file.rename()).toThrow(/folder\.csv cannot be written: /);
  file.abort();
  expect(readdirSync(inFolder())).toEqual(["folder.csv"]);
});
