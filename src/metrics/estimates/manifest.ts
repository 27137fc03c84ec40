/** The structure of run.json for a run, a comparison and a batch, used to write and to read the file. */

import { z } from "zod";
import { INITIAL_STATES } from "../../model/start/start.ts";
import { BATCH_MEMBER_FOLDER_PATTERN } from "../../storage/folder/batch-member.ts";
import { currentProvenance, type Provenance } from "../../storage/provenance.ts";
import type { WarningCode } from "../../warnings/catalog.ts";
import type { Warning } from "../../warnings/warning.ts";

/** The `version` field of run.json and of `--json` output. It stays 1, because fields are only ever added. */
export const JSON_VERSION = 1;

/**
 * Returns the leading fields of every run.json, which `--json` output also starts with. `quorate` is the
 * package version.
 */
export function leadingManifestFields(quorate: string): { readonly version: number } & Provenance {
  return { version: JSON_VERSION, ...currentProvenance(quorate) };
}

export const MANIFEST_SCENARIO_SCHEMA = z.object({
  name: z.string(),
  title: z.string(),
  /** The name of the scenario variant that was run. Absent for the unmodified (baseline) scenario. */
  variant: z.string().optional(),
  /**
   * The scenario values that were overridden outside the scenario file, keyed by their path in the scenario.
   */
  changes: z.record(z.string(), z.unknown()).optional(),
  /** The hexadecimal SHA-256 hash of the scenario text and the files that it references. */
  sha256: z.string(),
});

/**
 * The precision of one service's estimate: the target, the number of replications that the pilot predicted
 * for that target, and the precision reached.
 */
const PRECISION = z.object({
  service: z.string(),
  precision: z.number(),
  replications: z.number().nullable(),
  reached: z.number().nullable(),
});

/** The stopping rule, which determines the number of replications. */
const METHOD = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("fixed") }),
  z.object({
    kind: z.literal("precision"),
    precision: z.number(),
    maximum: z.number(),
    /**
     * The budget of simulated events, which caps the number of replications. Present only if the user did not
     * specify a target precision.
     */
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
  /** The total cost over the scenario's costing period, excluding optional items. */
  total: z.number(),
  total_with_optional: z.number(),
  items: z.array(z.object({ name: z.string(), total: z.number(), optional: z.boolean() })),
});

const HARDWARE = z.object({ hosts: z.int(), cores: z.number(), memory_bytes: z.number() });

export const WARNING_SCHEMA: z.ZodType<Warning> = z.object({
  /** The code of the warning. Any string is accepted, because a later release may add codes. */
  code: z.custom<WarningCode>((code) => typeof code === "string"),
  parts: z.array(z.string()),
  figures: z.record(z.string(), z.union([z.number(), z.string()])),
  location: z.object({ file: z.string(), line: z.int(), column: z.int(), path: z.string() }).optional(),
  message: z.string(),
  designs: z.array(z.int()).optional(),
});

/** An entry of a service's account that widens its interval. docs/reference/results.md defines the fields. */
const ACCOUNT_ROW = z.object({
  service: z.string(),
  /** One of `ENTRY_KINDS`. Any string is accepted, because a later release may add kinds. */
  kind: z.string(),
  measure: z.enum(["downtime", "degraded"]),
  cause: z.string().optional(),
  group: z.string().optional(),
  failures_at_once: z.number().optional(),
  prevented_by: z.string().optional(),
  samples: z.number(),
  cautious_per_year_s: z.number(),
  added_per_year_s: z.number(),
  replications_needed: z.number(),
});

export type AccountRow = z.infer<typeof ACCOUNT_ROW>;

