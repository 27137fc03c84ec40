/** What is other in an estate than it was, in sentences: what matters most comes first. */

import type { Model } from "../model/model.ts";
import type { Part } from "../model/services.ts";
import type { Resolved } from "../scenario/index.ts";
import { isMap, type RawMap, valueAt } from "../scenario/paths.ts";
import { formatCount } from "../text/format/format.ts";
import { grouped } from "../text/format/grouped.ts";
import { nameList } from "../text/format/name-list.ts";
import { type SingleFate, singleFates } from "../warnings/shared-fates.ts";
import { SinglePoints } from "../warnings/single-points.ts";
import { many, sum } from "./inventory.ts";
import { inFlow, oneOrAll } from "./write/lines.ts";

/** A scenario over one estate. */
export interface State {
  readonly resolved: Resolved;
  readonly model: Model;
}

const NAMES_MAX = 3;

/** Of one scenario over two estates: what it overrides has not changed. None if the two are the same. */
export function changesBetween(before: State, now: State): string[] {
  if (JSON.stringify(before.resolved.written) === JSON.stringify(now.resolved.written)) return [];
  const sentences = [
    ...fateChanges(before.model, now.model),
    ...comings(
      "cluster",
      [before, now].map(({ model }) => model.clusters.map(({ name }) => name)),
    ),
    ...hostChanges(before.model, now.model),
    ...clusterChanges(before.resolved.written, now.resolved.written),
    ...moves(before.model, now.model),
    ...comings(
      "service",
      [before, now].map(({ model }) => model.services.map(({ name }) => name)),
    ),
  ];
  return sentences.length > 0 ? sentences : ["Only the sizes or the order of groups changed."];
}

/** Of each quorum that one host, rack, room, ... can take down now, and none of that kind could. */
export function newlyFragile(before: Model, now: Model): string[] {
  const [old, own] = [before, now].map((model) => {
    const points = new SinglePoints(model);
    const kindsOf = (voters: readonly Part[]) =>
      [...points.lossesOf(voters, false)].flatMap(([point, lost]) =>
        2 * lost >= voters.length ? [model.domains[point]?.level ?? "host"] : [],
      );
    return new Map(model.quorums.map(({ name, members }) => [name, kindsOf(members)]));
  });
  return [...own].flatMap(([name, kinds]) => {
    const [kind] = without(kinds, old.get(name) ?? kinds);
    return kind === undefined ? [] : [`one ${kind} is now a single point of failure for ${name}`];
  });
}

function fateChanges(before: Model, now: Model): string[] {
  const [old, own] = [before, now].map((model) => singleFates(model).filter(({ isKnown }) => isKnown));
  const sentences = (
    fates: readonly SingleFate[],
    others: readonly SingleFate[],
    key: "loss" | "of",
    when: string,
  ) => {
    const only = fates.filter(
      (fate) => !others.some((other) => other.point === fate.point && other[key] === fate[key]),
    );
    return grouped(only, ({ isPlace, loss }) => `${isPlace} ${loss}`).map(([, same]) => {
      const [{ isPlace, loss }] = same;
      const [one, several] = isPlace
        ? [`${when} holds`, `${when} each hold`]
        : [`is ${when} a dependency of`, `are ${when} each a dependency of`];
      return `${nameList(
        same.map(({ point }) => point),
        NAMES_MAX,
      )} ${same.length > 1 ? several : one} ${loss}.`;
    });
  };
  return [...sentences(own, old, "loss", "now"), ...sentences(old, own, "of", "no longer")];
}

function without(all: readonly string[], others: readonly string[]): string[] {
  const known = new Set(others);
  return all.filter((one) => !known.has(one));
}

function told(names: readonly string[], word: string, what: string): string[] {
  return names.length === 0 ? [] : [`${many(names.length, word)} ${what}: ${nameList(names, NAMES_MAX)}.`];
}

function comings(word: string, [before, now]: readonly string[][]): string[] {
  return [...told(without(now, before), word, "added"), ...told(without(before, now), word, "removed")];
}

