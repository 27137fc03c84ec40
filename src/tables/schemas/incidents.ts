/** Defines incidents.arrow, which has one row per incident. */
import { defineTable } from "../table.ts";
import {
  BRANCH_COLUMN,
  CAUSE_COLUMN,
  COMPONENT_COLUMN,
  INCIDENT_COLUMN,
  REPLICATION_COLUMN,
  VARIANT_COLUMN,
  WEIGHT_COLUMN,
} from "./columns.ts";

export const INCIDENTS_TABLE = defineTable({
  name: "incidents",
  file: "incidents.arrow",
  description:
    "One initiating event with its blast radius and recovery. Rebalancing, maintenance and rollouts that took nothing down are included only with `--tables migrations`.",
  columns: [
    VARIANT_COLUMN,
    REPLICATION_COLUMN,
    BRANCH_COLUMN,
    WEIGHT_COLUMN,
    INCIDENT_COLUMN,
    CAUSE_COLUMN,
    COMPONENT_COLUMN,
    {
      name: "start_s",
      type: "float64",
      unit: "s",
      description:
        "Time of the initiating event. An incident of the default warm-up has a row only if another table refers to it, and is cut at 0.",
    },
    {
      name: "recovery_s",
      type: "float64",
      unit: "s",
      nullable: true,
      description: "Time until everything affected had recovered; null if that was after the horizon.",
    },
    { name: "hosts_lost", type: "uint32", description: "Hosts taken down or disconnected." },
    { name: "instances_lost", type: "uint32", description: "Instances taken down." },
    { name: "instances_restarted", type: "uint32", description: "Instances restarted." },
    {
      name: "instances_stranded",
      type: "uint32",
      description: "Instances that had to wait for an eligible host.",
    },
    { name: "services_lost", type: "uint32", description: "Services made unavailable." },
    {
      name: "instance_lost_s",
      type: "float64",
      unit: "s",
      description: "Instance-seconds of running time lost.",
    },
  ],
});
