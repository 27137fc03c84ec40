import { mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { ResumableJob } from "../../../src/runner/checkpoints/job.ts";
import { leadingRequestFields, type StoredRequest } from "../../../src/runner/checkpoints/request.ts";
import { LOCK_FILE_PATTERN } from "../../../src/storage/folder/lock.ts";
import { ResultsError } from "../../../src/storage/results-error.ts";
import { UNFINISHED_FOLDER } from "../../../src/storage/run-folder.ts";

const REQUEST: StoredRequest = {
  ...leadingRequestFields("0.0.0", "run", []),
  seed: "1",
  method: "plain",
  migrations: false,
  confidence: 0.95,
};
const DISK_FULL = new ResultsError("the disk is full", {
  cause: Object.assign(new Error(), { code: "ENOSPC" }),
});
const BUG = new Error("a replication failed");
const SAVED = "\nCompleted replications are saved. Fix the problem, then run quorate resume.";

test.each([
  ["the error of the work, and not that of saving", BUG, false, BUG.message],
  ["the error of saving if the work succeeded", undefined, true, DISK_FULL.message],
  ["that replications are saved if there are checkpoints", undefined, false, DISK_FULL.message + SAVED],
])(
  "a job whose last checkpoint fails unlocks its folder and reports %s",
  async (_, error, isEmpty, message) => {
    const folder = mkdtempSync(join(tmpdir(), "quorate-job-"));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const locks = () =>
      readdirSync(join(folder, UNFINISHED_FOLDER)).filter((name) => LOCK_FILE_PATTERN.test(name));
    const job = await ResumableJob.open(REQUEST, { folder });
    expect(locks()).toHaveLength(1);
    vi.spyOn(job.checkpoints, "isEmpty", "get").mockReturnValue(isEmpty);
    vi.spyOn(job.checkpoints, "flush").mockImplementation(() => {
      throw DISK_FULL;
    });
    if (error !== undefined) job.fail(error);
    expect(() => job.close()).toThrow(expect.objectContaining({ message }));
    expect(locks()).toEqual([]);
  },
);
