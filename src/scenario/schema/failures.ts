/**
 * The schema of failure modes, which is the same for every kind of component. A scenario overrides the
 * default modes key by key, `none` removes a mode, and `from` replaces the defaults with field data.
 */

import {
  COLD_START_TRIGGER,
  DISK_TIMEOUT_TRIGGER,
  START_FAILURE_MODE_NAME,
} from "../../catalog/recovery-tails.ts";
import { type DefaultTree, sourced } from "../../catalog/sourced-default.ts";
import {
  type Distribution,
  exponential,
  fixed,
  isNever,
  mean,
  PIECEWISE_HAZARD,
  piecewiseHazard,
} from "../../kernel/distributions.ts";
import type { HostFailureForewarning } from "../../model/failures.ts";
import { isDefragmentation } from "../../model/failures.ts";
import { log1p } from "../../statistics/numerics/elementary.ts";
import { HOUR, YEAR } from "../../text/units.ts";
import { isMap, type RawMap } from "../paths.ts";
import { type CommonCauseModelSpec, commonCauseModelType } from "./common-causes.ts";
import { type ConfigNode, InvalidValueError } from "./config-node.ts";
import {
  DEFRAGMENTED_DOMAIN_ERROR,
  type FailureEffectSpec,
  failureEffectType,
  instanceEffectProblem,
} from "./effects.ts";
import { withFailureDataSetSyntax } from "./field-data.ts";
import { map, mapOfNamedEntries } from "./maps.ts";
import {
  duration,
  jsonSchemaAllowingUncertain,
  meanIntervalOrNeverType,
  percentage,
  positiveDuration,
  quantity,
} from "./quantities.ts";
import { parseMultiplier, withScaledFailureRate } from "./rate-multiplier.ts";
import { type NameAtPath, nameAtPathType } from "./reference.ts";
import { durationDistribution, lifetimeDistributionType as timeToFailure } from "./time.ts";
import {
  count,
  either,
  list,
  number,
  optional,
  type SchemaType,
  type SchemaValueOf,
  setting,
  text,
  word,
} from "./type.ts";

interface Chance {
  readonly chance: number;
  /** The delay from the triggering event to the failure, in seconds. By default the failure is immediate. */
  readonly after?: Distribution;
}

/** A failure mode that has been read from a scenario, in SI units. */
export interface FailureModeSpec extends FailureEffectSpec {
  /**
   * The time to the next failure, in seconds. If `isAgeing` is true, it is the age of a new component at its
   * first failure. It is undefined for a failure that occurs only at startup or through `trigger`.
   */
  readonly lifetime?: Distribution;
  readonly isAgeing: boolean;
  /**
   * For software aging, how long the software keeps working in its aged state, in seconds. The software
   * becomes aged when `lifetime` has elapsed, and fails this much later. It comes from the scenario key
   * `after`.
   */
  readonly aged?: Distribution;
  readonly renewed?: string;
  /**
   * The probability that the component fails each time it starts, as after power returns, and the delay until
   * that failure.
   */
  readonly atStart?: Chance & { readonly isAfterDiskTimeout?: true };
  readonly trigger?: Chance & {
    readonly when: NameAtPath;
    /**
     * True if an operator's mistake takes down a peer of the component being worked on, as when the wrong
     * host is rebooted.
     */
    readonly hitsAnother: boolean;
  };
  readonly noticed?: Distribution;
  readonly tested?: number;
  /** The repair time in seconds, or undefined for a guest crash, which a reset clears. */
  readonly repair?: Distribution;
  readonly by?: NameAtPath;
  readonly hits?: CommonCauseModelSpec;
  readonly warning?: HostFailureForewarning;
  readonly scope?: "machine" | "process";
}

const anyRate = quantity("percentage", { isPositive: true });

