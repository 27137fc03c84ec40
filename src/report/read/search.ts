import type { z } from "zod";
import { verifiedResultFilePath } from "../../storage/folder/checksums.ts";
import { PROVENANCE_SCHEMA, requireSupportedProvenance } from "../../storage/provenance.ts";
import { readJson } from "../../storage/read-json.ts";
import { RUN_MANIFEST_FILE } from "../../storage/run-folder.ts";

/**
 * Reads the run.json of a search in `folder` and validates it against the schema `manifest`. Throws a
 * ResultsError if the file is missing, damaged or of a newer format.
 */
export function readSearchManifest<T>(folder: string, manifest: z.ZodType<T>): T {
  const file = verifiedResultFilePath(folder, RUN_MANIFEST_FILE);
  requireSupportedProvenance(readJson(file, PROVENANCE_SCHEMA), file);
  return readJson(file, manifest);
}
