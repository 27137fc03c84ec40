/** Scenarios in files, and the files that they name: all of the language that needs Node. */
import { createHash } from "node:crypto";
import { basename } from "node:path";
import { decoded } from "../../text/decoded.ts";
import type { Path, RawMap } from "../paths.ts";
import { scenarioText, TABLE_MAX } from "../readable.ts";
import { shown } from "../schema/type.ts";
import { type FileTexts, type Resolved, readScenario, variantsIn, wholeOf, writtenIn } from "./load.ts";
import { allRight, type Source, scenarioError } from "./problems.ts";
import { namedBytes, Unreadable } from "./read-file.ts";

/** Reads a scenario file. ScenarioError when its content is wrong, or it cannot be read. */
export function loadScenario(path: string): Resolved {
  return parseScenario(scenarioText(path), path);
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

/** What is written in a scenario and in what it includes, right or not. ScenarioError when either is no map in YAML. */
export function writtenWhole(text: string, fileName: string): RawMap {
  return wholeOf(writtenIn(text, fileName), textOf).data;
}

/** A scenario is called like its file, without folders and ending. */
export function ownNameOf(fileName: string): string {
  return basename(fileName).replace(/\.ya?ml$/, "");
}

/** The text of a file that a scenario names at `path`: a regular one, in its folder or below. ScenarioError for any other. */
export function textOf(name: string, source: Source, path: Path): string {
  try {
    return decoded(namedBytes(name, source.fileName, TABLE_MAX));
  } catch (error) {
    if (!(error instanceof Unreadable)) throw error;
    throw scenarioError(source, [{ path, message: `${shown(name)} cannot be read: ${error.message}` }]);
  }
}

/** A scenario as it is written, then each of its variants. ScenarioError with what is wrong in any of them. */
export function parseVariants(
  text: string,
  fileName: string,
  overrides: Readonly<Record<string, unknown>> = {},
): Resolved[] {
  const { name: _, ...changes } = overrides;
  const { variants } = variantsIn(writtenIn(text, fileName), ownNameOf(fileName), overrides);
  const readVariant = (name: string) => () => parseScenario(text, fileName, changes, {}, name);
  return allRight([() => parseScenario(text, fileName, overrides), ...[...variants.keys()].map(readVariant)]);
}

/** SHA-256 of the text and of the files it names, in hex: names a scenario in results. */
export function scenarioHash(text: string, files: FileTexts): string {
  const hash = createHash("sha256").update(text);
  for (const name of Object.keys(files).sort()) hash.update(JSON.stringify([name, files[name]]));
  return hash.digest("hex");
}
