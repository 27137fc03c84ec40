/** Writes the results folder of a search. */

import { join } from "node:path";
import type { z } from "zod";
import { leadingManifestFields } from "../../metrics/estimates/manifest.ts";
import { leadingRequestFields, type StoredRequest } from "../../runner/checkpoints/request.ts";
import { secondsSince } from "../../runner/pool/progress.ts";
import type { ReplicationPool } from "../../runner/pool/replication-pool.ts";
import { manifestScenarioOf, type RunScenario } from "../../runner/stored/described-scenario.ts";
import { withStudyResources } from "../../runner/study-resources.ts";
import { writeAtomically } from "../../storage/atomic-file.ts";
import { writeManifestAndChecksums } from "../../storage/folder/checksums.ts";
import type { ResultsOverwritePolicy } from "../../storage/ownership/result-files.ts";
import { writeScenario } from "../../storage/run-folder.ts";
import { type CellValue, writeRows } from "../../storage/write-rows.ts";
import type { TableDefinition } from "../../tables/table.ts";
import { diagnosticsField, type Warning } from "../../warnings/warning.ts";
import type { SearchControls } from "./evaluation-runner.ts";
import type { SEARCH_MANIFEST_FIELDS } from "./figures.ts";

export interface SearchRequest extends SearchControls {
  readonly seed: string;
  readonly confidence: number;
  readonly workers: number;
  readonly version: string;
  /** The results folder. If it is absent, nothing is written. */
  readonly folder?: string;
  readonly overwrite?: ResultsOverwritePolicy;
  /**
   * Whether this search resumes an earlier one. If so, an interruption leaves the stored result unchanged.
   */
  readonly resumes?: boolean;
}

export interface SearchOutcome<T> extends Pick<SearchMetadata, "quorums"> {
  /** The fields of run.json that are specific to the command (`advise` or `size`). */
  readonly body: T;
  /** The warnings about the replications of the reported designs. */
  readonly warnings?: readonly Warning[];
  /**
   * The table rows and additional files to write to the results folder. If absent, any earlier result is
   * kept.
   */
  readonly stored?: {
    readonly rows: readonly Record<string, CellValue>[];
    /** Additional tables to write, each paired with its rows. */
    readonly more?: readonly (readonly [TableDefinition, readonly Record<string, CellValue>[]])[];
    readonly files: ReadonlyMap<string, string>;
  };
}

export type SearchMetadata = z.infer<z.ZodObject<typeof SEARCH_MANIFEST_FIELDS>>;

/**
 * Locks the results folder, runs `search` on a new pool, and stores its findings. A search is deterministic,
 * so it is resumed by repeating it with the checkpoints of its evaluations.
 */
export function runAndStoreSearch<Command extends "advise" | "size", T>(
  {
    command,
    table,
    scenario,
    ...inputs
  }: {
    readonly command: Command;
    readonly table: TableDefinition;
    readonly scenario: RunScenario;
  } & Pick<StoredRequest, "size" | "real_names">,
  request: SearchRequest,
  search: (pool: ReplicationPool, controls: SearchControls) => Promise<SearchOutcome<T>>,
): Promise<SearchMetadata & T & { command: Command }> {
  const { seed, confidence, version, signal } = request;
  const requestOf = (): StoredRequest => ({
    ...leadingRequestFields(version, command, [scenario]),
    ...inputs,
    seed,
    method: "forced",
    migrations: false,
    confidence,
  });
  return withStudyResources(requestOf, request, async ({ job, poolFor }) => {
    const start = performance.now();
    const pool = poolFor();
    const counts: number[] = [];
    const {
      body,
      stored,
      quorums = [],
      warnings = [],
    } = await search(pool, { job, counts }).finally(() => pool.close());
    const tables = job && stored ? [[table, stored.rows] as const, ...(stored.more ?? [])] : [];
    const result = {
      ...leadingManifestFields(version),
      command,
      scenario: manifestScenarioOf(scenario),
      seed,
      confidence,
      interrupted: signal?.aborted ?? false,
      ...body,
      ...(quorums.length > 0 && { quorums }),
      ...diagnosticsField([...(scenario.caveats?.() ?? []), ...warnings]),
      tables: Object.fromEntries(tables.map(([{ file }, rows]) => [file, rows.length])),
      timing: { workers: pool.threads, wall_s: secondsSince(start), events: pool.events },
    };
    if (job === undefined || stored === undefined) return result;
    const staged = job.stage();
    const metadata = { scenario: scenario.name, scenario_hash: scenario.sha256, seed, version };
    for (const [each, rows] of tables) await writeRows(join(staged, each.file), each, rows, metadata);
    writeScenario(staged, scenario);
    for (const [name, text] of stored.files) writeAtomically(join(staged, name), [text]);
    if (!result.interrupted) job.keepReplications(counts);
    writeManifestAndChecksums(staged, result);
    job.publish();
    return result;
  });
}
