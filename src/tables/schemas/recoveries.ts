/** Defines recoveries.arrow, the disaster-recovery table of `quorate contingency`. */
import { DISASTER_CASES, DISASTER_KINDS } from "../../model/injection/disaster-cases.ts";
import { type ColumnDefinition, defineTable } from "../table.ts";
import { SERVICE_COLUMN, VARIANT_COLUMN } from "./columns.ts";

function share<const Name extends string>(name: Name, description: string) {
  return { name, type: "float64", nullable: true, description } as const satisfies ColumnDefinition;
}

function seconds<const Name extends string>(name: Name, description: string) {
  return {
    name,
    type: "float64",
    unit: "s",
    nullable: true,
    description,
  } as const satisfies ColumnDefinition;
}

export const DISASTER_RECOVERIES_TABLE = defineTable({
  name: "recoveries",
  file: "recoveries.arrow",
  description:
    "The recovery of one service from the loss or return of a site, link, witness or array, over several replications.",
  columns: [
    VARIANT_COLUMN,
    { name: "loss", type: "name", dictionary: "losses", description: "What is lost." },
    {
      name: "kind",
      type: "name",
      dictionary: "kinds",
      values: DISASTER_KINDS,
      description: "Kind of component: `site`, `link`, `witness`, `array` or `host`.",
    },
    {
      name: "case",
      type: "name",
      dictionary: "cases",
      values: DISASTER_CASES,
      description:
        "Case: `down`, `failed-failover` or `destroyed` for the loss; `returned` or `rebuilt` for the time after its repair.",
    },
    SERVICE_COLUMN,
    {
      name: "replications",
      type: "uint32",
      description: "Number of replications; for `failed-failover`, of those with a failover.",
    },
    share("outage_share", "Share of the replications with an outage."),
    share("unrecovered_share", "Share of the replications in which the service does not recover."),
    seconds(
      "recovery_median_s",
      "Median of the longest outage, among the replications with one; 0 without any, null if it does not end.",
    ),
    seconds("recovery_max_s", "Longest outage in any replication; null if it does not end."),
    share("data_loss_share", "Share of the replications that lose data; null if that is not simulated."),
    seconds(
      "data_loss_median_s",
      "Median age of the oldest write lost, among the replications that lose data; 0 without any.",
    ),
    seconds("data_loss_max_s", "Largest data loss in any replication."),
    share("people_share", "Share of the replications in which the service recovers only through responders."),
    share("rto_breach_share", "Share of the replications that exceed the service's `rto`; null without one."),
    share("rpo_breach_share", "Share of the replications that exceed the service's `rpo`; null without one."),
  ],
});
