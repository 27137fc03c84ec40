/**
 * Failures: what can fail, fails in the same words. Those a thing has by default hold key by key; what a person writes of one
 * changes only that, `none` takes it away, and `from` puts those of field data in their place.
 */
import { type Facts, fact } from "../../field-data/fact.ts";
import { type Distribution, exponential, mean, piecewiseHazard } from "../../kernel/distributions.ts";
import type { Warning } from "../../model/failures.ts";
import { log1p } from "../../numerics/elementary.ts";
import { HOUR, YEAR } from "../../text/units.ts";
import { isMap, type RawMap } from "../paths.ts";
import { effect, type Struck } from "./effects.ts";
import { withFieldData } from "./field-data.ts";
import { type Given, Wrong } from "./given.ts";
import { type SharedFailures, sharedFailures } from "./hits.ts";
import { moreOften, timesIn } from "./more-often.ts";
import { duration, interval, orUnknown, percentage, positiveDuration, quantity } from "./quantities.ts";
import { type Name, name } from "./reference.ts";
import { time, lifetime as timeToFailure } from "./time.ts";
import {
  count,
  either,
  list,
  map,
  named,
  number,
  optional,
  setting,
  type Type,
  text,
  type ValueOf,
  word,
} from "./type.ts";

interface Chance {
  readonly chance: number;
  /** From then to the failure, s; at once unless given. */
  readonly after?: Distribution;
}

export interface Failure extends Struck {
  /** Time to the next failure, s; of a part that ages from new to the first. Undefined where only `trigger` sets it off. */
  readonly lifetime?: Distribution;
  readonly isAgeing: boolean;
  /** From the end of its lifetime to the failure, s. */
  readonly aged?: Distribution;
  readonly renewed?: string;
  /** Each time it is to start. */
  readonly atStart?: Chance;
  readonly trigger?: Chance & {
    readonly when: Name;
    /** Of a change: not what is worked on fails, but another. */
    readonly hitsAnother: boolean;
  };
  readonly noticed?: Distribution;
  readonly tested?: number;
  /** Undefined for the crash of a guest, which a reset cures. */
  readonly repair?: Distribution;
  readonly by?: Name;
  readonly hits?: SharedFailures;
  readonly warning?: Warning;
}

const anyRate = quantity("percentage", { isPositive: true });

