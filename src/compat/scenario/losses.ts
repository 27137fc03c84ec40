/**
 * What a conversion loses. The model of the unconverted file is compared with the model of its conversion, setting by setting,
 * so a key is named whenever the translation omits it or only approximates it.
 */
import { mean } from "../../kernel/distributions.ts";
import type { Flaw } from "../../model/changes.ts";
import type { CommonCause } from "../../model/common-causes.ts";
import type { Requirement } from "../../model/domains.ts";
import type { Model } from "../../model/model.ts";
import type { Rule } from "../../model/rules.ts";
import type { Part } from "../../model/services.ts";
import { allAround } from "../../scenario/compile/domains.ts";
import { type Path, valueAt } from "../../scenario/paths.ts";
import { setsOf } from "./apply/context.ts";
import { policyValuesOf } from "./apply/policies.ts";
import { storesOf } from "./defaults.ts";
import type { OldCluster } from "./grammar/clusters.ts";
import type { OldScenario } from "./grammar/scenario.ts";
import { hostGroupsOf, mapOf } from "./old.ts";

/** What a setting decides in a model. Both models have the same domains, hosts, instances and services in the same order. */
type Aspect = readonly [path: Path, of: (model: Model) => unknown];

/** The paths of the settings by which `converted` differs from `original`, the model of `old`. */
export function lossesOf(old: OldScenario, original: Model, converted: Model): Path[] {
  const aspects = [
    ...domainAspects(old, original),
    ...Object.entries(old.clusters).flatMap(([name, given], i) =>
      clusterAspects(old, name, given, i, original),
    ),
    ...causeAspects(old, original),
    ...serviceAspects(old, original),
  ];
  return aspects.filter(([, of]) => textOf(of(original)) !== textOf(of(converted))).map(([path]) => path);
}

/** Equal for values that differ only in the order of keys, or by rounding. */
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

/** Everything that a part needs, directly and through the domains that it is in. */
function needsOf({ domains }: Model, own: readonly Requirement[]): string[] {
  const outer = own
    .flatMap((one) => one.domains)
    .flatMap((domain) => [domain, ...allAround(domains, domain)]);
  return setOf(
    [...own, ...outer.flatMap((domain) => domains[domain].requirements)].map(
      ({ effect, need, domains: of, after, slow, recharge }) => {
        const isDelayed = after !== undefined && mean(after) > 0;
        return [effect, need, of.toSorted(), slow, isDelayed && [after, recharge ?? 0]];
      },
    ),
  );
}

/** What a failure does once something has set it off. */
function strikeOf({ processes }: Model, process: number): unknown {
  const { owner, subject, repair, crew, effect = "down", slow, diskLoss } = processes[process];
  return [owner, subject, repair, crew, effect, slow, diskLoss];
}

function agesOf({ processes }: Model, owner: string, subject: number): number[] {
  return processes.flatMap((one) =>
    one.owner === owner && one.subject === subject && one.age ? [one.age] : [],
  );
}

/** The failures of a host or domain. One that never happens by itself may become part of what sets it off. */
function failureAspects(path: Path, owner: string, failures: object = {}): Aspect[] {
  return Object.keys(failures).flatMap((name): Aspect[] => {
    const process = ({ processes }: Model) =>
      processes.find((one) => one.name === `${owner} ${name}` && mean(one.lifetime) < Infinity);
    const at = [...path, "failures", name];
    const ageing: Aspect = [[...at, "ageing"], (model) => [process(model)?.lifetime, process(model)?.age]];
    const diskLoss: Aspect = [[...at, "diskLoss"], (model) => process(model)?.diskLoss];
    return [ageing, diskLoss].filter(([key]) => valueAt(failures, [name, key[key.length - 1]]) !== undefined);
  });
}

function domainAspects({ domains = {} }: OldScenario, original: Model): Aspect[] {
  const members = setsOf(
    Object.entries(domains).flatMap(([name, { count = 1 }]) => new Array(count).fill([name])),
  );
  // What a domain itself needs matters only to what refers to the domain; what it passes on to hosts is compared there.
  const referred = new Set([
    ...original.services
      .flatMap(({ terms }) => terms.flatMap(({ parts }) => parts))
      .flatMap(({ kind, index }) => (kind === "domain" ? [index] : [])),
    ...original.commonCauses.flatMap(({ trigger }) => (trigger?.owner === "domain" ? trigger.subjects : [])),
    ...original.stores.flatMap((store) => (store.kind === "external" ? [store.domain] : [])),
  ]);
  return Object.entries(domains).flatMap(([name, given]): Aspect[] => {
    const own = members.get(name) ?? [];
    const path = ["domains", name];
    return [
      [[...path, "effect"], (model) => model.domains[own[0]].effect],
      [
        [...path, "in"],
        (model) =>
          own
            .filter((one) => referred.has(one))
            .map((one) => needsOf(model, model.domains[one].requirements)),
      ],
      [[...path, "age"], (model) => agesOf(model, "domain", own[0])],
      ...failureAspects(path, original.domains[own[0]].name, given.failures),
    ];
  });
}

