/**
 * Translates the data of a scenario from the 0.1.0 format to the current one. The result states every value:
 * simplify.ts removes those that equal their defaults, and losses.ts finds the settings that were lost.
 */
import { type TranslationContext, translateCluster, translateScriptEntry } from "./clusters.ts";
import { mapByPercentage, translateTimeDistribution } from "./failures.ts";
import { expandHostedControlPlanes } from "./hosted.ts";
import {
  asMapOrEmpty,
  entriesOfNestedMaps,
  hostGroupsOf,
  isMap,
  type OldYamlMap,
  siValueOf,
  withoutUndefinedValues,
} from "./old.ts";
import { DomainTranslator } from "./places.ts";
import { mergeTenantServices, translateServices } from "./services.ts";
import type { OutageLogContents } from "./tables.ts";
import { addTriggeredFailures } from "./triggered-failures.ts";

interface TranslateOptions {
  /**
   * The baseline scenario in the current format, if a variant is being translated. A maintenance rollout that
   * also exists in the baseline keeps the name that it has there.
   */
  readonly base?: OldYamlMap;
  readonly recordings?: ReadonlyMap<string, OutageLogContents>;
  /**
   * True if the translated scenario will be simulated, and false if it is for `quorate convert`. If true,
   * three settings are left untranslated, because the code in apply/ sets them on the model:
   * - the 0.1.0 `level` by which a common cause refers to domains
   * - the effect of losing a domain
   * - the default grace period of a domain (`lasts`)
   */
  readonly isForRun?: boolean;
}

/**
 * Translates the 0.1.0 scenario `written`, which must have passed the grammar check, to the current format.
 */
export function translateOldScenario(
  written: OldYamlMap,
  { base = {}, recordings, isForRun = false }: TranslateOptions,
): Record<string, unknown> {
  const old = expandHostedControlPlanes(written).expanded;
  const { title, horizon, initialState, warmUp, randomFaults, script, traces, crews, cost } = old;
  const clusters = entriesOfNestedMaps(old.clusters);
  const groups = clusters.flatMap(([, { hosts }]) =>
    hostGroupsOf(asMapOrEmpty(hosts)).map(([, group]) => group),
  );
  const places = new DomainTranslator(
    old.domains,
    groups.filter(({ instances }) => instances === undefined).map((group) => group.in),
  );
  const context: TranslationContext = {
    places,
    crews: Object.keys(asMapOrEmpty(crews)),
    levelCalled: (level) => (isForRun ? level : places.called(level)),
  };
  const translated = clusters.map(([name, cluster], i): [string, OldYamlMap] => {
    const { instances, ...others } = translateCluster(cluster, context);
    return [
      name,
      withoutUndefinedValues({
        ...others,
        instances,
        cost: i === 0 ? costsOf(asMapOrEmpty(cost)) : undefined,
      }),
    ];
  });
  const services = translateServices(old);
  const scenario = withoutUndefinedValues({
    title,
    horizon,
    initialState,
    warmUp,
    only: randomFaults === false ? "script" : undefined,
    script: scriptOf(script, traces, recordings),
    domains: isMap(old.domains) ? places.translated(context, isForRun) : undefined,
    people: isMap(crews)
      ? Object.fromEntries(entriesOfNestedMaps(crews).map(([name, { size }]) => [name, { count: size }]))
      : undefined,
    clusters: Object.fromEntries(translated),
    changes: changesOf(clusters, asMapOrEmpty(base.changes), context.crews),
    services: Object.keys(services).length === 0 ? undefined : services,
  });
  addTriggeredFailures(old, scenario);
  for (const [name, hosted] of entriesOfNestedMaps(written.hostedControlPlanes))
    mergeTenantServices(scenario, name, hosted);
  return scenario;
}

/**
 * Translates the 0.1.0 `script` (a list of scripted events) or, if there is none, the first outage log in
 * `traces`. The current scenario key `script` can hold a list or one log file, but not both.
 */
