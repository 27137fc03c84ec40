/** Defines importance.arrow, which has one row per service and component that contributed to its outages. */
import { defineTable } from "../table.ts";
import { COMPONENT_COLUMN, intervalBoundColumns, SERVICE_COLUMN, VARIANT_COLUMN } from "./columns.ts";

/** Returns the three columns for an estimate and the bounds of its confidence interval. */
function estimateColumns<const Name extends string>(name: Name, description: string) {
  return [
    { name, type: "float64", nullable: true, description },
    ...intervalBoundColumns(`${name}_`, `the confidence interval of ${name}`),
  ] as const;
}

export const IMPORTANCE_TABLE = defineTable({
  name: "importance",
  file: "importance.arrow",
  description: "The importance of one component for the availability of one service.",
  columns: [
    VARIANT_COLUMN,
    SERVICE_COLUMN,
    { ...COMPONENT_COLUMN, description: "Component name." },
    {
      name: "failed_share",
      type: "float64",
      description: "Share of the observed time in which the component itself is failed.",
    },
    {
      name: "saved_s_per_year",
      type: "float64",
      unit: "s/year",
      description: "Downtime that would be avoided if the component never failed.",
    },
    {
      name: "saved_lower_s_per_year",
      type: "float64",
      unit: "s/year",
      nullable: true,
      missing: Number.NEGATIVE_INFINITY,
      description: "Lower bound of the confidence interval of saved_s_per_year; null if there is none.",
    },
    {
      name: "saved_upper_s_per_year",
      type: "float64",
      unit: "s/year",
      nullable: true,
      missing: Number.POSITIVE_INFINITY,
      description: "Upper bound of the confidence interval of saved_s_per_year; null if there is none.",
    },
    ...estimateColumns(
      "birnbaum",
      "Birnbaum importance: probability that the service is down because of the component while it is failed; null if it never failed.",
    ),
    ...estimateColumns(
      "fussell_vesely",
      "Fussell-Vesely importance: share of the downtime to which the component's failures contribute.",
    ),
    ...estimateColumns(
      "risk_achievement_worth",
      "Factor by which unavailability would rise if the component were always failed; null if it never failed.",
    ),
    ...estimateColumns(
      "risk_reduction_worth",
      "Factor by which unavailability would fall if the component never failed; null if it would fall to zero.",
    ),
    {
      name: "confidence",
      type: "float64",
      description: "Confidence level of the intervals, from 0 to 1.",
    },
    { name: "replications", type: "uint32", description: "Number of replications." },
  ],
});
