/** Scenarios in files, and the files that they name: all of the language that needs Node. */
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { basename, dirname, resolve } from "node:path";
import { decoded } from "../../text/decoded.ts";
import type { Path } from "../paths.ts";
import { type FileTexts, type Resolved, readScenario, writtenIn } from "./load.ts";
import { allRight, type Source, scenarioError } from "./problems.ts";
import { takeVariants } from "./variants.ts";

/** Reads a scenario file. ScenarioError when its content is wrong, a system error when it cannot be read. */
export function loadScenario(path: string): Resolved {
  return parseScenario(readFileSync(path, "utf8"), path);
}

/** `readScenario` of one whose other files lie beside `fileName`, unless they are among `files`. */
export function parseScenario(
  text: string,
  fileName: string,
  overrides: Readonly<Record<string, unknown>> = {},
  files: FileTexts = {},
  variant?: string,
): Resolved {
  return readScenario(
    { text, fileName, ownName: ownNameOf(fileName), overrides, files, variant },
    { textOf },
  );
}

/** A scenario is called like its file, without folders and ending. */
export function ownNameOf(fileName: string): string {
  return basename(fileName).replace(/\.ya?ml$/, "");
}

/** The text of a file that is named in a scenario and lies beside it. */
function textOf(name: string, source: Source, path: Path): string {
  try {
    return decoded(readFileSync(resolve(dirname(source.fileName), name)));
  } catch (error) {
    const message = `${JSON.stringify(name)} cannot be read (${(error as NodeJS.ErrnoException).code})`;
    throw scenarioError(source, [{ path, message }]);
  }
}

/** A scenario as it is written, then each of its variants. ScenarioError with what is wrong in any of them. */
export function parseVariants(
  text: string,
  fileName: string,
  overrides: Readonly<Record<string, unknown>> = {},
): Resolved[] {
  const { name: _, ...changes } = overrides;
  const { variants } = takeVariants(writtenIn(text, fileName).data, ownNameOf(fileName));
  const readVariant = (name: string) => () => parseScenario(text, fileName, changes, {}, name);
  return allRight([() => parseScenario(text, fileName, overrides), ...[...variants.keys()].map(readVariant)]);
}

/** SHA-256 of the text and of the files it names, in hex: names a scenario in results. */
export function scenarioHash(text: string, files: FileTexts): string {
  const hash = createHash("sha256").update(text);
  for (const name of Object.keys(files).sort()) hash.update(JSON.stringify([name, files[name]]));
  return hash.digest("hex");
}
