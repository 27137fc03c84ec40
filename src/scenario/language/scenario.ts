/** The scenario language, from its top: everything that can be written, with its meaning and its default. */
import { fact } from "../../field-data/fact.ts";
import { YEAR } from "../../text/units.ts";
import { change } from "./changes.ts";
import { cluster, clusterSchema } from "./clusters.ts";
import { domain } from "./domains.ts";
import { Wrong } from "./given.ts";
import { hours } from "./hours.ts";
import { money } from "./money.ts";
import { quantity, UNKNOWN_SCHEMA } from "./quantities.ts";
import { script } from "./script.ts";
import { service } from "./services.ts";
import { TIME_SCHEMA, time } from "./time.ts";
import {
  counted,
  map,
  named,
  number,
  optional,
  required,
  setting,
  text,
  type ValueOf,
  value,
  word,
} from "./type.ts";

/** s; a moment at its end is still told from one a millisecond later. */
const HORIZON_MAX = 10_000 * YEAR;

const people = map({
  count: setting(number(1, 100_000), "repairs they can do at once", fact(1, "one unless there are more")),
  hours: optional(hours, "when they are at work; always unless given"),
  response: optional(
    time,
    "from an alarm to somebody being there; unless said, repair times include it, and lost instances wait for some hours",
  ),
  onCall: optional(time, "the same outside of their hours; unless said, all waits for these"),
  alarms: optional(text, "the service that tells them: while it is down they hear from users, much later"),
  cost: optional(money(), "of each"),
});

const anything = value("a map of what is changed, by path", { type: "object" }, (written) => written);

/** The file is read before the scenario is: what is left of the key was set by a variant, or from outside. */
const included = value("the name of a file", { type: "string" }, (): undefined => {
  throw new Wrong("what is included is the same in all variants; compare two files that include one each");
});

export const scenario = map({
  include: optional(included, "a scenario in a file beside it, to which this one adds"),
  title: optional(text, "one line for reports"),
  horizon: setting(
    quantity("duration", { isPositive: true, most: HORIZON_MAX, usualUnit: "y", isChosen: true }),
    "length of one simulated history",
    fact("1y", "a year, as availability is usually stated"),
  ),
  warmUp: setting(
    quantity("duration", { isChosen: true }),
    "part at its start that is left out",
    fact("0s", "nothing left out: availability over the horizon"),
  ),
  only: optional(
    word("script", "infrastructure"),
    "script: nothing fails by itself; infrastructure: no software does, no change is bad, nobody errs",
  ),
  people: optional(
    named(counted(people), "people by name, such as {engineers: {count: 2}}"),
    "who repairs, and how much at once",
  ),
  domains: optional(
    named(counted(domain), "domains by name, such as {rack: {count: 4}}"),
    "what takes down, or cuts off, what is in it or needs it",
  ),
  clusters: required(
    named(cluster, "clusters by name, such as {prod: {platform: vsphere, hosts: {esx: 8}}}"),
    "hosts and what runs on them",
  ),
  changes: optional(
    named(change, "changes by name, such as {patches: {to: prod, every: 30d}}"),
    "planned work",
  ),
  services: optional(
    named(counted(service), "services by name, such as {shop: {needs: 80% of worker}}"),
    "what is reported: there while all it needs is",
  ),
  script: optional(script, "what is made to happen at given times, or recorded outages in a log"),
  variants: optional(
    named(anything),
    "scenarios to compare with this one: what each changes, by path (clusters.prod.hosts.esx.count: 16); null takes a key away",
  ),
});

/** A scenario that was read: SI units, every default filled in. */
export type Scenario = ValueOf<typeof scenario>;

const CLUSTER_NEEDS = ["platform", "hosts"];

/** The language as JSON Schema (draft 2020-12), for editors. */
export function jsonSchema(): Record<string, unknown> {
  const { properties, required, ...schema } = scenario.schema as {
    properties: Record<string, object>;
    required: string[];
  };
  const clusters = { ...properties.clusters, additionalProperties: clusterSchema() };
  return {
    $schema: "https://json-schema.org/draft/2020-12/schema",
    title: "quorate scenario",
    description: "A platform, its failures and its services. Every number has a unit.",
    ...schema,
    properties: { ...properties, clusters },
    // What is needed may stand in the file that is included.
    if: { required: ["include"] },
    else: { required, properties: { clusters: { additionalProperties: { required: CLUSTER_NEEDS } } } },
    $defs: { time: TIME_SCHEMA, unknown: UNKNOWN_SCHEMA },
  };
}