function clusterAspects(
  old: OldScenario,
  name: string,
  given: OldCluster,
  index: number,
  original: Model,
): Aspect[] {
  const path = ["clusters", name];
  const { maintenance = {}, admission = {} } = given;
  const changeOf = (model: Model) =>
    model.changes.findIndex(({ stages }) => model.hosts[stages[0].subjects[0]].cluster === index);
  // Rounds of maintenance have their own keys for these two policies, which also apply to scripts and to announced failures.
  const isOnlyInRounds =
    original.clusters[index].proactive.mode === "off" &&
    !old.script?.some(({ maintain }) => maintain !== undefined);
  const policies = policyValuesOf(given).map(
    ({ policy, key }): Aspect => [
      [...path, policy, key],
      (model) => {
        const inRounds =
          policy === "maintenance" && isOnlyInRounds ? model.changes[changeOf(model)] : undefined;
        const own =
          key === "work" ? inRounds?.takes : key === "whenBlocked" ? inRounds?.whenBlocked : undefined;
        return own ?? valueAt(model.clusters[index], [policy, key]);
      },
    ],
  );
  const flawOf = (model: Model, { probability, after, noticed, processes }: Flaw) => [
    probability,
    after,
    noticed,
    processes.map((process) => strikeOf(model, process)),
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
          : model.flaws.filter(({ change }) => change === changeOf(model)).map((flaw) => flawOf(model, flaw)),
    ],
    [
      [...path, "maintenance", "mistake"],
      (model) =>
        changeOf(model) < 0
          ? model === original && maintenance.mistake !== undefined
          : setOf(
              model.mistakes
                .filter(({ change }) => change === changeOf(model))
                .map(({ subject, probability, of, processes }) => [
                  subject,
                  probability,
                  of,
                  processes.map((process) => strikeOf(model, process)),
                ]),
            ),
    ],
    ...hostAspects(name, given, original),
    ...instanceAspects(name, given, original),
    ...storeAspects(name, given, original),
  ];
}

function hostAspects(cluster: string, { hosts }: OldCluster, original: Model): Aspect[] {
  const members = setsOf(original.hosts.map(({ name }) => [name.replace(/-\d+$/, "")]));
  return hostGroupsOf(hosts).flatMap(([group, { failures }]): Aspect[] => {
    const own = members.get(`${cluster}/${group}`) ?? [];
    const at = (key: "in" | "age" | "failures") => [
      "clusters",
      cluster,
      "hosts",
      ...(hosts.groups?.[group][key] === undefined ? [] : ["groups", group]),
    ];
    return [
      [[...at("in"), "in"], (model) => own.map((host) => needsOf(model, model.hosts[host].requirements))],
      [[...at("age"), "age"], (model) => agesOf(model, "host", own[0])],
      ...failureAspects(at("failures"), original.hosts[own[0]].name, failures),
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
      ...["shares", "workingSet"].map((key): Aspect => [[...path, key], field(key)]),
      ...Object.keys(original.groups[index].demand).map(
        (key): Aspect => [[...path, "demand", ...(key in demand ? [key] : [])], field("demand", key)],
      ),
    ];
  });
  const placement = Object.keys(rules).flatMap((name): Aspect[] => {
    const rule = original.rules.find((one) => one.name === `${cluster}/${name}`);
    return rule === undefined
      ? []
      : [[["clusters", cluster, "rules", name], (model) => isKept(rule, model.rules)]];
  });
  return [...groups, ...placement];
}

/** Whether these rules ask for the same as `rule`. */
function isKept(rule: Rule, rules: readonly Rule[]): boolean {
  const alike = rules.filter(
    ({ must, instances }) => must === rule.must && instances.some((one) => rule.instances.includes(one)),
  );
  if (rule.kind === "pin") {
    const pinned = new Set(
      alike
        .filter(({ allowed }) => textOf(allowed) === textOf(rule.allowed))
        .flatMap(({ instances }) => instances),
    );
    return rule.instances.every((instance) => pinned.has(instance));
  }
  // A wish to separate more instances than there are places is now written as an even spread.
  const meaning = ({ kind, must, instances, placeOfHost, maxSkew }: Rule) =>
    textOf([kind === "pin", instances, placeOfHost, maxSkew ?? (must ? 0 : 1)]);
  return alike.some((other) => meaning(other) === meaning(rule));
}

