/**
 * The schema of service level objectives (SLOs): a long-run availability, an availability per window, targets
 * that a percentage of windows or years must meet, and a limit on degraded time.
 */

import { shareOfWeek, WEEK } from "../../model/hours.ts";
import type { ErrorBudgetSlo, RecoveryObjective } from "../../model/services.ts";
import { formatRecoverySlo } from "../../text/format/objective.ts";
import { HOUR, YEAR } from "../../text/units.ts";
import { isMap } from "../paths.ts";
import { type ConfigNode, InvalidValueError } from "./config-node.ts";
import { weeklyHoursType } from "./hours.ts";
import { map } from "./maps.ts";
import { parseQuantity, quantity } from "./quantities.ts";
import { either, flag, list, optional, type SchemaType, type SchemaValueOf, value, word } from "./type.ts";

/** One item of the key `objective`. It limits downtime, degraded time, recovery time or data loss. */
export interface ObjectiveSpec {
  readonly downtime?: ErrorBudgetSlo;
  readonly degraded?: number;
  readonly recovery?: readonly RecoveryObjective[];
}

/**
 * The default share of years that must meet `rto` and `rpo`, which the key `years` overrides. It is an
 * assumption, set high enough that losing a site once in 40 years can breach the SLO.
 */
const RECOVERY_YEARS = 0.99;

const share = quantity("percentage", { isPositive: true, most: 1, isChosen: true });
const chosenDuration = quantity("duration", { isPositive: true, isChosen: true });

const QUARTER = "^(1 ?)?quarter$";

const windowLength: SchemaType<number> = value(
  "a duration: 7d, 28d, 30d, month, quarter",
  {
    type: "string",
    pattern: `${chosenDuration.schema.pattern}|${QUARTER}`,
    examples: ["30d", "28d", "7d", "month", "quarter"],
  },
  (written) => {
    if (new RegExp(QUARTER).test(String(written))) return YEAR / 4;
    const seconds = parseQuantity(written, "duration", { most: YEAR, usualUnit: "d", isChosen: true });
    if (seconds >= HOUR) return seconds;
    throw new InvalidValueError(
      `${written} is shorter than an hour ("m" means minutes); write, for example, 30d, month or quarter`,
    );
  },
);

const objectiveMap = map({
  availability: optional(share, "availability target; without `windows` or `years`, the mean must reach it"),
  window: optional(windowLength, "period that has its own error budget, such as `30d` or `quarter`"),
  rolling: optional(flag, "a window ends at every moment; by default, calendar windows follow each other"),
  windows: optional(share, "percentage of windows that must meet `availability`"),
  longest: optional(chosenDuration, "maximum duration of a single outage in a year"),
  rto: optional(chosenDuration, "recovery time objective: maximum duration of an outage"),
  rpo: optional(
    quantity("duration", { isChosen: true }),
    "recovery point objective: maximum period of writes that a recovery loses; zero allows no loss",
  ),
  years: optional(
    share,
    "percentage of years that must meet `availability` and `longest`, with `window` in every window, and each of `rto` and `rpo`, for which 99% is assumed",
  ),
  excluding: optional(word("maintenance"), "downtime that does not count: planned `maintenance`"),
  hours: optional(weeklyHoursType, "hours in which downtime counts; the error budget shrinks in proportion"),
  degraded: optional(share, "maximum long-run percentage of time in which the service is degraded"),
});

type ObjectiveKeys = SchemaValueOf<typeof objectiveMap>;

const singleObjective: SchemaType<ObjectiveSpec> = {
  ...objectiveMap,
  read: (node) => {
    const keys = objectiveMap.read(node);
    if (!node.hasNoErrors) return {};
    const problem = problemOf(keys);
    if (problem !== undefined) throw new InvalidValueError(problem);
    const hasTarget = keys.availability !== undefined || keys.longest !== undefined;
    const recovery = (["rto", "rpo"] as const).flatMap((kind) => {
      const limit = keys[kind];
      return limit === undefined ? [] : { kind, limit, years: keys.years ?? RECOVERY_YEARS };
    });
    return {
      downtime: hasTarget ? downtimeObjective(keys, node) : undefined,
      degraded: keys.degraded,
      ...(recovery.length > 0 && { recovery }),
    };
  },
};

