/** The two files of an import: the estate, which is written anew, and the scenario beside it, which never is. */
import { existsSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import type { State } from "../../import/changes.ts";
import { ESTATE_FILE, ESTATE_MARK } from "../../import/write/estate.ts";
import { compile, parseScenario, ScenarioError, writtenIn } from "../../scenario/index.ts";
import { scenarioText } from "../../scenario/readable.ts";
import { makeFolders } from "../../storage/folder/entries.ts";
import { UsageError } from "../../usage-error.ts";
import { writeNamedFile } from "../running/write-file.ts";

/** A scenario that adds nothing. */
export const ALONE = `include: ${ESTATE_FILE}`;

export class Folder {
  readonly scenarioFile: string;
  readonly estateFile: string;
  /** Their texts, if they are there. */
  readonly scenario: string | undefined;
  readonly estate: string | undefined;

  /** UsageError for files that are there and not those of an import. */
  constructor(out: string) {
    if (!/\.ya?ml$/.test(out) || basename(out).toLowerCase() === ESTATE_FILE)
      throw new UsageError(
        `--out must be a .yaml or .yml file other than ${ESTATE_FILE}, such as scenario.yaml; ${ESTATE_FILE} is written to the same folder`,
      );
    this.scenarioFile = out;
    this.estateFile = join(dirname(out), ESTATE_FILE);
    [this.scenario, this.estate] = [out, this.estateFile].map((file) =>
      existsSync(file) ? scenarioText(file) : undefined,
    );
    if (this.estate !== undefined && !this.estate.includes(ESTATE_MARK))
      throw new UsageError(
        `${this.estateFile} was not written by quorate import and would be overwritten; move it, or choose another folder with --out`,
      );
    if (this.scenario !== undefined && this.#includedBy(this.scenario) === undefined)
      throw new UsageError(
        `${out} already exists and does not include ${ESTATE_FILE}; add the line "${ALONE}" to it, or choose another file with --out`,
      );
  }

  /** A scenario as if it lay here with this estate, or what is wrong with it. */
  stateOf(scenario: string, estate: string, name: string): State | ScenarioError {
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

  /** The estate whole or not at all, and the scenario unless there is one. */
  write(estate: string, scenario: string): void {
    makeFolders(dirname(this.estateFile));
    writeNamedFile(this.estateFile, estate);
    if (this.scenario === undefined) writeNamedFile(this.scenarioFile, scenario, false);
  }

  /** The estate's name as a scenario spells it, if it includes that. */
  #includedBy(scenario: string): string | undefined {
    const { include } = writtenIn(scenario, this.scenarioFile).data;
    return typeof include === "string" && join(include) === ESTATE_FILE ? include : undefined;
  }
}
