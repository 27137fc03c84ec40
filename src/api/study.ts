/** Defines the tables that `batch` and `sweep` return, and provides the output folder that they write to. */
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { ServiceRootCauseRow } from "../metrics/estimates/causes.ts";
import type { MetricRow } from "../metrics/estimates/metric-rows.ts";

/** A row of designs.arrow: the key `variant`, and the value of each input that differs between designs. */
export type DesignRow = Readonly<Record<string, number | string | boolean | null>>;

/** The tables that both `batch` and `sweep` return. They join on the column `variant`. */
export interface StudyTables {
  readonly designs: readonly DesignRow[];
  readonly metrics: readonly MetricRow[];
  readonly causes: readonly ServiceRootCauseRow[];
}

/** Calls `work` with `folder`, or else with a temporary folder that is removed afterwards. */
export async function withOutputFolder<T>(
  folder: string | undefined,
  work: (folder: string) => Promise<T>,
): Promise<T> {
  if (folder !== undefined) return work(folder);
  using temporary = mkdtempDisposableSync(join(tmpdir(), "quorate-"));
  return await work(temporary.path);
}
