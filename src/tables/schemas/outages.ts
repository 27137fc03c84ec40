/** Defines outages.arrow, which has one row per outage. */
import { type Column, defineTable } from "../table.ts";
import { BRANCH, CAUSE, OUTAGE, PART, REPLICATION, SERVICE, VARIANT, WEIGHT } from "./columns.ts";

/**
 * An outage's duration is divided into phases. This table describes what the service is waiting for in each
 * phase; see src/engine/attribution/phases.ts.
 */
const PHASE_MEANINGS = {
  election: "a leader election",
  migration: "a live migration's switchover",
  boot: "hosts or instances to boot",
  restart: "queued restarts after detection",
  capacity: "free capacity",
  operator: "a responder",
  detection: "failure detection",
  management: "the management plane",
  storage: "volumes, or for a silent quorum member",
  maintenance: "maintenance to end",
  restore: "the rebuild of a quorum or a restore from backup",
  repair: "a repair",
} as const;

function phaseColumn<const Phase extends keyof typeof PHASE_MEANINGS>(phase: Phase) {
  return {
    name: `${phase}_s`,
    type: "float64",
    unit: "s",
    description: `Time spent waiting for ${PHASE_MEANINGS[phase]}.`,
  } as const satisfies Column;
}

/**
 * The column that is appended to outages.arrow when the run is complete, because it depends on the number of
 * replications.
 */
export const DOWNTIME_PER_YEAR = {
  name: "downtime_per_year_s",
  type: "float64",
  unit: "s/year",
  description:
    "Contribution to the expected downtime per year: `weight` × `duration_s` / observed years of the run. Its sum per service is the metric `downtime_per_year`.",
} as const satisfies Column;

/** The columns for the planned part of an outage, which were added in format 5. */
export const PLANNED_TIMES = [
  {
    name: "planned_s",
    type: "float64",
    unit: "s",
    nullable: true,
    description:
      "Time in which planned work was the only reason for the outage. Null unless the service has an SLO with `window`, `hours` or `excluding`.",
  },
  {
    name: "planned_at_start_s",
    type: "float64",
    unit: "s",
    nullable: true,
    description: "Portion of `planned_s` that passed before a failure contributed to the outage.",
  },
] as const satisfies readonly Column[];

/**
 * The column that identifies the earlier incident after which the lost instances were placed in violation of
 * a placement rule. That incident is not part of the outage's cut set. The column was added in format 5.
 */
export const DISPLACED_BY = {
  name: "displaced_by",
  type: "int32",
  nullable: true,
  description:
    "Earlier incident after which instances were placed against a rule, if the outage began with their loss; otherwise null.",
} as const satisfies Column;

/**
 * The column that links each outage to the same service's previous outage, in the same importance-sampling
 * branch or in an ancestor branch. It was added in format 14.
 */
export const PREVIOUS_OUTAGE = {
  name: "previous_outage",
  type: "int32",
  nullable: true,
  description:
    "The service's previous `outage` in this branch or in the branches from which it descends; null if there is none.",
} as const satisfies Column;

export const OUTAGES = defineTable({
  name: "outages",
  file: "outages.arrow",
  description: "One outage of a service, with the incident that caused it.",
  columns: [
    VARIANT,
    REPLICATION,
    BRANCH,
    WEIGHT,
    OUTAGE,
    SERVICE,
    {
      name: "start_s",
      type: "float64",
      unit: "s",
      description: "Start time.",
    },
    {
      name: "duration_s",
      type: "float64",
      unit: "s",
      description: "Duration, up to the horizon if censored.",
    },
    {
      name: "incident",
      type: "int32",
      nullable: true,
      description: "Incident that caused the outage; null if none did.",
    },
    CAUSE,
    PART,
    {
      name: "censored",
      type: "bool",
      description: "True if the outage was still ongoing at the horizon.",
    },
    {
      name: "contributing",
      type: "uint32",
      description: "Number of incidents that jointly caused the outage.",
    },
    phaseColumn("election"),
    phaseColumn("migration"),
    phaseColumn("boot"),
    phaseColumn("restart"),
    phaseColumn("capacity"),
    phaseColumn("operator"),
    phaseColumn("detection"),
    phaseColumn("management"),
    phaseColumn("storage"),
    phaseColumn("maintenance"),
    phaseColumn("restore"),
    phaseColumn("repair"),
    ...PLANNED_TIMES,
    DISPLACED_BY,
    PREVIOUS_OUTAGE,
  ],
});
