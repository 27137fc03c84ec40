/** A whole scenario of 0.1.0, as data, in the words of the language. It says everything; simplify.ts takes away what is so anyway. */
import { type Context, clusterOf, groupOf, scriptLine } from "./clusters.ts";
import { timeOf } from "./failures.ts";
import { compact, entriesOf, isMap, mapOf, type Old } from "./old.ts";
import { Places } from "./places.ts";
import { hostedOf, servicesOf } from "./services.ts";
import { addSetOff } from "./set-off.ts";

export interface Translated {
  readonly scenario: Record<string, unknown>;
  /** What has no words any more, by path. */
  readonly lost: ReadonlyMap<string, unknown>;
}

/** `base`: the scenario of which this is a variant, translated; what is in both has one name. */
export function translate(old: Old, base: Old = {}): Translated {
  const { title, horizon, warmUp, randomFaults, script, traces, crews, cost } = old;
  const clusters = entriesOf(old.clusters);
  const groups = clusters.flatMap(([, { hosts }]) => {
    const { groups: own, ...common } = mapOf(hosts);
    return isMap(own) ? entriesOf(own).map(([, group]) => ({ ...common, ...group }) as Old) : [common];
  });
  const places = new Places(
    old.domains,
    groups.filter(({ instances }) => instances === undefined).map((group) => group.in),
  );
  const context: Context = { places, crews: Object.keys(mapOf(crews)), lost: new Map() };
  const hosted = hostedOf(mapOf(old.hostedControlPlanes));
  const translated = clusters.map(([name, cluster], i): [string, Old] => {
    const { instances, ...others } = clusterOf(name, cluster, context);
    const own = Object.fromEntries(
      entriesOf(hosted.instances[name]).map(([group, given]) => [
        group,
        { ...groupOf(given, 1, {}), ...placed(given) },
      ]),
    );
    const all = { ...mapOf(instances), ...own };
    const items = i === 0 ? costsOf(mapOf(cost)) : undefined;
    return [
      name,
      compact({ ...others, instances: Object.keys(all).length === 0 ? undefined : all, cost: items }),
    ];
  });
  const services = { ...servicesOf(old), ...hosted.services };
  for (const [name, trace] of entriesOf(traces).slice(Array.isArray(script) ? 0 : 1))
    context.lost.set(`traces.${name} (a script is lines, or one file)`, trace);
  const scenario = compact({
    title,
    horizon,
    warmUp,
    only: randomFaults === false ? "script" : undefined,
    script: scriptOf(script, traces),
    domains: isMap(old.domains) ? places.translated(context.crews) : undefined,
    people: isMap(crews)
      ? Object.fromEntries(entriesOf(crews).map(([name, { size }]) => [name, { count: size }]))
      : undefined,
    clusters: Object.fromEntries(translated),
    changes: changesOf(clusters, mapOf(base.changes)),
    services: Object.keys(services).length === 0 ? undefined : services,
  });
  for (const [path, value] of addSetOff(old, scenario)) context.lost.set(path, value);
  return { scenario, lost: context.lost };
}

function placed({ per, apart, spread, in: places }: Old): Old {
  return compact({ per, apart, spread, in: places });
}

function scriptOf(script: unknown, traces: unknown): unknown {
  if (Array.isArray(script)) return script.map((line) => scriptLine(mapOf(line)));
  const [trace] = entriesOf(traces);
  if (trace === undefined) return undefined;
  const { file, from, until, mode, block, map: names } = trace[1];
  return compact({ file, names, from, until, shuffled: mode === "bootstrap" ? (block ?? "7d") : undefined });
}

/** Each cluster has a change, as all were worked on side by side; one of the same cluster in `base` keeps its name. */
function changesOf(clusters: readonly [string, Old][], base: Old): Old | undefined {
  const changes = new Map<string, Old>();
  for (const [name, { maintenance }] of clusters) {
    if (!isMap(maintenance) || maintenance.every === undefined) continue;
    const { every, first = every, concurrent, work, whenBlocked: blocked, badPatch } = maintenance;
    const { failure, probability: chance, after, noticed, share } = mapOf(badPatch);
    const host = mapOf(mapOf(clusters.find(([other]) => other === name)?.[1].hosts).failures);
    const repair = timeOf(mapOf(host[String(failure)]).repair);
    const failures =
      badPatch === undefined
        ? undefined
        : { [String(failure)]: compact({ chance, after: onlyFor(share, timeOf(after)), noticed, repair }) };
    const change = compact({ every, first, atOnce: concurrent, takes: timeOf(work), blocked, failures });
    changes.set(name, change);
  }
  const all = [...changes];
  if (all.length === 0) return undefined;
  const nameOf = (first: string) =>
    entriesOf(base).find(([, { to }]) => [to].flat()[0] === first)?.[0] ??
    (all.length === 1 ? "patches" : `${first}-patches`);
  return Object.fromEntries(all.map(([to, change]) => [nameOf(to), { to, ...change }]));
}

/** A patch that harms some of the hosts only never does for the others. */
function onlyFor(share: unknown, after: unknown): unknown {
  const spared = 100 - Number.parseFloat(String(share ?? "100%"));
  return spared === 0 ? after : { [String(share)]: after, [`${Number(spared.toPrecision(12))}%`]: "never" };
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
