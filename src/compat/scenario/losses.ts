/**
 * Finds the settings that are lost when a 0.1.0 scenario is converted to the current format. It compares the
 * compiled models of both versions setting by setting, and so reports every key that the conversion omits or
 * only approximates.
 */
import { mean } from "../../kernel/distributions.ts";
import type { RolloutDefect } from "../../model/changes.ts";
import type { CommonCause } from "../../model/common-causes.ts";
import type { DomainRequirement } from "../../model/domains.ts";
import type { Model } from "../../model/model.ts";
import type { PlacementRule } from "../../model/rules.ts";
import type { ComponentRef } from "../../model/services.ts";
import { ancestorDomainsOf } from "../../scenario/compile/domains/domain-graph.ts";
import { type KeyPath, valueAt } from "../../scenario/paths.ts";
import { indexComponentsByName } from "./apply/context.ts";
import { directlyCopyablePolicyValues } from "./apply/policies.ts";
import { legacyDatastoresOf } from "./defaults.ts";
import type { OldCluster } from "./grammar/clusters.ts";
import type { OldScenario } from "./grammar/scenario.ts";
import { asMapOrEmpty, hostGroupsOf } from "./old.ts";

/**
 * A setting to compare before and after conversion: its key path, and a function that extracts the setting's
 * effect from a compiled model. Components have the same indexes in the original and converted models, so the
 * function works on both.
 */
type Aspect = readonly [path: KeyPath, of: (model: Model) => unknown];

/**
 * Returns the paths of the settings in which the model `converted` differs from `original`, the model
 * compiled from the 0.1.0 scenario `old`.
 */
export function settingsChangedByConversion(old: OldScenario, original: Model, converted: Model): KeyPath[] {
  const aspects = [
    ...domainAspects(old, original),
    ...Object.entries(old.clusters).flatMap(([name, spec], i) =>
      clusterAspects(old, name, spec, i, original),
    ),
    ...causeAspects(old, original),
    ...serviceAspects(old, original),
  ];
  return aspects.filter(([, of]) => textOf(of(original)) !== textOf(of(converted))).map(([path]) => path);
}

/** Returns a canonical text for `value` that ignores the order of keys and rounding errors. */
function textOf(value: unknown): string {
  return JSON.stringify(value ?? null, (_, inner) => {
    if (ArrayBuffer.isView(inner)) return Array.from(inner as Float64Array);
    if (typeof inner === "number") return inner.toPrecision(8);
    const isMap = typeof inner === "object" && inner !== null && !Array.isArray(inner);
    return isMap ? Object.fromEntries(Object.entries(inner).sort(([a], [b]) => (a < b ? -1 : 1))) : inner;
  });
}

function setOf(values: readonly unknown[]): string[] {
  return [...new Set(values.map(textOf))].sort();
}

/**
 * Returns a component's direct and inherited dependencies as sorted, unique strings, so that two models can
 * be compared. The component inherits the dependencies of each failure domain in `direct` and of the domains
 * that enclose it.
 */
function needsOf({ domains }: Model, direct: readonly DomainRequirement[]): string[] {
  const outer = direct
    .flatMap((requirement) => requirement.domains)
    .flatMap((domain) => [domain, ...ancestorDomainsOf(domains, domain)]);
  return setOf(
    [...direct, ...outer.flatMap((domain) => domains[domain].requirements)].map(
      ({ effect, need, domains: of, after, slow, recharge }) => {
        const isDelayed = after !== undefined && mean(after) > 0;
        return [effect, need, of.toSorted(), slow, isDelayed && [after, recharge ?? 0]];
      },
    ),
  );
}

/**
 * Returns what to compare for the failure mode with index `process`: which component fails, with what effect,
 * and how it is repaired.
 */
function impactOf({ processes }: Model, process: number): unknown {
  const { owner, subject, repair, crew, effect = "down", slow, diskLoss } = processes[process];
  return [owner, subject, repair, crew, effect, slow, diskLoss];
}

function agesOf({ processes }: Model, owner: string, subject: number): number[] {
  return processes.flatMap((process) =>
    process.owner === owner && process.subject === subject && process.age ? [process.age] : [],
  );
}

/**
 * Returns the comparisons for two settings of a component's failure modes: `ageing`, which makes the failure
 * rate depend on age, and `diskLoss`, the probability that a failure destroys disks. Modes that occur only
 * when another event triggers them are not compared.
 */