/** The schema of an annualized failure rate, which must be below 100%. */
const rate: SchemaType<number> = {
  ...anyRate,
  schema: { ...anyRate.schema, pattern: `${anyRate.schema.pattern}|% (a|per) year$` },
  read: (node) => {
    const written = typeof node.written === "string" && node.written.replace(/ (a|per) year$/, "");
    // Read `afr: 150` as 150%, so that the user is told at once that the rate is too high. Otherwise the user
    // would be told to add "%", only to have `150%` rejected too.
    const bare = Number(node.written) >= 100 && `${node.written}%`;
    const share = anyRate.read(bare || written ? node.withValue(bare || written) : node);
    if (share < 1) return share;
    throw new InvalidValueError(
      `an annualized failure rate must be less than 100%; for more frequent failures, specify mtbf: ${Number((365 / share).toPrecision(3))}d`,
    );
  },
};

export const FAILURE_MODE_KEYS = {
  mtbf: optional(
    meanIntervalOrNeverType,
    "mean time between failures (MTBF) per component, or a rate: `mtbf: 4 per year`; `never` for a mode that only a hazard or script starts",
  ),
  afr: optional(
    list(rate),
    "annualized failure rate (AFR), or a list by year of age whose last value continues",
  ),
  fit: optional(
    { ...number(1e-9, 1e12), schema: jsonSchemaAllowingUncertain("number") },
    "failures in time (FIT): failures per billion hours",
  ),
  lifetime: optional(timeToFailure, "time to failure since the last renewal"),
  renewed: optional(
    text,
    "renewal (rejuvenation) of `lifetime`: `repair` only, or also `restart` (default for hosts and instances), `migration` (includes restarts) or a named change; with `never`, failure rates by age follow the component's `age`",
  ),
  chance: optional(
    percentage,
    "probability of failure on demand: at each `when` event, or otherwise at each start after an outage",
  ),
  when: optional(
    nameAtPathType,
    "trigger for `chance`: a component that fails, a change, a service's `coldStart`, or a guest's `diskTimeout`",
  ),
  after: optional(
    durationDistribution,
    "delay from the trigger (canceled if that recovers first), or from the end of `lifetime`, to the failure",
  ),
  count: optional(count(1, 100_000), "number of identical parts that can each cause this failure"),
  hits: optional(
    either(commonCauseModelType, word("another"), (written) => written !== "another"),
    "common-cause failure: `hits: {10%: rack}`; `another` means that a change breaks the wrong component",
  ),
  effect: optional(
    failureEffectType,
    "effect on hosts; by default `down`, or the effect of the domain's kind. `hanging` stuns an instance",
  ),
  diskLoss: optional(
    percentage,
    "probability that the failure also destroys the disks, whatever its effect: `diskLoss: 20%`",
  ),
  scope: optional(
    word("machine", "process"),
    "whether an instance loses its whole `machine` or only its `process`, for failover managers: `scope: machine`",
  ),
  warning: optional(
    map({
      share: optional(percentage, "percentage of failures that are predicted"),
      ahead: optional(durationDistribution, "lead time from the warning to the failure"),
      severity: optional(
        word("moderate", "severe"),
        "severity of the warning, used by the cluster's `proactive` policy",
      ),
    }),
    "predictive failure alert: `warning: {share: 50%, ahead: 1h, severity: moderate}`",
  ),
  noticed: optional(durationDistribution, "time to detect the failure (MTTD)"),
  tested: optional(
    positiveDuration,
    "proof-test interval; the fault stays latent until the next test or demand",
  ),
  repair: optional(durationDistribution, "repair time; an instance without one hangs until it is reset"),
  mttr: optional(duration, "mean time to repair (MTTR), exponentially distributed"),
  by: optional(
    nameAtPathType,
    "team that repairs; `nobody` starts the repair immediately. By default the first team, or `nobody` for domains",
  ),
};

/**
 * Groups of mutually exclusive keys. A key that the user sets replaces the default for any key of its group.
 */
const ALTERNATIVES = [
  ["mtbf", "afr", "fit", "lifetime", "chance"],
  ["repair", "mttr"],
];

const failureMap = map(FAILURE_MODE_KEYS, { repair: "4h" });

