/** One row per incident. */
import { defineTable } from "../table.ts";
import { BRANCH, CAUSE, PART, REPLICATION, VARIANT, WEIGHT } from "./columns.ts";

export const INCIDENTS = defineTable({
  name: "incidents",
  file: "incidents.arrow",
  description:
    "One initiating event with everything that followed from it: its blast radius and its recovery. Rebalancing, maintenance and rollouts that took nothing down are there only with --tables migrations.",
  columns: [
    VARIANT,
    REPLICATION,
    BRANCH,
    WEIGHT,
    {
      name: "incident",
      type: "int32",
      description: "Number of the incident within its replication, from 0.",
    },
    CAUSE,
    PART,
    {
      name: "start_s",
      type: "float64",
      unit: "s",
      description: "Simulated time of the initiating event.",
    },
    {
      name: "recovery_s",
      type: "float64",
      unit: "s",
      nullable: true,
      description: "Time from the start until all it took down was back, null if that was after the horizon.",
    },
    { name: "hosts_lost", type: "uint32", description: "Hosts it took down or cut off." },
    { name: "instances_lost", type: "uint32", description: "Instances it took down." },
    { name: "instances_restarted", type: "uint32", description: "Instances that came back after it." },
    {
      name: "instances_stranded",
      type: "uint32",
      description: "Instances that found no host to restart on, at least for a time.",
    },
    { name: "services_lost", type: "uint32", description: "Services it made unavailable." },
    {
      name: "instance_lost_s",
      type: "float64",
      unit: "s",
      description: "Instance-seconds of running time it cost.",
    },
  ],
});