function hostChanges(before: Model, now: Model): string[] {
  const [old, hosts] = [before, now].map(({ hosts, domains }) => {
    const facts = hosts.map(({ name, cores, memory, bandwidth, requirements }) => {
      const around = new Set(requirements.flatMap((one) => one.domains));
      for (const domain of around)
        for (const outer of domains[domain].requirements.flatMap((one) => one.domains)) around.add(outer);
      return [
        name,
        {
          size: String([cores, memory, bandwidth]),
          place: String([...around].map((one) => domains[one].name).sort()),
        },
      ] as const;
    });
    return new Map(facts);
  });
  const other = (fact: "size" | "place") =>
    [...hosts].flatMap(([name, facts]) => ((old.get(name) ?? facts)[fact] === facts[fact] ? [] : [name]));
  return [
    ...comings("host", [[...old.keys()], [...hosts.keys()]]),
    ...told(other("place"), "host", "changed location, power feeds or switches"),
    ...told(other("size"), "host", "changed size"),
  ];
}

/** Of a group these follow from which VMs are in it. */
const SIZES = ["count", "cpu", "memory", "reserved", "disk"];

/** Rules, then the settings of clusters, then how many VMs there are. */
function clusterChanges(before: RawMap, now: RawMap): string[] {
  const clusters = inBoth(before.clusters, now.clusters);
  const ofGroups = clusters.flatMap(([cluster, old, own]) => {
    const ruled = [old, own].map(({ instances }) =>
      entriesOf(instances).flatMap(([name, group]) =>
        group.apart || group.spread ? [`${cluster}/${name}`] : [],
      ),
    );
    const kept = inBoth(old.instances, own.instances);
    const others = ruled.map((names) =>
      without(
        names,
        kept.map(([name]) => `${cluster}/${name}`),
      ),
    );
    return [
      ...kept.flatMap(([name, a, b]) => otherKeys(`${cluster}/${name}`, bound(a), bound(b), SIZES)),
      ...comings("anti-affinity rule", others),
    ];
  });
  const ofVms = clusters.flatMap(([cluster, ...both]) => {
    const [old, own] = both.map(({ instances }) =>
      sum(entriesOf(instances), ([, { count = 1 }]) => Number(count)),
    );
    return old === own
      ? []
      : [`${cluster}: the number of VMs changed from ${formatCount(old)} to ${formatCount(own)}.`];
  });
  return [
    ...ofGroups,
    ...ofVms,
    ...clusters.flatMap(([cluster, old, own]) => otherKeys(cluster, old, own, ["hosts", "instances"])),
  ];
}

/** A group without where its instances are today. */
function bound(group: RawMap): RawMap {
  return { ...group, in: oneOrAll([group.in ?? []].flat().filter((one) => !isMap(one))) };
}

/** Of groups whose instances begin on given hosts. */
function moves(before: Model, now: Model): string[] {
  const [old, own] = [before, now].map(({ instances, groups, hosts }) => {
    const told = instances.flatMap(({ group, beginsOn = [] }) =>
      beginsOn.map((host) => ({ group: groups[group].name, host: hosts[host].name })),
    );
    return new Map(
      grouped(told, ({ group }) => group).map(([group, all]) => [
        group,
        all.map(({ host }) => host.slice(host.indexOf("/") + 1)),
      ]),
    );
  });
  return [...own].flatMap(([group, hosts]) => {
    const from = [...(old.get(group) ?? [])];
    const to: string[] = [];
    for (const host of hosts) {
      if (from.includes(host)) from.splice(from.indexOf(host), 1);
      else to.push(host);
    }
    const count = Math.min(from.length, to.length);
    return count === 0
      ? []
      : [
          `${group}: ${many(count, "VM")} moved from ${nameList(from, NAMES_MAX)} to ${nameList(to, NAMES_MAX)}.`,
        ];
  });
}

function entriesOf(things: unknown): [string, RawMap][] {
  return Object.entries(isMap(things) ? things : {}).flatMap(([name, thing]) =>
    isMap(thing) ? [[name, thing]] : [],
  );
}

function inBoth(before: unknown, now: unknown): [name: string, before: RawMap, now: RawMap][] {
  return entriesOf(now).flatMap(([name, thing]) => {
    const old = valueAt(before, [name]);
    return isMap(old) ? [[name, old, thing]] : [];
  });
}

/** Describes each changed key, as in `prod/control-plane: spread changed from host to the default.` */
function otherKeys(name: string, before: RawMap, now: RawMap, ignored: readonly string[]): string[] {
  return without(Object.keys({ ...before, ...now }), ignored).flatMap((key) => {
    const [old, own] = [before[key], now[key]].map((value) =>
      value === undefined ? undefined : inFlow(value),
    );
    return old === own
      ? []
      : [`${name}: ${key} changed from ${old ?? "the default"} to ${own ?? "the default"}.`];
  });
}
