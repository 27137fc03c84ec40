import { join } from "node:path";
import { rewriteTable } from "../../storage/rewrite-table.ts";
import { withMetadata } from "../../storage/table-source.ts";

/** Adds the entry `replications`, which 0.1.0 wrote, to the metadata of each of a run's table `files`. */
export async function addReplicationsToMetadata(
  folder: string,
  files: readonly string[],
  replications: number,
): Promise<void> {
  for (const file of files)
    await rewriteTable(join(folder, file), (table) =>
      withMetadata(table, { replications: String(replications) }),
    );
}
