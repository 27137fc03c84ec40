/** Which build wrote a result: the package version, the stored format and the engine version. */
import { z } from "zod";
import { ResultsError } from "./results-error.ts";

/**
 * The layout of a result folder. Raise it when a table gains a column or a stored file changes its structure, and add a
 * migration to table-migrations.ts.
 */
export const STORED_FORMAT = 3;

/**
 * The version of the engine's results. Raise it when any scenario and seed give other numbers. Replications of two engine
 * versions are never mixed.
 */
export const ENGINE_VERSION = 2;

export interface Provenance {
  /** The package version. */
  readonly quorate: string;
  readonly format: number;
  readonly engine: number;
}

/** The provenance fields of run.json and request.json. Releases before 0.3.0 wrote only the package version. */
export const PROVENANCE = z.object({
  quorate: z.string().max(40),
  format: z.int().positive().optional(),
  engine: z.int().nonnegative().optional(),
});

export type StoredProvenance = z.infer<typeof PROVENANCE>;

/** The provenance that this build writes, given its package version. */
export function currentProvenance(quorate: string): Provenance {
  return { quorate, format: STORED_FORMAT, engine: ENGINE_VERSION };
}

/** Fills in the numbers of the two releases that did not store them. */
export function provenanceOf({ quorate, format, engine }: StoredProvenance): Provenance {
  const released = quorate === "0.1.0" ? { format: 1, engine: 0 } : { format: 2, engine: 1 };
  return { quorate, format: format ?? released.format, engine: engine ?? released.engine };
}

/** Returns the provenance of the file at `path`. Throws a ResultsError if its format is newer than this build can read. */
export function readableProvenance(stored: StoredProvenance, path: string): Provenance {
  const provenance = provenanceOf(stored);
  if (provenance.format <= STORED_FORMAT) return provenance;
  throw new ResultsError(
    `${path} has format ${provenance.format}, and this version of quorate reads formats up to ${STORED_FORMAT}; install a newer version`,
  );
}

/** Says that a run was made by another engine than this build's. Returns undefined if the engine is the same. */
export function engineNotice(stored: StoredProvenance): string | undefined {
  const { quorate, engine } = provenanceOf(stored);
  if (engine === ENGINE_VERSION) return undefined;
  return `This run was made by a different engine version (quorate ${quorate}, engine ${engine}; the installed engine is ${ENGINE_VERSION}).`;
}
