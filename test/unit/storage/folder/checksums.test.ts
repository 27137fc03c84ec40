import { utimesSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import {
  verifiedResultFilePath,
  writeManifestAndChecksums,
} from "../../../../src/storage/folder/checksums.ts";
import { useTemporaryFolder } from "../../../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();

test("a large table that changes after this process wrote it is still found to be modified", () => {
  const file = inFolder("outages.arrow");
  writeFileSync(file, Buffer.alloc(2 << 20, 1));
  utimesSync(file, 1000, 1000);
  writeManifestAndChecksums(inFolder(), {});
  expect(verifiedResultFilePath(inFolder(), "outages.arrow")).toBe(file);
  writeFileSync(file, Buffer.alloc(2 << 20, 2));
  expect(() => verifiedResultFilePath(inFolder(), "outages.arrow")).toThrow("checksum does not match");
});
