/**
 * The parts of a run: replications that are finished, on the disk. A replication is the same whoever simulates it and when, so a run that
 * is begun anew and takes what is there comes to the same bytes as one that was never stopped.
 */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import type { KeptRows, ReplicationBatch } from "../../../workers/task.ts";
import type { BranchPlan } from "../../engine/rare-events/plan.ts";
import { batchOf, rowsBetween } from "../../metrics/accumulators/columns.ts";
import { dictionaries, impossibleIn } from "../../metrics/accumulators/possible-rows.ts";
import type { Model } from "../../model/model.ts";
import { sha256 } from "../../storage/folder/checksums.ts";
import {
  damagedPart,
  PART_NAME,
  type StoredStretch,
  type Stretch,
  stretchesIn,
  writePart,
} from "../../storage/folder/part-file.ts";
import { onDisk } from "../../storage/results-error.ts";
import { type ColumnBatch, joinedBatches, sizeOf, type Table } from "../../tables/table.ts";
import { grouped } from "../../text/format/grouped.ts";

/** A part is written when it has taken a tenth of the time so far, within these limits, ms; or when it has so many bytes. */
const SHORTEST = 500;
const LONGEST = 300_000;
const BYTES_MAX = 1 << 23;

/** One of the things that a run simulates: its scenario, a variant, a point of a sweep. */
export interface Design {
  /** Its place among them. */
  readonly number: number;
  readonly model: Model;
  readonly plan: BranchPlan | undefined;
  /** Those that are kept; and all that is kept of their rows, if not all are. */
  readonly tables: readonly Table[];
  readonly thinned?: (batches: readonly ColumnBatch[]) => readonly ColumnBatch[];
}

export class Parts {
  readonly #folder: string;
  readonly #key: string;
  readonly #stored = new Map<string, StoredStretch[]>();
  #underWay: Stretch[] = [];
  #bytes = 0;
  readonly #began = performance.now();
  #written = this.#began;

  /** Those of the run `key` in a folder. ResultsError if one is damaged. */
  constructor(folder: string, key: string) {
    this.#folder = folder;
    this.#key = key;
    for (const name of onDisk(folder, "read", () => readdirSync(folder)))
      if (PART_NAME.exec(name)?.[1] === key) this.#add(join(folder, name));
  }

  get isEmpty(): boolean {
    return this.#stored.size === 0;
  }

  of(design: Design): KeptRows {
    const { number, plan, tables, thinned = (all) => all } = design;
    // Rows by another plan of branches would be of other histories.
    const name = `${number} ${plan ? sha256([String(plan.classes), String(plan.frequencies)]).slice(0, 16) : "plain"}`;
    const from = (first: number) => (this.#stored.get(name) ?? []).filter(({ to }) => to > first);
    return {
      firstFrom: (first) =>
        Math.max(
          first,
          from(first).reduce((least, one) => Math.min(least, one.from), Infinity),
        ),
      read: (first, end) => {
        const [stretch] = from(first).filter((one) => one.from <= first);
        return readStretch(stretch, design, first, Math.min(end, stretch.to));
      },
      keep: (batch) => {
        const all = thinned(batch.batches);
        const kept = { ...batch, batches: tables.map((table) => batchOf(all, table)) };
        this.#keep({ ...kept, design: name });
        return kept;
      },
    };
  }

  /** Writes the part under way. ResultsError if that fails, and it is lost. */
  flush(): void {
    const stretches = grouped(this.#underWay, ({ design }) => design).flatMap(([, own]) => joined(own));
    this.#underWay = [];
    this.#bytes = 0;
    if (stretches.length > 0) this.#add(writePart(this.#folder, this.#key, stretches));
    this.#written = performance.now();
  }

  #keep(stretch: Stretch): void {
    this.#underWay.push(stretch);
    this.#bytes += sizeOf(stretch.batches);
    const now = performance.now();
    const due = Math.min(LONGEST, Math.max(SHORTEST, (now - this.#began) / 10));
    if (this.#bytes >= BYTES_MAX || now - this.#written >= due) this.flush();
  }

  #add(path: string): void {
    for (const stretch of stretchesIn(path)) {
      if (!this.#stored.has(stretch.design)) this.#stored.set(stretch.design, []);
      this.#stored.get(stretch.design)?.push(stretch);
    }
  }
}

function readStretch(
  stretch: StoredStretch,
  { model, tables }: Design,
  from: number,
  to: number,
): ReplicationBatch {
  const all = stretch.read();
  const limits = { horizon: model.horizon, names: dictionaries(model) };
  const isWhole = tables.every(
    (table, i) => all[i]?.table === table.name && impossibleIn(all[i], table, limits, stretch) === undefined,
  );
  if (!isWhole) throw damagedPart(stretch.path);
  const batches = tables.map((table, i) => rowsBetween(all[i], table, from, to));
  // Whole numbers, which add up to those of the stretch however it is cut.
  const eventsBefore = (end: number) =>
    Math.floor((stretch.events * (end - stretch.from)) / (stretch.to - stretch.from));
  return { from, to, batches, events: eventsBefore(to) - eventsBefore(from), findings: [], busy: 0 };
}

/** Of one design, those that follow each other without a gap as one. */
function joined(stretches: readonly Stretch[]): Stretch[] {
  const starts = stretches.flatMap(({ from }, i) => (stretches[i - 1]?.to === from ? [] : i));
  return starts.map((start, i) => {
    const own = stretches.slice(start, starts[i + 1]);
    return {
      ...own[0],
      to: own[own.length - 1].to,
      events: own.reduce((sum, { events }) => sum + events, 0),
      batches: own[0].batches.map((_, table) => joinedBatches(own.map(({ batches }) => batches[table]))),
    };
  });
}
