/** Where results go unless told. Scenarios of one name in several files never take each other's place. */
import { realpathSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { isOwnMark, markOf } from "../../compat/cli/index.ts";
import type { Model } from "../../model/model.ts";
import { resultsFolder } from "../../storage/file-name.ts";
import { isFolder, makeFolders, textOfFile } from "../../storage/folder/entries.ts";
import { codeOf, onDisk } from "../../storage/results-error.ts";
import { SOURCE_FILE } from "../../storage/run-folder.ts";
import { writeWhole } from "../../storage/whole-file.ts";
import { UsageError } from "../../usage-error.ts";

/** results/NAME, or results/NAME.2 and so on if that is of other files, or of another variant. It is theirs from now on. */
export function ownFolder(
  name: string,
  files: readonly string[],
  variant?: string,
  models: readonly Model[] = [],
): string {
  // What comes through a pipe has no place.
  const paths = files.map((file) => (file.startsWith("/dev/") ? file : relative(".", realpathSync(file))));
  const source = `${[...paths, ...(variant === undefined ? [] : [`--variant ${variant}`])].join("\n")}\n`;
  const text = markOf(source, models);
  for (let number = 1; ; number++) {
    const folder = `${resultsFolder(name)}${number === 1 ? "" : `.${number}`}`;
    const mark = join(folder, SOURCE_FILE);
    makeOwnFolder(dirname(folder));
    makeOwnFolder(folder);
    onDisk(folder, "written", () => claim(mark, text));
    const found = textOfFile(mark);
    if (!isOwnMark(found, text)) continue;
    if (found !== text) writeWhole(mark, [text]);
    return folder;
  }
}

/** One that nobody named. UsageError for a link, which may have come with somebody's scenario. */
export function makeOwnFolder(folder: string): void {
  makeFolders(folder);
  if (!isFolder(folder))
    throw new UsageError(
      `${folder} is a symbolic link, which quorate does not follow by default; specify the output location with --out`,
    );
}

/** Unless somebody has. */
function claim(mark: string, source: string): void {
  try {
    writeFileSync(mark, source, { flag: "wx" });
  } catch (error) {
    if (codeOf(error) !== "EEXIST") throw error;
  }
}