function failureAspects(path: KeyPath, owner: string, failures: object = {}): Aspect[] {
  return Object.keys(failures).flatMap((name): Aspect[] => {
    const process = ({ processes }: Model) =>
      processes.find((entry) => entry.name === `${owner} ${name}` && mean(entry.lifetime) < Infinity);
    const at = [...path, "failures", name];
    const ageing: Aspect = [[...at, "ageing"], (model) => [process(model)?.lifetime, process(model)?.age]];
    const diskLoss: Aspect = [[...at, "diskLoss"], (model) => process(model)?.diskLoss];
    return [ageing, diskLoss].filter(([key]) => valueAt(failures, [name, key[key.length - 1]]) !== undefined);
  });
}

function domainAspects({ domains = {} }: OldScenario, original: Model): Aspect[] {
  const members = indexComponentsByName(
    Object.entries(domains).flatMap(([name, { count = 1 }]) => new Array(count).fill([name])),
  );
  // The domains that a service, common cause or datastore refers to. Only these must have the same
  // dependencies before and after conversion. Any other domain matters only through its hosts, whose
  // dependencies are compared separately.
  const referred = new Set([
    ...original.services
      .flatMap(({ terms }) => terms.flatMap(({ parts }) => parts))
      .flatMap(({ kind, index }) => (kind === "domain" ? [index] : [])),
    ...original.commonCauses.flatMap(({ trigger }) => (trigger?.owner === "domain" ? trigger.subjects : [])),
    ...original.stores.flatMap((store) => (store.kind === "external" ? [store.domain] : [])),
  ]);
  return Object.entries(domains).flatMap(([name, spec]): Aspect[] => {
    const indexes = members.get(name) ?? [];
    const path = ["domains", name];
    return [
      [[...path, "effect"], (model) => model.domains[indexes[0]].effect],
      [
        [...path, "in"],
        (model) =>
          indexes
            .filter((domain) => referred.has(domain))
            .map((domain) => needsOf(model, model.domains[domain].requirements)),
      ],
      [[...path, "age"], (model) => agesOf(model, "domain", indexes[0])],
      ...failureAspects(path, original.domains[indexes[0]].name, spec.failures),
    ];
  });
}

function clusterAspects(
  old: OldScenario,
  name: string,
  spec: OldCluster,
  index: number,
  original: Model,
): Aspect[] {
  const path = ["clusters", name];
  const { maintenance = {}, admission = {} } = spec;
  const changeOf = (model: Model) =>
    model.changes.findIndex(({ stages }) => model.hosts[stages[0].subjects[0]].cluster === index);
  // True if rollouts are the only source of host maintenance, with no proactive HA and no scripted
  // maintenance. A rollout can override the cluster's `work` and `whenBlocked` settings. If this is true, the
  // rollout's overrides are therefore compared instead of the cluster's values.
  const isOnlyInRollouts =
    original.clusters[index].proactive.mode === "off" &&
    !old.script?.some(({ maintain }) => maintain !== undefined);
  const policies = directlyCopyablePolicyValues(spec).map(
    ({ policy, key }): Aspect => [
      [...path, policy, key],
      (model) => {
        const rollout =
          policy === "maintenance" && isOnlyInRollouts ? model.changes[changeOf(model)] : undefined;
        const override =
          key === "work" ? rollout?.takes : key === "whenBlocked" ? rollout?.whenBlocked : undefined;
        return override ?? valueAt(model.clusters[index], [policy, key]);
      },
    ],
  );
  const badChangeOf = (model: Model, { probability, after, noticed, processes }: RolloutDefect) => [
    probability,
    after,
    noticed,
    processes.map((process) => impactOf(model, process)),
  ];
  const slot = admission.slotCpu === undefined ? ["hosts", "clock"] : ["admission", "slotCpu"];
  return [
    ...policies,
    [[...path, ...slot], (model) => model.clusters[index].admission.slotCpu],
    [
      [...path, "maintenance", "badPatch"],
      (model) =>
        changeOf(model) < 0
          ? model === original && maintenance.badPatch !== undefined
          : model.badChanges
              .filter(({ change }) => change === changeOf(model))
              .map((bad) => badChangeOf(model, bad)),
    ],
    [
      [...path, "maintenance", "mistake"],
      (model) =>
        changeOf(model) < 0
          ? model === original && maintenance.mistake !== undefined
          : setOf(
              model.operatorErrors
                .filter(({ change }) => change === changeOf(model))
                .map(({ subject, probability, of, processes }) => [
                  subject,
                  probability,
                  of,
                  processes.map((process) => impactOf(model, process)),
                ]),
            ),
    ],
    ...hostAspects(name, spec, original),
    ...instanceAspects(name, spec, original),
    ...storeAspects(name, spec, original),
  ];
}

