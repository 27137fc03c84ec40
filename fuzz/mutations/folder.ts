/** Mutates a results folder by editing, damaging, deleting or replacing its files. */
import { execFileSync } from "node:child_process";
import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { CHECKSUMS_FILE } from "../../src/storage/run-folder.ts";
import { sha256 } from "../../src/storage/sha256.ts";
import type { Random } from "../random.ts";
import { damaged } from "./bytes.ts";
import { change } from "./tree.ts";

/**
 * The names of the files and subfolders that commands write in a results folder, whether or not they already
 * exist.
 */
const WRITTEN = ["report.html", "csv", "json", "parquet", "unfinished"];

/**
 * Mutates `folder`, which is a copy of the results folder `sample`. Most symbolic links that the mutations
 * create point to the file `outside` or to that file's folder.
 */
export function mutateFolder(folder: string, sample: string, outside: string, random: Random): void {
  const files = readdirSync(sample, { recursive: true, encoding: "utf8" })
    .filter((name) => statSync(join(sample, name)).isFile())
    .sort();
  const bytesOf = (name: string) => readFileSync(join(sample, name));
  const emptied = (name: string) => {
    rmSync(join(folder, name), { force: true, recursive: true });
    return join(folder, name);
  };
  const target = random.pick([outside, outside, join(outside, ".."), `${outside}.new`, "/dev/zero", "."]);
  random.repeat(() => {
    const file = random.pick(files);
    const json = random.pick(files.filter((name) => name.endsWith(".json")));
    const edited = () => {
      const tree = JSON.parse(bytesOf(json).toString());
      random.repeat(() => change(tree, random));
      return JSON.stringify(tree, null, 2);
    };
    random.weighted<() => unknown>([
      [10, () => writeFileSync(emptied(json), edited())],
      [8, () => writeFileSync(emptied(file), damaged(bytesOf(file), random))],
      [2, () => writeFileSync(emptied(file), bytesOf(random.pick(files)))],
      [1, () => emptied(file)],
      [1, () => symlinkSync(target, emptied(file))],
      [0.3, () => mkdirSync(emptied(file))],
      [0.3, () => execFileSync("mkfifo", [emptied(file)])],
    ])();
  });
  // Create this link last, because the other mutations would write through it.
  if (random.chance(0.1)) symlinkSync(target, emptied(random.pick(WRITTEN)));
  if (random.chance(0.7)) forgeChecksums(folder);
}

/**
 * Recomputes the checksums of the mutated files, as an attacker would, so that the damage passes
 * verification.
 */
function forgeChecksums(folder: string): void {
  const isFile = (name: string) => lstatSync(join(folder, name), { throwIfNoEntry: false })?.isFile();
  for (const entry of readdirSync(folder, { withFileTypes: true }))
    if (entry.isDirectory()) forgeChecksums(join(folder, entry.name));
  if (!isFile(CHECKSUMS_FILE)) return;
  const forged = readFileSync(join(folder, CHECKSUMS_FILE), "utf8").replaceAll(
    /^\w{64} {2}([\w.-]+(?:\/\w+)?)$/gm,
    (line, name) =>
      existsSync(join(folder, name)) && isFile(name)
        ? `${sha256([readFileSync(join(folder, name))])}  ${name}`
        : line,
  );
  writeFileSync(join(folder, CHECKSUMS_FILE), forged);
}
