/** Defines the columns that several tables share. */
import type { ColumnDefinition } from "../table.ts";

export const VARIANT_COLUMN = {
  name: "variant",
  type: "name",
  dictionary: "variants",
  description: "Name of the scenario or variant.",
} as const satisfies ColumnDefinition;

export const REPLICATION_COLUMN = {
  name: "replication",
  type: "uint32",
  description: "Replication number, from 0.",
} as const satisfies ColumnDefinition;

export const BRANCH_COLUMN = {
  name: "branch",
  type: "int32",
  nullable: true,
  description: "Number of the importance-sampling branch within the replication; null on the nominal path.",
} as const satisfies ColumnDefinition;

export const WEIGHT_COLUMN = {
  name: "weight",
  type: "float64",
  description:
    "Expected occurrences per replication: 1 on the nominal path, less in a branch, 0 if branches account for the event instead.",
} as const satisfies ColumnDefinition;

export const SERVICE_COLUMN = {
  name: "service",
  type: "name",
  dictionary: "services",
  description: "Service name.",
} as const satisfies ColumnDefinition;

export const CAUSE_COLUMN = {
  name: "cause",
  type: "name",
  dictionary: "causes",
  nullable: true,
  description: "Root cause (kind of initiating event); null if unknown.",
} as const satisfies ColumnDefinition;

export const COMPONENT_COLUMN = {
  name: "part",
  type: "name",
  dictionary: "parts",
  nullable: true,
  description: "Component whose failure or maintenance began the incident; null if unknown.",
} as const satisfies ColumnDefinition;

export const OUTAGE_COLUMN = {
  name: "outage",
  type: "uint32",
  description: "Outage number within the replication, from 0.",
} as const satisfies ColumnDefinition;

export const INCIDENT_COLUMN = {
  name: "incident",
  type: "int32",
  description: "Incident number within the replication, from 0.",
} as const satisfies ColumnDefinition;

export const UNIT_COLUMN = {
  name: "unit",
  type: "name",
  dictionary: "units",
  description: "Unit of the estimate and its bounds.",
} as const satisfies ColumnDefinition;

export const METHOD_COLUMN = {
  name: "method",
  type: "name",
  dictionary: "methods",
  description: "Statistical method of the estimate and its interval.",
} as const satisfies ColumnDefinition;

const BOUND = { type: "float64", nullable: true } as const;

/** Returns the two columns for the lower and upper bounds of an interval. Their names start with `prefix`. */
export function intervalBoundColumns<const Prefix extends string>(prefix: Prefix, description: string) {
  return [
    {
      ...BOUND,
      name: `${prefix}lower`,
      missing: Number.NEGATIVE_INFINITY,
      description: `Lower bound of ${description}; null if there is none.`,
    },
    {
      ...BOUND,
      name: `${prefix}upper`,
      missing: Number.POSITIVE_INFINITY,
      description: `Upper bound of ${description}; null if there is none.`,
    },
  ] as const;
}

/** Returns the definition of a string column with its own dictionary, which is named after the column. */
export function textColumn<const Name extends string>(name: Name, description: string) {
  return { name, type: "name", dictionary: name, description } as const satisfies ColumnDefinition;
}

/** Returns the definition of a nullable `float64` column. */
export function nullableFloatColumn<const Name extends string>(name: Name, description: string) {
  return { name, type: "float64", nullable: true, description } as const satisfies ColumnDefinition;
}