function hostAspects(cluster: string, { hosts }: OldCluster, original: Model): Aspect[] {
  const members = indexComponentsByName(original.hosts.map(({ name }) => [name.replace(/-\d+$/, "")]));
  return hostGroupsOf(hosts).flatMap(([group, { failures }]): Aspect[] => {
    const indexes = members.get(`${cluster}/${group}`) ?? [];
    const at = (key: "in" | "age" | "failures") => [
      "clusters",
      cluster,
      "hosts",
      ...(hosts.groups?.[group][key] === undefined ? [] : ["groups", group]),
    ];
    return [
      [[...at("in"), "in"], (model) => indexes.map((host) => needsOf(model, model.hosts[host].requirements))],
      [[...at("age"), "age"], (model) => agesOf(model, "host", indexes[0])],
      ...failureAspects(at("failures"), original.hosts[indexes[0]].name, failures),
    ];
  });
}

function instanceAspects(
  cluster: string,
  { instances = {}, rules = {} }: OldCluster,
  original: Model,
): Aspect[] {
  const groups = Object.entries(instances).flatMap(([name, { demand = {} }]): Aspect[] => {
    const path = ["clusters", cluster, "instances", name];
    const index = original.groups.findIndex((group) => group.name === `${cluster}/${name}`);
    const field =
      (...keys: string[]) =>
      (model: Model) =>
        valueAt(model.groups[index], keys);
    return [
      [[...path, "shares"], field("shares")],
      ...Object.keys(original.groups[index].demand).map(
        (key): Aspect => [[...path, "demand", ...(key in demand ? [key] : [])], field("demand", key)],
      ),
    ];
  });
  const placement = Object.keys(rules).flatMap((name): Aspect[] => {
    const rule = original.rules.find((other) => other.name === `${cluster}/${name}`);
    return rule === undefined
      ? []
      : [[["clusters", cluster, "rules", name], (model) => isKept(rule, model.rules)]];
  });
  return [...groups, ...placement];
}

/** Returns whether `rules` contain a placement constraint that is equivalent to `rule`. */
function isKept(rule: PlacementRule, rules: readonly PlacementRule[]): boolean {
  const related = rules.filter(
    ({ must, instances }) =>
      must === rule.must && instances.some((instance) => rule.instances.includes(instance)),
  );
  if (rule.kind === "pin") {
    const pinned = new Set(
      related
        .filter(({ allowed }) => textOf(allowed) === textOf(rule.allowed))
        .flatMap(({ instances }) => instances),
    );
    return rule.instances.every((instance) => pinned.has(instance));
  }
  // In the current scenario format, a soft anti-affinity rule becomes an even spread if it has more instances
  // than there are hosts or domains. Treat the two kinds of rule as equivalent.
  const meaning = ({ kind, must, instances, placeOfHost, maxSkew }: PlacementRule) =>
    textOf([kind === "pin", instances, placeOfHost, maxSkew ?? (must ? 0 : 1)]);
  return related.some((other) => meaning(other) === meaning(rule));
}

function storeAspects(
  cluster: string,
  { platform, storage, maintenance }: OldCluster,
  original: Model,
): Aspect[] {
  return Object.entries(legacyDatastoresOf(platform, storage)).flatMap(([name, spec]): Aspect[] => {
    const path = ["clusters", cluster, "storage", name];
    const index = original.stores.findIndex((store) => store.name === `${cluster}/${name}`);
    const user = original.groups.findIndex(({ store }) => store === index);
    const users = ({ groups }: Model) => groups.map(({ store }) => store === groups[user].store);
    // The current format cannot describe a datastore that no instance uses. If the file declares one, return
    // a check that always fails, so that the datastore is reported as lost in conversion.
    if (user < 0) return storage?.[name] === undefined ? [] : [[path, (model) => model === original]];
    const fields = Object.keys(original.stores[index])
      .filter((key) => key !== "name")
      .map((field): Aspect => {
        const key = field === "placeOfHost" || field === "places" ? "over" : field;
        const isKeepsVolumes = field === "maintenance" && maintenance?.keepsVolumes !== undefined;
        return [
          isKeepsVolumes
            ? ["clusters", cluster, "maintenance", "keepsVolumes"]
            : key in spec
              ? [...path, key]
              : path,
          ({ stores, groups }) => valueAt(stores[groups[user].store], [field]),
        ];
      });
    return [[path, users], ...fields];
  });
}

