/** run.json of a run and of a comparison: what ran and how, the same object whether written or read. */
import { z } from "zod";
import { currentProvenance, type Provenance } from "../../results/provenance.ts";
import type { WarningCode } from "../../warnings/catalog.ts";
import type { Warning } from "../../warnings/warning.ts";

/** The `version` field of run.json and of `--json` output. It stays 1, because fields are only ever added. */
export const JSON_VERSION = 1;

/** The first fields of every run.json and of the `--json` output that repeats it. `quorate` is the package version. */
export function manifestHead(quorate: string): { readonly version: number } & Provenance {
  return { version: JSON_VERSION, ...currentProvenance(quorate) };
}

export const SCENARIO = z.object({
  name: z.string(),
  title: z.string(),
  /** The variant of the text that it is; none as it is written. */
  variant: z.string().optional(),
  /** What was changed in it from outside, by path. */
  changes: z.record(z.string(), z.unknown()).optional(),
  /** Of its text and the files it names, hex. */
  sha256: z.string(),
});

/** How well the downtime of a service was to be known, how many replications that takes by the pilot, and what was reached. */
const PRECISION = z.object({
  service: z.string(),
  precision: z.number(),
  replications: z.number().nullable(),
  reached: z.number().nullable(),
});

/** What decided how many replications were run. */
const METHOD = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("fixed") }),
  z.object({
    kind: z.literal("precision"),
    precision: z.number(),
    maximum: z.number(),
    /** Nobody asked: the precision is reached as nearly as so many events allow. */
    events: z.number().optional(),
    pilot_replications: z.number(),
    decided_by: z.string().nullable(),
    services: z.array(PRECISION),
    unreachable: z.array(z.string()),
  }),
]);

const COST = z.object({
  currency: z.string(),
  period_s: z.number(),
  /** What has to be paid over the period, without what can be left out and with it. */
  total: z.number(),
  total_with_optional: z.number(),
  items: z.array(z.object({ name: z.string(), total: z.number(), optional: z.boolean() })),
});

const WARNING: z.ZodType<Warning> = z.object({
  /** Any code is accepted, because a later release may add some. */
  code: z.custom<WarningCode>((code) => typeof code === "string"),
  parts: z.array(z.string()),
  figures: z.record(z.string(), z.union([z.number(), z.string()])),
  location: z.object({ file: z.string(), line: z.int(), column: z.int(), path: z.string() }).optional(),
  message: z.string(),
});

export const RUN = z.object({
  version: z.number(),
  quorate: z.string(),
  /** The number of the stored format. */
  format: z.int(),
  /** The version of the engine that made the results. */
  engine: z.int(),
  command: z.literal("run"),
  scenario: SCENARIO,
  seed: z.string(),
  horizon_s: z.number().positive(),
  warm_up_s: z.number().nonnegative(),
  /** Of all intervals, 0..1. */
  confidence: z.number().gt(0).lt(1),
  /** Fewer are finished than were asked for when it was interrupted. */
  replications: z
    .object({ asked: z.int().nonnegative(), finished: z.int().nonnegative() })
    .refine(({ asked, finished }) => finished <= asked),
  method: METHOD,
  /** Failures were made to happen in branches off the histories; as they come unless told. */
  failures: z.literal("forced").optional(),
  /** Why none were although that was wanted. */
  plain_because: z.string().optional(),
  interrupted: z.boolean(),
  objectives: z.array(
    z.object({
      service: z.string(),
      availability: z.number().optional(),
      longest_s: z.number().optional(),
      /** Share of the years that are to keep to these; without it the availability is that of the long run. */
      years: z.number().optional(),
      verdict: z.enum(["met", "missed", "undecided"]),
      /** Why the SLO got this verdict, in a sentence. Releases before 0.3.0 did not store it. */
      reason: z.string().optional(),
    }),
  ),
  cost: COST.optional(),
  /** Inputs of which only a range is known. */
  unknowns: z.array(z.object({ name: z.string(), range: z.string(), middle: z.string() })).optional(),
  /** The messages of the warnings about single points of failure. */
  shared_fates: z.array(z.string()).default([]),
  /** Only where nothing fails but by a script: the first outages of the first replication. */
  happened: z
    .array(
      z.object({ service: z.string(), start_s: z.number(), duration_s: z.number(), censored: z.boolean() }),
    )
    .optional(),
  /** The messages of the statistical warnings. A scripted run has them only here, as in earlier releases. */
  warnings: z.array(z.string()),
  /** All warnings, the most important first. */
  diagnostics: z.array(WARNING),
  /** Rows by file, in the order in which they were written. */
  tables: z.record(z.string(), z.int().nonnegative()),
  /** What differs from run to run; nothing else does. */
  timing: z.object({
    workers: z.number(),
    /** From start to end, and of it that of the pilot. */
    wall_s: z.number(),
    pilot_s: z.number(),
    events: z.number(),
    events_per_s: z.number(),
    simulated_years: z.number(),
  }),
});

export const COMPARISON = z.object({
  quorate: z.string(),
  command: z.literal("compare"),
  variants: z.array(z.object({ name: z.string(), title: z.string(), folder: z.string() })),
  seed: z.string(),
  confidence: z.number().gt(0).lt(1),
});

export type RunManifest = z.infer<typeof RUN>;
export type ComparisonManifest = z.infer<typeof COMPARISON>;
