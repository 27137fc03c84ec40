/** Inputs of which only a range is known. A model has their middle values; each world of a run has a model of its own. */
import { StateArrays } from "../kernel/arrays.ts";
import { Streams } from "../kernel/streams.ts";
import { shuffled } from "../statistics/sensitivity/latin-hypercube.ts";
import { Doubt } from "../statistics/uncertainty/doubt.ts";
import { WORLDS } from "../statistics/uncertainty/worlds.ts";

export interface Unknown {
  /** Its path in the scenario. */
  readonly name: string;
  /** As a scenario writes them. */
  readonly range: string;
  readonly middle: string;
}

export interface Unknowns {
  readonly inputs: readonly Unknown[];
  /** From which the models of the worlds are made. */
  readonly written: Written;
}

/** All that says what a scenario is, as plain data. */
export interface Written {
  readonly text: string;
  /** For messages; and what it is called, unless it is a variant. */
  readonly fileName: string;
  readonly ownName: string;
  /** Values by path (`clusters.prod.hosts.esx.count`: 16; null takes a key away), over those of the variant; and perhaps a `name`. */
  readonly overrides: Readonly<Record<string, unknown>>;
  /** Texts of the files that it names, by these names. */
  readonly files: Readonly<Record<string, string>>;
  readonly variant?: string;
}

/** No world has an input of which less, or more, is less likely than this. */
export const LEVEL_LEAST = 0.5 / WORLDS;

/**
 * By world: the chance that an input is less than it is there. Each hundredth comes once (a Latin hypercube), in an order that hangs on
 * seed and name alone: variants have the same worlds.
 */
export function levelsOfInput(seed: string, name: string): Float64Array {
  const streams = new Streams(new StateArrays(), [`unknown|${name}`]);
  streams.reseed(seed, 0);
  return Float64Array.from(
    shuffled(WORLDS, () => streams.uniform(0)),
    (place) => LEVEL_LEAST + place / WORLDS,
  );
}

/** About the inputs of any of these models. */
export function doubtOf(
  seed: string,
  ...models: readonly { readonly unknowns?: Pick<Unknowns, "inputs"> }[]
): Doubt {
  const inputs = models.flatMap(({ unknowns }) => unknowns?.inputs ?? []);
  return new Doubt(new Map(inputs.map(({ name }) => [name, levelsOfInput(seed, name)])));
}
