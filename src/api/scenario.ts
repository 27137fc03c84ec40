/** Scenarios for programs: loaded, changed by path, and ready to run. */
import { DEFAULT_REPLICATIONS } from "../compat/api/index.ts";
import { type RunScenario, runScenario } from "../experiment/run/scenario.ts";
import type { Model } from "../model/model.ts";
import { compile, parseScenario as parse, type Resolved } from "../scenario/index.ts";
import { scenarioText } from "../scenario/readable.ts";

/** A value to set in a scenario, as in YAML: `16`, `"4h"`, `{mtbf: "1y", mttr: "4h"}`; null takes a key away. */
export type ScenarioValue =
  | string
  | number
  | boolean
  | null
  | readonly ScenarioValue[]
  | { readonly [key: string]: ScenarioValue };

/** Values by path: `{"clusters.prod.hosts.esx.count": 16}`. */
export type Changes = Readonly<Record<string, ScenarioValue>>;

/** A scenario that is right. Immutable: what changes it returns another one. */
export class LoadedScenario {
  readonly #fileName: string;
  readonly #changes: Changes;
  readonly #resolved: Resolved;
  readonly #model: Model;

  /** Use `loadScenario` or `parseScenario`. */
  constructor(text: string, fileName: string, changes: Changes = {}, variant?: string) {
    this.#fileName = fileName;
    this.#changes = changes;
    this.#resolved = parse(text, fileName, changes, {}, variant);
    this.#model = compile(this.#resolved);
  }

  /** Its name, or that of the variant it is. */
  get name(): string {
    return this.#model.name;
  }

  get title(): string {
    return this.#model.title;
  }

  /** @deprecated The `replications` of a 0.1.0 file, or 200. Use the option `replications` of `run` and `compare`. */
  get replications(): number {
    return this.#model.legacy?.replications ?? DEFAULT_REPLICATIONS;
  }

  /** Names of its services, in their order. */
  get services(): readonly string[] {
    return this.#model.services.map(({ name }) => name);
  }

  /** Names of the variants written in it. */
  get variants(): readonly string[] {
    return this.#resolved.variants;
  }

  /** One of its variants, with the same changes on top. RangeError if it has none of that name. */
  variant(name: string): LoadedScenario {
    if (!this.variants.includes(name))
      throw new RangeError(`${this.#fileName} has no variant ${JSON.stringify(name)}`);
    return new LoadedScenario(this.#text, this.#fileName, this.#changes, name);
  }

  /**
   * The scenario with other values at some paths; give it another `name` to compare it with this one. ScenarioError if
   * that makes it wrong.
   */
  with(changes: Changes): LoadedScenario {
    const all = { ...this.#changes, ...changes };
    return new LoadedScenario(this.#text, this.#fileName, all, this.#resolved.variant);
  }

  get #text(): string {
    return this.#resolved.source.text;
  }

  /** What the experiments take. */
  compiled(): { readonly scenario: RunScenario; readonly model: Model } {
    return { scenario: runScenario(this.#resolved, this.#model), model: this.#model };
  }
}

/**
 * Reads a scenario file and checks all of it. Throws a ScenarioError, whose message names file, line and column of
 * everything that is wrong, or why the file cannot be read; in that case it also has the system's `code`, such as ENOENT.
 */
export function loadScenario(path: string, changes: Changes = {}): LoadedScenario {
  return new LoadedScenario(scenarioText(path), path, changes);
}

/** The same for a text; `fileName` is for messages, and files it names are looked for beside it. */
export function parseScenario(
  text: string,
  fileName = "scenario.yaml",
  changes: Changes = {},
): LoadedScenario {
  return new LoadedScenario(text, fileName, changes);
}
