/**
 * Failures: what can fail, fails in the same words. Those a thing has by default hold key by key; what a person writes of one
 * changes only that, `none` takes it away, and `from` puts those of field data in their place.
 */
import { type Facts, fact, isFact } from "../../field-data/fact.ts";
import { FIELD_DATA } from "../../field-data/index.ts";
import { type Distribution, exponential, piecewiseHazard } from "../../kernel/distributions.ts";
import type { Effect, Slowness } from "../../model/effects.ts";
import type { Warning } from "../../model/failures.ts";
import { log1p } from "../../numerics/elementary.ts";
import { suggestion } from "../../text/nearest.ts";
import { HOUR, YEAR } from "../../text/units.ts";
import { isMap, mapValues, type RawMap } from "../paths.ts";
import { type Given, Wrong } from "./given.ts";
import { type SharedFailures, sharedFailures } from "./hits.ts";
import { moreOften, timesIn } from "./more-often.ts";
import { areShares, duration, interval, percentage, quantity, sharesOf } from "./quantities.ts";
import { type Name, name } from "./reference.ts";
import { time } from "./time.ts";
import {
  count,
  either,
  list,
  map,
  named,
  number,
  optional,
  required,
  setting,
  shown,
  type Type,
  type ValueOf,
  value,
  word,
} from "./type.ts";

/** What a failure does to a host. */
export interface Struck {
  /** Unless given that of its kind; hosts are down. */
  readonly effect?: Effect;
  readonly slow?: Slowness;
  /** Probability that the disks in it are destroyed. */
  readonly diskLoss: number;
}

interface Chance {
  readonly chance: number;
  /** From then to the failure, s; at once unless given. */
  readonly after?: Distribution;
}

export interface Failure extends Struck {
  /** Time to the next failure, s; of a part that ages from new to the first. Undefined where only `trigger` sets it off. */
  readonly lifetime?: Distribution;
  readonly isAgeing: boolean;
  /** Each time the host's power returns. */
  readonly atStart?: Chance;
  readonly trigger?: Chance & {
    readonly when: Name;
    /** Of a change: not the host worked on fails, but another. */
    readonly hitsAnother: boolean;
  };
  readonly repair: Distribution;
  readonly by?: Name;
  readonly hits?: SharedFailures;
  readonly warning?: Warning;
}

const EFFECTS: Readonly<Record<string, Struck>> = {
  down: { effect: "down", diskLoss: 0 },
  destroyed: { effect: "down", diskLoss: 1 },
  "cut-off": { effect: "cut-off", diskLoss: 0 },
  isolated: { effect: "isolate", diskLoss: 0 },
  partitioned: { effect: "partition", diskLoss: 0 },
  hanging: { effect: "stall", diskLoss: 0 },
  unmanaged: { effect: "unmanage", diskLoss: 0 },
};

const left = quantity("percentage", { isPositive: true, most: 1 });
const slow = map({
  network: optional(left, "share left of the network, for migrations and rebuilds"),
  cpu: optional(left, "share left of the cores"),
  pause: optional(
    duration,
    "how late what the host sends is at first: a leader on it is replaced if others do not wait so long",
  ),
});

/** `down`, `{slow: {network: 50%}}`, or `{90%: down, 10%: destroyed}`. */
export const effect: Type<Struck> = {
  words: `${Object.keys(EFFECTS).join(", ")}, {slow: {network: 50%}}, or {90%: down, 10%: destroyed}`,
  schema: {
    anyOf: [
      { enum: Object.keys(EFFECTS) },
      { type: "object", properties: { slow: slow.schema }, required: ["slow"], additionalProperties: false },
      {
        type: "object",
        patternProperties: { "%$|^rest$": { enum: ["down", "destroyed"] } },
        additionalProperties: false,
      },
    ],
  },
  read: (given) => {
    const written = given.value;
    if (isMap(written) && Object.hasOwn(written, "slow")) {
      const { network = 1, cpu = 1, pause = 0 } = given.at("slow").read(slow) ?? {};
      return { effect: "slow", slow: { network, cpu, pause }, diskLoss: 0 };
    }
    if (isMap(written)) return value("", {}, chances).read(given);
    return EFFECTS[word(...Object.keys(EFFECTS)).read(given)];
  },
};

function chances(written: unknown): Struck {
  const entries = Object.entries(written as RawMap);
  const keys = entries.map(([key]) => key);
  if (!areShares(keys) || entries.some(([, word]) => word !== "down" && word !== "destroyed"))
    throw new Wrong("write {90%: down, 10%: destroyed}: shares of these two");
  const shares = sharesOf(keys);
  return { diskLoss: shares.reduce((sum, share, i) => sum + (entries[i][1] === "destroyed" ? share : 0), 0) };
}

