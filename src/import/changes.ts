/** Describes the differences between two imports of an inventory in sentences, the most important first. */

import {
  SMALL_PLACEMENT_SAMPLE_SIZE,
  sampledPlacements,
} from "../engine/failure-tests/sampled-placements.ts";
import type { Model } from "../model/model.ts";
import type { ComponentRef } from "../model/services.ts";
import { majoritySize } from "../model/structure/terms.ts";
import type { ResolvedScenario } from "../scenario/index.ts";
import { asMap, formatKeyPath, isMap, type KeyPath, type RawMap, valueAt } from "../scenario/paths.ts";
import { sumBy } from "../statistics/sum.ts";
import { formatCount, formatCountWithNoun } from "../text/format/format.ts";
import { groupByKey } from "../text/format/grouped.ts";
import { formatAbridgedNameList } from "../text/format/name-list.ts";
import {
  type SinglePointOfFailure,
  singlePointsOfFailure,
} from "../warnings/single-points/single-point-warnings.ts";
import { SinglePointFinder } from "../warnings/single-points/single-points.ts";
import { GIB } from "./inventory.ts";
import { flowYaml, scalarOrList } from "./write/lines.ts";

/** A scenario compiled with one version of the imported inventory (estate.yaml). */
export interface ImportSnapshot {
  readonly resolved: ResolvedScenario;
  readonly model: Model;
}

const NAMES_MAX = 3;

/**
 * The workload key that names the workload's software. Only advice reads this key, so it cannot change the
 * downtime.
 */
const SOFTWARE_KEY = "runs";
/** The top-level scenario keys that only describe the inventory, and are skipped when edits are listed. */
const DESCRIPTIVE_KEYS = ["vms", "gaps", "exported"];

/**
 * Returns the differences between a scenario before and after its inventory was imported again. The sentences
 * in `known` describe changes that were already found, and come first in the result. An imported value that
 * the scenario overrides does not count as changed.
 */
export function changesBetweenImports(
  before: ImportSnapshot,
  now: ImportSnapshot,
  known: readonly string[] = [],
): string[] {
  // Leave `vms` out of the comparison. The names, folders and tags of VMs matter only through the services
  // that use them to select VMs.
  const [old, current] = [before, now].map(({ resolved, model }) =>
    JSON.stringify(
      [
        { ...resolved.written, vms: undefined, gaps: undefined, exported: undefined },
        model.services,
        model.quorums,
        model.data,
        significantDisks(model),
      ],
      significantValue,
    ),
  );
  if (old === current) return [...known];
  const ofComponents = [
    ...addedAndRemoved(
      "cluster",
      [before, now].map(({ model }) => model.clusters.map(({ name }) => name)),
    ),
    ...hostChanges(before.model, now.model),
    ...clusterChanges(before.resolved.written, now.resolved.written),
    ...addedAndRemoved(
      "call",
      [before.model, now.model].map(({ services }) =>
        services.flatMap(({ name, calls = [] }) =>
          calls.map(({ service }) => `${name} to ${services[service].name}`),
        ),
      ),
    ),
    ...inBoth(before.resolved.written.services, now.resolved.written.services).flatMap(serviceChanges),
    ...moves(before.model, now.model),
  ];
  const ofServices = addedAndRemoved(
    "service",
    [before, now].map(({ model }) => model.services.map(({ name }) => name)),
  );
  const changes = [
    ...known,
    ...singlePointChanges(before.model, now.model),
    ...ofComponents,
    ...newlyLocated(before.model, now.model),
    ...ofServices,
  ];
  return changes.length > 0 ? changes : ["Only the sizes or the order of groups changed."];
}

/**
 * A `JSON.stringify` replacer that drops values that should not count as changes: keys that cannot affect the
 * downtime, the used memory and each group's share of the CPU (momentary readings), and disk sizes, which
 * `significantDisks` covers.
 */
function significantValue(key: string, value: unknown): unknown {
  return typeof value !== "object" &&
    [SOFTWARE_KEY, "sockets", "threadsPerCore", "usedMemory", "factor", "disk"].includes(key)
    ? undefined
    : value;
}

/**
 * Returns the disk sizes of hosts and instance groups, for comparison between imports. A VM's disk matters
 * only if it is replicated or is copied in a migration. Such a disk grows every day, so its size is rounded
 * to two significant digits.
 */