const { warning: _warning, diskLoss: _diskLoss, ...instanceSettings } = FAILURE_MODE_KEYS;
const { effect: _effect, ...serviceSettings } = instanceSettings;

/**
 * The schema types of instance and service failure modes. Neither accepts `warning` or `diskLoss`, and a
 * service's failure mode does not accept `effect` either.
 */
const SOFTWARE_FAILURE_MAPS = {
  instance: map(instanceSettings, { repair: "4h" }) as typeof failureMap,
  service: map(serviceSettings, { repair: "4h" }) as typeof failureMap,
};

function failureOf(kind: string): SchemaType<FailureModeSpec> {
  const type = kind === "instance" || kind === "service" ? SOFTWARE_FAILURE_MAPS[kind] : failureMap;
  const failure: SchemaType<FailureModeSpec> = {
    ...type,
    read: (node) => {
      const times = parseMultiplier(node.written);
      if (times !== undefined)
        return failure.read(
          node.withValue({}).withDefaults(withScaledFailureRate((node.defaults ?? {}) as DefaultTree, times)),
        );
      const userKeys = isMap(node.written) ? node.written : {};
      const replaced = ALTERNATIVES.filter((keys) => keys.some((key) => Object.hasOwn(userKeys, key))).flat();
      if (replaced.includes("lifetime") && userKeys.lifetime === undefined) replaced.push("renewed");
      if (replaced.includes("chance") && userKeys.chance === undefined) replaced.push("after", "when");
      const defaults = Object.entries(node.defaults ?? {}).filter(([key]) => !replaced.includes(key));
      const values = type.read(node.withDefaults(Object.fromEntries(defaults)));
      const isAfterDiskTimeout = kind === "instance" && values.when?.name === DISK_TIMEOUT_TRIGGER;
      if (kind === "service" && values.when?.name === COLD_START_TRIGGER && values.chance !== undefined) {
        for (const keys of ALTERNATIVES) checkExactlyOne(node, values, keys);
        refuse(node, ["count", "renewed", "scope"], "does not apply to a cold start; remove it");
        return failureFrom(node, {
          ...values,
          when: undefined,
          after: userKeys.after === undefined ? undefined : values.after,
        });
      }
      const isAtStart = values.chance !== undefined && (userKeys.when === undefined || isAfterDiskTimeout);
      if (kind !== "instance" || values.effect !== undefined || isAtStart)
        refuse(node, ["scope"], "applies only to a failure that stops a running instance; remove it");
      const { effect } = values;
      if (effect !== undefined && isDefragmentation(effect)) {
        if (kind !== "instance" && kind !== "host") node.report(DEFRAGMENTED_DOMAIN_ERROR, ["effect"]);
        refuse(node, ["warning"], "does not apply to a defragmentation; remove it");
        return pauseFrom(node, values, effect);
      }
      if (kind === "instance" && effect?.effect !== undefined && effect.effect !== "down")
        return pauseFrom(node, values, effect);
      if (kind === "instance" && isAtStart)
        refuse(node, ["effect"], "does not apply to a failure at instance startup; remove it");
      // A failure that can destroy the instance's disks is not a guest crash, because resetting the instance
      // does not restore its disks.
      const isCrash =
        kind === "instance" &&
        !isAtStart &&
        (effect?.diskLoss ?? 0) === 0 &&
        (values.repair ?? userKeys.repair ?? userKeys.mttr) === undefined;
      for (const keys of ALTERNATIVES.slice(0, isCrash ? 1 : 2)) checkExactlyOne(node, values, keys);
      if (isCrash && values.scope === "process")
        refuse(
          node,
          ["scope"],
          'requires "repair" for a process; without a repair time, the whole guest hangs',
        );
      if (isCrash)
        refuse(
          node,
          ["by"],
          'requires "repair"; without a repair time, the platform or the first team resets the guest',
        );
      // Allow an explicit `after: 0s` for a disk timeout, because zero is the default delay for every `when`
      // trigger.
      const isUndelayed = isAfterDiskTimeout && values.after !== undefined && mean(values.after) === 0;
      if (isAtStart && kind === "instance")
        refuse(
          node,
          [...(isUndelayed ? [] : ["after"]), "hits", "noticed", "tested", "by"],
          "does not apply to a failure at instance startup; remove it",
        );
      if (isAtStart && kind === "service" && node.path.at(-1) !== START_FAILURE_MODE_NAME)
        refuse(node, ["chance"], 'requires "when" on a service: {chance: 5%, when: primary, repair: 1h}');
      if ((values.lifetime ?? userKeys.lifetime) === undefined)
        refuse(node, ["renewed"], 'requires "lifetime", because a constant failure rate has no age to reset');
      if (values.chance !== undefined)
        refuse(node, ["count"], 'requires a constant failure rate; specify "mtbf", "afr" or "fit"');
      if (!isAfterDiskTimeout || values.chance === undefined) return failureFrom(node, values);
      const atStart = { chance: values.chance, isAfterDiskTimeout };
      return { ...failureFrom(node, { ...values, when: undefined }), atStart };
    },
  };
  return failure;
}

