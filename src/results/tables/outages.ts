/** One row per outage. */
import { type Column, defineTable } from "../table.ts";
import { BRANCH, CAUSE, OUTAGE, PART, REPLICATION, SERVICE, VARIANT, WEIGHT } from "./columns.ts";

/** What an outage was waiting for, phase by phase; see src/observers/phases.ts. */
const PHASE_MEANINGS = {
  election: "a leader, a majority being there",
  migration: "the end of a pause for live migration",
  boot: "hosts or instances to boot",
  restart: "instances to have their turn and be handled, after their loss was noticed",
  capacity: "a host with room",
  operator: "a person",
  detection: "a loss to be noticed and decided upon",
  management: "the management plane, without which nothing is restarted",
  storage: "volumes",
  maintenance: "the end of planned work",
  restore: "a member's disk to be replaced, or data to be restored from backup",
  repair: "the repair of a part",
} as const;

function phaseColumn<const Phase extends keyof typeof PHASE_MEANINGS>(phase: Phase) {
  return {
    name: `${phase}_s`,
    type: "float64",
    unit: "s",
    description: `Part of the outage in which the service was waiting for ${PHASE_MEANINGS[phase]}.`,
  } as const satisfies Column;
}

/** This column is appended to outages.arrow when the run is complete, because it depends on the number of replications. */
export const DOWNTIME_PER_YEAR = {
  name: "downtime_per_year_s",
  type: "float64",
  unit: "s/year",
  description:
    "This outage's contribution to the expected downtime per year: weight times duration_s, divided by all observed years. Its sum per service is the metric downtime_per_year.",
} as const satisfies Column;

export const OUTAGES = defineTable({
  name: "outages",
  file: "outages.arrow",
  description: "One interval in which a service was unavailable, with the incident that caused it.",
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
      description: "Simulated time at which the service became unavailable.",
    },
    {
      name: "duration_s",
      type: "float64",
      unit: "s",
      description: "How long the outage lasted, up to the horizon if it was cut off there.",
    },
    {
      name: "incident",
      type: "int32",
      nullable: true,
      description: "Number of the incident in this replication that caused the outage, null if none did.",
    },
    CAUSE,
    PART,
    {
      name: "censored",
      type: "bool",
      description: "True if the horizon cut the outage off, so that it would have lasted longer.",
    },
    {
      name: "contributing",
      type: "uint32",
      description: "Incidents whose effects took the service down together, the one that caused it included.",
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
  ],
});