export const RUN_MANIFEST_SCHEMA = z.object({
  version: z.number(),
  quorate: z.string(),
  /** The version of the results folder's format. */
  format: z.int(),
  /** The version of the engine that made the results. */
  engine: z.int(),
  command: z.literal("run"),
  scenario: MANIFEST_SCENARIO_SCHEMA,
  seed: z.string(),
  horizon_s: z.number().positive(),
  warm_up_s: z.number().nonnegative(),
  /** The state in which the replications began. A result from before 0.10.0 lacks it, and began new. */
  initial_state: z.enum(INITIAL_STATES).optional(),
  /** The length of the default warm-up, which ends at time 0. Older results lack it, and had none. */
  default_warm_up_s: z.number().nonnegative().optional(),
  /** The confidence level of all intervals, between 0 and 1. */
  confidence: z.number().gt(0).lt(1),
  /** The numbers of requested and completed replications, which differ if the run was interrupted. */
  replications: z
    .object({ asked: z.int().nonnegative(), finished: z.int().nonnegative() })
    .refine(({ asked, finished }) => finished <= asked),
  method: METHOD,
  /** Present if the run used importance sampling, and absent for plain Monte Carlo. */
  failures: z.literal("forced").optional(),
  /** Why the run fell back from importance sampling to plain Monte Carlo. */
  plain_because: z.string().optional(),
  /**
   * Present if the model was too large to check whether rare failures cause harm after their branches end
   * (lasting effects).
   */
  unprobed: z.literal(true).optional(),
  /**
   * Present if the run computed only metrics, and so stored no root causes, plausible ranges or tables of
   * outages.
   */
  metrics_only: z.literal(true).optional(),
  interrupted: z.boolean(),
  objectives: z.array(
    z.object({
      service: z.string(),
      availability: z.number().optional(),
      longest_s: z.number().optional(),
      /**
       * The fraction of years in which the service must meet both its availability target and its limit on
       * the longest outage. Absent if the SLO applies to long-run availability.
       */
      years: z.number().optional(),
      /** The length of the SLO's window. */
      window_s: z.number().optional(),
      window_kind: z.enum(["calendar", "rolling"]).optional(),
      /** The fraction of windows that must meet the availability target. */
      windows: z.number().optional(),
      excluding: z.literal("maintenance").optional(),
      /** The hours in which downtime counts, as the scenario writes them. */
      hours: z.string().optional(),
      /** The greatest fraction of time in which the service may be degraded. */
      degraded: z.number().optional(),
      /** The recovery time objective. `years` is the fraction of years that must meet it. */
      rto_s: z.number().optional(),
      /** The recovery point objective. `years` is the fraction of years that must meet it. */
      rpo_s: z.number().optional(),
      /**
       * The suffix that identifies this SLO in the names of its metrics. Absent for long-run and yearly SLOs.
       */
      name: z.string().optional(),
      verdict: z.enum(["met", "missed", "undecided"]),
      /** Why the SLO got this verdict, in a sentence. Releases before 0.3.0 did not store it. */
      reason: z.string().optional(),
    }),
  ),
  /** The downtime that rests on assumed components, for the services that have any. Stored since 0.12.0. */
  assumed_component_downtime: z
    .array(z.object({ service: z.string(), setting: z.string(), downtime_s_per_year: z.number() }))
    .optional(),
  /** The entries that widen an interval. Releases before 0.9.0 did not store this field. */
  account: z.array(ACCOUNT_ROW).optional(),
  cost: COST.optional(),
  /** The uncertain parameters, each with its 90 % range and its median (`middle`). */
  unknowns: z.array(z.object({ name: z.string(), range: z.string(), middle: z.string() })).optional(),
  /** The messages of the warnings about single points of failure. */
  shared_fates: z.array(z.string()).default([]),
  /**
   * The role, required dependencies and optional dependencies of each service that has any of these. Absent
   * unless some service has a role or calls another service.
   */
  dependencies: z
    .array(
      z.object({
        service: z.string(),
        role: z.string().optional(),
        required: z.array(z.string()),
        optional: z.array(z.string()),
      }),
    )
    .optional(),
  /**
   * The services whose model omits common causes of real outages, each with the omitted causes: `software`,
   * `changes`, `site`, `uplink` or `storage`.
   */
  omitted_causes: z.array(z.object({ service: z.string(), causes: z.array(z.string()) })).optional(),
  /**
   * The installed hardware of the physical hosts, and the part of it that instances can use. Releases before
   * 0.7.0 did not store this field.
   */
  capacity: z
    .object({ installed: HARDWARE, usable: HARDWARE, is_roomy: z.literal(true).optional() })
    .optional(),
  /** Whether each cluster restarts its VMs automatically. Releases before 0.8.0 did not store this field. */
  automatic_recovery: z.record(z.string(), z.boolean()).optional(),
  /** The first outages of replication 0. Present only if all failures are scripted. */
  happened: z
    .array(
      z.object({ service: z.string(), start_s: z.number(), duration_s: z.number(), censored: z.boolean() }),
    )
    .optional(),
  /**
   * The messages of the warnings about statistical reliability. They are normally repeated in `diagnostics`,
   * but not if the scenario has only scripted failures and no random ones.
   */
  warnings: z.array(z.string()),
  /** All warnings, the most important first. */
  diagnostics: z.array(WARNING_SCHEMA),
  /** The row count of each table by file name, in the order in which the tables were written. */
  tables: z.record(z.string(), z.int().nonnegative()),
  /** Run time and throughput. Only this field differs between identical runs. */
  timing: z.object({
    workers: z.number(),
    /** The wall time in seconds, including that of the pilot run (`pilot_s`). */
    wall_s: z.number(),
    pilot_s: z.number(),
    events: z.number(),
    events_per_s: z.number(),
    simulated_years: z.number(),
    /** The replications that this command simulated itself, without those that it found already saved. */
    simulated_replications: z.number().optional(),
  }),
});

export const COMPARISON_MANIFEST_SCHEMA = z.object({
  quorate: z.string(),
  command: z.literal("compare"),
  variants: z.array(z.object({ name: z.string(), title: z.string(), folder: z.string() })),
  seed: z.string(),
  confidence: z.number().gt(0).lt(1),
});

export const BATCH_MANIFEST_SCHEMA = z.object({
  version: z.number(),
  quorate: z.string(),
  format: z.int(),
  engine: z.int(),
  command: z.literal("batch"),
  /** The warnings about the choice of the scenarios. */
  diagnostics: z.array(WARNING_SCHEMA).optional(),
  /** The scenarios that have results, in the order in which they were run. */
  scenarios: z.array(
    MANIFEST_SCENARIO_SCHEMA.extend({
      folder: z.string().regex(BATCH_MEMBER_FOLDER_PATTERN),
      seed: z.string(),
      horizon_s: z.number(),
      warm_up_s: z.number(),
      replications: z.int().positive(),
      /** The checksum of the scenario's own metrics.arrow, which reveals a later change to its results. */
      metrics_sha256: z.string(),
    }),
  ),
  /** The names of the scenarios that have no results because of an interruption. */
  not_run: z.array(z.string()),
  interrupted: z.boolean(),
  /** The row count of each combined table by file name. */
  tables: z.record(z.string(), z.int().nonnegative()),
});

export type BatchManifest = z.infer<typeof BATCH_MANIFEST_SCHEMA>;
export type RunManifest = z.infer<typeof RUN_MANIFEST_SCHEMA>;
export type ComparisonManifest = z.infer<typeof COMPARISON_MANIFEST_SCHEMA>;
