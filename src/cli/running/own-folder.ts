/** Where results go unless told. Scenarios of one name in several files never take each other's place. */
import { existsSync, readFileSync, realpathSync } from "node:fs";
import { join, relative } from "node:path";
import { resultsFolder } from "../../results/file-name.ts";
import { claimFolder, SOURCE_FILE } from "../../results/run-folder.ts";

/** results/NAME, or results/NAME.2 and so on if that is of other files, or of another variant. It is theirs from now on. */
export function ownFolder(name: string, files: readonly string[], variant?: string): string {
  // What comes through a pipe has no place.
  const paths = files.map((file) => (file.startsWith("/dev/") ? file : relative(".", realpathSync(file))));
  const source = `${[...paths, ...(variant === undefined ? [] : [`--variant ${variant}`])].join("\n")}\n`;
  for (let number = 1; ; number++) {
    const folder = `${resultsFolder(name)}${number === 1 ? "" : `.${number}`}`;
    const mark = join(folder, SOURCE_FILE);
    if (!existsSync(mark)) claimFolder(folder, source);
    if (readFileSync(mark, "utf8") === source) return folder;
  }
}