/**
 * Validates and returns a failure mode that is a stun, a disk stall or a defragmentation. Such a pause ends
 * by itself, so no team repairs it.
 */
function pauseFrom(
  node: ConfigNode,
  values: SchemaValueOf<typeof failureMap>,
  pause: FailureEffectSpec,
): FailureModeSpec {
  const problem = instanceEffectProblem(pause);
  if (problem !== undefined) node.report(problem, ["effect"]);
  checkExactlyOne(node, values, ALTERNATIVES[0]);
  const hasLength = ALTERNATIVES[1].some((key) => node.at(key).value !== undefined);
  if (hasLength) checkExactlyOne(node, values, ALTERNATIVES[1]);
  else if (pause.effect === "stall")
    node.report('a stun requires its length as "repair", such as repair: 2s..8s');
  else if (isDefragmentation(pause))
    node.report('a defragmentation requires its length as "repair", such as repair: 7s..20s');
  const name = isDefragmentation(pause) ? "a defragmentation" : "a stun or disk stall";
  if (values.repair !== undefined && isNever(values.repair))
    node.report(`${name} must end; specify its length, such as 2s..8s`, ["repair"]);
  const unused = ["noticed", "tested", ...(values.by?.name === "nobody" ? [] : ["by"])];
  refuse(node, unused, `does not apply to ${name}, which ends by itself; remove it`);
  if (values.when === undefined)
    refuse(node, ["chance"], `requires "when" for ${name}: {chance: 50%, when: backup}`);
  if (values.lifetime === undefined)
    refuse(node, ["renewed"], 'requires "lifetime", because a constant failure rate has no age to reset');
  const repair = values.repair ?? fixed(pause.slow?.pause ?? 0);
  return failureFrom(node, { ...values, repair, by: { name: "nobody", path: node.path } });
}

function refuse(node: ConfigNode, keys: readonly string[], why: string): void {
  for (const key of keys) if (node.at(key).written !== undefined) node.report(`"${key}" ${why}`, [key], true);
}

const TYPICAL: Readonly<Record<string, string>> = { mtbf: "mtbf: 2y", repair: "repair: 4h" };

/** Reports an error unless `values`, which were read from `node`, have exactly one of `keys`. */
export function checkExactlyOne(
  node: ConfigNode,
  values: object,
  keys: readonly string[],
  known: object = FAILURE_MODE_KEYS,
): void {
  const found = keys.filter(
    (key) => (values as RawMap)[key] !== undefined || (node.written as RawMap)?.[key] !== undefined,
  );
  // Do not report a missing key if there is an unknown key, which may be its misspelling and has already been
  // reported.
  const allKeysKnown = Object.keys((node.written ?? {}) as RawMap).every((key) => Object.hasOwn(known, key));
  if (found.length === 1 || (found.length === 0 && !allKeysKnown)) return;
  const several = keys.map((key) => JSON.stringify(key)).join(", ");
  node.report(
    found.length === 0
      ? `one of ${several} is required, such as ${TYPICAL[keys[0]]}`
      : `only one of ${found.join(" and ")} can be set`,
  );
}

