/** Values of command-line options; what is wrong with one is said in a single line that commander prints. */
import { InvalidArgumentError } from "commander";
import { POINTS_MAX } from "../../analysis/sweep/outcome.ts";
import type { Share } from "../../runner/checkpoints/job.ts";
import { parseUnit } from "../../text/units.ts";

const REPLICATIONS_MAX = 999_999_999;
const WORKERS_MAX = 1024;
const OBSERVATIONS_MAX = 1_000_000;
const SIMULATIONS_MIN = 19;
const SIMULATIONS_MAX = 100_000;

/** A whole number of replications from 1. */
export function parseReplications(text: string): number {
  return parseWhole(text, " of replications", REPLICATIONS_MAX);
}

/** Designs of a sweep. */
export function parseDesigns(text: string): number {
  return parseWhole(text, "", POINTS_MAX);
}

/** Trajectories or samples of a sweep, which need others to be compared with. */
export function parseSamples(text: string): number {
  return parseWhole(text, "", POINTS_MAX, 2);
}

/** `3/16`: the third of sixteen. */
export function parsePart(text: string): Share {
  const [, number, of] = (/^(\d{1,6})\/(\d{1,6})$/.exec(text) ?? []).map(Number);
  if (!(number >= 1 && number <= of))
    throw new InvalidArgumentError(
      "It must be K/N with K from 1 to N, such as 3/16 for the 3rd of 16 shards.",
    );
  return { number, of };
}

export function parseWorkers(text: string): number {
  return parseWhole(text, " of threads", WORKERS_MAX);
}

/** The number of something that is counted from 0. */
export function parseNumber(text: string): number {
  return parseWhole(text, "", REPLICATIONS_MAX, 0);
}

/** Parts under observation. */
export function parsePopulation(text: string): number {
  return parseWhole(text, " of components", OBSERVATIONS_MAX);
}

/** Simulated samples behind a p-value: with fewer than 19 none can be below 5 %. */
export function parseSimulations(text: string): number {
  return parseWhole(text, " of simulations", SIMULATIONS_MAX, SIMULATIONS_MIN);
}

/** Histories behind a backtest: with fewer than 100 hardly any log can be far enough off. */
export function parseHistories(text: string): number {
  return parseWhole(text, " of replications", SIMULATIONS_MAX, 100);
}

/** A unit of durations, kept as text. */
export function parseUnitOfTime(text: string): string {
  const parsed = parseUnit(`1${text}`, "duration");
  if ("problem" in parsed) throw new InvalidArgumentError("It must be one of us, ms, s, min, h, d, w, y.");
  return text;
}

function parseWhole(text: string, what: string, maximum: number, minimum = 1): number {
  const isGrouped = /^\s*\d{1,3}([_,]\d{3})+\s*$/.test(text);
  const value = Number(isGrouped ? text.replaceAll(/[_,]/g, "") : text);
  if (text.trim() === "" || !Number.isInteger(value) || value < minimum || value > maximum) {
    throw new InvalidArgumentError(`It must be a whole number${what} from ${minimum} to ${maximum}.`);
  }
  return value;
}

/** How many parts fail together. */
export function parseSetSize(text: string): number {
  return parseWhole(text, " of components", 3);
}

/** A percentage strictly between 0 and 100, as a share. */
export function parsePercentage(text: string): number {
  const parsed = parseUnit(text, "percentage");
  if ("problem" in parsed) throw new InvalidArgumentError(sentence(parsed.problem));
  if (!(parsed.value > 0 && parsed.value < 1)) {
    throw new InvalidArgumentError("It must be more than 0% and less than 100%.");
  }
  return parsed.value;
}

/** A duration, s, of more than 0. */
export function parseDuration(text: string): number {
  const parsed = parseUnit(text, "duration");
  if ("problem" in parsed) throw new InvalidArgumentError(sentence(parsed.problem));
  if (!(parsed.value > 0)) throw new InvalidArgumentError("It must be longer than 0.");
  return parsed.value;
}

/** A duration, checked and kept as text: the scenario reads it. */
export function parseDurationText(text: string): string {
  const parsed = parseUnit(text, "duration");
  if ("problem" in parsed) throw new InvalidArgumentError(sentence(parsed.problem));
  if (!(parsed.value > 0)) throw new InvalidArgumentError("It must be longer than 0.");
  return text;
}

/** Most characters of a seed. */
const SEED_MAX = 200;

/** Any short text on one line. */
export function parseSeed(text: string): string {
  if (text === "" || text.length > SEED_MAX || /\p{Cc}/u.test(text)) {
    throw new InvalidArgumentError(`It must be a string of 1 to ${SEED_MAX} characters on one line.`);
  }
  return text;
}

/** Tables that are written only when asked for. */
const OPTIONAL_TABLES = ["migrations"];

export function parseTables(text: string): string[] {
  const names = text.split(",").map((name) => name.trim());
  const unknown = names.find((name) => !OPTIONAL_TABLES.includes(name));
  if (unknown !== undefined) {
    throw new InvalidArgumentError(`The optional tables are: ${OPTIONAL_TABLES.join(", ")}.`);
  }
  return names;
}

function sentence(text: string): string {
  return text.endsWith(".") ? text : `${text}.`;
}

/** A moment as it is printed, `day 34`, `day 34 07:12`, `day 34 07:12:05.3`, or as a duration: `34d`; s. */
export function parseDayTime(text: string): number {
  const written = /^\s*day (\d+)(?: (\d{1,2}):(\d{2})(?::(\d{2}(?:\.\d+)?))?)?\s*$/.exec(text);
  if (written !== null) {
    const [day, hours, minutes, seconds] = written.slice(1).map((part) => Number(part ?? 0));
    if (hours < 24 && minutes < 60 && seconds < 60) return ((day * 24 + hours) * 60 + minutes) * 60 + seconds;
  }
  const parsed = parseUnit(text, "duration");
  // "day" alone is a duration, and no moment.
  if ("problem" in parsed || !(parsed.value >= 0) || !/\d/.test(text)) {
    throw new InvalidArgumentError(
      'It must be a point in time, such as "day 34 07:12:05.3", "day 34" or 34d.',
    );
  }
  return parsed.value;
}
