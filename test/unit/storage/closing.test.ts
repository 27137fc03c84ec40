import { closeSync } from "node:fs";
import { expect, test } from "vitest";
import { openFile } from "../../../src/storage/closing.ts";

test("a failure to close a file that was only read does not hide an earlier error", () => {
  expect(() => {
    using file = openFile("package.json", "r");
    closeSync(file.descriptor);
    throw new Error("the disk is full");
  }).toThrow("the disk is full");
});
