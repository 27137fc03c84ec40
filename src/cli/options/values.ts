/**
 * Parsers for the values of command-line options. For an invalid value, each throws an error with a one-line
 * message, which the `commander` library prints.
 */
import { InvalidArgumentError } from "commander";
import type { Shard } from "../../runner/checkpoints/job.ts";
import { SWEEP_DESIGNS_MAX } from "../../runner/checkpoints/limits.ts";
import { parseNumberWithUnit } from "../../text/units.ts";

const REPLICATIONS_MAX = 999_999_999;
const WORKERS_MAX = 1024;
const PARALLEL_MAX = 50_000;
const OBSERVATIONS_MAX = 1_000_000;
const SIMULATIONS_MIN = 19;
const SIMULATIONS_MAX = 100_000;

/** Parses a number of replications, which must be at least 1. */
export function parseReplications(text: string): number {
  return parseWhole(text, " of replications", REPLICATIONS_MAX);
}

/** Parses the number of designs in a sweep. */
export function parseDesignCount(text: string): number {
  return parseWhole(text, "", SWEEP_DESIGNS_MAX);
}

/**
 * Parses the number of Morris trajectories or Sobol samples. The minimum is 2, because the spread of a single
 * one cannot be measured.
 */
export function parseSensitivitySampleCount(text: string): number {
  return parseWhole(text, "", SWEEP_DESIGNS_MAX, 2);
}

/** Parses a shard such as `3/16`, the third of sixteen. */
export function parseShard(text: string): Shard {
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

/** Parses a zero-based index, such as the number of a replication or an incident. */
export function parseIndex(text: string): number {
  return parseWhole(text, "", REPLICATIONS_MAX, 0);
}

/** Parses the number of components that a log covers. */
export function parsePopulation(text: string): number {
  return parseWhole(text, " of components", OBSERVATIONS_MAX);
}

/** Parses the number of bootstrap samples for a p-value. With fewer than 19, no p-value can reach 5 %. */
export function parseBootstrapSampleCount(text: string): number {
  return parseWhole(text, " of simulations", SIMULATIONS_MAX, SIMULATIONS_MIN);
}

/**
 * Parses the number of replications in a backtest. With fewer than 100, the test could hardly reject any log.
 */
export function parseBacktestReplications(text: string): number {
  return parseWhole(text, " of replications", SIMULATIONS_MAX, 100);
}

/** Validates a unit of time, such as `h`, and returns it as text. */
export function parseUnitOfTime(text: string): string {
  const parsed = parseNumberWithUnit(`1${text}`, "duration");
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

/** Parses the number of components that fail together in a contingency analysis. */
export function parseFailureSetSize(text: string): number {
  return parseWhole(text, " of components", 3);
}

/** Parses a percentage strictly between 0 and 100, and returns it as a fraction. */
export function parsePercentage(text: string): number {
  const parsed = parseNumberWithUnit(text, "percentage");
  if ("problem" in parsed) throw new InvalidArgumentError(sentence(parsed.problem));
  if (!(parsed.value > 0 && parsed.value < 1)) {
    throw new InvalidArgumentError("It must be more than 0% and less than 100%.");
  }
  return parsed.value;
}

/** Parses a positive duration and returns it in seconds. */
export function parseDuration(text: string): number {
  const parsed = parseNumberWithUnit(text, "duration");
  if ("problem" in parsed) throw new InvalidArgumentError(sentence(parsed.problem));
  if (!(parsed.value > 0)) throw new InvalidArgumentError("It must be longer than 0.");
  return parsed.value;
}

/** Parses a duration that may be 0, and returns it in seconds. */
export function parseNonNegativeDuration(text: string): number {
  return /^0+s?$/.test(text) ? 0 : parseDuration(text);
}

/** Parses the number of machines in one step of a roll. */
export function parseRollStepSize(text: string): number {
  return parseWhole(text, "", PARALLEL_MAX);
}

/** Validates a positive duration and returns it as text, for use as an override of a scenario key. */
export function parseDurationText(text: string): string {
  const parsed = parseNumberWithUnit(text, "duration");
  if ("problem" in parsed) throw new InvalidArgumentError(sentence(parsed.problem));
  if (!(parsed.value > 0)) throw new InvalidArgumentError("It must be longer than 0.");
  return text;
}

/** The maximum length of a seed, in characters. */
const SEED_MAX = 200;

/** Validates a random seed, which can be any short, non-empty text without control characters. */
export function parseSeed(text: string): string {
  if (text === "" || text.length > SEED_MAX || /\p{Cc}/u.test(text)) {
    throw new InvalidArgumentError(`It must be a string of 1 to ${SEED_MAX} characters on one line.`);
  }
  return text;
}

/** The result tables that are written only if `--tables` names them. */
const OPTIONAL_TABLES = ["migrations"];

/** Parses the comma-separated names of optional result tables for `--tables`. */
export function parseResultTableNames(text: string): string[] {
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

/**
 * Parses a simulated time and returns it in seconds. Accepts the printed forms `day 34`, `day 34 07:12` and
 * `day 34 07:12:05.3`, and durations such as `34d`.
 */
export function parseSimulatedTime(text: string): number {
  const written = /^\s*day (\d+)(?: (\d{1,2}):(\d{2})(?::(\d{2}(?:\.\d+)?))?)?\s*$/.exec(text);
  if (written !== null) {
    const [day, hours, minutes, seconds] = written.slice(1).map((part) => Number(part ?? 0));
    if (hours < 24 && minutes < 60 && seconds < 60) return ((day * 24 + hours) * 60 + minutes) * 60 + seconds;
  }
  const parsed = parseNumberWithUnit(text, "duration");
  // Require a digit, because "day" alone parses as a duration but is not a point in time.
  if ("problem" in parsed || !(parsed.value >= 0) || !/\d/.test(text)) {
    throw new InvalidArgumentError(
      'It must be a point in time, such as "day 34 07:12:05.3", "day 34" or 34d.',
    );
  }
  return parsed.value;
}

export function parseCores(text: string): number {
  return parseWhole(text, " of cores", 100_000);
}

/** Checks a size such as 512GiB, and returns it as written. */
export function parseSizeText(text: string): string {
  const parsed = parseNumberWithUnit(text, "size");
  if ("problem" in parsed) throw new InvalidArgumentError(sentence(parsed.problem));
  if (!(parsed.value >= 1e9 && parsed.value <= 1e16))
    throw new InvalidArgumentError("It must be from 1GB to 10000TB.");
  return text;
}

/** Parses a percentage from 0 to `most` percent, and returns it as a fraction. */
export function parsePercentageUpTo(text: string, most: number): number {
  const parsed = parseNumberWithUnit(text, "percentage");
  if ("problem" in parsed || !(parsed.value >= 0 && parsed.value <= most / 100))
    throw new InvalidArgumentError(`It must be a percentage from 0% to ${most}%.`);
  return parsed.value;
}
