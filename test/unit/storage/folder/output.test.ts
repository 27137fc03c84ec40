import {
  appendFileSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { hostname } from "node:os";
import { dirname, join } from "node:path";
import { describe, expect, test } from "vitest";
import { writeManifestAndChecksums } from "../../../../src/storage/folder/checksums.ts";
import { LockedResultsFolder } from "../../../../src/storage/folder/output.ts";
import { prepareResultsFolder } from "../../../../src/storage/folder/prepare.ts";
import { sha256 } from "../../../../src/storage/sha256.ts";
import { spawn } from "../../../support/processes.ts";
import { useTemporaryFolder } from "../../../support/temporary-folder.ts";

const inFolder = useTemporaryFolder();
const RESULT = { makes: "result", key: "a" } as const;
const RUN = { command: "run" } as const;

const prepareRunFolder = (folder, variants = []) => prepareResultsFolder(folder, { ...RUN, variants });

function writeFiles(folder: string, ...files: string[]): void {
  for (const file of files) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), file);
  }
}

/** Publishes a result with the tables `files`, and a metrics table for each of `variants`. */
async function publish(files: string[], variants: string[] = [], force = false): Promise<void> {
  const output = await LockedResultsFolder.open(inFolder("out"), RESULT, {
    ...RUN,
    variants,
    overwrite: { force },
  });
  for (const variant of variants) {
    writeFiles(output.staged, `${variant}/metrics.arrow`);
    writeManifestAndChecksums(join(output.staged, variant), {});
  }
  writeFiles(output.staged, ...files);
  writeManifestAndChecksums(output.staged, {});
  output.publish();
  output.close();
}

const filesIn = (folder: string) =>
  readdirSync(inFolder(folder), { recursive: true, encoding: "utf8" })
    .filter((name) => name.includes("."))
    .sort();

describe("prepareResultsFolder", () => {
  test("creates a folder and its parents, and accepts an empty folder", () => {
    prepareRunFolder(inFolder("a", "b"));
    expect(readdirSync(inFolder("a"))).toEqual(["b"]);
    prepareRunFolder(inFolder("a", "b"));
  });

  test("accepts an earlier run, and leaves its files until they are replaced", () => {
    writeFiles(inFolder(), "metrics.arrow");
    writeManifestAndChecksums(inFolder(), {});
    writeFiles(inFolder(), "notes.txt");
    prepareRunFolder(inFolder());
    expect(readFileSync(inFolder("metrics.arrow"), "utf8")).toBe("metrics.arrow");
  });

  test.each(["thesis.docx", "other.arrow", "unfinished", "v/a"])("refuses a folder with %s in it", (name) => {
    writeFiles(inFolder(), name);
    expect(() => prepareRunFolder(inFolder(), ["v"])).toThrow(/specify a new or empty folder with --out/);
  });

  test.each([
    "scenario.yaml",
    "run.json",
    "SHA256SUMS",
    "outages.arrow",
    "unfinished/request.json",
    "v/run.json",
  ])("refuses to overwrite a foreign %s", (name) => {
    writeFiles(inFolder(), name);
    expect(() => prepareRunFolder(inFolder(), ["v"])).toThrow(`${inFolder(name)}: quorate did not write`);
  });

  test("does not trust a SHA256SUMS that also lists the user's files", () => {
    writeFiles(inFolder(), "scenario.yaml", "notes.txt");
    writeManifestAndChecksums(inFolder(), {});
    appendFileSync(inFolder("SHA256SUMS"), `${"0".repeat(64)}  notes.txt\n`);
    expect(() => prepareRunFolder(inFolder())).toThrow(/quorate did not write/);
  });

  test("refuses a file", () => {
    writeFileSync(inFolder("file"), "");
    expect(() => prepareRunFolder(inFolder("file"))).toThrow(
      `${inFolder("file")} cannot be used as the output folder: a file with that name already exists`,
    );
    expect(() => prepareRunFolder(inFolder("file", "run", "1"))).toThrow(
      `cannot be used as the output folder: ${inFolder("file")} is a file, not a folder`,
    );
  });

  test.each([
    ["n".repeat(300), "the name is too long"],
    ["dangling", "it is a broken symbolic link"],
  ])("explains why the folder %s cannot be created", (name, reason) => {
    symlinkSync(inFolder("nowhere"), inFolder("dangling"));
    const folder = inFolder(name);
    expect(() => prepareRunFolder(folder)).toThrow(
      `${folder} cannot be used as the output folder: ${reason}`,
    );
  });
});