/** Returns why the keys of one SLO do not fit together, or undefined if they do. */
function problemOf(keys: ObjectiveKeys): string | undefined {
  const has = (key: keyof ObjectiveKeys): boolean => keys[key] !== undefined;
  const besideDegraded = (["windows", "years", "excluding", "hours", "window"] as const).find(
    (key) => has(key) && (key !== "window" || !has("availability")),
  );
  if (has("degraded") && besideDegraded !== undefined)
    return `"degraded" limits the long-run share of all time, so "${besideDegraded}" cannot apply to it; write a list of SLOs, with {degraded: 1%} as a separate item`;
  const recovery = (["rto", "rpo"] as const).find(has);
  const besideRecovery = (["excluding", "hours", "window", "windows"] as const).find(
    (key) => has(key) && !(key.startsWith("window") && has("availability")),
  );
  if (recovery !== undefined && besideRecovery !== undefined)
    return `"${recovery}" covers all causes and hours of a year, so "${besideRecovery}" cannot apply to it; write a list of SLOs, with {${recovery}: 1h} as a separate item`;
  if (!has("availability") && !has("longest") && !has("degraded") && recovery === undefined)
    return 'the SLO has no target; specify "availability", "longest", "degraded", "rto" or "rpo": {availability: 99.9%, longest: 1h, years: 95%}';
  const needsWindow = (["rolling", "windows"] as const).find(has);
  if (needsWindow !== undefined && !has("window"))
    return `"${needsWindow}" requires the length of the window; specify, for example, window: 30d`;
  if (has("longest") && has("window"))
    return '"longest" applies to years, not to a "window"; write a list of SLOs, with {longest: 1h, years: 95%} as a separate item';
  if (has("windows") && has("years"))
    return 'an SLO takes either "windows" or "years"; remove one, or write a list of two SLOs';
  for (const period of ["year", "window"] as const)
    if (keys[`${period}s`] === 1)
      return `a simulation cannot show that every ${period} meets the SLO; specify less than 100%, such as ${period}s: 99%`;
  if (has("longest") && !has("years"))
    return '"longest" requires the percentage of years that must meet it; specify, for example, years: 95%';
  if (shareOfWeek(keys.hours) < 1 && (keys.window ?? YEAR) < WEEK)
    return 'with "hours", windows shorter than a week cover very different hours; specify window: 7d or longer';
  return undefined;
}

function downtimeObjective(keys: ObjectiveKeys, node: ConfigNode): ErrorBudgetSlo {
  const { availability, longest, window, rolling, windows, years, excluding } = keys;
  return {
    availability,
    longest,
    ...(years !== undefined && { years }),
    ...(window !== undefined && { window }),
    ...(windows !== undefined && { windows }),
    ...(rolling && { isRolling: true }),
    ...(excluding !== undefined && { excludesMaintenance: true }),
    ...(keys.hours !== undefined && {
      hours: keys.hours,
      hoursText: [node.at("hours").value].flat().join(", ").replace(/\s+/g, " ").trim(),
    }),
  };
}

/**
 * Returns whether an SLO needs its own error budget, because it has a window, excludes maintenance or applies
 * only in certain hours.
 */
export function needsOwnErrorBudget(slo: ErrorBudgetSlo): boolean {
  return slo.window !== undefined || slo.hours !== undefined || slo.excludesMaintenance === true;
}

const longRunObjective: SchemaType<ObjectiveSpec> = {
  ...share,
  read: (node) => ({ downtime: { availability: share.read(node) } }),
};

const objectiveList = list(either(singleObjective, longRunObjective, isMap));

export const sloListType: SchemaType<readonly ObjectiveSpec[]> = {
  ...objectiveList,
  words:
    "an SLO: 99.95%, {availability: 99.9%, window: 30d}, {availability: 99.9%, longest: 1h, years: 95%}, {rto: 1h, rpo: 5m}, or a list of these",
  settings: objectiveMap.settings,
  read: (node) => {
    const parsed = objectiveList.read(node);
    if (!node.hasNoErrors) return parsed;
    const targets = parsed.flatMap(({ downtime }) => downtime ?? []);
    if (targets.filter((slo) => slo.years === undefined && !needsOwnErrorBudget(slo)).length > 1)
      throw new InvalidValueError(
        'a service can have only one long-run availability SLO; add "years" or "window" to the others',
      );
    if (parsed.filter(({ degraded }) => degraded !== undefined).length > 1)
      throw new InvalidValueError('a service can have only one limit on "degraded" time; remove the others');
    const named = [
      ...targets.filter(needsOwnErrorBudget).map((slo) => JSON.stringify(slo)),
      ...parsed.flatMap(({ recovery = [] }) => recovery.map(formatRecoverySlo)),
    ];
    if (new Set(named).size < named.length)
      throw new InvalidValueError("the list has the same SLO twice; remove one");
    return parsed;
  },
};
