/**
 * The result of `quorate size`. It is the same in run.json, in `--json` output and in the library. Results of
 * 0.4.0 lack most optional fields.
 */

import { z } from "zod";
import { negligibleDowntimeOf } from "../../metrics/definitions/service/negligible.ts";
import { PLACEMENT_REFUSALS } from "../../model/placement-refusals.ts";
import { TRANSLATION_NOTE_KINDS } from "../../scenario/translation/draft.ts";
import { DOMINANT_CAUSE_SCHEMA, SEARCH_MANIFEST_FIELDS, STORED_ESTIMATE_SCHEMA } from "../designs/figures.ts";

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

/** A check that fails, and a sentence that says why. `vm` names a VM whose size is the cause. */
const SHORTFALL = z.object({ check: z.enum(CHECKS), reason: z.string(), vm: z.string().optional() });

const MAYBE = z.number().nullable();

/**
 * One line of the bill of materials, for `count` equal hosts. A compact host runs both the control plane and
 * VMs. The sizes are null for a witness that the model represents only by its location.
 */
const HOST_LINE = z.object({
  role: z.enum(["hypervisor", "compact", "standby", "controller", "witness"]),
  count: z.int(),
  sockets: MAYBE,
  cores: MAYBE,
  threads: MAYBE,
  memory_bytes: MAYBE,
  disk_bytes: z.number(),
  cost_per_year: MAYBE,
});

export const LICENSE_UNITS = ["core", "socket", "host", "TiB"] as const;
const LICENSE_LINE = z.object({
  platform: z.string(),
  per: z.enum(LICENSE_UNITS),
  units: z.number(),
  cost_per_year: MAYBE,
});

/**
 * The demand divided by the capacity, in normal operation and after the failure that is worst for this
 * resource. A value is null if there is no capacity.
 */
const SHARES = z.object({ before: MAYBE, after: MAYBE });
const USE = z.object({
  /** The name of the failure that leaves the highest ratio of memory demand to capacity. */
  worst_failure: z.string().nullable(),
  cpu: SHARES,
  memory: SHARES,
  disk: SHARES,
  vcpus_per_thread: SHARES,
  vcpus_per_core: SHARES,
});

/**
 * The worst outcome among the tested failures of one kind, such as the loss of a rack. A cluster survives if
 * it keeps its quorums and restarts every VM automatically.
 */
const TRIED = z.object({
  failure: z.string(),
  lost: z.string(),
  survives: z.boolean(),
  vms_down: z.int(),
  cause: z.enum(["quorum", "storage", "placement", "local disks", "no HA", "single host"]).nullable(),
  /** Why the hosts refuse a VM, if the cause is "placement". */
  refusal: z.enum(PLACEMENT_REFUSALS).optional(),
});

export const RECONCILIATION_ROW_KINDS = ["today", "carried", "left", "adjusted", "added", "design"] as const;
export const RECONCILED_AMOUNTS = ["hosts", "vms", "vcpus", "memory_bytes", "data_bytes"] as const;
const ACCOUNT_ROW = z.object({
  fate: z.enum(RECONCILIATION_ROW_KINDS),
  item: z.string(),
  reason: z.string(),
  hosts: z.number(),
  vms: z.number(),
  vcpus: z.number(),
  memory_bytes: z.number(),
  data_bytes: z.number(),
});

const COMPARED = z.object({
  /** The change that is too small to matter. Stored since 0.12.0. */
  negligible_s_per_year: z.number().optional(),
  downtime_s_per_year: STORED_ESTIMATE_SCHEMA,
  change_s_per_year: STORED_ESTIMATE_SCHEMA.nullable(),
  /**
   * The root cause that contributes most to the change in downtime. It is null if the change is not
   * significant or no cause stands out.
   */
  main_cause: z
    .object({ cause: z.string(), cluster: z.string().nullable(), change_s_per_year: z.number() })
    .nullable(),
});

const CLUSTER = z.object({
  name: z.string(),
  hosts: z.int(),
  /** How many of `hosts` run no VMs. These are controllers and witnesses. */
  controllers: z.int(),
  /** The check that fails with one host fewer. It is null for the baseline. */
  limit: SHORTFALL.nullable(),
  /** The raw disk capacity that each host needs, or null without a distributed datastore. */
  disk_bytes_per_host: z.number().nullable(),
  materials: z.array(HOST_LINE).optional(),
  /** The bytes of VM data on each kind of storage, without the storage's redundant copies. */
  data_bytes: z.object({ distributed: z.number(), local: z.number(), array: z.number() }).optional(),
  use: USE.optional(),
  /** The limit on vCPUs per thread after a failure. */
  vcpu_limit: MAYBE.optional(),
  /**
   * The name and required value of the platform setting that must be raised above its default to allow
   * `vcpu_limit`.
   */
  required_setting: z.string().nullable().optional(),
  tried: z.array(TRIED).optional(),
  /** The number of VMs that patching stops, because they cannot migrate. */
  fixed_vms: z.int().optional(),
  /**
   * The instance groups whose soft anti-affinity rule needs every host of the cluster. Each drain therefore
   * puts two VMs of such a group on one host.
   */
  joined_by_patching: z.array(z.string()).optional(),
});