function significantDisks({ hosts, groups, stores }: Model): unknown[] {
  const ofGroups = groups.map(({ workload, storage, store, migratable, disk }) => {
    const isCopied = stores[store]?.kind === "replicated" || (storage === "local" && migratable);
    return workload ? disk : isCopied && (disk / GIB).toPrecision(2);
  });
  return [hosts.map(({ disk }) => disk), ofGroups];
}

/** Describes every key that differs between two versions of a scenario, except where instances start. */
export function describeScenarioEdits(
  before: ImportSnapshot,
  now: ImportSnapshot,
  renamed: readonly { readonly from: string; readonly to: string }[] = [],
): string[] {
  const within = (path: KeyPath, old: RawMap, current: RawMap): string[] => {
    const nested = inBoth(old, current).filter(([key]) => path.length > 0 || !DESCRIPTIVE_KEYS.includes(key));
    const [a, b] =
      path.length === 4 && path[2] === "instances" ? [old, current].map(withoutCurrentHosts) : [old, current];
    const isOfEntries =
      path.length === 1 || (path.length === 3 && ["hosts", "instances"].includes(String(path[2])));
    const [added, removed] = [
      [b, a],
      [a, b],
    ].map(([one, other]) => (isOfEntries ? without(Object.keys(one), Object.keys(other)) : []));
    return [
      ...added.map((key) => `${formatKeyPath([...path, key])} was added.`),
      ...removed.map((key) => `${formatKeyPath([...path, key])} was removed.`),
      ...changedKeys(formatKeyPath(path) || "scenario", a, b, [
        ...nested.map(([key]) => key),
        ...added,
        ...removed,
        ...(path.length === 0 ? DESCRIPTIVE_KEYS : []),
      ]),
      ...nested.flatMap(([key, x, y]) =>
        key === "in" && path[2] === "instances" ? [] : within([...path, key], x, y),
      ),
    ];
  };
  const ofRenamed = renamed.flatMap(({ from, to }) =>
    within(
      ["services", to],
      asMap(valueAt(before.resolved.written, ["services", from])),
      asMap(valueAt(now.resolved.written, ["services", to])),
    ),
  );
  return [
    ...within([], before.resolved.written, now.resolved.written),
    ...ofRenamed,
    ...moves(before.model, now.model),
  ];
}

/**
 * Returns a message for each quorum that has a new kind of single point of failure in `now`. For example, one
 * rack can now take the quorum down, whereas no rack could in `before`.
 */
export function newSinglePointMessages(before: Model, now: Model): string[] {
  const [old, current] = [before, now].map((model) => {
    const points = new SinglePointFinder(model);
    const placements = sampledPlacements(model, SMALL_PLACEMENT_SAMPLE_SIZE);
    const kindsOf = (members: readonly ComponentRef[]) =>
      placements.flatMap((placement) =>
        groupByKey(
          members.flatMap((member) => points.of(member, placement, false)),
          (point) => point,
        ).flatMap(([point, lost]) =>
          members.length - lost.length < majoritySize(members.length)
            ? [model.domains[point]?.level ?? "host"]
            : [],
        ),
      );
    return new Map(model.quorums.map(({ name, members }) => [name, [...new Set(kindsOf(members))]]));
  });
  return [...current].flatMap(([name, kinds]) => {
    const [kind] = without(kinds, old.get(name) ?? kinds);
    return kind === undefined ? [] : [`one ${kind} is now a single point of failure for ${name}`];
  });
}

/**
 * Describes the changes to a service's role, to the number of pods that it needs, and to the calls that exist
 * in both versions.
 */
function serviceChanges([name, before, now]: [string, RawMap, RawMap]): string[] {
  const kept = Object.keys(asMap(now.calls)).filter((callee) => Object.hasOwn(asMap(before.calls), callee));
  const [a, b] = [before, now].map(({ role, needs, calls }) => ({
    role,
    needs: /^\d+ of \S+$/.test(String(now.needs)) ? needs : undefined,
    ...Object.fromEntries(kept.map((callee) => [`the call to ${callee}`, asMap(calls)[callee]])),
  }));
  return changedKeys(name, a, b, []);
}