describe("a new result", () => {
  test("removes the old result with its variants, report and exports, and keeps the user's files", async () => {
    await publish(["differences.arrow"], ["a", "b"]);
    const userFiles = ["b/notes.md", "csv/outages.csv", "mine.arrow", "second/run.json", "sized.yaml"];
    writeFiles(inFolder("out"), ...userFiles, "report.html.0123abcd.tmp");
    writeFileSync(
      inFolder("out", "report.html"),
      '<!doctype html><meta name="generator" content="quorate 0.2.0">',
    );
    for (const folder of ["json/a", "a/json"]) {
      mkdirSync(inFolder("out", folder), { recursive: true });
      writeFileSync(inFolder("out", folder, "metrics.json"), "[\n]\n");
      writeFileSync(inFolder("out", folder, ".quorate-json.sha256"), `${sha256(["[\n]\n"])}  metrics.json\n`);
    }
    await publish(["outages.arrow"]);
    expect(filesIn("out")).toEqual([...userFiles, "outages.arrow", "run.json"].sort());
  });

  test("changes nothing if a foreign file has appeared at one of its paths during the run", async () => {
    await publish(["metrics.arrow"]);
    const output = await LockedResultsFolder.open(inFolder("out"), RESULT, RUN);
    writeFiles(output.staged, "outages.arrow");
    writeManifestAndChecksums(output.staged, {});
    writeFileSync(inFolder("out", "outages.arrow"), "mine");
    expect(() => output.publish()).toThrow(/outages.arrow: quorate did not write/);
    output.close();
    expect(filesIn("out")).toEqual(["metrics.arrow", "outages.arrow", "run.json"]);
    expect(readFileSync(inFolder("out", "outages.arrow"), "utf8")).toBe("mine");
  });

  test("neither writes through a symbolic link nor removes anything behind one", async () => {
    await publish([], ["a"]);
    writeFiles(inFolder("mine"), "secret.csv", "run.json");
    symlinkSync(inFolder("mine", "secret.csv"), inFolder("out", "outages.arrow"));
    symlinkSync(inFolder("mine"), inFolder("out", "csv"));
    symlinkSync(inFolder("mine"), inFolder("out", "b"));
    await expect(publish([], ["b"])).rejects.toThrow(/b must be a folder, but is a symbolic link or a file/);
    await expect(publish(["outages.arrow"])).rejects.toThrow(/outages.arrow: quorate did not write/);
    await publish(["outages.arrow"], [], true);
    symlinkSync(inFolder("mine"), inFolder("out", "unfinished"));
    await expect(publish([])).rejects.toThrow(
      /unfinished must be a folder, but is a symbolic link or a file/,
    );
    expect(filesIn("mine")).toEqual(["run.json", "secret.csv"]);
    expect(readFileSync(inFolder("mine", "secret.csv"), "utf8")).toBe("secret.csv");
  });
});

describe("a folder in use", () => {
  test.each([
    ["result", "result", "a", false],
    ["result", "part", "b", false],
    ["part", "result", "b", false],
    ["part", "part", "b", false],
    ["part", "part", "a", true],
    ["part", "result", "a", true],
  ] as const)("for a %s of run a is shared with a %s of run %s: %s", async (first, makes, key, isShared) => {
    const holder = await LockedResultsFolder.open(inFolder(), { makes: first, key: "a" }, RUN);
    const other = LockedResultsFolder.open(inFolder(), { makes, key }, RUN);
    if (isShared) (await other).close();
    else await expect(other).rejects.toThrow(`is in use by process ${process.pid} on `);
    holder.close();
    expect(readdirSync(inFolder())).toEqual([]);
  });

  test("is released when its process has exited, or its lock has not been refreshed for a minute", async () => {
    const far = "unfinished/result.a.1.far-away.00000000.lock";
    writeFiles(
      inFolder(),
      far,
      `unfinished/result.a.4999999.${hostname().replaceAll(/\W(?<!-)/g, "_")}.00000000.lock`,
    );
    await expect(LockedResultsFolder.open(inFolder(), RESULT, RUN)).rejects.toThrow(
      /on far-away; .*expires after one minute/,
    );
    const before = Date.now() / 1000 - 70;
    utimesSync(inFolder(far), before, before);
    (await LockedResultsFolder.open(inFolder(), RESULT, RUN)).close();
    expect(readdirSync(inFolder())).toEqual([]);
  });

  test.runIf(process.platform === "linux")(
    "is released before its killed process has been reaped",
    async () => {
      const child = spawn("sleep", ["60"]);
      const host = hostname().replaceAll(/[^\w-]/g, "_");
      writeFiles(inFolder(), `unfinished/result.a.${child.pid}.${host}.00000000.lock`);
      await expect(LockedResultsFolder.open(inFolder(), RESULT, RUN)).rejects.toThrow(/is in use/);
      child.kill("SIGKILL");
      // Node reaps a child in its event loop, which this wait and the first try of the lock do not enter.
      while (!readFileSync(`/proc/${child.pid}/stat`, "utf8").includes(") Z "));
      const opening = LockedResultsFolder.open(inFolder(), RESULT, RUN);
      expect(readdirSync(inFolder("unfinished"))).toEqual([expect.stringContaining(`.${process.pid}.`)]);
      (await opening).close();
    },
  );

  test("cannot be published to by a process whose lock expired and was taken over", async () => {
    const asleep = await LockedResultsFolder.open(inFolder(), RESULT, RUN);
    const [lock] = readdirSync(asleep.unfinished);
    utimesSync(join(asleep.unfinished, lock), 0, 0);
    const other = await LockedResultsFolder.open(inFolder(), RESULT, RUN);
    expect(() => asleep.publish()).toThrow(/another process took over/);
    for (const output of [asleep, other]) output.close();
  });
});