const anyRate = quantity("percentage", { isPositive: true });

/** Less than all of them. */
const rate: Type<number> = {
  ...anyRate,
  schema: { ...anyRate.schema, pattern: `${anyRate.schema.pattern}|% (a|per) year$` },
  read: (given) => {
    const written = typeof given.written === "string" && given.written.replace(/ (a|per) year$/, "");
    const share = anyRate.read(written ? given.as(written) : given);
    if (share < 1) return share;
    throw new Wrong(
      `a share of less than 100% fails in a year; as a rate it is mtbf: ${Number((365 / share).toPrecision(3))}d`,
    );
  },
};

const settings = {
  mtbf: optional(interval, "mean time between failures of each, or how often: 4 per year"),
  afr: optional(
    list(rate),
    "share that fails in a year; several: in the first year of age, the second, ..., the last goes on",
  ),
  fit: optional(number(1e-9, 1e12), "failures per 1e9 hours"),
  lifetime: optional(time, "time until the failure"),
  chance: optional(
    percentage,
    "probability of the failure each time that `when` fails or is worked on; without `when`: each time a host gets its power back",
  ),
  when: optional(name, "chance: what sets it off: things that fail, or a change"),
  after: optional(time, "chance: from then to the failure; none if what failed is back before"),
  count: optional(count(1, 100_000), "so many alike parts, any of which can fail"),
  hits: optional(
    either(sharedFailures, word("another"), (written) => written !== "another"),
    "failures that several have in common; another: work on a host (`when`) fails another one",
  ),
  effect: optional(effect, "what it does; down unless given"),
  warning: optional(
    map({
      share: optional(percentage, "share of the failures that are announced"),
      ahead: optional(time, "from the warning to the failure"),
      severity: optional(word("moderate", "severe"), "how bad it looks"),
    }),
    "failures that are announced beforehand",
  ),
  repair: optional(time, "how long the repair takes"),
  mttr: optional(duration, "mean time to repair; exponential"),
  by: optional(
    name,
    "the people who repair it, or nobody: it begins at once. Hosts are repaired by the first people",
  ),
};

/** Exactly one of each is said; what a person says replaces whichever is the default. */
const ALTERNATIVES = [
  ["mtbf", "afr", "fit", "lifetime", "chance"],
  ["repair", "mttr"],
];

const written = map(settings, { repair: "4h" });

const failure: Type<Failure> = {
  ...written,
  read: (given) => {
    const times = timesIn(given.written);
    if (times !== undefined)
      return failure.read(given.as({}).with(moreOften((given.facts ?? {}) as Facts, times)));
    const own = isMap(given.written) ? given.written : {};
    const replaced = ALTERNATIVES.filter((keys) => keys.some((key) => Object.hasOwn(own, key))).flat();
    const facts = Object.entries(given.facts ?? {}).filter(([key]) => !replaced.includes(key));
    const values = written.read(given.with(Object.fromEntries(facts)));
    for (const keys of ALTERNATIVES) checkOne(given, values, keys);
    return failureFrom(given, values);
  },
};

const TYPICAL: Readonly<Record<string, string>> = { mtbf: "mtbf: 2y", repair: "repair: 4h" };

function checkOne(given: Given, values: object, keys: readonly string[]): void {
  const found = keys.filter(
    (key) => (values as RawMap)[key] !== undefined || (given.written as RawMap)?.[key] !== undefined,
  );
  // An unknown word may be the one that is missing.
  const isNamed = Object.keys((given.written ?? {}) as RawMap).every((key) => Object.hasOwn(settings, key));
  if (found.length === 1 || (found.length === 0 && !isNamed)) return;
  const several = keys.map((key) => JSON.stringify(key)).join(", ");
  given.report(
    found.length === 0
      ? `one of ${several} is missing, such as ${TYPICAL[keys[0]]}`
      : `only one of ${found.join(" and ")} can be given`,
  );
}

function failureFrom(given: Given, values: ValueOf<typeof written>): Failure {
  const { effect = { diskLoss: 0 }, repair, mttr = 0, by, hits, warning, chance, when, after } = values;
  if (chance === undefined && (when !== undefined || after !== undefined))
    given.report(
      `${JSON.stringify(when === undefined ? "after" : "when")} needs a "chance": {chance: 10%, when: feed, repair: 4h}`,
    );
  const hitsAnother = hits === "another";
  if (hitsAnother && when === undefined)
    given.report("another than the one worked on: {chance: 1%, when: patches, hits: another}", ["hits"]);
  const { share = 1, ahead, severity } = warning ?? {};
  return {
    ...effect,
    ...lifetimeOf(given, values),
    ...(chance !== undefined &&
      (when === undefined
        ? { atStart: { chance, after } }
        : { trigger: { chance, when, after, hitsAnother } })),
    repair: repair ?? exponential(mttr),
    by,
    ...(!hitsAnother && { hits }),
    warning: ahead && { share, ahead, isSevere: severity !== "moderate" },
  };
}

