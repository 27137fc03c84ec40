/** Defines quorum_events.arrow, which has one row per loss of a majority and per election. */
import { defineTable } from "../table.ts";
import {
  BRANCH_COLUMN,
  CAUSE_COLUMN,
  COMPONENT_COLUMN,
  REPLICATION_COLUMN,
  VARIANT_COLUMN,
  WEIGHT_COLUMN,
} from "./columns.ts";

export const QUORUM_EVENT_KINDS = ["majority loss", "election"] as const;

/** A trigger is the broad class of event that took a member away. */
export const QUORUM_EVENT_TRIGGERS = [
  "migration",
  "maintenance",
  "host failure",
  "instance failure",
  "domain failure",
  "other",
] as const;

export type QuorumEventKind = (typeof QUORUM_EVENT_KINDS)[number];
export type QuorumEventTrigger = (typeof QUORUM_EVENT_TRIGGERS)[number];

export const QUORUM_EVENTS_TABLE = defineTable({
  name: "quorum_events",
  file: "quorum_events.arrow",
  description:
    "One loss of a quorum's majority, or one completed election, after the warm-up. The file exists only if the scenario has a quorum.",
  columns: [
    VARIANT_COLUMN,
    REPLICATION_COLUMN,
    BRANCH_COLUMN,
    WEIGHT_COLUMN,
    { name: "quorum", type: "name", dictionary: "quorums", description: "Quorum." },
    {
      name: "kind",
      type: "name",
      dictionary: "quorum_event_kinds",
      description: "Kind of event: majority loss or election.",
    },
    {
      name: "start_s",
      type: "float64",
      unit: "s",
      description:
        "Time at which the majority or the leader was lost, or at which a majority returned to elect one.",
    },
    {
      name: "duration_s",
      type: "float64",
      unit: "s",
      description: "Time until enough members could vote, or until the new leader served.",
    },
    { name: "censored", type: "bool", description: "True if the loss was still ongoing at the horizon." },
    {
      name: "incident",
      type: "int32",
      nullable: true,
      description: "Incident that took `member` away; null if none did.",
    },
    CAUSE_COLUMN,
    COMPONENT_COLUMN,
    {
      name: "trigger",
      type: "name",
      dictionary: "quorum_event_triggers",
      description:
        "What took `member` away: migration, maintenance, host failure, instance failure, domain failure or other. A live migration counts as migration, whatever its reason.",
    },
    {
      name: "member",
      type: "name",
      dictionary: "parts",
      nullable: true,
      description:
        "The deposed leader, or the member whose departure ended the majority; null if the quorum began without one.",
    },
    {
      name: "host",
      type: "name",
      dictionary: "hosts",
      nullable: true,
      description: "Physical host on which `member` ran; null if it is a domain.",
    },
    {
      name: "instance",
      type: "name",
      dictionary: "instances",
      nullable: true,
      description:
        "The migrated instance, if `trigger` is migration. It is `member`, or the VM that holds it.",
    },
  ],
});
