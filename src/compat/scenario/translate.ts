/**
 * Translates a scenario of 0.1.0, as data, into the current language. The result states every value; simplify.ts removes those
 * that equal their defaults, and losses.ts finds what is missing from it.
 */
import { type Context, clusterOf, scriptLine } from "./clusters.ts";
import { byShare, timeOf } from "./failures.ts";
import { expandHosted } from "./hosted.ts";
import { amountOf, compact, entriesOf, hostGroupsOf, isMap, mapOf, type Old } from "./old.ts";
import { Places } from "./places.ts";
import { foldTenants, servicesOf } from "./services.ts";
import { addSetOff } from "./set-off.ts";
import type { Recording } from "./tables.ts";

interface Options {
  /** The translation of the scenario of which this is a variant. What both have gets the same name. */
  readonly base?: Old;
  readonly recordings?: ReadonlyMap<string, Recording>;
  /** The result is completed by apply/, which sets the effects of domains and knows their levels by their old names. */
  readonly isForRun?: boolean;
}

/** `written` has passed the grammar. */
export function translate(
  written: Old,
  { base = {}, recordings, isForRun = false }: Options,
): Record<string, unknown> {
  const old = expandHosted(written).expanded;
  const { title, horizon, warmUp, randomFaults, script, traces, crews, cost } = old;
  const clusters = entriesOf(old.clusters);
  const groups = clusters.flatMap(([, { hosts }]) => hostGroupsOf(mapOf(hosts)).map(([, group]) => group));
  const places = new Places(
    old.domains,
    groups.filter(({ instances }) => instances === undefined).map((group) => group.in),
  );
  const context: Context = {
    places,
    crews: Object.keys(mapOf(crews)),
    levelCalled: (level) => (isForRun ? level : places.called(level)),
  };
  const translated = clusters.map(([name, cluster], i): [string, Old] => {
    const { instances, ...others } = clusterOf(cluster, context);
    return [name, compact({ ...others, instances, cost: i === 0 ? costsOf(mapOf(cost)) : undefined })];
  });
  const services = servicesOf(old);
  const scenario = compact({
    title,
    horizon,
    warmUp,
    only: randomFaults === false ? "script" : undefined,
    script: scriptOf(script, traces, recordings),
    domains: isMap(old.domains) ? places.translated(context, isForRun) : undefined,
    people: isMap(crews)
      ? Object.fromEntries(entriesOf(crews).map(([name, { size }]) => [name, { count: size }]))
      : undefined,
    clusters: Object.fromEntries(translated),
    changes: changesOf(clusters, mapOf(base.changes), context.crews),
    services: Object.keys(services).length === 0 ? undefined : services,
  });
  addSetOff(old, scenario);
  for (const [name, hosted] of entriesOf(written.hostedControlPlanes)) foldTenants(scenario, name, hosted);
  return scenario;
}

/** A script is now either lines or one file. */
function scriptOf(script: unknown, traces: unknown, recordings: Options["recordings"]): unknown {
  if (Array.isArray(script) && script.length > 0) return script.map((line) => scriptLine(mapOf(line)));
  const [trace] = entriesOf(traces);
  if (trace === undefined) return undefined;
  const { file, component: part, start, end, unit, mode, block, map } = trace[1];
  const [from, until] = [trace[1].from, trace[1].until].map((time) =>
    typeof time === "number" ? `${time}${unit}` : time,
  );
  // A name that the file does not use is now an error.
  const outages = recordings?.get(trace[0])?.outages;
  const used = new Set(outages?.map(({ component }) => component));
  const names = Object.entries(mapOf(map)).filter(([name]) => outages === undefined || used.has(name));
  return compact({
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

/** Longer than any horizon: the interval of maintenance that has only its first round. */
const ONCE = "100000y";

/** Each cluster has a change, as all were worked on side by side; one of the same cluster in `base` keeps its name. */
function changesOf(clusters: readonly [string, Old][], base: Old, crews: readonly string[]): Old | undefined {
  const changes = new Map<string, Old>();
  for (const [name, { maintenance, hosts }] of clusters) {
    const {
      every = "never",
      first = every,
      concurrent,
      work,
      whenBlocked: blocked,
      badPatch,
    } = mapOf(maintenance);
    if (first === "never") continue;
    const failures = isMap(badPatch) ? flawOf(badPatch, mapOf(hosts), crews) : undefined;
    const change = compact({
      every: every === "never" ? ONCE : every,
      first,
      atOnce: concurrent,
      takes: timeOf(work),
      blocked,
      failures,
    });
    changes.set(name, change);
  }
  const all = [...changes];
  if (all.length === 0) return undefined;
  const nameOf = (first: string) =>
    entriesOf(base).find(([, { to }]) => [to].flat()[0] === first)?.[0] ??
    (all.length === 1 ? "patches" : `${first}-patches`);
  return Object.fromEntries(all.map(([to, change]) => [nameOf(to), { to, ...change }]));
}

/** A bad patch is now a failure of the change, with the repair of the failure that it set off. */
function flawOf(
  { failure, probability: chance, after, noticed, share }: Old,
  hosts: Old,
  crews: readonly string[],
): Old | undefined {
  const described = hostGroupsOf(hosts).map(([, { failures }]) => mapOf(mapOf(failures)[String(failure)]));
  const { repair, mttr, crew } = described.find((one) => (one.repair ?? one.mttr) !== undefined) ?? {};
  if (repair === undefined && mttr === undefined) return undefined;
  const harmed = amountOf(share ?? "100%", "percentage");
  const flaw = compact({
    chance,
    after:
      harmed === 1
        ? timeOf(after)
        : byShare([
            [harmed, timeOf(after)],
            [1 - harmed, "never"],
          ]),
    noticed: timeOf(noticed),
    repair: timeOf(repair) ?? { exponential: mttr },
    by: crew === crews[0] ? undefined : (crew ?? "nobody"),
  });
  return { [String(failure)]: flaw };
}

/** Costs were items of their own; now they are those of a cluster by name. */
function costsOf({ items }: Old): Old | undefined {
  if (!isMap(items)) return undefined;
  return Object.fromEntries(
    entriesOf(items).map(([name, { amount, count = 1, optional }]) => {
      const all = String(amount).replace(/^[\d.]+/, (number) =>
        String(Number((Number(number) * Number(count)).toPrecision(12))),
      );
      return [name, optional === true ? `0..${all}` : all];
    }),
  );
}