function failureFrom(node: ConfigNode, values: SchemaValueOf<typeof failureMap>): FailureModeSpec {
  const { effect = { diskLoss: 0 }, repair, mttr, by, hits, warning, chance, when, after } = values;
  const { lifetime, renewed, noticed, tested } = values;
  if (chance === undefined && (when !== undefined || (after !== undefined && lifetime === undefined)))
    node.report(
      `${JSON.stringify(when === undefined ? "after" : "when")} requires "chance": {chance: 10%, when: feed, repair: 4h}`,
    );
  const hitsAnother = hits === "another";
  if (hitsAnother && when === undefined)
    node.report(
      '"another" requires a change in "when": {chance: 1%, when: patches, hits: another, repair: 1h}',
      ["hits"],
    );
  const { share = 1, ahead, severity } = warning ?? {};
  return {
    ...effect,
    ...(values.diskLoss !== undefined && { diskLoss: values.diskLoss }),
    ...lifetimeOf(node, values),
    ...(chance !== undefined &&
      (when === undefined
        ? { atStart: { chance, after } }
        : { trigger: { chance, when, after: after && mean(after) > 0 ? after : undefined, hitsAnother } })),
    ...(values.scope && { scope: values.scope }),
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

/**
 * Returns the time-to-failure distribution of a failure mode. The scenario key `count`, a number of identical
 * units that can each fail, multiplies the failure rate.
 */
export function lifetimeOf(
  node: ConfigNode,
  { mtbf, afr, fit, lifetime, renewed, count: parts = 1 }: Partial<SchemaValueOf<typeof failureMap>>,
): Pick<FailureModeSpec, "lifetime" | "isAgeing"> {
  if (lifetime !== undefined && parts > 1)
    node.report('"count" requires a constant failure rate; specify "mtbf", "afr" or "fit"', ["count"], true);
  if (renewed === "never" && lifetime !== undefined) {
    if (lifetime.kind !== PIECEWISE_HAZARD)
      node.report('"never" requires failure rates by age; write lifetime: {hazard: [...]}', ["renewed"]);
    return { lifetime, isAgeing: true };
  }
  // Convert each annualized failure rate to a hazard per second, with a year of 8,760 h:
  // hazard = -ln(1 - afr) / YEAR * parts
  const hazards = (afr ?? []).map((yearlyRate) => (-log1p(-yearlyRate) / YEAR) * parts);
  if (hazards.length > 1) {
    const ends = hazards.slice(1).map((_, i) => (i + 1) * YEAR);
    return { lifetime: piecewiseHazard(ends, hazards), isAgeing: true };
  }
  if (mtbf !== undefined) lifetime = exponential(mtbf / parts);
  else if (afr !== undefined) lifetime = exponential(1 / hazards[0]);
  else if (fit !== undefined) lifetime = exponential((1e9 * HOUR) / (fit * parts));
  return { ...(lifetime && { lifetime }), isAgeing: false };
}

/**
 * The scenario key `age`: a component's age at the start of the simulation, which matters if `afr` is listed
 * by year of age.
 */
export const componentAgeSetting = setting(
  duration,
  "initial age, for failure rates that depend on age",
  sourced("0s", "new at the start of the simulation"),
);

/**
 * Returns the type of the `failures` map for `kind`, which is "host", "instance", "service" or a kind of
 * domain.
 */
export function failureModesTypeFor(kind: string): SchemaType<Readonly<Record<string, FailureModeSpec>>> {
  return withFailureDataSetSyntax(
    mapOfNamedEntries(failureOf(kind), "failure modes", "{crash: {mtbf: 2y, repair: 10m}}"),
    kind,
  );
}