function singlePointChanges(before: Model, now: Model): string[] {
  const [old, current] = [before, now].map((model) =>
    singlePointsOfFailure(model).filter(({ isKnown }) => isKnown),
  );
  const sentences = (
    points: readonly SinglePointOfFailure[],
    others: readonly SinglePointOfFailure[],
    key: "loss" | "of",
    when: string,
  ) => {
    const only = points.filter(
      (candidate) =>
        !others.some((other) => other.point === candidate.point && other[key] === candidate[key]),
    );
    return groupByKey(only, ({ isPlace, loss }) => `${isPlace} ${loss}`).map(([, same]) => {
      const [{ isPlace, loss }] = same;
      const [singular, plural] = isPlace
        ? [`${when} holds`, `${when} each hold`]
        : [`is ${when} a dependency of`, `are ${when} each a dependency of`];
      return `${formatAbridgedNameList(
        same.map(({ point }) => point),
        NAMES_MAX,
      )} ${same.length > 1 ? plural : singular} ${loss}.`;
    });
  };
  return [...sentences(current, old, "loss", "now"), ...sentences(old, current, "of", "no longer")];
}

function without(names: readonly string[], others: readonly string[]): string[] {
  const known = new Set(others);
  return names.filter((name) => !known.has(name));
}

function describeNames(names: readonly string[], noun: string, change: string): string[] {
  return names.length === 0
    ? []
    : [`${formatCountWithNoun(names.length, noun)} ${change}: ${formatAbridgedNameList(names, NAMES_MAX)}.`];
}

function addedAndRemoved(noun: string, [before, now]: readonly string[][]): string[] {
  return [
    ...describeNames(without(now, before), noun, "added"),
    ...describeNames(without(before, now), noun, "removed"),
  ];
}

function hostChanges(before: Model, now: Model): string[] {
  const [old, hosts] = [before, now].map(({ hosts, domains }) => {
    const attributes = hosts.map(({ name, cores, memory, bandwidth, requirements }) => {
      const around = new Set(requirements.flatMap((requirement) => requirement.domains));
      for (const domain of around)
        for (const outer of domains[domain].requirements.flatMap((requirement) => requirement.domains))
          around.add(outer);
      return [
        name,
        {
          size: String([cores, memory, bandwidth]),
          place: String([...around].map((index) => domains[index].name).sort()),
        },
      ] as const;
    });
    return new Map(attributes);
  });
  const changedHosts = (attribute: "size" | "place") =>
    [...hosts].flatMap(([name, attributes]) =>
      (old.get(name) ?? attributes)[attribute] === attributes[attribute] ? [] : [name],
    );
  return [
    ...addedAndRemoved("host", [[...old.keys()], [...hosts.keys()]]),
    ...describeNames(changedHosts("place"), "host", "changed location, power feeds or switches"),
    ...describeNames(changedHosts("size"), "host", "changed size"),
  ];
}

/**
 * The instance group settings to ignore when listing what changed since the previous import. They only
 * reflect the number and sizes of the group's VMs. A change in the number of VMs is reported per cluster
 * instead.
 */
const SIZE_KEYS = ["count", "cpu", "memory", "usedMemory", "demand", "reserved", "disk"];

/**
 * Describes the changes to instance groups and their rules, then to workloads, then to the number of VMs,
 * then to cluster settings.
 */
function clusterChanges(before: RawMap, now: RawMap): string[] {
  const clusters = inBoth(before.clusters, now.clusters);
  const withVms = clusters.filter(([, ...both]) => !both.some(runsPods));
  const workloadChanges = clusters
    .filter(([, ...both]) => both.some(runsPods))
    .flatMap(([cluster, old, current]) => [
      ...addedAndRemoved(
        "workload",
        [old, current].map(({ instances }) => entriesOf(instances).map(([name]) => `${cluster}/${name}`)),
      ),
      ...inBoth(old.instances, current.instances).flatMap(([name, a, b]) =>
        changedKeys(`${cluster}/${name}`, withoutCurrentHosts(a), withoutCurrentHosts(b), [SOFTWARE_KEY]),
      ),
    ]);
  const groupChanges = withVms.flatMap(([cluster, old, current]) => {
    const ruled = [old, current].map(({ instances }) =>
      entriesOf(instances).flatMap(([name, group]) =>
        group.apart || group.spread ? [`${cluster}/${name}`] : [],
      ),
    );
    const kept = inBoth(old.instances, current.instances);
    const others = ruled.map((names) =>
      without(
        names,
        kept.map(([name]) => `${cluster}/${name}`),
      ),
    );
    return [
      ...kept.flatMap(([name, a, b]) =>
        changedKeys(`${cluster}/${name}`, withoutCurrentHosts(a), withoutCurrentHosts(b), SIZE_KEYS),
      ),
      ...addedAndRemoved("anti-affinity rule", others),
    ];
  });
  const vmCountChanges = withVms.flatMap(([cluster, ...both]) => {
    const [old, current] = both.map(({ instances }) =>
      sumBy(entriesOf(instances), ([, { count = 1 }]) => Number(count)),
    );
    return old === current
      ? []
      : [`${cluster}: the number of VMs changed from ${formatCount(old)} to ${formatCount(current)}.`];
  });
  return [
    ...groupChanges,
    ...workloadChanges,
    ...vmCountChanges,
    ...clusters.flatMap(([cluster, old, current]) =>
      changedKeys(cluster, old, current, ["hosts", "instances"]),
    ),
  ];
}

