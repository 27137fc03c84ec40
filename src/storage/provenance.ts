/** Identifies the build that wrote a result by its package version, stored format and engine version. */
import { z } from "zod";
import { ResultsError } from "./results-error.ts";

/**
 * The version of the results folder's layout. Increment it when a table's columns or the structure of a
 * stored file change, and add a migration to migrations/tables.ts.
 */
export const STORED_FORMAT = 19;

/**
 * The version of the simulation's behavior. Increment it in every commit that changes the results for any
 * scenario and seed, and update the stored answers (docs/contributing/testing.md). Replications from
 * different engine versions are never mixed.
 */
export const ENGINE_VERSION = 206;

/** The last engine version whose replications always began new and healthy. */
const LAST_ENGINE_STARTING_NEW = 137;

export interface Provenance {
  /** The package version. */
  readonly quorate: string;
  readonly format: number;
  readonly engine: number;
}

/**
 * The provenance fields of run.json and request.json. Releases before 0.3.0 wrote only the package version.
 */
export const PROVENANCE_SCHEMA = z.object({
  quorate: z.string().max(40),
  format: z.int().positive().optional(),
  engine: z.int().nonnegative().optional(),
});

export type StoredProvenance = z.infer<typeof PROVENANCE_SCHEMA>;

/** Returns the provenance that this build writes. `quorate` is the package version. */
export function currentProvenance(quorate: string): Provenance {
  return { quorate, format: STORED_FORMAT, engine: ENGINE_VERSION };
}

/**
 * Returns a complete provenance, inferring the stored format and engine version for releases before 0.3.0,
 * which did not record them.
 */
export function completeProvenance({ quorate, format, engine }: StoredProvenance): Provenance {
  const released = quorate === "0.1.0" ? { format: 1, engine: 0 } : { format: 2, engine: 1 };
  return { quorate, format: format ?? released.format, engine: engine ?? released.engine };
}

/** Returns the overrides that give the stored scenario of an older result the start that it had then. */
export function overridesOfOlderStart(stored: StoredProvenance): { initialState?: "new" } {
  return completeProvenance(stored).engine <= LAST_ENGINE_STARTING_NEW ? { initialState: "new" } : {};
}

/**
 * Returns the provenance of the file at `path`. Throws a ResultsError if its format is newer than this build
 * can read.
 */
export function requireSupportedProvenance(stored: StoredProvenance, path: string): Provenance {
  const provenance = completeProvenance(stored);
  if (provenance.format <= STORED_FORMAT) return provenance;
  throw new ResultsError(
    `${path} has format ${provenance.format}, and this version of quorate reads formats up to ${STORED_FORMAT}; install a newer version`,
  );
}

/**
 * Returns a notice that a run was produced by a different engine version, or undefined if the version
 * matches.
 */
export function engineMismatchNotice(stored: StoredProvenance): string | undefined {
  const { quorate, engine } = completeProvenance(stored);
  if (engine === ENGINE_VERSION) return undefined;
  return `This run was made by a different engine version (quorate ${quorate}, engine ${engine}; the installed engine is ${ENGINE_VERSION}).`;
}
