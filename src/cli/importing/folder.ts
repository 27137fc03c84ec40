/**
 * Manages the files of an import. Every import overwrites estate.yaml and estate-names.json, which holds the
 * real names, whereas the user's scenario is written only once.
 */
import { existsSync, rmSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import type { ImportSnapshot } from "../../import/changes.ts";
import { ESTATE_FILE, type Estate } from "../../import/write/estate.ts";
import { compile, parseScenario, parseYamlMap, ScenarioError } from "../../scenario/index.ts";
import { readInputFile, readScenarioText } from "../../scenario/input-files.ts";
import {
  IMPORTED_FILE_MARKER,
  isRealNamesFileText,
  REAL_NAMES_FILE,
  REAL_NAMES_FILE_BYTES_MAX,
  realNamesFileText,
} from "../../scenario/real-names.ts";
import { makeFolders } from "../../storage/folder/entries.ts";
import { UsageError } from "../../usage-error.ts";
import { writeOutputFile } from "../running/write-file.ts";

/** The text of a scenario that only includes estate.yaml, the imported inventory. */
export const ESTATE_ONLY_SCENARIO = `include: ${ESTATE_FILE}`;

export class ImportFolder {
  readonly scenarioFile: string;
  readonly estateFile: string;
  readonly #namesFile: string;
  /**
   * The current texts of the scenario file and of estate.yaml, the imported inventory. Each is undefined if
   * its file does not exist.
   */
  readonly scenario: string | undefined;
  readonly estate: string | undefined;

  /**
   * Reads the scenario file `out` and the imported inventory (estate.yaml) next to it, if they exist. Throws
   * a UsageError if `out` is not a valid name or does not include the estate, or if the import would
   * overwrite a file that it did not write.
   */
  constructor(out: string) {
    if (!/\.ya?ml$/.test(out) || basename(out).toLowerCase() === ESTATE_FILE)
      throw new UsageError(
        `--out must be a .yaml or .yml file other than ${ESTATE_FILE}, such as scenario.yaml; ${ESTATE_FILE} is written to the same folder`,
      );
    this.scenarioFile = out;
    this.estateFile = join(dirname(out), ESTATE_FILE);
    [this.scenario, this.estate] = [out, this.estateFile].map((file) =>
      existsSync(file) ? readScenarioText(file) : undefined,
    );
    this.#namesFile = join(dirname(out), REAL_NAMES_FILE);
    const foreign = (file: string): UsageError =>
      new UsageError(
        `${file} was not written by quorate import and would be overwritten; move it, or choose another folder with --out`,
      );
    if (this.estate !== undefined && !this.estate.includes(IMPORTED_FILE_MARKER))
      throw foreign(this.estateFile);
    if (
      existsSync(this.#namesFile) &&
      !isRealNamesFileText(readInputFile(this.#namesFile, REAL_NAMES_FILE_BYTES_MAX).toString())
    )
      throw foreign(this.#namesFile);
    if (this.scenario !== undefined && this.#includedBy(this.scenario) === undefined)
      throw new UsageError(
        `${out} already exists and does not include ${ESTATE_FILE}; add the line "${ESTATE_ONLY_SCENARIO}" to it, or choose another file with --out`,
      );
  }

  /**
   * Compiles the `scenario` text with `estate`, the text of the imported inventory, as if both files were in
   * this folder. If the result is invalid, returns the ScenarioError instead of throwing it.
   */
  tryCompile(scenario: string, estate: string, name: string): ImportSnapshot | ScenarioError {
    try {
      const resolved = parseScenario(
        scenario,
        this.scenarioFile,
        { name },
        { [this.#includedBy(scenario) ?? ESTATE_FILE]: estate },
      );
      return { resolved, model: compile(resolved) };
    } catch (error) {
      if (error instanceof ScenarioError) return error;
      throw error;
    }
  }

  /**
   * Replaces estate.yaml, and then replaces or removes estate-names.json, which maps the names to real
   * objects. Each write is atomic. Creates the scenario file if it is missing.
   */
  write({ text, realNames }: Estate, scenario: string): void {
    makeFolders(dirname(this.estateFile));
    writeOutputFile(this.estateFile, text);
    // The names file contains the hash of its estate. If the program crashes at this point, the old names
    // file therefore cannot be used with the new estate.
    if (realNames === undefined) rmSync(this.#namesFile, { force: true });
    else writeOutputFile(this.#namesFile, realNamesFileText(realNames, text));
    if (this.scenario === undefined) writeOutputFile(this.scenarioFile, scenario, false);
  }

  /**
   * Returns the path by which the scenario key `include` refers to estate.yaml, or undefined if the scenario
   * does not include that file.
   */
  #includedBy(scenario: string): string | undefined {
    const { include } = parseYamlMap(scenario, this.scenarioFile).data;
    return typeof include === "string" && join(include) === ESTATE_FILE ? include : undefined;
  }
}