function storeAspects(
  cluster: string,
  { platform, storage, maintenance }: OldCluster,
  original: Model,
): Aspect[] {
  return Object.entries(storesOf(platform, storage)).flatMap(([name, given]): Aspect[] => {
    const path = ["clusters", cluster, "storage", name];
    const index = original.stores.findIndex((store) => store.name === `${cluster}/${name}`);
    const user = original.groups.findIndex(({ store }) => store === index);
    const users = ({ groups }: Model) => groups.map(({ store }) => store === groups[user].store);
    // The current language has no way to describe a store that no instance uses.
    if (user < 0) return storage?.[name] === undefined ? [] : [[path, (model) => model === original]];
    const fields = Object.keys(original.stores[index])
      .filter((key) => key !== "name")
      .map((field): Aspect => {
        const key = field === "placeOfHost" || field === "places" ? "over" : field;
        const isKeepsVolumes = field === "maintenance" && maintenance?.keepsVolumes !== undefined;
        return [
          isKeepsVolumes
            ? ["clusters", cluster, "maintenance", "keepsVolumes"]
            : key in given
              ? [...path, key]
              : path,
          ({ stores, groups }) => valueAt(stores[groups[user].store], [field]),
        ];
      });
    return [[path, users], ...fields];
  });
}

function causeAspects({ commonCauses = {}, traces = {} }: OldScenario, original: Model): Aspect[] {
  const meaning = (model: Model, { interval, probability, spread, trigger, asOne, processes }: CommonCause) =>
    textOf([
      interval,
      probability,
      spread,
      trigger,
      asOne,
      processes.map((process) => strikeOf(model, process)),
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
        strikeOf(model, process),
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

/** The `commonCause` key from which a cause was made. */
function sharedFailureAt({ processes, hosts, clusters, domains }: Model, cause: CommonCause): Path {
  const { owner, subject } = processes[cause.processes[0]];
  const { name } = owner === "host" ? hosts[subject] : domains[subject];
  const [failure] = processes
    .filter((one) => one.owner === owner && one.subject === subject)
    .map((one) => one.name.slice(name.length + 1))
    .filter((one) => processes[cause.processes[0]].name.startsWith(`${name} ${one}`));
  const at =
    owner === "host"
      ? ["clusters", clusters[hosts[subject].cluster].name, "hosts"]
      : ["domains", name.replace(/-\d+$/, "")];
  return [...at, "failures", failure, "commonCause"];
}

function serviceAspects({ quorums = {}, services = {}, cost }: OldScenario, original: Model): Aspect[] {
  const voters = Object.entries(quorums).flatMap(([name, given], i): Aspect[] => {
    const { name: _, members, ...times } = original.quorums[i];
    const same = ({ quorums: all }: Model) => {
      const alike = all.filter((one) => textOf(one.members) === textOf(members));
      return alike.find((one) => one.name === name) ?? alike[0];
    };
    return Object.keys(times).map((key) => [
      ["quorums", name, ...(key in given ? [key] : [])],
      (model) => valueAt(same(model), [key]),
    ]);
  });
  const required = Object.keys(services).map(
    (name, i): Aspect => [["services", name, "requires"], (model) => termsOf(model, i)],
  );
  if (cost === undefined) return [...voters, ...required];
  const downtime = Object.keys(mapOf(cost.downtime)).map(
    (name): Aspect => [
      ["cost", "downtime", name],
      (model) => model.cost?.downtime.find(({ service }) => model.services[service].name === name)?.perSecond,
    ],
  );
  return [...voters, ...required, ...downtime, [["cost", "period"], (model) => model.cost?.period]];
}

/** What a service requires, however that is divided into terms. */
function termsOf({ services, quorums }: Model, service: number): string[] {
  const { terms } = services[service];
  const votersOf = ({ kind, index }: Part) => (kind === "quorum" ? quorums[index].members : undefined);
  const voters = new Set(
    terms.flatMap(({ parts }) => parts.flatMap((part) => votersOf(part) ?? [])).map(textOf),
  );
  return setOf(
    terms.flatMap(({ need, parts }) => {
      // A quorum implies that one of its voters is up.
      if (need === 1 && parts.every((part) => voters.has(textOf(part)))) return [];
      const meant = parts.map((part) => votersOf(part) ?? part);
      return need === parts.length ? meant.map((part) => [1, [part]]) : [[need, meant]];
    }),
  );
}