const DESIGN = z.object({
  platform: z.string(),
  hosts: z.int(),
  controllers: z.int(),
  clusters: z.array(CLUSTER),
  licenses: z.array(LICENSE_LINE).optional(),
  /**
   * The table that reconciles today's totals with the design: what is carried over, left behind and added.
   */
  accounts: z.array(ACCOUNT_ROW).optional(),
  /**
   * The names of the appliances that the design no longer needs, because they serve only the old platform.
   */
  left_behind: z.array(z.string()).optional(),
  /**
   * The downtime of an average VM. It is null if the scenario has SLOs, because the services with SLOs are
   * then compared instead.
   */
  average_vm: COMPARED.nullable().optional(),
  services: z.array(COMPARED.extend({ name: z.string() })).optional(),
  /**
   * `downtime_s_per_year` is the combined downtime of the compared services. `change_s_per_year` is its
   * difference from the downtime of today's design.
   */
  downtime_s_per_year: STORED_ESTIMATE_SCHEMA,
  change_s_per_year: STORED_ESTIMATE_SCHEMA.nullable(),
  negligible_s_per_year: COMPARED.shape.negligible_s_per_year,
  /**
   * The part of the downtime from assumed components, the key of the main one, and the verdict without it.
   */
  guessed: z
    .object({
      setting: z.string(),
      downtime_s_per_year: z.number(),
      verdict: z.enum(["met", "missed", "undecided"]).optional(),
    })
    .optional(),
  /** The worst verdict on any SLO, or null without SLOs. */
  verdict: z.enum(["met", "missed", "undecided"]).nullable(),
  /** Present if other plausible values of the assumed rates and repair times could reverse an SLO verdict. */
  verdict_reversible: z.literal(true).optional(),
  /**
   * The earlier designs in the list whose downtime differs significantly from this design's. `holds` is true
   * if the ranking of the two is the same over the plausible range of the assumed inputs.
   */
  order: z.array(z.object({ than: z.string(), holds: z.boolean() })).optional(),
  /**
   * The largest root causes for the services that miss an SLO or, if none does, for the service with the most
   * downtime.
   */
  dominant: z.array(DOMINANT_CAUSE_SCHEMA),
  cost_per_year: z.object({ total: z.number(), hosts: z.number(), licenses: z.number() }).nullable(),
  replications: z.int(),
  notes: z.array(z.object({ kind: z.enum(TRANSLATION_NOTE_KINDS), text: z.string() })),
  /** The changes that turn the scenario into this design, in the syntax of a variant. */
  patch: z.record(z.string(), z.unknown()),
});

export const SIZING_MANIFEST = z.object({
  ...SEARCH_MANIFEST_FIELDS,
  command: z.literal("size"),
  currency: z.string().nullable(),
  /** The services whose downtime is compared. */
  services: z.array(z.string()),
  growth: z.number(),
  headroom: z.number().optional(),
  /**
   * The checks that today's estate fails even in normal operation. `suspect` says which inputs the user
   * should verify.
   */
  today_fails: z.array(SHORTFALL.extend({ cluster: z.string(), suspect: z.string() })).optional(),
  /** A sentence for each unknown input. */
  unknown_inputs: z.array(z.string()).optional(),
  /** The baseline, or null if the command was interrupted before it was measured. */
  today: DESIGN.nullable(),
  designs: z.array(DESIGN),
  /** The platforms on which no number of hosts passes the capacity checks. */
  infeasible: z.array(SHORTFALL.extend({ platform: z.string() })),
  /** The platforms that were not yet sized when the command was interrupted. */
  unfinished: z.array(z.string()),
});

/** The result of `size`. */
export type Sizing = z.infer<typeof SIZING_MANIFEST>;
/** The design for one platform, or today's site. */
export type SizedDesign = z.infer<typeof DESIGN>;
export type FailedSizingCheck = z.infer<typeof SHORTFALL>;
export type BillOfMaterialsHostLine = z.infer<typeof HOST_LINE>;
export type HostRole = BillOfMaterialsHostLine["role"];
export type LicenseLine = z.infer<typeof LICENSE_LINE>;
export type ClusterUtilization = z.infer<typeof USE>;
export type FailureTestOutcome = z.infer<typeof TRIED>;
export type ReconciliationRow = z.infer<typeof ACCOUNT_ROW>;
export type ComparedDowntime = z.infer<typeof COMPARED>;

/** Returns whether the interval of a change in downtime excludes 0, and the change is not negligible. */
export function isSignificantDowntimeChange({
  change_s_per_year: change,
  negligible_s_per_year: negligible = negligibleDowntimeOf([]),
}: Pick<ComparedDowntime, "change_s_per_year" | "negligible_s_per_year">): boolean {
  if (change === null) return false;
  return (Number(change.lower) > 0 || Number(change.upper) < 0) && Math.abs(change.estimate) >= negligible;
}

/**
 * Returns the names of the checks that determine the clusters' sizes, separated by commas and ordered from
 * the largest cluster to the smallest.
 */
export function limitingChecksText({ clusters }: SizedDesign): string {
  const checks = clusters.toSorted((a, b) => b.hosts - a.hosts).flatMap(({ limit }) => limit?.check ?? []);
  return [...new Set(checks)].join(", ");
}