function scriptOf(script: unknown, traces: unknown, recordings: TranslateOptions["recordings"]): unknown {
  if (Array.isArray(script) && script.length > 0)
    return script.map((line) => translateScriptEntry(asMapOrEmpty(line)));
  const [trace] = entriesOfNestedMaps(traces);
  if (trace === undefined) return undefined;
  const { file, component: part, start, end, unit, mode, block, map } = trace[1];
  const [from, until] = [trace[1].from, trace[1].until].map((time) =>
    typeof time === "number" ? `${time}${unit}` : time,
  );
  // The old setting `map` translates the component names in an outage log to names in the scenario. Keep only
  // the names that occur in the log, because the current format rejects unused ones.
  const outages = recordings?.get(trace[0])?.outages;
  const used = new Set(outages?.map(({ component }) => component));
  const names = Object.entries(asMapOrEmpty(map)).filter(([name]) => outages === undefined || used.has(name));
  return withoutUndefinedValues({
    file,
    part,
    start,
    end,
    names: names.length === 0 ? undefined : Object.fromEntries(names),
    from,
    until,
    shuffled: mode === "bootstrap" ? (block ?? "7d") : undefined,
  });
}

/** An interval longer than any horizon, for maintenance that happens only once. */
const ONCE = "100000y";

/**
 * Turns each cluster's maintenance into a separate entry under the scenario key `changes`, so that clusters
 * can still be maintained at the same time. `base` holds the baseline's `changes`, whose entry names are
 * reused for the same clusters.
 */
function changesOf(
  clusters: readonly [string, OldYamlMap][],
  base: OldYamlMap,
  crews: readonly string[],
): OldYamlMap | undefined {
  const changes = new Map<string, OldYamlMap>();
  for (const [name, { maintenance, hosts }] of clusters) {
    const {
      every = "never",
      first = every,
      concurrent,
      work,
      whenBlocked: blocked,
      badPatch,
    } = asMapOrEmpty(maintenance);
    if (first === "never") continue;
    const failures = isMap(badPatch) ? badPatchOf(badPatch, asMapOrEmpty(hosts), crews) : undefined;
    const change = withoutUndefinedValues({
      every: every === "never" ? ONCE : every,
      first,
      atOnce: concurrent,
      takes: translateTimeDistribution(work),
      blocked,
      failures,
    });
    changes.set(name, change);
  }
  const entries = [...changes];
  if (entries.length === 0) return undefined;
  const nameOf = (first: string) =>
    entriesOfNestedMaps(base).find(([, { to }]) => [to].flat()[0] === first)?.[0] ??
    (entries.length === 1 ? "patches" : `${first}-patches`);
  return Object.fromEntries(entries.map(([to, change]) => [nameOf(to), { to, ...change }]));
}

/**
 * Translates a bad patch (a defective host update) of a 0.1.0 scenario into a failure mode of the maintenance
 * rollout. The repair settings are copied from the host failure mode that the patch triggers.
 */
function badPatchOf(
  { failure, probability: chance, after, noticed, share }: OldYamlMap,
  hosts: OldYamlMap,
  crews: readonly string[],
): OldYamlMap | undefined {
  const described = hostGroupsOf(hosts).map(([, { failures }]) =>
    asMapOrEmpty(asMapOrEmpty(failures)[String(failure)]),
  );
  const { repair, mttr, crew } = described.find((mode) => (mode.repair ?? mode.mttr) !== undefined) ?? {};
  if (repair === undefined && mttr === undefined) return undefined;
  const harmed = siValueOf(share ?? "100%", "percentage");
  const translated = withoutUndefinedValues({
    chance,
    after:
      harmed === 1
        ? translateTimeDistribution(after)
        : mapByPercentage([
            [harmed, translateTimeDistribution(after)],
            [1 - harmed, "never"],
          ]),
    noticed: translateTimeDistribution(noticed),
    repair: translateTimeDistribution(repair) ?? { exponential: mttr },
    by: crew === crews[0] ? undefined : (crew ?? "nobody"),
  });
  return { [String(failure)]: translated };
}

/** Translates the top-level cost items of 0.1.0 into the named costs of a cluster. */
function costsOf({ items }: OldYamlMap): OldYamlMap | undefined {
  if (!isMap(items)) return undefined;
  return Object.fromEntries(
    entriesOfNestedMaps(items).map(([name, { amount, count = 1, optional }]) => {
      const total = String(amount).replace(/^[\d.]+/, (number) =>
        String(Number((Number(number) * Number(count)).toPrecision(12))),
      );
      return [name, optional === true ? `0..${total}` : total];
    }),
  );
}