/** With so many parts each with that rate. */
function lifetimeOf(
  given: Given,
  { mtbf, afr, fit, lifetime, count: parts = 1 }: ValueOf<typeof written>,
): Pick<Failure, "lifetime" | "isAgeing"> {
  if (lifetime !== undefined && parts > 1)
    given.report('"count" multiplies a rate: give "mtbf", "afr" or "fit"', ["count"], true);
  // The hazard, per s, for an annual failure rate: -ln(1 - afr) per 8,760 h.
  const hazards = (afr ?? []).map((one) => (-log1p(-one) / YEAR) * parts);
  if (hazards.length > 1) {
    const ends = hazards.slice(1).map((_, i) => (i + 1) * YEAR);
    return { lifetime: piecewiseHazard(ends, hazards), isAgeing: true };
  }
  if (mtbf !== undefined) lifetime = exponential(mtbf / parts);
  else if (afr !== undefined) lifetime = exponential(1 / hazards[0]);
  else if (fit !== undefined) lifetime = exponential((1e9 * HOUR) / (fit * parts));
  return { ...(lifetime && { lifetime }), isAgeing: false };
}

/** What can keep an instance from working after a start. */
export const startFailures = named(
  map({
    chance: required(percentage, "probability of it at each start after a crash"),
    repair: required(time, "how long somebody looks at it: at one after the other"),
  }),
  "a map of failures by name, or none",
);

export const age = setting(
  duration,
  "age at the beginning; matters to failures by year of age",
  fact("0s", "new at the beginning"),
);

/** Failures of hosts ("host"), or of domains of a kind. */
export function failuresOf(kind: string): Type<Readonly<Record<string, Failure>>> {
  const own = named(failure, "failures by name, such as {crash: {mtbf: 2y, repair: 10m}}");
  const data = FIELD_DATA.filter(({ kinds }) => Object.hasOwn(kinds, kind)).map((one) => one.name);
  const from = {
    anyOf: [{ enum: ["none", ...data] }, { type: "string", pattern: "^[0-9.]+ ?x( |$)", examples: ["3x"] }],
    description: "field data whose failures hold instead of the default ones; 3x: three times as often",
  };
  const schema = { ...own.schema, properties: { from } };
  return {
    words: own.words,
    each: failure,
    schema: { anyOf: [from, schema] },
    read: (given) => {
      const { written } = given;
      const { from: source, ...rest } = isMap(written) ? written : { from: written };
      if (typeof rest.times === "number") throw new Wrong(`write \`from: ${rest.times}x\``);
      if (source === undefined) return own.read(given);
      return own.read(failuresFrom(given.as(rest), source, kind));
    },
  };
}

/** `lanl-2005`, `3x` the default ones, `3x lanl-2005`; `given` with these below what is written. */
function failuresFrom(given: Given, source: unknown, kind: string): Given {
  const [, often, name = source] = /^([\d.]+\s*x)(?:\s+(.+))?$/.exec(String(source)) ?? [];
  const times = timesIn(often);
  const isDefault = times !== undefined && name === source;
  const from = isDefault ? given : given.with(name === "none" ? {} : fieldData(name, kind), "field data");
  if (times === undefined) return from;
  return from.with(mapValues(from.facts as Facts, (failure) => moreOften(failure as Facts, times)));
}

function fieldData(name: unknown, kind: string): Facts {
  const names = FIELD_DATA.map((known) => known.name);
  if (typeof name !== "string")
    throw new Wrong(`${shown(name)} is no map of failures, none, or field data such as ${names[0]}`);
  const data = FIELD_DATA.find((known) => known.name === name);
  if (data === undefined)
    throw new Wrong(`there is no field data ${shown(name)}; ${suggestion(name, names)}`);
  if (Object.hasOwn(data.kinds, kind)) return withName(data.kinds[kind], data.name);
  const known = Object.keys(data.kinds).join(", ");
  throw new Wrong(`${name} says nothing of a ${kind}; it has data for: ${known}`);
}

/** Sources that begin with the name of the data set. */
function withName(facts: Facts, data: string): Facts {
  return mapValues(facts, (one) =>
    isFact(one) ? { ...one, source: `${data}: ${one.source}` } : withName(one, data),
  );
}
