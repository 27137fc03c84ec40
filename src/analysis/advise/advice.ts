/** The result of `quorate advise`. It is the same in run.json, in `--json` output and in the library. */
import { z } from "zod";
import { DESIGN_CHANGE_KINDS, DESIGN_CHANGE_STATUSES } from "../../tables/schemas/advice.ts";
import { DOMINANT_CAUSE_SCHEMA, SEARCH_MANIFEST_FIELDS, STORED_ESTIMATE_SCHEMA } from "../designs/figures.ts";

const PATCH = z.record(z.string(), z.unknown());

const SETTING = z.object({
  language: z.enum(["powershell", "sh", "yaml", "text"]),
  /** A one-line description of the platform setting, without any names from the scenario. */
  summary: z.string(),
  /**
   * The commands that apply the setting, with placeholders in capitals. Advice stored by version 0.3.0 can
   * have YAML instead.
   */
  text: z.string(),
  /** The URL of the product's documentation for the setting, or null for a purchase or a procedure. */
  source: z.string().nullable(),
});

/** What one design saves in downtime, money and data compared with another. */
const SAVING = z.object({
  /** The downtime saved per year, summed over the advised services, in seconds. */
  saving_s_per_year: STORED_ESTIMATE_SCHEMA,
  /**
   * The yearly value of the saved downtime, which is the yearly cost at which the change breaks even. It is
   * null if downtime has no price.
   */
  value_per_year: STORED_ESTIMATE_SCHEMA.nullable(),
  /** The added cost per year, or null if the scenario does not price the change. */
  cost_per_year: z.number().nullable(),
  /** The reduction in data loss, in seconds of writes per year, or null if data loss is not simulated. */
  data_loss_saving_s_per_year: STORED_ESTIMATE_SCHEMA.nullable(),
  /**
   * Whether the figures were measured again with fresh seeds. Otherwise they can be too high, because the
   * search selects the changes that look best.
   */
  confirmed: z.boolean(),
  replications: z.int().positive(),
  /**
   * Whether a confirmed saving stays positive across the plausible ranges of the assumed (default) rates and
   * times. Absent if the scenario has no assumed values.
   */
  order_holds: z.boolean().optional(),
  /**
   * Present if the saving was not estimated and has only an upper bound. The bound is all the downtime that
   * the change could affect.
   */
  bounded: z.literal(true).optional(),
});

const CHANGE = SAVING.extend({
  id: z.string(),
  /** The `id` of the catalog entry that proposed the change. */
  entry: z.string(),
  title: z.string(),
  kind: z.enum(DESIGN_CHANGE_KINDS),
  status: z.enum(DESIGN_CHANGE_STATUSES),
  /** The number of recommended changes that were already applied when this saving was measured. */
  after_steps: z.int().nonnegative(),
  /** The root causes whose downtime falls most. */
  risks: z.array(z.string()),
  /** The plan steps, numbered from 1, that already remove the downtime that this change would save. */
  overlaps: z.array(z.int()),
  hazard: z
    .object({
      event: z.string(),
      /** The downtime that the change adds to each occurrence of the hazard `event`, in seconds. */
      added_s: z.number(),
      /**
       * The number of hazard events per year at which the added downtime cancels the saving, or null if the
       * change adds no downtime.
       */
      break_even_per_year: z.number().nullable(),
    })
    .nullable(),
  patch: PATCH,
  setting: SETTING,
  side_effects: z.string(),
  /** With the status `rests-on-guess`, the key of the assumed component. */
  guess: z.string().optional(),
  /** What the change needs in order to be safe. */
  precondition: z.string().optional(),
  /**
   * A clause that describes the rollout, drain or placement that the change blocks. A change that has this
   * field counts as harmful, whatever it saves.
   */
  stops_work: z.string().optional(),
});

/** A large root cause or a single point of failure that remains after the plan. */
const GAP = z.object({
  /** The name of the root cause, or the names of the hosts or domains that are single points of failure. */
  subjects: z.array(z.string()),
  /** The cause's share of the baseline's downtime, or null for a single point of failure. */
  share: z.number().nullable(),
  /** The quorums, services and datastores that a single point of failure takes down. */
  affects: z.array(z.string()),
  /** Whether the subjects are single points of failure only in some placements. */
  depends_on_placement: z.boolean(),
  /** The `id` of a change outside the plan that addresses this risk, or null if the catalog has none. */
  change: z.string().nullable(),
  /** A sentence that suggests how to mitigate the risk. */
  consider: z.string(),
});

/**
 * A workload for which no further replica is proposed, because nothing shows that another replica is safe.
 */