function causeAspects({ commonCauses = {}, traces = {} }: OldScenario, original: Model): Aspect[] {
  const meaning = (
    model: Model,
    { interval, probability, spread, trigger, jointFailure, processes }: CommonCause,
  ) =>
    textOf([
      interval,
      probability,
      spread,
      trigger,
      jointFailure,
      processes.map((process) => impactOf(model, process)),
    ]);
  const causes = original.commonCauses.map(
    (cause): Aspect => [
      Object.hasOwn(commonCauses, cause.name)
        ? ["commonCauses", cause.name]
        : sharedFailureAt(original, cause),
      (model) => model.commonCauses.some((other) => meaning(model, other) === meaning(original, cause)),
    ],
  );
  const outagesOf = (model: Model) =>
    model.traces.map(({ length, block, starts, durations, processes }) => {
      const outages = Array.from(processes, (process, i) => [
        impactOf(model, process),
        starts[i],
        durations[i],
      ]);
      return textOf([length, block, setOf(outages)]);
    });
  const recorded = Object.keys(traces).map((name): Aspect => {
    const outages = outagesOf(original)[original.traces.findIndex((trace) => trace.name === name)];
    return [["traces", name], (model) => model === original || outagesOf(model).includes(outages)];
  });
  return [...causes, ...recorded];
}

/** Returns the path of the `commonCause` key in the 0.1.0 scenario that defines the common cause `cause`. */
function sharedFailureAt({ processes, hosts, clusters, domains }: Model, cause: CommonCause): KeyPath {
  const { owner, subject } = processes[cause.processes[0]];
  const { name } = owner === "host" ? hosts[subject] : domains[subject];
  const [failure] = processes
    .filter((process) => process.owner === owner && process.subject === subject)
    .map((process) => process.name.slice(name.length + 1))
    .filter((mode) => processes[cause.processes[0]].name.startsWith(`${name} ${mode}`));
  const at =
    owner === "host"
      ? ["clusters", clusters[hosts[subject].cluster].name, "hosts"]
      : ["domains", name.replace(/-\d+$/, "")];
  return [...at, "failures", failure, "commonCause"];
}

function serviceAspects({ quorums = {}, services = {}, cost }: OldScenario, original: Model): Aspect[] {
  const quorumAspects = Object.entries(quorums).flatMap(([name, spec], i): Aspect[] => {
    const { name: _, members, ...times } = original.quorums[i];
    const same = ({ quorums: candidates }: Model) => {
      const matches = candidates.filter((quorum) => textOf(quorum.members) === textOf(members));
      return matches.find((quorum) => quorum.name === name) ?? matches[0];
    };
    return Object.keys(times).map((key) => [
      ["quorums", name, ...(key in spec ? [key] : [])],
      (model) => valueAt(same(model), [key]),
    ]);
  });
  const required = Object.keys(services).map(
    (name, i): Aspect => [["services", name, "requires"], (model) => termsOf(model, i)],
  );
  if (cost === undefined) return [...quorumAspects, ...required];
  const downtime = Object.keys(asMapOrEmpty(cost.downtime)).map(
    (name): Aspect => [
      ["cost", "downtime", name],
      (model) => model.cost?.downtime.find(({ service }) => model.services[service].name === name)?.perSecond,
    ],
  );
  return [...quorumAspects, ...required, ...downtime, [["cost", "period"], (model) => model.cost?.period]];
}

/**
 * Returns the requirements of a service in a canonical form that ignores how they are split into separate
 * k-of-n conditions.
 */
function termsOf({ services, quorums }: Model, service: number): string[] {
  const { terms } = services[service];
  const membersOf = ({ kind, index }: ComponentRef) =>
    kind === "quorum" ? quorums[index].members : undefined;
  const members = new Set(
    terms.flatMap(({ parts }) => parts.flatMap((part) => membersOf(part) ?? [])).map(textOf),
  );
  return setOf(
    terms.flatMap(({ need, parts }) => {
      // Drop a requirement of the form "at least 1 of these quorum members", because the service also
      // requires the quorum, which implies it.
      if (need === 1 && parts.every((part) => members.has(textOf(part)))) return [];
      const meant = parts.map((part) => membersOf(part) ?? part);
      return need === parts.length ? meant.map((part) => [1, [part]]) : [[need, meant]];
    }),
  );
}
