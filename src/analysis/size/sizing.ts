/** The result of `quorate size`. It is the same in run.json, in `--json` output and in the library. */

import { z } from "zod";
import { TRANSLATION_KINDS } from "../../scenario/translation/draft.ts";
import { AMOUNT, DOMINANT_CAUSE, SEARCH_FIELDS } from "../designs/figures.ts";

/** The checks that a design must pass. See docs/methods/sizing.md. */
const CHECKS = [
  "memory",
  "CPU",
  "disk",
  "anti-affinity",
  "replicas",
  "quorum",
  "placement",
  "patching",
  "scenario",
  "SLO",
  "downtime",
] as const;

/** A check that fails, and a sentence that says why. */
const SHORTFALL = z.object({ check: z.enum(CHECKS), reason: z.string() });

const CLUSTER = z.object({
  name: z.string(),
  hosts: z.int(),
  /** Those of the hosts that run no VMs. */
  controllers: z.int(),
  /** What fails with one host fewer. It is null for the scenario as it is. */
  limit: SHORTFALL.nullable(),
  /** The raw disk capacity that each host needs, or null without a distributed datastore. */
  disk_bytes_per_host: z.number().nullable(),
});

const DESIGN = z.object({
  platform: z.string(),
  hosts: z.int(),
  controllers: z.int(),
  clusters: z.array(CLUSTER),
  /** The downtime of the compared services together, and its difference from today's. */
  downtime_s_per_year: AMOUNT,
  change_s_per_year: AMOUNT.nullable(),
  /** The worst verdict on any SLO, or null without SLOs. */
  verdict: z.enum(["met", "missed", "undecided"]).nullable(),
  /** Present if assumed values could reverse a verdict. */
  verdict_reversible: z.literal(true).optional(),
  /** The earlier designs whose downtime differs, and whether that order holds across the plausible range. */
  order: z.array(z.object({ than: z.string(), holds: z.boolean() })).optional(),
  /** The largest causes of the services that miss an SLO, or else of the one with most downtime. */
  dominant: z.array(DOMINANT_CAUSE),
  cost_per_year: z.object({ total: z.number(), hosts: z.number(), licenses: z.number() }).nullable(),
  replications: z.int(),
  notes: z.array(z.object({ kind: z.enum(TRANSLATION_KINDS), text: z.string() })),
  /** The design in the syntax of a variant. */
  patch: z.record(z.string(), z.unknown()),
});

export const SIZING_MANIFEST = z.object({
  ...SEARCH_FIELDS,
  command: z.literal("size"),
  currency: z.string().nullable(),
  /** The services whose downtime is compared. */
  services: z.array(z.string()),
  growth: z.number(),
  /** The scenario as it is, or null if the command was interrupted before it was measured. */
  today: DESIGN.nullable(),
  designs: z.array(DESIGN),
  /** The platforms on which no number of hosts passes the capacity checks. */
  infeasible: z.array(SHORTFALL.extend({ platform: z.string() })),
  /** The platforms that an interruption left. */
  unfinished: z.array(z.string()),
});

/** The result of `size`. */
export type Sizing = z.infer<typeof SIZING_MANIFEST>;
/** The design for one platform, or the scenario as it is. */
export type SizedDesign = z.infer<typeof DESIGN>;
export type FailedCheck = z.infer<typeof SHORTFALL>;

/** Returns the checks that limit the clusters of `design`, that of the largest cluster first. */
export function limitsOf({ clusters }: SizedDesign): string {
  const checks = clusters.toSorted((a, b) => b.hosts - a.hosts).flatMap(({ limit }) => limit?.check ?? []);
  return [...new Set(checks)].join(", ");
}
