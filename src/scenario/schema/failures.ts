/**
 * Failures: what can fail, fails in the same words. Those a thing has by default hold key by key; what a person writes of one
 * changes only that, `none` takes it away, and `from` puts those of field data in their place.
 */
import { type Facts, fact } from "../../catalog/fact.ts";
import { type Distribution, exponential, mean, piecewiseHazard } from "../../kernel/distributions.ts";
import type { Warning } from "../../model/failures.ts";
import { log1p } from "../../statistics/numerics/elementary.ts";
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
      `an annualized failure rate must be less than 100%; for more frequent failures, specify mtbf: ${Number((365 / share).toPrecision(3))}d`,
    );
  },
};

const settings = {
  mtbf: optional(interval, "mean time between failures (MTBF) per component, or a rate: `mtbf: 4 per year`"),
  afr: optional(
    list(rate),
    "annualized failure rate (AFR), or a list by year of age whose last value continues",
  ),
  fit: optional(
    { ...number(1e-9, 1e12), schema: orUnknown("number") },
    "failures in time (FIT): failures per billion hours",
  ),
  lifetime: optional(timeToFailure, "time to failure since the last renewal"),
  renewed: optional(
    text,
    "renewal (rejuvenation) of `lifetime`: `repair` only, or also `restart` (default for hosts and instances), `migration` (includes restarts) or a named change",
  ),
  chance: optional(
    percentage,
    "probability of failure on demand: at each `when` event, or otherwise at each start after an outage",
  ),
  when: optional(name, "trigger for `chance`: a component that fails, or a change"),
  after: optional(
    time,
    "delay from the trigger (canceled if that recovers first), or from the end of `lifetime`, to the failure",
  ),
  count: optional(count(1, 100_000), "number of identical parts that can each cause this failure"),
  hits: optional(
    either(sharedFailures, word("another"), (written) => written !== "another"),
    "common-cause failure: `hits: {10%: rack}`; `another` means that a change breaks the wrong component",
  ),
  effect: optional(effect, "effect on hosts; by default `down`, or the effect of the domain's kind"),
  warning: optional(
    map({
      share: optional(percentage, "percentage of failures that are predicted"),
      ahead: optional(time, "lead time from the warning to the failure"),
      severity: optional(
        word("moderate", "severe"),
        "severity of the warning, used by the cluster's `proactive` policy",
      ),
    }),
    "predictive failure alert: `warning: {share: 50%, ahead: 1h, severity: moderate}`",
  ),
  noticed: optional(time, "time to detect the failure (MTTD)"),
  tested: optional(
    positiveDuration,
    "proof-test interval; the fault stays latent until the next test or demand",
  ),
  repair: optional(time, "repair time; an instance without one hangs until it is reset"),
  mttr: optional(duration, "mean time to repair (MTTR), exponentially distributed"),
  by: optional(
    name,
    "team that repairs; `nobody` starts the repair immediately. By default the first team, or `nobody` for domains",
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
          'requires "repair"; without a repair time, the platform or the first team resets the guest',
        );
      if (isAtStart && kind === "instance")
        refuse(
          given,
          ["after", "hits", "noticed", "tested", "by"],
          "does not apply to a failure at instance startup; remove it",
        );
      if (isAtStart && kind === "service")
        refuse(given, ["chance"], 'requires "when" on a service: {chance: 5%, when: primary, repair: 1h}');
      if ((values.lifetime ?? own.lifetime) === undefined)
        refuse(
          given,
          ["renewed"],
          'requires "lifetime", because a constant failure rate has no age to reset',
        );
      if (values.chance !== undefined)
        refuse(given, ["count"], 'requires a constant failure rate; specify "mtbf", "afr" or "fit"');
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
      ? `one of ${several} is required, such as ${TYPICAL[keys[0]]}`
      : `only one of ${found.join(" and ")} can be set`,
  );
}

function failureFrom(given: Given, values: ValueOf<typeof written>): Failure {
  const { effect = { diskLoss: 0 }, repair, mttr, by, hits, warning, chance, when, after } = values;
  const { lifetime, renewed, noticed, tested } = values;
  if (chance === undefined && (when !== undefined || (after !== undefined && lifetime === undefined)))
    given.report(
      `${JSON.stringify(when === undefined ? "after" : "when")} requires "chance": {chance: 10%, when: feed, repair: 4h}`,
    );
  const hitsAnother = hits === "another";
  if (hitsAnother && when === undefined)
    given.report(
      '"another" requires a change in "when": {chance: 1%, when: patches, hits: another, repair: 1h}',
      ["hits"],
    );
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
    given.report('"count" requires a constant failure rate; specify "mtbf", "afr" or "fit"', ["count"], true);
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
  "initial age, for `afr` by year of age",
  fact("0s", "new at the start of the simulation"),
);

/** Failures of a "host", an "instance", a "service", or of domains of a kind. */
export function failuresOf(kind: string): Type<Readonly<Record<string, Failure>>> {
  const words = "a map of failure modes by name, such as {crash: {mtbf: 2y, repair: 10m}}";
  return withFieldData(named(failureOf(kind), words), kind);
}