/** Less than all of them. */
const rate: Type<number> = {
  ...anyRate,
  schema: { ...anyRate.schema, pattern: `${anyRate.schema.pattern}|% (a|per) year$` },
  read: (given) => {
    const written = typeof given.written === "string" && given.written.replace(/ (a|per) year$/, "");
    // With a unit, 100 and more would be rejected next.
    const bare = Number(given.written) >= 100 && `${given.written}%`;
    const share = anyRate.read(bare || written ? given.as(bare || written) : given);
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
  fit: optional({ ...number(1e-9, 1e12), schema: orUnknown("number") }, "failures per 1e9 hours"),
  lifetime: optional(timeToFailure, "time until the failure, from when it was last new"),
  renewed: optional(
    text,
    "lifetime: what makes it new besides its repair: restart (so of hosts and instances), migration as well, a change by name; or only its repair",
  ),
  chance: optional(
    percentage,
    "probability of the failure each time that `when` fails or is worked on; without `when`: each time it is to start after a loss",
  ),
  when: optional(name, "chance: what sets it off: things that fail, or a change"),
  after: optional(
    time,
    "chance: from then to the failure; none if what failed is back before. lifetime: from having aged to the failure",
  ),
  count: optional(count(1, 100_000), "so many alike parts, any of which can fail"),
  hits: optional(
    either(sharedFailures, word("another"), (written) => written !== "another"),
    "failures that several have in common; another: work on one (`when`) fails another one",
  ),
  effect: optional(effect, "what it does to hosts; by default down, or for a domain the effect of its kind"),
  warning: optional(
    map({
      share: optional(percentage, "share of the failures that are announced"),
      ahead: optional(time, "from the warning to the failure"),
      severity: optional(word("moderate", "severe"), "how bad it looks"),
    }),
    "failures that are announced beforehand",
  ),
  noticed: optional(time, "from the failure until somebody knows of it"),
  tested: optional(
    positiveDuration,
    "time between tests: nobody knows of it before the next one, or the need",
  ),
  repair: optional(time, "how long the repair takes; an instance without one hangs until it is reset"),
  mttr: optional(duration, "mean time to repair; exponential"),
  by: optional(
    name,
    "the people who repair it, or nobody: it begins at once. Unless given the first people, but of domains nobody",
  ),
};

/** Exactly one of each is said; what a person says replaces whichever is the default. */
const ALTERNATIVES = [
  ["mtbf", "afr", "fit", "lifetime", "chance"],
  ["repair", "mttr"],
];

const written = map(settings, { repair: "4h" });

/** Software is there or not: it has no effect on hosts, and they give no warning of it. */
const { effect: _effect, warning: _warning, ...ofSoftware } = settings;
const writtenOfSoftware = map(ofSoftware, { repair: "4h" }) as typeof written;

function failureOf(kind: string): Type<Failure> {
  const type = kind === "instance" || kind === "service" ? writtenOfSoftware : written;
  const failure: Type<Failure> = {
    ...type,
    read: (given) => {
      const times = timesIn(given.written);
      if (times !== undefined)
        return failure.read(given.as({}).with(moreOften((given.facts ?? {}) as Facts, times)));
      const own = isMap(given.written) ? given.written : {};
      const replaced = ALTERNATIVES.filter((keys) => keys.some((key) => Object.hasOwn(own, key))).flat();
      if (replaced.includes("lifetime") && own.lifetime === undefined) replaced.push("renewed");
      if (replaced.includes("chance") && own.chance === undefined) replaced.push("after");
      const facts = Object.entries(given.facts ?? {}).filter(([key]) => !replaced.includes(key));
      const values = type.read(given.with(Object.fromEntries(facts)));
      const isAtStart = values.chance !== undefined && own.when === undefined;
      const isCrash =
        kind === "instance" && !isAtStart && (values.repair ?? own.repair ?? own.mttr) === undefined;
      for (const keys of ALTERNATIVES.slice(0, isCrash ? 1 : 2)) checkOne(given, values, keys);
      if (isCrash)
        refuse(
          given,
          ["by"],
          'is of a "repair"; without one the guest is reset, by its platform or the first people',
        );
      if (isAtStart && kind === "instance")
        refuse(given, ["after", "hits", "noticed", "tested", "by"], "is not for a start that gets stuck");
      if (isAtStart && kind === "service")
        refuse(given, ["chance"], 'needs a "when": {chance: 5%, when: primary, repair: 1h}');
      if ((values.lifetime ?? own.lifetime) === undefined)
        refuse(given, ["renewed"], 'is of a "lifetime": a rate does not grow with age');
      if (values.chance !== undefined)
        refuse(given, ["count"], 'multiplies a rate: give "mtbf", "afr" or "fit"');
      return failureFrom(given, values);
    },
  };
  return failure;
}

function refuse(given: Given, keys: readonly string[], why: string): void {
  for (const key of keys)
    if (given.at(key).written !== undefined) given.report(`"${key}" ${why}`, [key], true);
}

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
  const { effect = { diskLoss: 0 }, repair, mttr, by, hits, warning, chance, when, after } = values;
  const { lifetime, renewed, noticed, tested } = values;
  if (chance === undefined && (when !== undefined || (after !== undefined && lifetime === undefined)))
    given.report(
      `${JSON.stringify(when === undefined ? "after" : "when")} needs a "chance": {chance: 10%, when: feed, repair: 4h}`,
    );
  const hitsAnother = hits === "another";
  if (hitsAnother && when === undefined)
    given.report("another than the one worked on: {chance: 1%, when: patches, hits: another, repair: 1h}", [
      "hits",
    ]);
  const { share = 1, ahead, severity } = warning ?? {};
  return {
    ...effect,
    ...lifetimeOf(given, values),
    ...(chance !== undefined &&
      (when === undefined
        ? { atStart: { chance, after } }
        : { trigger: { chance, when, after: after && mean(after) > 0 ? after : undefined, hitsAnother } })),
    aged: lifetime && after,
    renewed,
    noticed,
    tested,
    repair: mttr === undefined ? repair : exponential(mttr),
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

export const age = setting(
  duration,
  "age at the beginning; matters to failures by year of age",
  fact("0s", "new at the beginning"),
);

/** Failures of a "host", an "instance", a "service", or of domains of a kind. */
export function failuresOf(kind: string): Type<Readonly<Record<string, Failure>>> {
  const words = "failures by name, such as {crash: {mtbf: 2y, repair: 10m}}";
  return withFieldData(named(failureOf(kind), words), kind);
}
