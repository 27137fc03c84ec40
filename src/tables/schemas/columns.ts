/** Defines the columns that several tables share. */
import type { Column } from "../table.ts";

export const VARIANT = {
  name: "variant",
  type: "name",
  dictionary: "variants",
  description: "Name of the scenario or variant.",
} as const satisfies Column;

export const REPLICATION = {
  name: "replication",
  type: "uint32",
  description: "Replication number, from 0.",
} as const satisfies Column;

export const BRANCH = {
  name: "branch",
  type: "int32",
  nullable: true,
  description: "Number of the importance-sampling branch within the replication; null on the nominal path.",
} as const satisfies Column;

export const WEIGHT = {
  name: "weight",
  type: "float64",
  description:
    "Expected occurrences per replication: 1 on the nominal path, less in a branch, 0 if branches account for the event instead.",
} as const satisfies Column;

export const SERVICE = {
  name: "service",
  type: "name",
  dictionary: "services",
  description: "Service name.",
} as const satisfies Column;

export const CAUSE = {
  name: "cause",
  type: "name",
  dictionary: "causes",
  nullable: true,
  description: "Root cause (kind of initiating event); null if unknown.",
} as const satisfies Column;

export const PART = {
  name: "part",
  type: "name",
  dictionary: "parts",
  nullable: true,
  description: "Component whose failure or maintenance began the incident; null if unknown.",
} as const satisfies Column;

export const OUTAGE = {
  name: "outage",
  type: "uint32",
  description: "Outage number within the replication, from 0.",
} as const satisfies Column;

export const INCIDENT = {
  name: "incident",
  type: "int32",
  description: "Incident number within the replication, from 0.",
} as const satisfies Column;

export const UNIT = {
  name: "unit",
  type: "name",
  dictionary: "units",
  description: "Unit of the estimate and its bounds.",
} as const satisfies Column;

export const METHOD = {
  name: "method",
  type: "name",
  dictionary: "methods",
  description: "Statistical method of the estimate and its interval.",
} as const satisfies Column;

const BOUND = { type: "float64", nullable: true } as const;

/** Returns the two columns for the lower and upper bounds of an interval. Their names start with `prefix`. */
export function boundColumns<const Prefix extends string>(prefix: Prefix, description: string) {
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
  return { name, type: "name", dictionary: name, description } as const satisfies Column;
}

/** Returns the definition of a nullable `float64` column. */
export function nullableFloatColumn<const Name extends string>(name: Name, description: string) {
  return { name, type: "float64", nullable: true, description } as const satisfies Column;
}