const UNREPLICATED = z.object({
  workload: z.string(),
  reason: z.enum([
    "store",
    "singleton",
    "stateful-set",
    "volume",
    "strategy",
    "no-service",
    "declared",
    "old-estate",
    "addressed",
  ]),
  /** Whether the services can already tolerate the loss of one of the workload's pods. */
  redundant: z.boolean(),
  /** The advised services that need the workload. */
  affects: z.array(z.string()),
  /**
   * The seconds per year in which the workload has too few pods in the baseline, or null if this was not
   * measured.
   */
  downtime_s_per_year: STORED_ESTIMATE_SCHEMA.nullable(),
});

const VERDICT = z.enum(["met", "missed", "undecided"]);

const SLO_SET = SAVING.extend({
  /** The `id` of each change. */
  changes: z.array(z.string()),
  /** The worst verdict on any SLO after the changes. */
  verdict: VERDICT,
  patch: PATCH,
});

export const ADVICE_MANIFEST = z.object({
  ...SEARCH_MANIFEST_FIELDS,
  command: z.literal("advise"),
  /**
   * Whether the scenario has uncertain parameters. If so, the intervals of confirmed savings include that
   * uncertainty.
   */
  has_unknowns: z.boolean(),
  currency: z.string().nullable(),
  /** The services whose downtime the advice reduces. */
  services: z.array(z.string()),
  /**
   * The summed downtime per year of the advised services without the plan, or null if the search was
   * interrupted before measuring it. `advised_downtime_s_per_year` is the same sum with the plan.
   */
  downtime_s_per_year: STORED_ESTIMATE_SCHEMA.nullable(),
  advised_downtime_s_per_year: STORED_ESTIMATE_SCHEMA.nullable(),
  /**
   * The summed error budgets of the advised services. Present only if each service has an availability SLO
   * that counts all downtime.
   */
  error_budget_s_per_year: z.number().optional(),
  /** The cost of the scenario's priced items per year. */
  cost_per_year: z.number().nullable(),
  /** The recommended changes, in order. */
  plan: z.array(CHANGE),
  /** The saving of the whole plan, compared with the unchanged scenario. */
  total: SAVING.nullable(),
  /** The changes that help, but are not in the plan. */
  alternatives: z.array(CHANGE),
  /** The changes that gain too little or nothing. */
  rejected: z.array(CHANGE),
  /** The titles of the changes that an interruption left untried. */
  untried: z.array(z.string()),
  objectives: z.array(
    z.object({
      service: z.string(),
      objective: z.string(),
      verdict: VERDICT,
      with_plan: VERDICT.nullable(),
      /** Present if other plausible values of the assumed rates and times could reverse `verdict`. */
      reversible: z.literal(true).optional(),
      /** Present if the SLO is missed only because of an assumed component: the key of that component. */
      guess: z.string().optional(),
    }),
  ),
  /** The risks that remain after the plan. Absent in advice stored by version 0.3.0. */
  gaps: z.array(GAP).optional(),
  /**
   * The workloads for which no further replica is proposed. Absent in advice stored by version 0.4.0 or
   * earlier.
   */
  unreplicated: z.array(UNREPLICATED).optional(),
  /**
   * The sets of changes that meet all SLOs, or null if no SLO is missed. Both `cheapest` and `fewest` are
   * null if no set meets them all.
   */
  to_meet_slos: z
    .object({
      cheapest: SLO_SET.nullable(),
      fewest: SLO_SET.nullable(),
      /**
       * The largest root causes of downtime that remain after all helpful changes, if no set of changes meets
       * the SLOs.
       */
      dominant: z.array(DOMINANT_CAUSE_SCHEMA),
    })
    .nullable(),
  /**
   * The hosts that can be removed once the plan is in place. Removing them usually adds downtime, so the
   * saving is usually negative.
   */
  fewer_hosts: SAVING.extend({
    clusters: z.array(z.object({ cluster: z.string(), hosts: z.int(), needed: z.int() })),
    patch: PATCH,
  }).nullable(),
});

/** The result of `advise`. */
export type Advice = z.infer<typeof ADVICE_MANIFEST>;
/** One change that `advise` tried. */
export type AdvisedChange = z.infer<typeof CHANGE>;
/** An estimate with its confidence interval. */
export type AdviceEstimate = z.infer<typeof STORED_ESTIMATE_SCHEMA>;
export type AdvisedSaving = z.infer<typeof SAVING>;
/** A large root cause or a single point of failure that remains after the recommended changes. */
export type RemainingRisk = z.infer<typeof GAP>;
/** A workload for which advice cannot safely propose another replica. */
export type UnreplicatedWorkload = z.infer<typeof UNREPLICATED>;
/** The reason why a workload must not get another replica. */
export type ReplicaObstacle = UnreplicatedWorkload["reason"];
/** A set of changes that together meet every SLO. */
export type SloMeetingChangeSet = z.infer<typeof SLO_SET>;
/** The command or procedure that makes a change on the real platform. */
export type ChangeInstructions = z.infer<typeof SETTING>;
export type ChangeKind = AdvisedChange["kind"];
export type ChangeStatus = AdvisedChange["status"];
