/** Where results go unless told. Scenarios of one name in several files never take each other's place. */
import { realpathSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { resultsFolder } from "../../results/file-name.ts";
import { makeFolders, textOfFile } from "../../results/folder/entries.ts";
import { codeOf, onDisk } from "../../results/results-error.ts";
import { SOURCE_FILE } from "../../results/run-folder.ts";

/** results/NAME, or results/NAME.2 and so on if that is of other files, or of another variant. It is theirs from now on. */
export function ownFolder(name: string, files: readonly string[], variant?: string): string {
  // What comes through a pipe has no place.
  const paths = files.map((file) => (file.startsWith("/dev/") ? file : relative(".", realpathSync(file))));
  const source = `${[...paths, ...(variant === undefined ? [] : [`--variant ${variant}`])].join("\n")}\n`;
  for (let number = 1; ; number++) {
    const folder = `${resultsFolder(name)}${number === 1 ? "" : `.${number}`}`;
    const mark = join(folder, SOURCE_FILE);
    makeFolders(folder);
    onDisk(folder, "written", () => claim(mark, source));
    if (textOfFile(mark) === source) return folder;
  }
}

/** Unless somebody has. */
function claim(mark: string, source: string): void {
  try {
    writeFileSync(mark, source, { flag: "wx" });
  } catch (error) {
    if (codeOf(error) !== "EEXIST") throw error;
  }
}