function runsPods({ platform }: RawMap): boolean {
  return platform === "kubernetes" || valueAt(platform, ["kubernetes"]) !== undefined;
}

/**
 * Returns an instance group with its placement constraints but without the current hosts of its instances.
 */
function withoutCurrentHosts(group: RawMap): RawMap {
  return { ...group, in: scalarOrList([group.in ?? []].flat().filter((place) => !isMap(place))) };
}

/**
 * Describes the VMs and pods that are on a different host in `now` than in `before`. Only instances for which
 * the scenario names a starting host are compared.
 */
function moves(before: Model, now: Model): string[] {
  const [old, current] = [before, now].map(({ instances, groups, hosts }) => {
    const placements = instances.flatMap(({ group, beginsOn = [] }) =>
      groups[group].workload && beginsOn.length > 1
        ? []
        : beginsOn.map((host) => ({ group: groups[group].name, host: hosts[host].name })),
    );
    return new Map(
      groupByKey(placements, ({ group }) => group).map(([group, groupPlacements]) => [
        group,
        groupPlacements.map(({ host }) => host.slice(host.indexOf("/") + 1)),
      ]),
    );
  });
  const workloads = new Set(now.groups.flatMap(({ name, workload }) => (workload ? name : [])));
  return [...current].flatMap(([group, hosts]) => {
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
          `${group}: ${formatCountWithNoun(count, workloads.has(group) ? "pod" : "VM")} moved from ${formatAbridgedNameList(from, NAMES_MAX)} to ${formatAbridgedNameList(to, NAMES_MAX)}.`,
        ];
  });
}

/**
 * Describes the groups of VMs whose starting hosts were drawn at random in `before`, and are specified in
 * `now`.
 */
function newlyLocated(before: Model, now: Model): string[] {
  const [old, current] = [before, now].map(({ instances, groups }) => [
    ...new Set(
      instances.flatMap(({ group, beginsOn }) =>
        beginsOn && !groups[group].workload ? groups[group].name : [],
      ),
    ),
  ]);
  const drawn = new Set(
    without(
      before.groups.map(({ name }) => name),
      old,
    ),
  );
  return describeNames(
    current.filter((name) => drawn.has(name)),
    "VM group",
    "placed as in the exports",
  );
}

function entriesOf(mapping: unknown): [string, RawMap][] {
  return Object.entries(isMap(mapping) ? mapping : {}).flatMap(([name, entry]) =>
    isMap(entry) ? [[name, entry]] : [],
  );
}

function inBoth(before: unknown, now: unknown): [name: string, before: RawMap, now: RawMap][] {
  return entriesOf(now).flatMap(([name, entry]) => {
    const old = valueAt(before, [name]);
    return isMap(old) ? [[name, old, entry]] : [];
  });
}

/** Describes each changed key, as in `prod/control-plane: spread changed from host to the default.` */
function changedKeys(name: string, before: RawMap, now: RawMap, ignored: readonly string[]): string[] {
  return without(Object.keys({ ...before, ...now }), ignored).flatMap((key) => {
    const [old, current] = [before[key], now[key]].map((value) =>
      value === undefined ? undefined : flowYaml(value),
    );
    return old === current
      ? []
      : [`${name}: ${key} changed from ${old ?? "the default"} to ${current ?? "the default"}.`];
  });
}
