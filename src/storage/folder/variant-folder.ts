import { fileName } from "../file-name.ts";
import { RUN_FILES, SOURCE_FILE, UNFINISHED } from "../run-folder.ts";

const TAKEN = [...RUN_FILES, SOURCE_FILE, UNFINISHED].map((name) => name.toLowerCase());

/** Name of the folder of a variant, inside that of the comparison; never that of something else in there. */
export function variantFolder(name: string): string {
  const own = fileName(name);
  return TAKEN.includes(own.toLowerCase()) ? `${own}_` : own;
}
