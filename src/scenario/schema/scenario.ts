/** The top-level schema of a scenario, from which every key, description and default can be reached. */

import { PRODUCTION_SETUPS } from "../../catalog/production.ts";
import { assumed, sourced } from "../../catalog/sourced-default.ts";
import { INITIAL_STATES, PLACEMENT_AGE_MAX } from "../../model/start/start.ts";
import { YEAR } from "../../text/units.ts";
import { recurringChangeType } from "./changes.ts";
import { clusterJsonSchema, clusterType } from "./clusters.ts";
import { InvalidValueError } from "./config-node.ts";
import { failureDomainType } from "./domains.ts";
import { exportedVmTotalsType } from "./exported.ts";
import { importGapsType } from "./gaps.ts";
import { hazardType } from "./hazards.ts";
import { map, mapOfNamedEntries, withCountShorthand } from "./maps.ts";
import { responderTeamType } from "./people.ts";
import { quantity, UNCERTAIN_VALUE_SCHEMA } from "./quantities.ts";
import { parseMultiplier } from "./rate-multiplier.ts";
import { scriptType } from "./script.ts";
import { serviceType } from "./services.ts";
import { DURATION_JSON_SCHEMA } from "./time.ts";
import { flag, optional, required, type SchemaValueOf, setting, text, value, word } from "./type.ts";
import { vmsByGroupType } from "./vms.ts";

/**
 * The maximum horizon, in seconds. Times up to this value still have a floating-point resolution finer than a
 * millisecond.
 */
const HORIZON_MAX = 10_000 * YEAR;

const anything = value("a map of paths to new values", { type: "object" }, (written) => written);

/**
 * The schema type of the scenario key `include`, which rejects every value. The loader removes the key before
 * validation, so it is still present only if a variant or override set it.
 */
const included = value("a file name", { type: "string" }, (): undefined => {
  throw new InvalidValueError(
    '"include" cannot be changed by a variant or an override; compare two scenario files instead',
  );
});

/** The loader applies `translate` and removes the key before validation. */
const translationTarget = value(
  "a platform",
  { enum: Object.keys(PRODUCTION_SETUPS) },
  (): undefined => undefined,
);

const FACTOR_MAX = 10_000;

const factor = value(
  "a multiplier",
  { anyOf: [{ type: "string" }, { $ref: "#/$defs/unknown" }] },
  (written): number => {
    const times = parseMultiplier(written) ?? 0;
    if (times >= 1 / FACTOR_MAX && times <= FACTOR_MAX) return times;
    throw new InvalidValueError(
      `expected a multiplier such as 2x, from ${1 / FACTOR_MAX}x to ${FACTOR_MAX}x`,
    );
  },
);

export const scenarioSchemaType = map({
  include: optional(included, "scenario file that this file extends"),
  translate: optional(translationTarget, "platform to which all clusters of VMs are moved"),
  title: optional(text, "title shown in reports"),
  horizon: setting(
    quantity("duration", { isPositive: true, most: HORIZON_MAX, usualUnit: "y", isChosen: true }),
    "simulated time per replication",
    sourced("1y", "availability is usually stated per year"),
  ),
  costPeriod: optional(
    quantity("duration", { isPositive: true, usualUnit: "y", isChosen: true }),
    "period over which costs are totaled, such as the life of the hardware; by default the horizon",
  ),
  initialState: optional(
    word(...INITIAL_STATES),
    "`settled` describes a typical year, and is the default except in a drill; `initialState: new` describes the first year of a new, healthy site",
  ),
  warmUp: optional(
    quantity("duration", { isChosen: true }),
    "period from time 0 that is excluded from the results; it replaces the default warm-up, which ends at time 0",
  ),
  placementAge: setting(
    quantity("duration", { most: PLACEMENT_AGE_MAX, usualUnit: "y", isChosen: true }),
    "time for which failures, changes and rebalancing have moved the instances before time 0; a new site and an explicit `warmUp` have none",
    assumed("5y", "the middle of ten years between redeployments, in which nobody restores the placement"),
  ),
  only: optional(
    word("script", "infrastructure"),
    "`script` disables random failures; `infrastructure` disables software failures, bad changes and operator errors",
  ),
  platformSoftware: optional(
    flag,
    "whether management planes and storage software have assumed faults; by default, only if the scenario names `software-default`",
  ),
  siteFactors: optional(
    map({
      rates: required(factor, "multiplier of all failure rates, and of the chances that changes fail"),
      times: required(factor, "multiplier of the times to notice, respond and repair"),
    }),
    "how this site differs from the stated and assumed values, as quorate calibrate estimates it",
  ),
  people: optional(
    mapOfNamedEntries(withCountShorthand(responderTeamType), "teams", "{engineers: {count: 2}}"),
    "responder (on-call) teams",
  ),
  domains: optional(
    mapOfNamedEntries(withCountShorthand(failureDomainType), "domains", "{rack: {count: 4}}"),
    "failure domains and shared components",
  ),
  clusters: required(
    mapOfNamedEntries(clusterType, "clusters", "{prod: {platform: vsphere, hosts: {esx: 8}}}"),
    "clusters of hosts and their instances",
  ),
  changes: optional(
    mapOfNamedEntries(recurringChangeType, "changes", "{patches: {to: prod, every: 30d}}"),
    "planned maintenance and rollouts",
  ),
  hazards: optional(
    mapOfNamedEntries(hazardType, "hazards", "{flood: {mtbf: 50y, fail: prod, mode: hardware}}"),
    "events that fail many hosts or domains, such as a flood or a power surge",
  ),
  services: optional(
    mapOfNamedEntries(withCountShorthand(serviceType), "services", "{shop: {needs: 80% of worker}}"),
    "services whose availability is reported",
  ),
  script: optional(
    scriptType,
    "fault injection (game day): scheduled events, an outage log to replay, or a list of events followed by logs",
  ),
  vms: optional(
    vmsByGroupType,
    "the real VMs of each instance group, in order, so that services can name them",
  ),
  exported: optional(
    exportedVmTotalsType,
    "the totals of the exports, for sizing; `exported: {prod: {stopped: {keep: false}}}` leaves stopped VMs behind",
  ),
  gaps: optional(
    importGapsType,
    "what an import could not read or had to assume, which results show until you accept it: `gaps: {missing-dns: accepted}`",
  ),
  variants: optional(
    mapOfNamedEntries(anything),
    "alternatives to the baseline, each a map of paths to new values; null removes a key",
  ),
});

/** A scenario that has been read, in SI units and with every default filled in. */
export type Scenario = SchemaValueOf<typeof scenarioSchemaType>;

const CLUSTER_NEEDS = ["platform", "hosts"];

/** Returns the JSON Schema (draft 2020-12) of the scenario language, for editors. */
export function scenarioJsonSchema(): Record<string, unknown> {
  const { properties, required, ...schema } = scenarioSchemaType.schema as {
    properties: Record<string, object>;
    required: string[];
  };
  const clusters = { ...properties.clusters, additionalProperties: clusterJsonSchema() };
  return {
    $schema: "https://json-schema.org/draft/2020-12/schema",
    title: "quorate scenario",
    description:
      "Infrastructure, failure modes and services for quorate to simulate. Quantities need a unit.",
    ...schema,
    properties: { ...properties, clusters },
    // Require the mandatory keys only in a file without `include`, because an included file may supply them.
    if: { required: ["include"] },
    else: { required, properties: { clusters: { additionalProperties: { required: CLUSTER_NEEDS } } } },
    $defs: { time: DURATION_JSON_SCHEMA, unknown: UNCERTAIN_VALUE_SCHEMA },
  };
}
